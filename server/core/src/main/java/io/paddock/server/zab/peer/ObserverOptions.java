package io.paddock.server.zab.peer;

/**
 * The options for serving observers, and for what observers write to disk (quorum protocol, section 14).
 *
 * @param masterPort the port on which followers serve observers, the same on all servers; 0 if observers connect to the leader
 * @param logs whether an observer writes a transaction log and snapshots
 * @param snapSyncsMax how many observers may receive a snapshot at the same time
 * @param diffSyncsMax how many observers may receive transactions from the log at the same time
 */
public record ObserverOptions(int masterPort, boolean logs, int snapSyncsMax, int diffSyncsMax) {

    public static final ObserverOptions DEFAULTS = new ObserverOptions(0, true, 10, 100);

    public boolean hasMasters() {
        return masterPort != 0;
    }
}
