package io.paddock.server.storage.snapshot;

import io.paddock.common.Acl;
import io.paddock.common.Path;
import io.paddock.common.wire.WireInput;
import io.paddock.server.tree.StatPersisted;
import io.paddock.server.tree.UnknownAcl;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** Passes the znodes of a snapshot to a sink, as ranges of the read buffer. Used once, by one thread. */
final class SnapshotNodes {
    private static final int LENGTH_MAX = Integer.MAX_VALUE / 4;

    /** The path "/" behind its length. */
    private static final int END_BYTES = Integer.BYTES + 1;

    /** The id of its ACL, and its stat. */
    private static final int BEHIND_DATA_BYTES = Long.BYTES + StatPersisted.BYTES;

    private static final int SHOWN_BYTES_MAX = 300;

    /** Its aversion begins at -1. */
    private static final Path CONFIGURATION = Path.of("/zookeeper/config");

    private final SnapshotInput in;
    private final Map<Long, List<Acl>> acls;
    private final long aclIdMax;
    private final long beganAtZxid;
    private final LostAcls lostAcls;
    private final SnapshotSink sink;

    /** Of the znode before. */
    private long aclId = SnapshotFormat.OPEN_ACL_ID;

    private List<Acl> acl = Acl.OPEN;

    /** @param beganAtZxid the last transaction that was applied when the snapshot was begun, or an earlier one */
    SnapshotNodes(SnapshotInput in, Map<Long, List<Acl>> acls, long beganAtZxid, LostAcls lostAcls, SnapshotSink sink) {
        this.in = in;
        this.acls = acls;
        this.beganAtZxid = beganAtZxid;
        this.aclIdMax = Math.max(0, Collections.max(acls.keySet()));
        this.lostAcls = lostAcls;
        this.sink = sink;
    }

    /** A loop that is entered once is interpreted for its first 60,000 turns: so it does nothing but call. */
    void passAll() throws IOException {
        while (hasNext()) {
            passNext();
        }
        try {
            sink.endOfNodes();
        } catch (IllegalArgumentException e) {
            throw new DamagedSnapshot("a znode before byte " + in.streamPosition() + " is invalid: " + e.getMessage());
        }
        in.skip(END_BYTES);
    }

    private boolean hasNext() throws IOException {
        in.need(END_BYTES);
        return in.peekInt32(0) != 1 || in.buffer()[in.position() + Integer.BYTES] != '/';
    }

    private void passNext() throws IOException {
        int pathLength = in.peekInt32(0);
        if (pathLength < 0 || pathLength > LENGTH_MAX) {
            throw in.unreasonable(pathLength);
        }
        int data = Integer.BYTES + pathLength + Integer.BYTES;
        in.need(data);
        int dataLength = in.peekInt32(data - Integer.BYTES);
        if (dataLength < -1 || dataLength > LENGTH_MAX) {
            throw in.unreasonable(dataLength);
        }
        int dataEnd = data + Math.max(0, dataLength);
        in.need(dataEnd + BEHIND_DATA_BYTES);
        long id = in.peekInt64(dataEnd);
        if (id != aclId || acl == UnknownAcl.LIST) {
            findAcl(id, pathLength, dataEnd + Long.BYTES);
        }
        int start = in.position();
        try {
            sink.node(
                    in.buffer(),
                    start + Integer.BYTES,
                    pathLength,
                    start + data,
                    dataLength,
                    acl,
                    start + dataEnd + Long.BYTES);
        } catch (IllegalArgumentException e) {
            throw new DamagedSnapshot("the znode at byte " + in.streamPosition()
                    + ", or one shortly before, is invalid: " + e.getMessage());
        }
        in.skip(dataEnd + BEHIND_DATA_BYTES);
    }

    /**
     * Apache's server writes the table first, and numbers the lists that come meanwhile upwards. When it replays what gave them, it can lose one for good
     * (storage, section 5.5).
     */
    private void findAcl(long id, int pathLength, int stat) throws DamagedSnapshot {
        aclId = id;
        acl = acls.getOrDefault(id, UnknownAcl.LIST);
        if (acls.containsKey(id)) {
            return;
        }
        String lacks = " has the ACL " + id + ", which is not in the ACL table";
        if (id <= 0) {
            throw new DamagedSnapshot("the znode at byte " + in.streamPosition() + lacks);
        }
        int path = in.position() + Integer.BYTES;
        Path user = Path.ofUtf8(Arrays.copyOfRange(in.buffer(), path, path + pathLength));
        if (id < aclIdMax || !mayHaveLaterAcl(user, stat)) {
            lostAcls.onFound("the znode " + shown(user) + " at byte " + in.streamPosition() + lacks);
        }
    }

    /** Its bytes have passed no seal yet. */
    private static String shown(Path path) {
        return new String(path.utf8(), 0, Math.min(path.length(), SHOWN_BYTES_MAX), StandardCharsets.UTF_8)
                .replaceAll("\\p{Cntrl}", "?");
    }

    private boolean mayHaveLaterAcl(Path user, int statOffset) {
        int from = in.position() + statOffset;
        StatPersisted stat = StatPersisted.read(new WireInput(in.buffer(), from, from + StatPersisted.BYTES));
        return stat.czxid() > beganAtZxid || stat.aversion() > (user.equals(CONFIGURATION) ? -1 : 0);
    }
}
