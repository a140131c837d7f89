package io.paddock.server.config;

import io.paddock.server.config.keys.Key;
import io.paddock.server.config.keys.Keys;
import io.paddock.server.config.parse.Settings;

/**
 * How observers are served, and what they keep (operations, section 2.2).
 *
 * @param masterPort where followers serve observers, the same number on all servers; 0 if observers go to the leader
 * @param logs whether an observer writes log and snapshots
 * @param snapSyncsMax observers that are sent a snapshot at a time
 * @param diffSyncsMax observers that are sent transactions from the log at a time
 */
public record ObserverConfig(int masterPort, boolean logs, int snapSyncsMax, int diffSyncsMax) {

    private static final int PORT_MAX = 65_535;

    /** With the usual numbers at a time. */
    public ObserverConfig(int masterPort, boolean logs) {
        this(masterPort, logs, usual(Keys.SNAP_SYNCS), usual(Keys.DIFF_SYNCS));
    }

    static ObserverConfig read(Settings settings) {
        int port = settings.int32(Keys.OBSERVER_MASTER_PORT);
        if (port < 0 || port > PORT_MAX) {
            settings.warn(
                    settings.find(Keys.OBSERVER_MASTER_PORT),
                    "This is not a valid port; observers connect to the leader",
                    "1 to 65535, or 0 for no observer masters");
            port = 0;
        }
        boolean inFile = settings.flag(Keys.SYNC_ENABLED);
        return new ObserverConfig(
                port,
                settings.isSet(Keys.OBSERVER_SYNC_ENABLED) ? settings.flag(Keys.OBSERVER_SYNC_ENABLED) : inFile,
                syncsMax(settings, Keys.SNAP_SYNCS),
                syncsMax(settings, Keys.DIFF_SYNCS));
    }

    private static int syncsMax(Settings settings, Key key) {
        int given = settings.int32(key);
        if (given > 0) {
            return given;
        }
        settings.warn(settings.find(key), "With this limit no observer could sync; using " + usual(key), "1 or more");
        return usual(key);
    }

    private static int usual(Key key) {
        return Integer.parseInt(key.fallback());
    }

    public boolean hasMasters() {
        return masterPort != 0;
    }
}
