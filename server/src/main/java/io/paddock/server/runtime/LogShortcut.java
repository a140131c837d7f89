package io.paddock.server.runtime;

import java.io.IOException;
import java.io.InputStream;
import java.util.Collections;
import java.util.Set;
import java.util.zip.CRC32;
import org.slf4j.ILoggerFactory;
import org.slf4j.LoggerFactory;

/**
 * To read its XML takes logback a seventh of a start. Where it would find the shipped file, unchanged, and nobody has said anything else about
 * the log, {@link ShippedLog} sets up the same. In any doubt logback does it.
 */
final class LogShortcut {

    /** Of {@code conf/logback.xml}. Who changes that file looks at {@link ShippedLog}, and then changes this. */
    private static final long SHIPPED_CRC = 0x288AB159L;

    private static final String PROVIDER = "slf4j.provider";
    private static final String VERBOSITY = "slf4j.internal.verbosity";

    private LogShortcut() {}

    /** To be called before the first logger is asked for. Returns true if it has set up the shipped configuration. */
    static boolean tryTake() {
        if (applies(
                LogShortcut.class.getClassLoader(),
                System.getProperties().stringPropertyNames(),
                System.getenv().keySet())) {
            // By name: logback need not be there for this class to load.
            System.setProperty(PROVIDER, "io.paddock.server.runtime.ShippedLog");
            System.setProperty(VERBOSITY, "WARN"); // Or it tells of that.
            LoggerFactory.getILoggerFactory();
            // An agent may bring an SLF4J of its own.
            System.clearProperty(PROVIDER);
            System.clearProperty(VERBOSITY);
            return true;
        }
        return false;
    }

    /** Compares the name, because an operator may have replaced Logback with another library. */
    static boolean isLogback(ILoggerFactory loggers) {
        return loggers.getClass().getName().equals("ch.qos.logback.classic.LoggerContext");
    }

    static boolean applies(ClassLoader loader, Set<String> properties, Set<String> environment) {
        try {
            return !speaksOfTheLog(properties)
                    && !speaksOfTheLog(environment)
                    && hasShippedFile(loader)
                    && hasOnlyLogback(loader);
        } catch (IOException unreadable) {
            return false;
        }
    }

    private static boolean speaksOfTheLog(Set<String> names) {
        for (String name : names) {
            if (name.startsWith("logback.")
                    || name.startsWith("slf4j.")
                    || name.equals("zookeeper.console.threshold")) {
                return true;
            }
        }
        return false;
    }

    private static boolean hasShippedFile(ClassLoader loader) throws IOException {
        try (InputStream file = loader.getResourceAsStream("logback.xml")) {
            if (file == null || loader.getResource("logback-test.xml") != null) {
                return false;
            }
            CRC32 sum = new CRC32();
            sum.update(file.readAllBytes());
            return sum.getValue() == SHIPPED_CRC;
        }
    }

    private static boolean hasOnlyLogback(ClassLoader loader) throws IOException {
        return loader.getResource("ch/qos/logback/classic/LoggerContext.class") != null
                && loader.getResource("META-INF/services/ch.qos.logback.classic.spi.Configurator") == null
                && Collections.list(loader.getResources("META-INF/services/org.slf4j.spi.SLF4JServiceProvider"))
                                .size()
                        == 1;
    }
}
