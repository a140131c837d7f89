package io.paddock.server.storage.snapshot;

import io.paddock.common.Acl;
import io.paddock.common.wire.WireInput;
import io.paddock.server.storage.Disk;
import io.paddock.server.tree.Footprint;
import io.paddock.server.tree.StatPersisted;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The heap that a snapshot's tree would use, computed without building the tree.
 *
 * @param heapBytes the size by the rules of {@link Footprint}
 */
public record SnapshotFootprint(long znodes, long heapBytes) {

    /** Reads the file to its end and verifies its checksums. Holds one znode at a time, and the ACLs. */
    public static SnapshotFootprint of(Disk disk, SnapshotFile snapshot) throws IOException {
        Sum sum = new Sum();
        try (InputStream in = snapshot.open(disk)) {
            SnapshotReader.pass(in, snapshot.zxid(), sum);
        }
        return new SnapshotFootprint(sum.znodes, sum.bytes);
    }

    private static final class Sum implements SnapshotSink {
        private final Set<List<Acl>> acls = new HashSet<>();
        private long znodes;
        private long bytes;

        @Override
        public void session(long id, int timeoutMs) {
            bytes += Footprint.SESSION_BYTES;
        }

        @Override
        public void node(byte[] record, int path, int pathLength, int data, int dataLength, List<Acl> acl, int stat) {
            int name = path + pathLength;
            while (name > path && record[name - 1] != '/') {
                name--;
            }
            StatPersisted persisted = StatPersisted.read(new WireInput(record, stat, stat + StatPersisted.BYTES));
            znodes++;
            bytes += Footprint.ofZnode(
                            path + pathLength - name, Math.max(0, dataLength), persisted.ephemeralOwner() != 0)
                    + (persisted.cversion() == 0 ? 0 : Footprint.PARENT_BYTES)
                    + (acls.add(acl) ? Footprint.ofAcl(acl) : 0);
        }
    }
}
