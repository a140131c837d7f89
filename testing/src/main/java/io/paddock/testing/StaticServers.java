package io.paddock.testing;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.net.URISyntaxException;
import java.security.CodeSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Tracks the servers in static fields, which several test classes can inherit. The state must be static too, because a build tool may start
 * JUnit again for each class in one JVM. Thread-safe.
 */
final class StaticServers {

    private static final Map<Field, Slot> SLOTS = new ConcurrentHashMap<>();

    private StaticServers() {}

    /** The server that the extension has started for one field, and the number of running classes that use it. */
    static final class Slot {
        private final ServerField field;
        private AutoCloseable server;
        private int users;

        private Slot(ServerField field) {
            this.field = field;
        }

        /**
         * Starts a server for an empty field, or shares the running one. Returns null if the test's own code has set the field; no release
         * is needed then.
         */
        synchronized AutoCloseable acquire(Supplier<AutoCloseable> start) {
            if (users == 0) {
                if (!field.isEmpty()) {
                    return null;
                }
                server = start.get();
                field.set(server);
            }
            users++;
            return server;
        }

        synchronized void release() {
            if (--users == 0) {
                AutoCloseable unused = server;
                server = null;
                field.set(null);
                ServerField.close(unused);
            }
        }
    }

    static Slot slot(ServerField field) {
        return SLOTS.computeIfAbsent(field.field(), key -> new Slot(field));
    }

    /** Whether the field belongs to a base class, so that another test class may need its server later. */
    static boolean isInBaseClass(ServerField field, Class<?> running) {
        return field.field().getDeclaringClass() != running || hasSubclass(running);
    }

    /**
     * Scans the class's own directory or jar for a subclass. A base class can have tests of its own, and JUnit does not tell an extension
     * which classes will run later.
     */
    private static boolean hasSubclass(Class<?> type) {
        CodeSource source = type.getProtectionDomain().getCodeSource();
        if (Modifier.isFinal(type.getModifiers()) || source == null || source.getLocation() == null) {
            return false;
        }
        try {
            URI root = source.getLocation().toURI();
            return !ReflectionSupport.findAllClassesInClasspathRoot(
                            root, each -> each.getSuperclass() == type, name -> true)
                    .isEmpty();
        } catch (URISyntaxException | RuntimeException notScannable) {
            return false;
        }
    }
}
