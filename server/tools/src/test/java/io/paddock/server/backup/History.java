package io.paddock.server.backup;

import io.paddock.common.Acl;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.Zxid;
import io.paddock.server.storage.FileDisk;
import io.paddock.server.storage.log.LogCopy;
import io.paddock.server.storage.recovery.DataDirs;
import io.paddock.server.storage.recovery.RecoveredState;
import io.paddock.server.storage.recovery.Recovery;
import io.paddock.server.storage.recovery.RecoveryOptions;
import io.paddock.server.storage.snapshot.SnapshotOptions;
import io.paddock.server.storage.snapshot.SnapshotWriter;
import io.paddock.server.tree.Tree;
import io.paddock.server.tree.TreeCapture;
import io.paddock.server.txn.Apply;
import io.paddock.server.txn.LoggedTxn;
import io.paddock.server.txn.Txn;
import io.paddock.server.txn.TxnDigest;
import io.paddock.server.txn.TxnHeader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** The files of a server, written transaction by transaction, and the digest of its tree after each. */
public final class History {

    /** When the first transaction is made; each later one comes a second after the one before. */
    static final long START_MS = 1_767_225_600_000L;

    private static final long SESSION = 0x77;

    public final DataDirs directories;
    Tree tree = new Tree(1);
    final TreeMap<Long, Long> digests = new TreeMap<>();
    private final List<LoggedTxn> open = new ArrayList<>();
    private long zxid;
    private int count;
    private TxnDigest digest;
    private long nextTimeMs = START_MS;

    public History(java.nio.file.Path folder) throws IOException {
        directories = DataDirs.of(folder.resolve("data"), folder.resolve("txns"));
        Files.createDirectories(directories.snapshots());
        Files.createDirectories(directories.logs());
        snapshot();
    }

    public long zxid() {
        return zxid;
    }

    static Path path(long number) {
        return Path.of("/n" + number);
    }

    /** Creates so many znodes, named after their zxids. */
    public History create(int more) throws IOException {
        for (int i = 0; i < more; i++) {
            add(new Txn.Create(
                    OpCode.CREATE,
                    path(zxid + 1),
                    ("data " + (zxid + 1)).getBytes(StandardCharsets.UTF_8),
                    Acl.OPEN,
                    false,
                    -1,
                    0));
        }
        return this;
    }

    /** A session with an ephemeral znode. */
    History connect() throws IOException {
        add(new Txn.CreateSession(30_000));
        add(new Txn.Create(OpCode.CREATE, Path.of("/lock"), null, Acl.OPEN, true, -1, 0));
        return this;
    }

    void add(Txn txn) throws IOException {
        zxid++;
        LoggedTxn logged = new LoggedTxn(new TxnHeader(SESSION, count, zxid, nextTimeMs, txn.type()), txn, digest);
        count++;
        nextTimeMs += 1000;
        Apply.replay(tree, logged);
        digests.put(zxid, tree.digest());
        open.add(logged);
        writeLog();
    }

    public void logDigest(TxnDigest logged) {
        digest = logged;
    }

    void nextTimeMs(long timeMs) {
        nextTimeMs = timeMs;
    }

    /** Goes on with the state that a server would load from the directories. */
    void restart() throws IOException {
        RecoveredState state = new Recovery(
                        new FileDisk(), directories.snapshots(), directories.logs(), RecoveryOptions.defaults(1))
                .run();
        tree = state.tree();
        zxid = state.lastZxid();
        roll();
    }

    /** The next transaction begins a file. */
    public void roll() {
        open.clear();
    }

    public void nextEpoch() {
        zxid = Zxid.of(Zxid.epoch(zxid) + 1, 0);
    }

    public void snapshot() throws IOException {
        try (TreeCapture capture = tree.capture()) {
            new SnapshotWriter(new FileDisk(), directories.snapshots(), SnapshotOptions.DEFAULTS).write(capture);
        }
        roll();
    }

    private void writeLog() throws IOException {
        String name = "log." + Long.toHexString(open.get(0).zxid());
        try (LogCopy log = new LogCopy(new FileDisk(), directories.logs().resolve(name), null)) {
            for (LoggedTxn logged : open) {
                log.append(logged.encode());
            }
            log.finish();
        }
    }
}
