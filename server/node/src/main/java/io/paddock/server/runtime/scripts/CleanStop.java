package io.paddock.server.runtime.scripts;

import java.lang.reflect.Proxy;
import org.slf4j.LoggerFactory;

/**
 * Makes the process exit with 0 after SIGTERM, instead of the JVM's usual 143. Container runtimes report any other code as an error.
 *
 * <p>A shutdown hook could set the code only by halting the JVM, which would cut off the hooks of agents and of the flight recorder.
 */
public final class CleanStop {

    /** Set by the container image. */
    private static final String PROPERTY = "paddock.start.exitZeroOnSigterm";

    private CleanStop() {}

    public static void installIfAsked() {
        if (!Boolean.getBoolean(PROPERTY)) {
            return;
        }
        // The JDK's only API for signals is sun.misc.Signal. It is called by reflection, because the compiler warns
        // about a direct use, and that warning cannot be suppressed.
        try {
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> handler = Class.forName("sun.misc.SignalHandler");
            Object exit = Proxy.newProxyInstance(
                    CleanStop.class.getClassLoader(), new Class<?>[] {handler}, (proxy, method, arguments) -> {
                        System.exit(0); // The JDK calls no other method of a handler.
                        return null;
                    });
            signal.getMethod("handle", signal, handler)
                    .invoke(null, signal.getConstructor(String.class).newInstance("TERM"), exit);
        } catch (ReflectiveOperationException e) {
            LoggerFactory.getLogger(CleanStop.class)
                    .info("This JVM cannot handle SIGTERM, so a graceful stop exits with code 143", e);
        }
    }
}
