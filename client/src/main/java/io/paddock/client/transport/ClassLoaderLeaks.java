package io.paddock.client.transport;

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
}
