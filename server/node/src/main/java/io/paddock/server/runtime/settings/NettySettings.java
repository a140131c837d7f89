package io.paddock.server.runtime.settings;

/** Sets the system properties that Netty reads when it is loaded. */
public final class NettySettings {

    /** By default, Netty records where every 128th buffer was allocated, which costs a few percent of each read. */
    private static final String LEAK_DETECTION = "io.netty.leakDetection.level";

    /** By default, Netty's first buffer allocation starts the JDK Flight Recorder, in order to report buffer events. */
    private static final String FLIGHT_RECORDING = "io.netty.jfr.enabled";

    /** A property of the JDK's TLS engine, which Netty uses. By default, a TLS 1.2 client may request any number of renegotiations. */
    private static final String NO_RENEGOTIATION = "jdk.tls.rejectClientInitiatedRenegotiation";

    /**
     * Netty uses this only for channel ids, which Paddock never reads. By default, Netty scans all network interfaces, and warns if
     * none has a hardware address.
     */
    private static final String MACHINE = "io.netty.machineId";

    private NettySettings() {}

    /** Sets each property unless it is already set. Call before any Netty class is used. */
    public static void apply() {
        System.getProperties().putIfAbsent(LEAK_DETECTION, "disabled");
        System.getProperties().putIfAbsent(FLIGHT_RECORDING, "false");
        System.getProperties().putIfAbsent(MACHINE, "00:00:00:00:00:01");
        System.getProperties().putIfAbsent(NO_RENEGOTIATION, "true");
    }
}
