package io.paddock.server.config;

/**
 * How observers are served, and what they keep (operations, section 2.2).
 *
 * @param masterPort where followers serve observers, the same number on all servers; 0 if observers go to the leader
 * @param logs whether an observer writes log and snapshots
 */
public record ObserverConfig(int masterPort, boolean logs) {

    private static final int PORT_MAX = 65_535;

    static ObserverConfig read(Settings settings) {
        int port = settings.int32(Keys.OBSERVER_MASTER_PORT);
        if (port < 0 || port > PORT_MAX) {
            settings.warn(
                    settings.find(Keys.OBSERVER_MASTER_PORT),
                    "This is no port: observers connect to the leader",
                    "1 to 65535, or 0 for no observer masters");
            port = 0;
        }
        boolean inFile = settings.flag(Keys.SYNC_ENABLED);
        return new ObserverConfig(
                port, settings.isSet(Keys.OBSERVER_SYNC_ENABLED) ? settings.flag(Keys.OBSERVER_SYNC_ENABLED) : inFile);
    }

    public boolean hasMasters() {
        return masterPort != 0;
    }
}
