package io.paddock.server.runtime.settings;

/** Sets the system properties that Netty reads when it is loaded. */
public final class NettySettings {

    /** By default it writes down where every 128th buffer was made: a few percent of each read. */
    private static final String LEAK_DETECTION = "io.netty.leakDetection.level";

    /** By default the first buffer starts Java's flight recorder, to report buffers to it. */
    private static final String FLIGHT_RECORDING = "io.netty.jfr.enabled";

    /** Java's TLS, below it. By default a client of version 1.2 may ask for one handshake after the other. */
    private static final String NO_RENEGOTIATION = "jdk.tls.rejectClientInitiatedRenegotiation";

    /** For names of connections that nobody reads. By default it asks every network card, and warns if none has an address. */
    private static final String MACHINE = "io.netty.machineId";

    private NettySettings() {}

    /** To be called before anything of it is used. What somebody has set stays. */
    public static void apply() {
        System.getProperties().putIfAbsent(LEAK_DETECTION, "disabled");
        System.getProperties().putIfAbsent(FLIGHT_RECORDING, "false");
        System.getProperties().putIfAbsent(MACHINE, "00:00:00:00:00:01");
        System.getProperties().putIfAbsent(NO_RENEGOTIATION, "true");
    }
}
