package io.paddock.simulation;

import static io.paddock.simulation.SimStorage.DIRECTORIES;
import static io.paddock.simulation.SimStorage.DIRECTORY;

import io.paddock.common.Zxid;
import io.paddock.server.replica.Replica;
import io.paddock.server.space.Capacity;
import io.paddock.server.space.DiskLevel;
import io.paddock.server.space.LogLimit;
import io.paddock.server.storage.SimDisk;
import io.paddock.server.storage.io.StorageProblem;
import io.paddock.server.storage.recovery.HistoryChanges;
import io.paddock.server.storage.recovery.NeededFiles;
import io.paddock.server.storage.recovery.RecoveredState;
import io.paddock.server.storage.recovery.Recovery;
import io.paddock.server.storage.recovery.RecoveryOptions;
import io.paddock.server.storage.recovery.Retention;
import io.paddock.server.storage.snapshot.SnapshotGuard;
import io.paddock.server.storage.snapshot.SnapshotOptions;
import io.paddock.server.storage.snapshot.SnapshotSchedule;
import io.paddock.server.storage.snapshot.SnapshotWriter;
import io.paddock.server.storage.space.DiskEffects;
import io.paddock.server.storage.space.DiskEvent;
import io.paddock.server.storage.space.DiskEvent.Result;
import io.paddock.server.storage.space.DiskPolicy;
import io.paddock.server.storage.space.DiskSpace;
import io.paddock.server.storage.space.FullDiskStart;
import io.paddock.server.storage.space.LearnerSpace;
import io.paddock.server.storage.space.LogSpace;
import io.paddock.server.storage.space.TreeSize;
import io.paddock.server.storage.transfer.SnapshotIntake;
import io.paddock.server.tree.TreeCapture;
import io.paddock.server.zab.Leading;
import io.paddock.server.zab.history.History;
import io.paddock.server.zab.wire.PacketType;
import io.paddock.server.zab.wire.QuorumPacket;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Runs the production disk policy and snapshot schedule for one process on a {@link SmallDisk}. It stands in for {@code DiskWatcher} and the snapshot
 * thread, and checks that no purge takes what recovery needs (Q10).
 */
final class SimDiskPolicy implements DiskEffects {

    private static final Set<PacketType> TRANSACTIONS =
            EnumSet.of(PacketType.PROPOSAL, PacketType.INFORM, PacketType.INFORM_AND_ACTIVATE);

    private final SimPeer peer;
    private final SimStorage storage;
    private final SmallDisk machine;
    private final SimDisk disk;
    private final Luck luck;
    private final HistoryChanges changes;
    private final DiskSpace space;
    private final LogSpace logSpace;
    private final Retention retention;
    private final SnapshotWriter writer;
    private final SnapshotSchedule schedule;
    private final NeededFiles neededFiles;
    private final DiskPolicy policy;
    private final LearnerSpace learnerSpace;
    private final ArrayDeque<DiskEvent> events = new ArrayDeque<>();

    /** The first task is in progress. */
    private final ArrayDeque<SimStorage.Task> snapshotThread = new ArrayDeque<>();

    private boolean leads;
    private int snapshotsInFlight;
    private long timerMs = Long.MAX_VALUE;
    private long awaitedZxid = Long.MAX_VALUE;

    /** Call before recovery. */
    SimDiskPolicy(SimPeer peer, SmallDisk machine, HistoryChanges changes, long tickMs, Luck luck) {
        this.peer = peer;
        this.storage = peer.storage();
        this.machine = machine;
        this.disk = storage.disk();
        this.luck = luck;
        this.changes = changes;
        this.space = new DiskSpace(disk, DIRECTORIES, 0, false);
        this.logSpace = new LogSpace(space);
        this.retention = storage.newRetention();
        this.writer = new SnapshotWriter(disk, DIRECTORY, SnapshotOptions.DEFAULTS, new InterleavingGuard());
        this.schedule = new SnapshotSchedule(machine.schedule(), new Random(luck.next()), this::tryRequestSnapshot);
        this.neededFiles = new NeededFiles(disk, DIRECTORIES, schedule);
        this.policy = new DiskPolicy(space, machine.retain(), tickMs, schedule::isAgreed, this);
        this.learnerSpace = new LearnerSpace(space, policy, this::post);
        space.releaseForSmallFiles();
    }

    DiskSpace space() {
        return space;
    }

    LogSpace logSpace() {
        return logSpace;
    }

    NeededFiles neededFiles() {
        return neededFiles;
    }

    LearnerSpace learnerSpace() {
        return learnerSpace;
    }

    void onRecovered(RecoveredState state) throws IOException {
        new FullDiskStart(disk, DIRECTORIES, space)
                .onRecovered(state.tree(), writer, retention, machine.retain() > 0, !peer.isStandalone());
        schedule.onTreeSize(TreeSize.of(state.tree()).snapshotBytes());
        schedule.onRecovered(state.statistics().replayed(), state.statistics().replayedBytes(), false);
        neededFiles.onRecovered(state);
    }

    void start() {
        policy.start(peer.localMs());
        if (machine.rule() != null) {
            submit(this::purgeByRule);
        }
        storage.wake();
    }

    // The log thread.

    boolean holdsLog() {
        return policy.holdsLog();
    }

    void afterBatch() {
        if (schedule.isDue(storage.log().recordsSinceRoll(), storage.log().bytesSinceRoll())) {
            if (schedule.tryEndFile(storage.log().lastZxid())) {
                storage.log().roll();
            } else {
                storage.log().skipRoll();
            }
            schedule.onRolled();
        }
    }

    void step(long appendedBytes, boolean afterTask) {
        schedule.step(peer.localMs(), appendedBytes);
        if (neededFiles.mayBeIncomplete()) { // Before the server repairs the loss, which would hide a wrong purge.
            machine.onFileMissing();
        }
        neededFiles.step(storage.log(), peer.localMs());
        boolean held = policy.holdsLog();
        while (!events.isEmpty()) {
            policy.onEvent(events.remove(), peer.localMs());
            afterTask = true; // In production, a task wakes the log thread for each event.
        }
        policy.step(peer.localMs(), appendedBytes, afterTask);
        if (policy.holdsLog() && !held) {
            peer.trace(() -> "holds its log to reclaim disk space");
            machine.onHold();
        }
        long nextMs = policy.nextStepMs();
        if (nextMs < timerMs) {
            timerMs = nextMs;
            peer.afterwards(Math.max(1, nextMs - peer.localMs()), () -> {
                if (timerMs == nextMs) {
                    timerMs = Long.MAX_VALUE;
                    storage.wake();
                }
            });
        }
    }

    private void post(DiskEvent event) {
        events.add(event);
        storage.wake();
    }

    // The replica thread.

    void afterStep(Replica replica) {
        boolean led = leads;
        leads = replica.role() instanceof Leading;
        if (leads && !led) {
            schedule.onLeading();
        }
        if (replica.serves()) {
            schedule.onApplied(replica.tree().lastZxid());
            schedule.onAgreed();
        } else {
            schedule.onAgreementLost();
        }
        if (replica.tree().lastZxid() >= awaitedZxid) {
            awaitedZxid = Long.MAX_VALUE;
            post(Result.LOG_APPLIED);
        }
    }

    /** Returns false if the disk has no space for what the leader sends. */
    boolean admits(QuorumPacket packet, SimSnapshot stream, History history) {
        if (stream == null) {
            return packet.data() == null
                    || !TRANSACTIONS.contains(packet.type())
                    || learnerSpace.tryAccept(packet.data().length, history, peer.serves());
        }
        try {
            learnerSpace
                    .limit(SnapshotIntake.IN_MEMORY, false)
                    .read(new ByteArrayInputStream(stream.bytes()), 0, packet.zxid(), RecoveryOptions.RECORD_BYTES_MAX);
            return true;
        } catch (IOException noSpace) {
            return false;
        }
    }

    /** Tells the process when its leader holds a proposal that it has already judged. */
    private final class ObservedBudget implements LogLimit {
        @Override
        public boolean fits(long payloadBytes) {
            boolean fits = space.budget().fits(payloadBytes);
            if (!fits) {
                peer.process().onProposalHeld();
            }
            return fits;
        }

        @Override
        public boolean hasSlack() {
            return space.budget().hasSlack();
        }

        @Override
        public boolean awaitsMeasurement() {
            return space.budget().awaitsMeasurement();
        }
    }

    private void onReplica(Consumer<Replica> action) {
        peer.afterwards(0, () -> peer.deliver(() -> action.accept(peer.replica())));
    }

    @Override
    public void publish(DiskLevel level, long uncommittedBytes) {
        peer.space().onMeasured(level);
        machine.onMeasured(space.budget().queuedBytes());
        onReplica(replica -> {
            replica.limitLog(new ObservedBudget());
            Capacity before = replica.space().own();
            replica.limitUncommitted(uncommittedBytes);
            replica.onDiskLevel(peer.space().capacity().disk());
            if (!replica.space().own().equals(before)) {
                replica.onTick();
            }
            if (!changes.isUnderWay()) {
                TreeSize size = TreeSize.of(replica.tree());
                space.onTreeSize(size);
                schedule.onTreeSize(size.snapshotBytes());
            }
        });
    }

    @Override
    public void endLogFile() {
        peer.trace(() -> "ends its log file for a compaction");
        machine.onCompaction();
        storage.log().endFile();
        long zxid = storage.log().lastZxid();
        onReplica(replica -> awaitedZxid = zxid);
    }

    // The snapshot thread.

    private void submit(SimStorage.Task task) {
        snapshotThread.add(task);
        if (snapshotThread.size() == 1) {
            runNextLater();
        }
    }

    private void runNextLater() {
        peer.afterwards(luck.between(machine.snapshotThreadMs() / 2, machine.snapshotThreadMs()), () -> {
            if (storage.survives(snapshotThread.element())) {
                snapshotThread.remove();
                if (!snapshotThread.isEmpty()) {
                    runNextLater();
                }
            }
        });
    }

    @Override
    public void growReserveFiles() {
        submit(() -> {
            space.growReserveFiles(Long.MAX_VALUE);
            post(Result.RESERVE_FILES_GROWN);
        });
    }

    @Override
    public void takeSnapshot() {
        snapshot(this::post);
    }

    boolean tryRequestSnapshot() {
        if (snapshotsInFlight > 0) {
            return false;
        }
        snapshot(result -> schedule.onFinished(result == Result.SNAPSHOT_WRITTEN));
        return true;
    }

    private void snapshot(Consumer<Result> done) {
        snapshotsInFlight++;
        long history = changes.current();
        onReplica(replica -> {
            TreeCapture capture = replica.mayBeRead() && !peer.process().skipsLog()
                    ? replica.tree().capture()
                    : null;
            submit(() -> {
                try (capture) {
                    boolean written = capture != null && changes.isStill(history) && tryWrite(capture);
                    snapshotsInFlight--;
                    done.accept(written ? Result.SNAPSHOT_WRITTEN : Result.FAILED);
                    if (written && machine.rule() != null) {
                        submit(this::purgeByRule);
                    }
                }
            });
        });
    }

    private boolean tryWrite(TreeCapture capture) {
        try {
            Path file = writer.write(capture);
            peer.trace(() -> "writes " + file.getFileName());
            neededFiles.onSnapshotWritten(file);
            retention.onWritten(file);
            machine.onSnapshotWritten();
            return true;
        } catch (IOException e) {
            peer.trace(() -> "cannot write a snapshot: " + e.getMessage());
            return false;
        }
    }

    /** Lets the log thread and other programs run between two writes of a snapshot. */
    private final class InterleavingGuard implements SnapshotGuard {
        @Override
        public void beforeSnapshot() throws IOException {
            space.beforeSnapshot();
        }

        @Override
        public void beforeWrite(int bytes) throws IOException {
            machine.onSnapshotWrite();
            if (!changes.isUnderWay()) { // Such a change would wait for the snapshot.
                storage.runLogThread(luck.chance(0.5));
            }
            space.beforeWrite(bytes);
        }

        @Override
        public void afterSnapshot(boolean complete) {
            space.afterSnapshot(complete);
        }
    }

    @Override
    public void purge(int keep) {
        submit(() -> {
            List<Path> removable = keep == 0 || changes.isUnderWay()
                    ? List.of()
                    : retention.removableForSpace(keep, logSpace::isClosed);
            remove(removable, keep);
            post(new DiskEvent.Purged(!removable.isEmpty(), retention.inventory()));
        });
    }

    private void purgeByRule() throws IOException {
        if (!changes.isUnderWay()) {
            remove(
                    retention.removableBeyond(
                            machine.retain(), machine.rule(), peer.clock().wallMs()),
                    machine.retain());
        }
    }

    private void remove(List<Path> removable, int keep) throws IOException {
        if (!removable.isEmpty()) {
            peer.trace(() -> "keeps " + keep + " snapshots and removes " + removable);
            SimDisk before = disk.durableCopy();
            retention.remove(removable);
            requireRecoverable(before, removable);
        }
    }

    /** Other faults may have corrupted the files, so only a loss that the purge has caused counts. */
    private void requireRecoverable(SimDisk before, List<Path> removed) {
        long forced = storage.log().forcedZxid();
        long recovered = recoverableZxid(disk.durableCopy());
        if (recovered < forced && recovered < recoverableZxid(before)) {
            throw new Broken(
                    "Q10",
                    peer + " has logged " + Zxid.toHex(forced) + ", but recovers only to " + Zxid.toHex(recovered)
                            + " without " + removed);
        }
    }

    private static long recoverableZxid(SimDisk copy) {
        try {
            return new Recovery(copy, DIRECTORY, DIRECTORY, RecoveryOptions.defaults(0))
                    .run()
                    .lastZxid();
        } catch (IOException | StorageProblem e) {
            return -1;
        }
    }
}
