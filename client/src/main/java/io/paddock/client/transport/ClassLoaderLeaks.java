package io.paddock.client.transport;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.runtime.ObjectMethods;
import java.util.List;
import org.slf4j.LoggerFactory;

/** Prevents references from the JDK that would retain the class loader of an undeployed application. Thread-safe. */
final class ClassLoaderLeaks {

    /** In the shaded client the build relocates this property name, so it does not affect the application's Netty. */
    private static final String NETTY_JFR = "io.netty.jfr.enabled";

    private static final boolean UNLOADABLE =
            !ClassLoader.getSystemClassLoader().equals(ClassLoaderLeaks.class.getClassLoader());

    private ClassLoaderLeaks() {}

    /**
     * Initializes Netty with its Flight Recorder support disabled. Netty 4.2 would otherwise add a listener to Flight Recorder, and offers
     * no way to remove it. An explicit setting of the property is respected.
     */
    static void loadNettyWithoutFlightRecorder() {
        // The system property is shared by all applications in a container. The interned string is shared too, so it
        // can serve as their common lock.
        synchronized (NETTY_JFR) {
            if (UNLOADABLE && System.getProperties().putIfAbsent(NETTY_JFR, "false") == null) {
                try {
                    Class.forName("io.netty.util.internal.PlatformDependent");
                } catch (ClassNotFoundException e) {
                    throw new LinkageError("Netty is missing", e);
                } finally {
                    System.clearProperty(NETTY_JFR);
                }
            }
        }
    }

    /**
     * Java 17 retains the last record class whose generated methods it has linked, in {@code MethodHandle.asTypeCache}. This method evicts
     * that class by linking the same methods for a JDK class.
     */
    static void evictRecordClasses() {
        if (!UNLOADABLE || Runtime.version().feature() > 17) {
            return;
        }
        try {
            MethodHandle getter = MethodHandles.identity(String.class);
            for (String method : List.of("equals", "hashCode", "toString")) {
                ObjectMethods.bootstrap(
                        MethodHandles.lookup(), method, MethodHandle.class, String.class, "value", getter);
            }
        } catch (Throwable e) {
            LoggerFactory.getLogger(ClassLoaderLeaks.class)
                    .debug("Cannot evict record classes from the JDK's cache.", e);
        }
    }
}
