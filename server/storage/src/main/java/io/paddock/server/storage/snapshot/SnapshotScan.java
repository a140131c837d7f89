package io.paddock.server.storage.snapshot;

import io.paddock.common.Acl;
import io.paddock.common.wire.WireInput;
import io.paddock.server.storage.Disk;
import io.paddock.server.tree.NodeDigest;
import io.paddock.server.tree.StatPersisted;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * Passes the znodes of a snapshot to a visitor, one at a time and without building a tree. Used once, by one thread.
 */
public final class SnapshotScan implements SnapshotSink {

    /** Receives a znode as ranges of an array that is valid only during the call. The data's length is -1 for null. */
    public interface Visitor {
        void node(byte[] bytes, int path, int pathLength, int data, int dataLength, List<Acl> acl, int stat);
    }

    private static final int REPORT_BYTES = 256 << 10;

    private final Visitor visitor;
    private final LongConsumer onRead;
    private final WireInput statInput = new WireInput(new byte[0]);
    private long newestZxid;
    private long unreportedBytes;

    private SnapshotScan(Visitor visitor, LongConsumer onRead) {
        this.visitor = visitor;
        this.onRead = onRead;
    }

    /**
     * The newest zxids in a snapshot's content. Either can be above the zxid in its name, because ZooKeeper's snapshots are fuzzy.
     *
     * @param newestChange the newest zxid in the stat of a znode
     * @param lastProcessed the last transaction before the file was finished; 0 if the file does not record it. Before ZooKeeper 3.9, only
     *     the digest section has it.
     */
    public record Zxids(long newestChange, long lastProcessed) {}

    /**
     * Reads the whole file. The checksum comes last, so the caller must discard what it has seen if this method throws.
     *
     * @param onRead receives the number of bytes since its last call
     */
    public static Zxids run(Disk disk, SnapshotFile snapshot, LongConsumer onRead, Visitor visitor) throws IOException {
        SnapshotScan scan = new SnapshotScan(visitor, onRead);
        try (InputStream in = snapshot.open(disk)) {
            SnapshotReader.Trailer trailer = SnapshotReader.pass(in, snapshot.zxid(), scan);
            return new Zxids(scan.newestZxid, Math.max(trailer.digestZxid(), trailer.lastProcessedZxid()));
        }
    }

    @Override
    public void node(byte[] bytes, int path, int pathLength, int data, int dataLength, List<Acl> acl, int stat) {
        // The configuration znode has a zxid that belongs to no transaction.
        if (!NodeDigest.isLeftOut(bytes, path, pathLength)) {
            statInput.reset(bytes, stat, stat + StatPersisted.BYTES);
            StatPersisted persisted = StatPersisted.read(statInput);
            newestZxid = Math.max(newestZxid, Math.max(persisted.mzxid(), persisted.pzxid()));
        }
        visitor.node(bytes, path, pathLength, data, dataLength, acl, stat);
        unreportedBytes += stat + StatPersisted.BYTES - path;
        if (unreportedBytes >= REPORT_BYTES) {
            onRead.accept(unreportedBytes);
            unreportedBytes = 0;
        }
    }
}
