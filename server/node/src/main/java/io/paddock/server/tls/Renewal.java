package io.paddock.server.tls;

import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks every second for changed certificate files, and twice a day for certificates that expire soon. It polls with a
 * few file system calls, because change notifications do not work on every file system or through symbolic links.
 *
 * <p>Its thread, {@code paddock-tls-files}, is the only one that changes a {@link LiveTls}.
 */
public final class Renewal implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Renewal.class);

    private static final long LOOK_MS = 1_000;
    private static final long EXPIRY_MS = TimeUnit.HOURS.toMillis(12);

    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(new DefaultThreadFactory("paddock-tls-files", true));

    private Renewal() {}

    public static Renewal of(List<LiveTls> all) {
        Renewal renewal = new Renewal();
        renewal.repeat(() -> all.forEach(LiveTls::refresh), LOOK_MS, LOOK_MS);
        renewal.repeat(() -> all.forEach(LiveTls::warnOfExpiry), 0, EXPIRY_MS);
        return renewal;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // What goes wrong is told here.
    private void repeat(Runnable look, long delayMs, long periodMs) {
        thread.scheduleWithFixedDelay(
                () -> {
                    try {
                        look.run();
                    } catch (RuntimeException broken) { // Else it would be the last look.
                        LOG.error("Checking the TLS stores for changes failed. Please report this bug.", broken);
                    }
                },
                delayMs,
                periodMs,
                TimeUnit.MILLISECONDS);
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
