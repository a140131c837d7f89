package io.paddock.server.storage.snapshot;

import io.paddock.common.Acl;
import io.paddock.common.Zxid;
import io.paddock.common.wire.WireInput;
import io.paddock.server.storage.Disk;
import io.paddock.server.storage.HeapBudget;
import io.paddock.server.storage.io.FileName;
import io.paddock.server.tree.NodeDigest;
import io.paddock.server.tree.StatPersisted;
import io.paddock.server.tree.Tree;
import io.paddock.server.tree.TreeLoader;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.LoggerFactory;

/**
 * Reads a snapshot into a tree of its own, or only checks it. Which optional sections there are follows from the bytes
 * left, and only from that: the settings of this server say nothing about the one that wrote the file (storage, hazard H2).
 *
 * <p>Anything that is wrong, down to one byte too many, is an {@link IOException}; the tree is then thrown away.
 */
public final class SnapshotReader {

    /** More sessions or ACLs would not fit into the memory: the number is damaged. */
    private static final long COUNT_MAX = HeapBudget.SHARES.snapshotEntries();

    private SnapshotReader() {}

    /**
     * What a snapshot held.
     *
     * @param tree without a last zxid, and with quotas not counted yet
     * @param digestZxid of which transaction {@code digest} is the digest; 0 if the file has none
     * @param lastProcessedZxid -1 if the file does not say
     * @param newerNodes znodes that show transactions after the one that was asked about: the snapshot is fuzzy
     */
    public record Content(
            Tree tree, long digestZxid, int digestVersion, long digest, long lastProcessedZxid, long newerNodes) {

        /** Whether it is older than the name of its file: see {@link RenamedCopy}. */
        public boolean isBehind(long nameZxid) {
            return SnapshotReader.isBehind(lastProcessedZxid, nameZxid);
        }
    }

    /** Reads the unpacked bytes of a snapshot, up to the end of the stream. */
    public static Content read(InputStream in, long hashSeed, long nameZxid) throws IOException {
        return read(new SnapshotInput(in), hashSeed, nameZxid, LostAcls.REFUSED);
    }

    private static Content read(SnapshotInput in, long hashSeed, long nameZxid, LostAcls lostAcls) throws IOException {
        TreeSink sink = new TreeSink(hashSeed, nameZxid);
        Trailer trailer = pass(in, nameZxid, lostAcls, sink);
        return new Content(
                sink.tree,
                trailer.digestZxid,
                trailer.digestVersion,
                trailer.digest,
                trailer.lastProcessedZxid,
                sink.loader.newerNodes());
    }

    /**
     * A snapshot file for people who look at it.
     *
     * @param nameZxid -1 if the name has none
     * @param damage what is wrong behind the znodes, which all were read; null if nothing is
     */
    public record Inspected(Tree tree, long nameZxid, String damage) {}

    /**
     * Reads a file as it is, packed or not, whatever servers think of its name.
     *
     * @throws IOException if the znodes cannot be read
     */
    public static Inspected inspect(InputStream file, String name) throws IOException {
        FileName parsed = FileName.of(name);
        TreeSink sink = new TreeSink(0, Long.MAX_VALUE);
        sink.loader.keepFileOrder();
        String damage = null;
        try {
            pass(new SnapshotInput(Compression.of(parsed.last()).unpacking(file)), 0, LostAcls.BORNE, sink);
        } catch (IOException e) {
            if (!sink.complete) {
                throw e;
            }
            damage = e.getMessage();
        }
        sink.tree.restored();
        return new Inspected(sink.tree, parsed.names("snapshot") ? parsed.zxid() : -1, damage);
    }

    /** A leader's tree, and the bytes after it that were read with it. */
    public record FromLeader(Tree tree, byte[] unread) {}

    /**
     * Reads what follows a SNAP packet. May read further, but never waits for more.
     *
     * @param zxid of the packet; the tree gets it as its last zxid
     * @param recordBytesMax a longer znode or ACL is damage
     * @throws IOException also if the content cannot be what a leader has
     */
    public static FromLeader readFromLeader(InputStream stream, long hashSeed, long zxid, long recordBytesMax)
            throws IOException {
        return readFromLeader(new SnapshotInput(stream, recordBytesMax), hashSeed, zxid, () -> {});
    }

    /** The same, and copies the bytes to the draft. */
    public static FromLeader readFromLeader(
            InputStream stream, long hashSeed, long zxid, long recordBytesMax, SnapshotDraft draft) throws IOException {
        SnapshotInput in = new SnapshotInput(stream, recordBytesMax);
        in.copyTo(draft);
        return readFromLeader(in, hashSeed, zxid, draft::giveUp);
    }

    /**
     * A list that the leader has lost is borne: there is no other state to fall back on.
     *
     * @param onLostAcls is told of that once; a start would refuse the bytes as they have come
     */
    private static FromLeader readFromLeader(SnapshotInput in, long hashSeed, long zxid, Runnable onLostAcls)
            throws IOException {
        TreeSink sink = new TreeSink(hashSeed, zxid);
        sessions(in, sink);
        AtomicReference<String> firstLost = new AtomicReference<>();
        new SnapshotNodes(in, acls(in), zxid, finding -> firstLost.compareAndSet(null, finding), sink).passAll();
        in.signature();
        sink.tree.lastZxid(zxid);
        sink.tree.restored();
        if (firstLost.get() != null) {
            // No static logger, because starting Logback takes longer than a tool needs for a small snapshot.
            LoggerFactory.getLogger(SnapshotReader.class)
                    .warn(
                            "Missing ACL in the leader's snapshot: {}. This server denies access to such znodes"
                                    + " until the super user sets their ACL",
                            firstLost.get());
            onLostAcls.run();
        }
        return new FromLeader(sink.tree, in.unread());
    }

    /** Reads the same and keeps nothing, to find its end. Answers what came behind it and was read with it. */
    public static byte[] passFromLeader(InputStream stream, long zxid, long recordBytesMax) throws IOException {
        SnapshotInput in = new SnapshotInput(stream, recordBytesMax);
        sessions(in, SnapshotSink.NOTHING);
        new SnapshotNodes(in, acls(in), zxid, LostAcls.BORNE, SnapshotSink.NOTHING).passAll();
        in.signature();
        return in.unread();
    }

    /** Reads a snapshot of a data directory. */
    public static Content read(Disk disk, SnapshotFile snapshot) throws IOException {
        return read(disk, snapshot, 0, SnapshotInput.HELD_BYTES_MAX, LostAcls.REFUSED);
    }

    /** @param recordBytesMax of a record in the log: a znode has no longer data, unless the memory has room for it */
    public static Content read(Disk disk, SnapshotFile snapshot, long hashSeed, long recordBytesMax, LostAcls lostAcls)
            throws IOException {
        long heldBytesMax = Math.max(SnapshotInput.HELD_BYTES_MAX, 2 * recordBytesMax);
        try (InputStream in = snapshot.open(disk)) {
            return read(new SnapshotInput(in, heldBytesMax), hashSeed, snapshot.zxid(), lostAcls);
        }
    }

    /**
     * What a snapshot tells of itself without being loaded.
     *
     * @param newestZxid the last transaction that can be seen in it; not less than that of its name
     * @param newestTimeMs when the newest change was made; 0 if there is none
     */
    public record Facts(long newestZxid, long newestTimeMs) {}

    /** Reads the file to its end, and throws as {@link #check} does. Holds one znode at a time. */
    public static Facts facts(Disk disk, SnapshotFile snapshot) throws IOException {
        FactsSink sink = new FactsSink(snapshot.zxid());
        try (InputStream in = snapshot.open(disk)) {
            Trailer trailer = pass(new SnapshotInput(in), snapshot.zxid(), LostAcls.REFUSED, sink);
            refuseCopy(trailer.lastProcessedZxid, snapshot);
            return new Facts(Math.max(sink.newestZxid, trailer.lastProcessedZxid), sink.newestTimeMs);
        }
    }

    /** Reads the file to its end and compares the seals; throws if it could not be loaded, or is a copy with another name. */
    public static void check(Disk disk, SnapshotFile snapshot) throws IOException {
        check(disk, snapshot, SnapshotSink.NOTHING);
    }

    /** As {@link #check}, and also throws if the znodes do not form a tree. For a snapshot that has no older one to fall back on. */
    public static void checkWithStructure(Disk disk, SnapshotFile snapshot) throws IOException {
        check(disk, snapshot, new PreOrderCheck());
    }

    private static void check(Disk disk, SnapshotFile snapshot, SnapshotSink sink) throws IOException {
        try (InputStream in = snapshot.open(disk)) {
            refuseCopy(
                    pass(new SnapshotInput(in), snapshot.zxid(), LostAcls.REFUSED, sink).lastProcessedZxid, snapshot);
        }
    }

    private static void refuseCopy(long last, SnapshotFile snapshot) throws DamagedSnapshot {
        if (isBehind(last, snapshot.zxid())) {
            throw new DamagedSnapshot("it is a copy of the state at " + Zxid.toHex(last));
        }
    }

    private static boolean isBehind(long lastProcessedZxid, long nameZxid) {
        return lastProcessedZxid >= 0 && lastProcessedZxid < nameZxid;
    }

    record Trailer(long digestZxid, int digestVersion, long digest, long lastProcessedZxid) {}

    static Trailer pass(InputStream stream, SnapshotSink sink) throws IOException {
        return pass(new SnapshotInput(stream), 0, LostAcls.REFUSED, sink);
    }

    /** Accepts a snapshot that has lost ACLs. */
    static Trailer pass(InputStream stream, long nameZxid, SnapshotSink sink) throws IOException {
        return pass(new SnapshotInput(stream), nameZxid, LostAcls.BORNE, sink);
    }

    private static Trailer pass(SnapshotInput in, long beganAtZxid, LostAcls lostAcls, SnapshotSink sink)
            throws IOException {
        int magic = in.int32();
        if (magic != SnapshotFormat.MAGIC) {
            throw new DamagedSnapshot("it has invalid magic number 0x" + Integer.toHexString(magic));
        }
        in.int32();
        in.int64();
        sessions(in, sink);
        new SnapshotNodes(in, acls(in), beganAtZxid, lostAcls, sink).passAll();
        in.seal();
        return trailer(in);
    }

    private static void sessions(SnapshotInput in, SnapshotSink sink) throws IOException {
        int count = count(in, "sessions");
        for (int i = 0; i < count; i++) {
            sink.session(in.int64(), in.int32());
        }
    }

    private static Map<Long, List<Acl>> acls(SnapshotInput in) throws IOException {
        int count = count(in, "ACLs");
        Map<Long, List<Acl>> acls = new HashMap<>();
        for (int i = 0; i < count; i++) {
            acls.put(in.int64(), in.acl());
        }
        acls.put(SnapshotFormat.OPEN_ACL_ID, Acl.OPEN);
        return acls;
    }

    private static int count(SnapshotInput in, String what) throws IOException {
        int count = in.int32();
        if (count < 0 || count > COUNT_MAX) {
            throw new DamagedSnapshot("the number of " + what + " is " + count);
        }
        return count;
    }

    private static Trailer trailer(SnapshotInput in) throws IOException {
        int both = SnapshotFormat.DIGEST_SECTION_BYTES + SnapshotFormat.LAST_ZXID_SECTION_BYTES;
        int left = in.remainingUpTo(both + 1);
        boolean digest = left == SnapshotFormat.DIGEST_SECTION_BYTES || left == both;
        boolean last = left == SnapshotFormat.LAST_ZXID_SECTION_BYTES || left == both;
        if (left != 0 && !digest && !last) {
            throw new DamagedSnapshot(
                    (left > both ? "more than " + both : left) + " unexpected bytes follow the first checksum");
        }
        long digestZxid = 0;
        int digestVersion = 0;
        long digestValue = 0;
        long lastZxid = -1;
        if (digest) {
            digestZxid = in.int64();
            digestVersion = in.int32();
            digestValue = in.int64();
            in.seal();
        }
        if (last) {
            lastZxid = in.int64();
            in.seal();
        }
        return new Trailer(digestZxid, digestVersion, digestValue, lastZxid);
    }

    /** Fills a tree. */
    private static final class TreeSink implements SnapshotSink {
        private final Tree tree;
        private final TreeLoader loader;
        private boolean complete;

        TreeSink(long hashSeed, long nameZxid) {
            this.tree = Tree.empty(hashSeed);
            this.loader = new TreeLoader(tree, nameZxid);
        }

        @Override
        public void session(long id, int timeoutMs) {
            loader.session(id, timeoutMs);
        }

        @Override
        public void node(byte[] bytes, int path, int pathLength, int data, int dataLength, List<Acl> acl, int stat) {
            loader.node(bytes, path, pathLength, data, dataLength, acl, stat);
        }

        @Override
        public void endOfNodes() {
            loader.end();
            complete = true;
        }
    }

    /** Looks for the newest change. */
    private static final class FactsSink implements SnapshotSink {

        private long newestZxid;
        private long newestTimeMs;

        FactsSink(long nameZxid) {
            newestZxid = nameZxid;
        }

        @Override
        public void node(byte[] bytes, int path, int pathLength, int data, int dataLength, List<Acl> acl, int stat) {
            // Servers write the znodes below /zookeeper themselves, with their own times.
            if (!NodeDigest.isLeftOut(bytes, path, pathLength)) {
                StatPersisted persisted = StatPersisted.read(new WireInput(bytes, stat, stat + StatPersisted.BYTES));
                newestZxid = Math.max(newestZxid, Math.max(persisted.mzxid(), persisted.pzxid()));
                newestTimeMs = Math.max(newestTimeMs, persisted.mtime());
            }
        }
    }
}
