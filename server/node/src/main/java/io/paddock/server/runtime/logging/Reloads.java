package io.paddock.server.runtime.logging;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.core.spi.ConfigurationEvent;

/**
 * Applies a change again after Logback reloads its configuration, which discards all changes to its loggers and
 * appenders.
 */
public final class Reloads {

    private Reloads() {}

    /** Makes the change now, and again after each reload. */
    public static void applyAlways(LoggerContext context, Runnable change) {
        change.run();
        context.addConfigurationEventListener(event -> {
            if (event.getEventType() == ConfigurationEvent.EventType.CONFIGURATION_ENDED_SUCCESSFULLY) {
                change.run();
            }
        });
    }
}
