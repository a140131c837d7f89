package io.paddock.server.clientport;

import io.paddock.server.metrics.Repetition;
import java.util.function.Supplier;
import org.slf4j.Logger;

/** Warns of a cause at most once in ten seconds, and says how often it was silent. Any thread. */
public final class OccasionalWarning {

    private final Logger log;
    private final Repetition cause = new Repetition(10, " (and %s more of this kind since the last line)");

    public OccasionalWarning(Logger log) {
        this.log = log;
    }

    public void warn(String message) {
        warn(() -> message);
    }

    /** Builds the message only if it is logged. */
    public void warn(Supplier<String> message) {
        String ending = cause.ending(System.nanoTime());
        if (ending != null) {
            log.warn(message.get() + ending);
        } else if (log.isDebugEnabled()) {
            log.debug(message.get());
        }
    }
}
