package io.paddock.server.tls;

import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks every second for changed certificate files, and twice a day for certificates that expire soon. It polls the files' attributes,
 * because change notifications do not work on every file system or through symbolic links.
 *
 * <p>Its thread, {@code paddock-tls-files}, is the only one that changes a {@link LiveTls}.
 */
public final class Renewal implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Renewal.class);

    private static final long CHECK_MS = 1_000;
    private static final long EXPIRY_MS = TimeUnit.HOURS.toMillis(12);

    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(new DefaultThreadFactory("paddock-tls-files", true));

    private Renewal() {}

    public static Renewal of(List<LiveTls> all) {
        Renewal renewal = new Renewal();
        renewal.repeat(() -> all.forEach(LiveTls::refresh), CHECK_MS, CHECK_MS);
        renewal.repeat(() -> all.forEach(LiveTls::warnOfExpiry), 0, EXPIRY_MS);
        return renewal;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The task logs its own failures.
    private void repeat(Runnable check, long delayMs, long periodMs) {
        thread.scheduleWithFixedDelay(
                () -> {
                    try {
                        check.run();
                    } catch (RuntimeException broken) { // An exception would cancel all later checks.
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
