package io.paddock.simulation;

import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.replica.Replica;
import io.paddock.server.replica.ReplicaInput;
import io.paddock.server.replica.context.RecoveryMark;
import io.paddock.server.storage.DiskFile;
import io.paddock.server.storage.SimDisk;
import io.paddock.server.storage.io.ProgressDisk;
import io.paddock.server.storage.io.StorageFailure;
import io.paddock.server.storage.log.FsyncMark;
import io.paddock.server.storage.log.LogFile;
import io.paddock.server.storage.log.LogFormat;
import io.paddock.server.storage.log.LogIndex;
import io.paddock.server.storage.log.LogTask;
import io.paddock.server.storage.log.ReachedZxid;
import io.paddock.server.storage.log.TxnLog;
import io.paddock.server.storage.log.TxnLogListener;
import io.paddock.server.storage.log.TxnLogOptions;
import io.paddock.server.storage.recovery.DataDirs;
import io.paddock.server.storage.recovery.EpochFiles;
import io.paddock.server.storage.recovery.HistoryChanges;
import io.paddock.server.storage.recovery.NeededFiles;
import io.paddock.server.storage.recovery.Quarantine;
import io.paddock.server.storage.recovery.RecoveredState;
import io.paddock.server.storage.recovery.RecoveryOptions;
import io.paddock.server.storage.recovery.Retention;
import io.paddock.server.storage.recovery.VotersFile;
import io.paddock.server.storage.snapshot.SnapshotFile;
import io.paddock.server.storage.snapshot.SnapshotOptions;
import io.paddock.server.storage.snapshot.SnapshotReader;
import io.paddock.server.storage.snapshot.SnapshotSchedule;
import io.paddock.server.storage.snapshot.SnapshotWriter;
import io.paddock.server.storage.start.ServerStart;
import io.paddock.server.storage.start.StartData;
import io.paddock.server.storage.start.StartRole;
import io.paddock.server.storage.transfer.CatchUpLog;
import io.paddock.server.storage.transfer.HistoryKeeper;
import io.paddock.server.storage.transfer.LogDiff;
import io.paddock.server.storage.transfer.LogPart;
import io.paddock.server.storage.transfer.ReceivedSnapshot;
import io.paddock.server.tree.Tree;
import io.paddock.server.tree.TreeCapture;
import io.paddock.server.txn.WriteResults;
import io.paddock.server.zab.history.JoinedRecovery;
import io.paddock.server.zab.history.RecoveryId;
import io.paddock.server.zab.peer.MissingTxnRange;
import io.paddock.server.zab.wire.Proposal;
import io.paddock.server.zab.wire.RecordedVoters;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.LongSupplier;
import java.util.zip.CRC32;

/** What the log thread of a peer does: production files on a simulated disk, one batch after the other. */
final class SimStorage {

    static final Path DIRECTORY = Path.of("/peer/version-2");
    static final DataDirs DIRECTORIES = new DataDirs(DIRECTORY, DIRECTORY);

    private static final TxnLogOptions LOG_OPTIONS = new TxnLogOptions(4096, true, Long.MAX_VALUE / 2_000_000, -1);

    private static final long HANG_STEP_MS = 20;

    /** Much smaller than in production, so that a short run also exceeds it. */
    static final long DIFF_BYTES_MAX = 60_000;

    /** Much smaller than in production, so that short logs have entries too. */
    private static final long INDEX_STEP_BYTES = 500;

    /** Something to do. */
    interface Task {
        void run() throws IOException;
    }

    /** A task that adds a transaction to the log. */
    private interface Append extends Task {}

    private final SimPeer peer;
    private final SimWorld world;
    private final Luck luck;
    private SimDisk disk;
    private TxnLog log;
    private HistoryKeeper keeper;
    private LogIndex index;
    private CatchUpLog catchUps;
    private long partBytes = DIFF_BYTES_MAX;
    private HistoryChanges changes;
    /** Null on a disk of unknown size, and so is the policy. */
    private SmallDisk small;

    private SimDiskPolicy policy;
    private NeededFiles neededFiles;
    private long appendedBytes;
    private boolean filesChanged;
    private boolean queuesKeeperTasks;
    /** An observer without a log that gains a vote exits if its tree does not fit, which Q11 allows. */
    private boolean savesOwnTree;

    private final List<Task> tasks = new ArrayList<>();

    private long writeResultBytes = WriteResults.DEFAULT_BYTES;
    private boolean busy;
    private long slowUntilMs;
    private long hangsUntilMs;
    private long fsyncMs;
    /** Whether the log thread is within an fsync that takes time. */
    private boolean waitsForDisk;

    private boolean inBatch;
    /** The disk's count of serial fsyncs, up to which the running batch need not wait any more. */
    private long paidFsyncs;

    /** Whether it has a leader's snapshot, and its vote as soon as the epoch of that is on disk too. */
    private boolean restored;
    /** Cuts that were asked for and are not done: until then a crash may leave what they cut off. */
    private int cutsAhead;

    private boolean cutting;
    /** Whether injected corruption of a file or of the tree explains a quarantine. Reset by the next complete start. */
    private boolean mayQuarantine;

    /** Whether the log was shortened, and no process has started with it yet. */
    private boolean hasUnseenLoss;

    private boolean mayRefuse;
    private String refusal;

    private String acceptedLoss = "";
    private boolean hasLogDirectory;

    private boolean markTimerSet;
    private boolean purges = true;

    /** What would be there after a crash now, at least. */
    private GhostNode durable;
    /** Appended to the log and not forced. */
    private GhostNode unforced;

    private long unforcedZxid;
    private long acceptedEpoch;
    private long currentEpoch;
    private int recoveryOnDisk;

    SimStorage(SimPeer peer, SimWorld world, Luck luck) {
        this.peer = peer;
        this.world = world;
        this.luck = luck;
        this.durable = world.witness().root();
        replaceDisk();
        initialize();
    }

    /** An operator says that it is no loss that there is nothing. */
    void initialize() {
        Path marker = DIRECTORY.resolveSibling("initialize");
        try (DiskFile file = disk.create(marker)) {
            file.force();
            disk.forceDirectory(marker.getParent());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    boolean isInitialized() {
        return disk.exists(DIRECTORY.resolveSibling("initialize"));
    }

    boolean hasIdFile() {
        return disk.exists(DIRECTORY.resolveSibling("myid"));
    }

    /** Somebody else's data, before the first start. */
    void find(Tree tree) {
        try (TreeCapture capture = tree.capture()) {
            new SnapshotWriter(disk, DIRECTORY, SnapshotOptions.DEFAULTS).write(capture);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void replaceDisk() {
        disk = new SimDisk(luck.next());
        disk.supportDirectIo(null);
        disk.createDirectories(DIRECTORY);
        disk.fileSystem(small == null ? 0 : small.totalBytes());
    }

    void use(SmallDisk smallDisk) {
        small = smallDisk;
        disk.fileSystem(small.totalBytes());
    }

    SimDisk disk() {
        return disk;
    }

    TxnLog log() {
        return log;
    }

    /** Null on a disk of unknown size. */
    SimDiskPolicy policy() {
        return policy;
    }

    GhostNode durable() {
        return durable;
    }

    long currentEpoch() {
        return currentEpoch;
    }

    // Starting and ending.

    /** Applies from the next start. */
    void limitWriteResults(long bytes) {
        writeResultBytes = bytes;
    }

    StartData recover(RecoveryOptions given) throws IOException {
        RecoveryOptions options = new RecoveryOptions(
                given.trustEmptySnapshot(),
                given.createEmpty(),
                given.compareDigests(),
                given.removeDeadEphemerals(),
                given.commitLogCount(),
                given.commitLogBytesMost(),
                given.recordBytesMax(),
                given.hashSeed(),
                given.snapshots(),
                given.trustMissingAcls(),
                writeResultBytes);
        changes = new HistoryChanges();
        index = new LogIndex(INDEX_STEP_BYTES);
        catchUps = new CatchUpLog(disk, DIRECTORY, 2 * world.zabOptions().initLimitMs(), peer::localMs, index);
        appendedBytes = 0;
        policy = small == null
                ? null
                : new SimDiskPolicy(peer, small, changes, world.zabOptions().tickMs(), luck.fork());
        mayQuarantine |= disk.hasCorruptFile(DIRECTORY);
        boolean wasQuarantined = new Quarantine(disk, DIRECTORY, DIRECTORY).reason() != null;
        StartRole role = StartRole.of(peer.isStandalone() ? null : peer.ensemble(), peer.sid());
        ServerStart start = new ServerStart(disk, DIRECTORIES, options, role, acceptedLoss);
        StartData data = start.run();
        RecoveredState state = data.state();
        if (!wasQuarantined && start.foundCorruptData()) {
            requireCauseOfQuarantine();
        }
        if (policy != null) {
            policy.onRecovered(state);
            neededFiles = policy.neededFiles();
        } else {
            // Only the run takes snapshots here, so the server often has to append to its third log.
            SnapshotSchedule idle = new SnapshotSchedule(SnapshotSchedule.Options.every(2), new Random(0), () -> false);
            neededFiles = new NeededFiles(disk, DIRECTORIES, idle);
            neededFiles.onRecovered(state);
        }
        log = openLog(Math.max(0, state.lastZxid()));
        keeper = new HistoryKeeper(
                new HistoryKeeper.Options(
                        peer.sid(),
                        small != null && small.retain() == 0,
                        SnapshotOptions.DEFAULTS,
                        this::reloadOptions),
                new ProgressDisk(disk, this::onFsync),
                DIRECTORIES,
                this::openLog,
                this::runNow,
                new Object(),
                policy == null ? () -> {} : policy.space()::releaseForSmallFiles);
        keeper.useIndex(index);
        keeper.reportTo(neededFiles);
        return data;
    }

    /** Sets {@code paddock.acceptDataLoss} for the next starts. */
    void acceptLoss(String id) {
        acceptedLoss = id;
    }

    /** The server behaves as with a separate {@code dataLogDir}. */
    void useSeparateLogDirectory(boolean whether) {
        hasLogDirectory = whether;
    }

    /** Does what {@code Database.stop} does. */
    void stopInOrder(Replica replica) throws IOException {
        runBatch(tasks.size(), 0, false);
        log.close();
        try (TreeCapture last = hasLogDirectory ? replica.captureServed() : null) {
            if (last != null && neededFiles.prepareLastSnapshot(last.zxid())) {
                neededFiles.onSnapshotWritten(
                        new SnapshotWriter(disk, DIRECTORY, SnapshotOptions.DEFAULTS).write(last));
            }
        }
        neededFiles.close();
    }

    void requireCauseOfQuarantine() throws IOException {
        if (!mayQuarantine && world.witness().hasOneHistory()) {
            var reason = new Quarantine(disk, DIRECTORY, DIRECTORY).reason();
            throw new Broken("L5", peer + " gives up its data, although no corruption was injected: " + reason);
        }
    }

    void requireCauseOfLoss() {
        if (!mayQuarantine && world.witness().hasOneHistory()) {
            throw new Broken("L5", peer + " misses the end of its log, although no loss was injected");
        }
    }

    boolean hasUnseenLoss() {
        return hasUnseenLoss;
    }

    void started() {
        mayQuarantine = false;
        hasUnseenLoss = false;
    }

    void recovered(GhostNode found) {
        durable = found;
        cutsAhead = 0;
    }

    EpochFiles.Epochs loadEpochs(StartData data) throws IOException {
        EpochFiles.Epochs epochs = peer.isStandalone() ? storedEpochs() : keeper.loadEpochs(data);
        if (world.witness().hasOneHistory() && (epochs.accepted() < acceptedEpoch || epochs.current() < currentEpoch)) {
            throw new Broken("S7", peer + " finds " + epochs + " after it had " + acceptedEpoch + ", " + currentEpoch);
        }
        acceptedEpoch = epochs.accepted();
        currentEpoch = epochs.current();
        if (policy != null) {
            policy.start();
        }
        return epochs;
    }

    /** A standalone server writes no epoch files. */
    private EpochFiles.Epochs storedEpochs() throws IOException {
        EpochFiles.Epochs stored = new EpochFiles(disk, DIRECTORY).stored();

        return new EpochFiles.Epochs(Math.max(0, stored.accepted()), Math.max(0, stored.current()));
    }

    void onHistoryShared() {
        // The keeper's own state changes at once, as on the replica thread. Only the file waits for the log thread.
        if (keeper.recordsStandaloneWrites()) {
            queueKeeperTask(keeper::onHistoryShared);
        }
    }

    boolean guardsStandaloneWrites() {
        return keeper.guardsStandaloneWrites();
    }

    void onSoleVoter(long sharedZxid) {
        queueKeeperTask(() -> keeper.onSoleVoter(sharedZxid));
    }

    void onLearner() {
        queueKeeperTask(keeper::onLearner);
    }

    private void queueKeeperTask(Runnable call) {
        queuesKeeperTasks = true;
        call.run();
        queuesKeeperTasks = false;
    }

    /** Returns the message with which the server exits. */
    String disown(long leader, String finding) {
        return finding + keeper.disown(peer.ensemble(), leader, finding);
    }

    /** From now on, the server may exit to keep the writes of its time as a standalone server. It then stays down. */
    void allowRefusal() {
        mayRefuse = true;
    }

    /** The message of that exit, or null. */
    String refusal() {
        return refusal;
    }

    /** The power fails. */
    void crash() {
        SimDisk.Loss[] losses = SimDisk.Loss.values();
        crash(luck.chance(0.3) ? SimDisk.Loss.ANY_SECTORS_SURVIVE : losses[luck.below(losses.length)]);
    }

    void crash(SimDisk.Loss loss) {
        stop();
        disk.crash(loss);
    }

    /** There is room for so many bytes, and no more. */
    void fill(int room) {
        disk.capacity(disk.usedBytes() + room);
    }

    void makeRoom() {
        disk.capacity(Long.MAX_VALUE);
    }

    /** Corrupts a byte of the oldest log file, if another follows. Corruption at the very end looks like a torn write. */
    void rot() {
        try {
            List<LogFile> logs = LogFile.list(disk, DIRECTORY);
            long bytes = logs.size() > 1 ? disk.size(logs.get(0).path()) : 0;
            if (bytes > LogFormat.HEADER_BYTES) {
                long position = luck.between(LogFormat.HEADER_BYTES, Math.min(600, bytes - 1));
                disk.flip(logs.get(0).path(), position, 1 << luck.below(8));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Turns the end of the newest log into zeros, from a position that the mark covers even after a power failure. */
    void loseEndOfLog() {
        loseEndOfLog(Long.MAX_VALUE);
    }

    /** The same, with at most that many of the bytes that the mark covers. */
    void loseEndOfLog(long bytesMax) {
        try {
            List<LogFile> logs = LogFile.list(disk, DIRECTORY);
            ByteBuffer mark = disk.durableCopy().tryRead(DIRECTORY.resolve(FsyncMark.NAME), 0, 5 * Long.BYTES);
            LogFile newest = logs.isEmpty() ? null : logs.get(logs.size() - 1);
            if (newest != null && mark != null && isIntact(mark) && mark.getLong(0) == newest.zxid()) {
                long markedBytes = Math.min(mark.getLong(Long.BYTES), disk.size(newest.path()));
                if (markedBytes > LogFormat.HEADER_BYTES) {
                    long first = Math.max(LogFormat.HEADER_BYTES, markedBytes - bytesMax);
                    disk.zeroFrom(newest.path(), (int) luck.between(first, markedBytes - 1));
                    hasUnseenLoss = true;
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Deletes the newest log together with its mark, as if the log's disk had been replaced. Does nothing, and returns false, unless a
     * durable {@link ReachedZxid} is in that log and beyond every snapshot.
     */
    boolean loseNewestLog() {
        try {
            ReachedZxid reached = ReachedZxid.read(disk.durableCopy(), DIRECTORY);
            List<LogFile> logs = LogFile.list(disk, DIRECTORY);
            if (reached == null
                    || !reached.equals(ReachedZxid.read(disk, DIRECTORY))
                    || logs.isEmpty()
                    || logs.get(logs.size() - 1).zxid() != reached.logZxid()
                    || SnapshotFile.list(disk, DIRECTORY).stream().anyMatch(each -> each.zxid() >= reached.zxid())) {
                return false;
            }
            disk.lose(reached.log(DIRECTORY));
            disk.lose(DIRECTORY.resolve(FsyncMark.NAME));
            mayQuarantine = true;
            hasUnseenLoss = true;
            return true;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A mark that a power failure has torn covers nothing. */
    private static boolean isIntact(ByteBuffer mark) {
        CRC32 crc = new CRC32();
        crc.update(mark.slice(0, 4 * Long.BYTES));
        return crc.getValue() == mark.getLong(4 * Long.BYTES);
    }

    /** The files look like a copy that took the mark after the server had begun another log. */
    void markNextLog() throws IOException {
        long next = durable.zxid + 1;
        try (TxnLog later = new TxnLog(disk, DIRECTORY, durable.zxid, LOG_OPTIONS, TxnLogListener.NONE)) {
            later.append(next, new byte[64]);
        }
        disk.delete(DIRECTORY.resolve("log." + Long.toHexString(next)));
        disk.forceDirectory(DIRECTORY);
        mayQuarantine = true;
        hasUnseenLoss = true;
    }

    /** The same in a random run. It ends the disk's injected faults. It does nothing on a small disk, or without a log that another can follow. */
    void tryMarkNextLog() {
        disk.losePowerAfter(-1);
        disk.failForceAfter(-1);
        makeRoom();
        try {
            List<LogFile> logs = LogFile.list(disk, DIRECTORY);
            if (small == null && !logs.isEmpty() && logs.get(logs.size() - 1).zxid() <= durable.zxid) {
                markNextLog();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void damageLog(long position) throws IOException {
        disk.flip(LogFile.list(disk, DIRECTORY).get(0).path(), position, 1);
    }

    void forget() {
        durable = world.witness().root();
    }

    /** The server does not believe what was on its disk, and starts without. */
    void movedAside() {
        durable = world.witness().root();
        currentEpoch = 0;
    }

    /** The process finds that its data is not that of the others. */
    String distrust(long zxid, String reason) {
        mayQuarantine = true;
        return keeper.distrust(zxid, reason);
    }

    /** Null if it is too long, or the log does not have all of it. */
    LogDiff diff(long link, MissingTxnRange lack) {
        LogDiff.Limits limits = new LogDiff.Limits(DIFF_BYTES_MAX, Long.MAX_VALUE, Long.MAX_VALUE);
        try {
            return catchUps.tryFindDiff(link, lack, limits, () -> true);
        } catch (IOException purgedOrRotten) {
            return null;
        }
    }

    /** Null if the rest is one part at most, or the log does not have it. */
    LogPart part(long link, MissingTxnRange lack, long heapBytes) {
        LogDiff.Limits limits = new LogDiff.Limits(Long.MAX_VALUE, Math.min(heapBytes, partBytes), Long.MAX_VALUE);
        try {
            return catchUps.tryFindPart(link, lack, limits, () -> true);
        } catch (IOException purgedOrRotten) {
            return null;
        }
    }

    /** Limits the parts of the log that this server sends, by the heap that they take on a learner. */
    void limitLogParts(long heapBytes) {
        partBytes = heapBytes;
    }

    /** A purge that leaves the log for learners that are catching up. */
    Retention newRetention() {
        Retention retention = new Retention(disk, DIRECTORY, DIRECTORY);
        retention.keepLogFrom(catchUps::oldestNeeded);
        return retention;
    }

    /** The names of the files and folders on its disk. */
    List<String> files() {
        try {
            return disk.list(DIRECTORY);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void kill() {
        stop();
        disk.kill();
    }

    void wipe() {
        stop();
        replaceDisk();
        emptied();
    }

    /** An operator deletes {@code version-2}, and leaves the files beside it. */
    void deleteVersion2() throws IOException {
        stop();
        for (String name : disk.list(DIRECTORY)) {
            disk.delete(DIRECTORY.resolve(name));
        }
        disk.forceDirectory(DIRECTORY);
        emptied();
    }

    /** The history and both epochs are gone. */
    void emptied() {
        durable = world.witness().root();
        acceptedEpoch = 0;
        currentEpoch = 0;
    }

    /** Replaces the files with those of another stopped server. */
    void copyFrom(SimStorage source) {
        disk = source.disk.durableCopy();
    }

    private void stop() {
        restored = false;
        tasks.clear();
        busy = false;
        waitsForDisk = false;
        inBatch = false;
        markTimerSet = false;
        unforced = null;
        log = null;
        hangsUntilMs = 0;
        cutting = false;
        savesOwnTree = false;
        disk.losePowerAfter(-1);
    }

    /** The power goes in the middle of what is written next. */
    void losePowerAfter(int changes) {
        disk.losePowerAfter(changes);
    }

    void failNextForce() {
        disk.failForceAfter(0);
    }

    /** Fails the run unless an injected fault has caused this very error. */
    void requireInjectedCause(Exception error) {
        for (Throwable cause = error; cause != null; cause = cause.getCause()) {
            if (cause instanceof SimDisk.InjectedError) {
                return;
            }
        }
        String reason = error.getMessage().lines().findFirst().orElse("");
        if (small == null || !(reason.contains("No space left") || reason.contains(" is full: "))) {
            throw new Broken("L5", peer + " has a storage error without an injected cause: " + error);
        } else if (!savesOwnTree && !small.mayOverflow()) {
            throw new Broken("Q11", peer + " has filled its own disk, and exits: " + reason);
        }
    }

    void purges(boolean whether) {
        purges = whether;
    }

    /** Until then nothing that is asked of the disk is done. */
    void hangUntil(long ms) {
        hangsUntilMs = ms;
    }

    boolean cutsAhead() {
        return cutsAhead > 0;
    }

    long acceptedEpoch() {
        return acceptedEpoch;
    }

    void slowUntil(long ms) {
        slowUntilMs = ms;
    }

    /**
     * Each fsync that the log thread waits for takes this long, from its next batch on and also after a restart; 0 for no time. A batch with
     * transactions changes the disk after its first fsync, any other batch at once. The replica hears of each result when its fsyncs have passed.
     */
    void fsyncTakes(long ms) {
        fsyncMs = ms;
    }

    /** Whether a batch still has slow fsyncs to wait for. It keeps their cost when the disk becomes fast again. */
    boolean waitsForDisk() {
        return waitsForDisk;
    }

    // Tasks.

    void append(Proposal proposal, GhostNode node) {
        add((Append) () -> {
            log.append(proposal.zxid(), proposal.payload());
            appendedBytes += proposal.payload().length + LogFormat.FRAME_BYTES;
            unforced = node;
            unforcedZxid = proposal.zxid();
        });
    }

    void saveDiverged(long afterZxid) {
        LongSupplier promisedBytes =
                policy == null ? () -> 0 : policy.learnerSpace().promisedBytes();
        add(() -> keeper.saveDiverged(afterZxid, promisedBytes, () -> {}));
    }

    void truncate(long zxid, GhostNode node, boolean reload) {
        cutsAhead++;
        changes.begin();
        add(() -> {
            cutting = false;
            force();
            keeper.truncate(zxid, reload, result -> {
                cutsAhead--;
                if (!result.done()) {
                    peer.distrusts();
                    tellChanged(() -> peer.replica().onTruncateRefused());
                    return;
                }
                durable = node;
                world.witness().durableChanged();
                tellChanged(() -> peer.replica().onTruncated(zxid, result.tree()));
            });
        });
        cutting = true;
    }

    /** The lists in the {@link VotersFile}; empty unless a recovery is in progress. */
    List<Ensemble> recordedLists() {
        return recordedVoters().lists();
    }

    boolean hasEndedRecovery() {
        return recordedVoters().hasEnded();
    }

    boolean hasVotersFile() {
        try {
            return disk.list(DIRECTORY).stream().anyMatch(name -> name.startsWith("paddock.voters-"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    RecordedVoters recordedVoters() {
        try {
            return new VotersFile(disk, DIRECTORY, recoveryOnDisk).read();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The files now hold that tree. */
    void holds(Tree tree) {
        recoveryOnDisk = RecoveryMark.recovery(tree).fingerprint();
    }

    RecordedVoters loadVoters(Tree tree) {
        holds(tree);
        return keeper.loadVoters(tree);
    }

    JoinedRecovery joined() {
        return keeper.joined();
    }

    void persistJoin(RecoveryId recovery) {
        add(() -> keeper.persistJoin(recovery));
    }

    void persistVoters(RecordedVoters voters) {
        add(() -> {
            force();
            keeper.persistVoters(voters);
        });
    }

    void persistEpochs(long accepted, long current) {
        add(() -> {
            force();
            keeper.persistEpochs(accepted, current, () -> {});
            if (restored || current > currentEpoch) {
                restored = false;
                peer.hasDataAgain();
            }
            world.witness().epochsWritten(peer, accepted, current, acceptedEpoch, currentEpoch);
            acceptedEpoch = accepted;
            currentEpoch = current;
            world.witness().durableChanged();
            tell(() -> peer.replica().participation().onEpochsPersisted(accepted, current));
        });
    }

    void saveSnapshot(long zxid, SimSnapshot snapshot, boolean ofOwnTree) {
        cutsAhead++;
        changes.begin();
        add(() -> {
            force();
            Tree tree = SnapshotReader.readFromLeader(
                            new ByteArrayInputStream(snapshot.bytes()),
                            luck.next(),
                            zxid,
                            RecoveryOptions.RECORD_BYTES_MAX)
                    .tree();
            savesOwnTree = ofOwnTree;
            keeper.replace(tree, ReceivedSnapshot.NO_DRAFT, () -> {}, zxid, () -> cutsAhead--);
            savesOwnTree = false;
            world.witness().replacesOnDisk(peer, durable, snapshot.node());
            durable = snapshot.node();
            holds(tree);
            if (zxid == 0) {
                peer.hasDataAgain();
            }
            restored = zxid != 0;
            world.witness().durableChanged();
            tellChanged(
                    ofOwnTree
                            ? () -> peer.replica().participation().onSnapshotSaved(zxid)
                            : () -> peer.replica().onSnapshotSaved(zxid, tree));
        });
    }

    /** A snapshot of the tree as it is. */
    void snapshot(Tree tree) {
        if (cutting) {
            return;
        } else if (policy != null) {
            policy.tryRequestSnapshot();
            return;
        }
        TreeCapture capture = tree.capture();
        add(() -> {
            try (capture) {
                force();
                log.roll();
                long before = disk.serialFsyncs();
                neededFiles.onSnapshotWritten(
                        new SnapshotWriter(disk, DIRECTORY, SnapshotOptions.DEFAULTS).write(capture));
                if (purges && luck.chance(0.5)) {
                    newRetention().purge(Retention.KEEP_MIN);
                }
                paidFsyncs += disk.serialFsyncs() - before; // In production, the snapshot thread waits for these.
            }
        });
    }

    RecoveryOptions reloadOptions() {
        return new RecoveryOptions(
                false,
                true,
                true,
                false,
                world.recentMax(),
                world.recentBytesMost(),
                RecoveryOptions.RECORD_BYTES_MAX,
                luck.next(),
                SnapshotOptions.DEFAULTS,
                false,
                WriteResults.DEFAULT_BYTES);
    }

    private TxnLog openLog(long lastZxid) {
        TxnLogOptions options = new TxnLogOptions(
                LOG_OPTIONS.preAllocBytes(),
                LOG_OPTIONS.forceSync(),
                LOG_OPTIONS.slowForceMs(),
                small == null ? LOG_OPTIONS.sizeLimitBytes() : small.logFileBytesMax());
        return new TxnLog(disk, DIRECTORY, lastZxid, options, new LogListener(), () -> 0);
    }

    private final class LogListener implements TxnLogListener {
        private final TxnLogListener space = policy == null ? TxnLogListener.NONE : policy.logSpace();

        @Override
        public void creating(long zxid) {
            space.creating(zxid);
        }

        @Override
        public void opened(LogFile file) {
            neededFiles.onLogOpened(file);
        }

        @Override
        public boolean allowsNewFile() {
            return neededFiles.allowsNewLog();
        }

        @Override
        public void reopening(long zxid) {
            space.reopening(zxid);
        }

        @Override
        public void deletedEmpty(LogFile file) {
            neededFiles.onEmptyLogDeleted(file);
        }

        @Override
        public void durable(long zxid) {
            neededFiles.onDurable(zxid);
        }

        @Override
        public void closed(long lastZxid) {
            neededFiles.onLogClosed(lastZxid);
        }

        @Override
        public void batchBegins(Path file, long offset, long zxid) {
            index.add(file, offset, zxid);
        }

        @Override
        public void extending(long bytes) {
            space.extending(bytes);
        }

        @Override
        public boolean mayPreallocate(long bytes) {
            return space.mayPreallocate(bytes);
        }

        @Override
        public void ended() {
            space.ended();
        }

        @Override
        public void moved() {
            onFsync();
        }
    }

    /** An fsync that takes no time tells the replica nothing that the result of its task does not. */
    private void onFsync() {
        if (fsyncMs > 0 && inBatch) {
            tell(() -> peer.replica().participation().onDiskMoved());
        }
    }

    /** How long the fsyncs take that the running batch has made so far. */
    private long unpaidMs() {
        return Math.max(0, disk.serialFsyncs() - paidFsyncs) * fsyncMs;
    }

    /** The keeper is called from a task of the log thread already. */
    private void runNow(LogTask task) {
        if (queuesKeeperTasks) {
            tasks.add(() -> runNow(task));
            wake();
            return;
        }
        try {
            log = task.run(log);
            filesChanged = true;
        } catch (IOException e) {
            throw new StorageFailure(e.getMessage(), e);
        }
    }

    private void force() {
        if (unforced != null) {
            GhostNode node = unforced;
            long zxid = unforcedZxid;
            log.force();
            unforced = null;
            durable = node;
            world.witness().durableChanged();
            peer.afterwards(unpaidMs(), () -> peer.post(new ReplicaInput.LogSynced(zxid)));
            if (policy != null) {
                policy.afterBatch();
            }
        }
    }

    private void updateMark() {
        long dueMs = log.updateMark(peer.localMs());
        if (dueMs != Long.MAX_VALUE && !markTimerSet) {
            markTimerSet = true;
            peer.afterwards(dueMs, () -> {
                markTimerSet = false;
                if (!busy) {
                    survives(this::updateMark);
                }
            });
        }
    }

    private void tell(Runnable event) {
        peer.afterwards(unpaidMs(), () -> peer.deliver(event));
    }

    private void tellChanged(Runnable event) {
        tell(() -> {
            changes.end();
            event.run();
        });
    }

    private void add(Task task) {
        if (cutting) {
            throw new Broken("S4", peer + " asks for more before it knows whether its log was cut");
        }
        tasks.add(task);
        wake();
    }

    /** Makes the log thread run, also without a task. */
    void wake() {
        if (!busy) {
            busy = true;
            work();
        }
    }

    private void work() {
        long now = world.agenda().nowMs();
        long tookMs = now < slowUntilMs ? luck.between(100, 3_000) : luck.between(0, 3);
        peer.afterwards(tookMs, this::finish);
    }

    private void finish() {
        int count = tasks.size();
        if (world.agenda().nowMs() < hangsUntilMs || waitsForDisk) {
            peer.afterwards(HANG_STEP_MS, this::finish);
        } else if (fsyncMs > 0 && tasks.stream().anyMatch(Append.class::isInstance)) {
            waitForDisk(fsyncMs, () -> finish(count, 1));
        } else {
            finish(count, 0);
        }
    }

    private void waitForDisk(long ms, Runnable then) {
        waitsForDisk = true;
        peer.afterwards(ms, () -> {
            waitsForDisk = false;
            then.run();
        });
    }

    private void finish(int count, int passedFsyncs) {
        if (!survives(() -> runBatch(count, passedFsyncs, false))) {
            return;
        }
        if (tasks.isEmpty() || (policy != null && policy.holdsLog())) {
            busy = false;
        } else {
            work();
        }
    }

    /** One batch, unless the disk policy holds the log, and then a step of the policy. */
    void runLogThread(boolean measure) {
        if (!waitsForDisk) {
            runBatch(tasks.size(), 0, measure);
        }
    }

    private void runBatch(int count, int passedFsyncs, boolean measure) {
        paidFsyncs = disk.serialFsyncs() + passedFsyncs;
        inBatch = true;
        if (policy == null || !policy.holdsLog()) {
            List<Task> batch = new ArrayList<>(tasks.subList(0, count));
            tasks.subList(0, count).clear();
            try {
                for (Task task : batch) {
                    task.run();
                }
            } catch (IOException e) {
                throw new StorageFailure(e.getMessage(), e);
            }
            force();
            updateMark();
        }
        if (policy != null) {
            policy.step(appendedBytes, measure || filesChanged);
            filesChanged = false;
            if (!tasks.isEmpty() && !policy.holdsLog()) {
                wake();
            }
        } else {
            neededFiles.step(log, peer.localMs());
        }
        inBatch = false;
        if (unpaidMs() > 0) {
            waitForDisk(unpaidMs(), () -> {});
        }
    }

    /** Runs work of a thread that writes. Returns false if the process has ended in it. */
    boolean survives(Task work) {
        try {
            work.run();
            return true;
        } catch (SimDisk.PowerLoss e) {
            peer.crash();
        } catch (StorageFailure | IOException e) {
            String reason = e.getMessage().lines().findFirst().orElse("");
            if (!world.witness().hasOneHistory()) {
                peer.exit(e.getMessage());
                return false;
            } else if (mayRefuse && e.getMessage().contains("as a standalone server")) {
                refusal = e.getMessage();
                peer.kill(reason);
                return false;
            }
            requireInjectedCause(e);
            peer.kill(reason); // The machine goes on: hazard H41.
        }
        peer.rebootLater();
        return false;
    }
}
