package io.paddock.server.runtime.threads;

import io.paddock.server.access.AccessRules;
import io.paddock.server.access.AuthOptions;
import io.paddock.server.flow.TrafficMemory;
import io.paddock.server.metrics.Metrics;
import io.paddock.server.peerport.transport.PeerLoop;
import io.paddock.server.replica.Replica;
import io.paddock.server.replica.ReplicaDriver;
import io.paddock.server.replica.Submission;
import io.paddock.server.replica.context.Beginning;
import io.paddock.server.replica.context.ReplicaListener;
import io.paddock.server.replica.context.ReplicaOptions;
import io.paddock.server.replica.stream.Applied;
import io.paddock.server.runtime.history.LogThread;
import io.paddock.server.runtime.machine.ServerClock;
import io.paddock.server.session.EverybodyMay;
import io.paddock.server.session.SessionShard;
import io.paddock.server.session.ShardSettings;
import io.paddock.server.session.SilentMeter;
import io.paddock.server.session.Term;
import io.paddock.server.session.connection.ShardMeter;
import io.paddock.server.storage.SimDisk;
import io.paddock.server.storage.log.TxnLog;
import io.paddock.server.storage.log.TxnLogListener;
import io.paddock.server.storage.log.TxnLogOptions;
import io.paddock.server.storage.snapshot.SnapshotSchedule;
import io.paddock.server.tree.Tree;
import io.paddock.server.txn.PrepareOptions;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** The threads of a server as they are in production, over a disk in memory and without sockets. */
final class Rig {

    private static final Path LOGS = Path.of("/logs");
    private static final int TICK_MS = 2000;
    private static final long TERM = 1;

    final SimDisk disk = new SimDisk(3);
    final Tree tree = new Tree(8);
    final TreeReadWriteLock gate = new TreeReadWriteLock();
    final Metrics metrics = new Metrics();
    final AtomicReference<Throwable> fatal = new AtomicReference<>();
    final ReplicaThread replicaThread;
    final Replica replica;
    final LogThread logThread;
    private final Applied tail;

    /** @param contents puts znodes into the tree that the server finds at its start */
    Rig(Consumer<Tree> contents) {
        this(contents, null);
    }

    /** @param loop that the replica thread drives; null if it has none */
    Rig(Consumer<Tree> contents, PeerLoop loop) {
        // Who drives has to be woken: its tick is no help.
        long tickIntervalMs = loop == null ? ReplicaDriver.tickIntervalMs(TICK_MS, false) : TimeUnit.HOURS.toMillis(1);
        // With this tickTime, a deferred apply never times out.
        replicaThread = new ReplicaThread(
                Integer.MAX_VALUE, tickIntervalMs, ServerClock.REAL, gate, metrics.newCounters(), this::fail, loop);
        contents.accept(tree);
        disk.createDirectories(LOGS);
        TxnLog log = new TxnLog(disk, LOGS, 0, new TxnLogOptions(1 << 20, true, 1000, -1), TxnLogListener.NONE);
        logThread = new LogThread(
                log,
                new SnapshotSchedule(SnapshotSchedule.Options.every(Integer.MAX_VALUE), new Random(1), () -> true),
                1000,
                replicaThread::onLogSynced,
                this::fail,
                metrics.newCounters());
        replica = Replica.standalone(
                tree,
                new AccessRules(AuthOptions.DEFAULT),
                PrepareOptions.DEFAULT,
                new ReplicaOptions(1, TICK_MS, 60_000, 10_000, 0, true),
                replicaThread.driver()::append,
                ReplicaListener.NONE,
                Beginning.at(TimeUnit.NANOSECONDS.toMillis(System.nanoTime()), System.currentTimeMillis()));
        tail = replica.tail();
        replicaThread.acceptRequestsOf(period -> period == TERM);
    }

    private void fail(String thread, Throwable cause) {
        fatal.compareAndSet(null, cause);
    }

    static ShardMeter meter() {
        return new SilentMeter();
    }

    Submission.Port submissions() {
        return replicaThread.portOf(TERM);
    }

    /** It sees everything since the start. */
    SessionShard shard() {
        return shard(ShardSettings.unlimitedMemory());
    }

    SessionShard shard(TrafficMemory memory) {
        return new ShardSettings()
                .memory(memory)
                .timeoutMsMin(4000)
                .timeoutMsMax(40_000)
                .shard(
                        new Term(tree, gate, submissions(), tail, batch -> {}),
                        new AccessRules(AuthOptions.DEFAULT),
                        new EverybodyMay(),
                        ServerClock.REAL,
                        new SilentMeter());
    }

    /** For the replica thread. */
    Applied newestLink() {
        return replica.tail();
    }

    void start(Runnable wakeLoops) {
        logThread.start();
        replicaThread.start(replica, logThread::append, wakeLoops);
    }

    void stop() throws InterruptedException {
        replicaThread.stop();
        logThread.stop();
    }
}
