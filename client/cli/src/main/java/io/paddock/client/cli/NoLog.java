package io.paddock.client.cli;

import org.slf4j.ILoggerFactory;
import org.slf4j.helpers.NOPLogger;
import org.slf4j.helpers.NOP_FallbackServiceProvider;

/**
 * An SLF4J provider that discards all output. Netty rejects SLF4J's own no-op provider and falls back to
 * {@code java.util.logging}. That fallback writes to standard error, and first searches every jar for another logging
 * library, which takes a fifth of the time of a short command.
 */
public final class NoLog extends NOP_FallbackServiceProvider {

    private final ILoggerFactory loggerFactory = name -> NOPLogger.NOP_LOGGER;

    @Override
    public ILoggerFactory getLoggerFactory() {
        return loggerFactory;
    }
}
