package io.paddock.server.runtime.member;

import io.paddock.server.admin.MemberView;
import io.paddock.server.admin.Mode;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.peerport.transport.PeerLoop;
import io.paddock.server.replica.Replica;
import io.paddock.server.replica.context.Beginning;
import io.paddock.server.replica.context.ReplicaListener;
import io.paddock.server.runtime.machine.ServerClock;
import io.paddock.server.storage.recovery.RecoveredState;
import io.paddock.server.tree.AclRules;
import io.paddock.server.txn.WriteResults;
import java.io.IOException;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/** How a server runs: standalone, or as a member of an ensemble. */
public interface RunMode {

    /** For the connections to the other members, which the replica thread drives; null for a server that is alone. */
    static PeerLoop peerLoop(ServerConfig config) {
        return config.ensemble() == null ? null : new PeerLoop();
    }

    static RunMode of(ServerParts parts, RecoveredState recovered, AclRules acls, ReplicaListener listener)
            throws IOException {
        Beginning beginning = beginning(parts.machine().clock(), recovered.newestTimeMs(), recovered.results());
        return parts.config().ensemble() == null
                ? new Standalone(parts, recovered.tree(), acls, listener, beginning)
                : new EnsembleMember(parts, recovered, acls, listener, beginning);
    }

    /** Of a replica that begins now. */
    static Beginning beginning(ServerClock clock, long newestTxnMs, WriteResults results) {
        long nanos = System.nanoTime();
        return new Beginning(
                TimeUnit.NANOSECONDS.toMillis(nanos),
                clock.nowMs(nanos),
                clock.wallMs(),
                newestTxnMs,
                new Random(),
                results);
    }

    /** That of the start. */
    Replica replica();

    /** Takes this server back to a snapshot. */
    Restoration restoration();

    /**
     * To be called before {@link #enter}.
     *
     * @param action is done by the replica thread, whenever this server has joined a quorum or lost it, or the members are
     *     others; returns at once
     */
    default void onRoleChanged(Runnable action) {}

    /** Before the replica thread starts: from here on this server may serve, as soon as it can. */
    void enter() throws IOException;

    /**
     * Tells operators that clients may connect.
     *
     * @param startMs how long the start has taken
     */
    void onListening(int clientPort, long startMs);

    /** Leaves, behind the last commit: the others notice at once. */
    void leave();

    /** Behind {@link #leave}: ends the threads. */
    void stop();

    /** As far as the replica is concerned. Any thread. */
    Mode mode();

    /** Empty if there is nothing to say. Any thread. */
    String whyNotServing();

    /** Any thread. */
    default MemberView member() {
        return MemberView.STANDALONE;
    }
}
