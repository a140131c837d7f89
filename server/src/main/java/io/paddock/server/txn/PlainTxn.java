package io.paddock.server.txn;

import io.paddock.common.Acl;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.wire.BigEndian;
import io.paddock.common.wire.MalformedRecord;
import io.paddock.common.wire.WireInput;
import io.paddock.server.tree.Slice;
import io.paddock.server.tree.Tree;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * A create or a setData of the usual form, replayed from where its bytes lie. Most of a log is such, and a {@link LoggedTxn} for each
 * would be most of the garbage of a replay. It judges nothing: whatever is unusual, in the bytes or in the tree, is left to {@link LoggedTxn#decode} and
 * {@link Apply#replay}, and with all that it takes it does what these do.
 *
 * <p>Owned by one thread, which may read one transaction after the other into it.
 */
public final class PlainTxn {
    // Where the fields of the header start.
    private static final int ZXID = 12;
    private static final int TIME = 20;
    private static final int TYPE = 28;

    private static final int CREATE = OpCode.CREATE.code();
    private static final int CREATE2 = OpCode.CREATE2.code();
    private static final int SET_DATA = OpCode.SET_DATA.code();

    /** These too begin with a path, which is worth fetching ahead. */
    private static final Set<OpCode> OTHERS_WITH_PATH = EnumSet.of(
            OpCode.DELETE, OpCode.DELETE_CONTAINER, OpCode.CREATE_CONTAINER, OpCode.CREATE_TTL, OpCode.SET_ACL);

    private Path path;
    private boolean plain;

    private byte[] in;
    private int header;
    private int data;
    private int dataLength;
    private boolean creates;

    /** Where the last field of the body starts: the new version, or that of the parent's children. */
    private int version;

    private boolean hasDigest;

    /** The list that was read last, and its bytes: the next one is seldom another. */
    private List<Acl> acl = List.of();

    private byte[] aclBytes = new byte[Integer.BYTES];
    private boolean aclIsNew;

    /** Looks at any bytes. They are borrowed until the next call. */
    public void read(byte[] bytes, int from, int to) {
        path = null;
        plain = false;
        int pathAt = from + TxnHeader.BYTES + Integer.BYTES;
        if (pathAt > to) {
            return;
        }
        int type = BigEndian.int32(bytes, from + TYPE);
        int pathLength = BigEndian.int32(bytes, pathAt - Integer.BYTES);
        creates = type == CREATE || type == CREATE2;
        boolean hasData = creates || type == SET_DATA;
        if (!(hasData || OTHERS_WITH_PATH.contains(OpCode.of(type))) || pathLength < 0 || pathLength > to - pathAt) {
            return;
        }
        byte[] utf8 = new byte[pathLength];
        System.arraycopy(bytes, pathAt, utf8, 0, pathLength);
        path = Path.ofUtf8(utf8);
        in = bytes;
        header = from;
        plain = hasData && tryReadData(pathAt + pathLength, to);
    }

    private boolean tryReadData(int from, int to) {
        data = from + Integer.BYTES;
        if (data > to) {
            return false;
        }
        dataLength = BigEndian.int32(in, from);
        return dataLength >= -1 && dataLength <= to - data && tryReadRest(data + Math.max(0, dataLength), to);
    }

    /** What follows the data. */
    private boolean tryReadRest(int from, int to) {
        if (creates && !hasSameAcl(from, to) && !tryReadAcl(from, to)) {
            return false;
        }
        version = creates ? from + aclBytes.length + 1 : from;
        int left = to - version - Integer.BYTES;
        hasDigest = left == TxnDigest.BYTES;
        return left >= 0;
    }

    private boolean hasSameAcl(int from, int to) {
        return aclBytes.length <= to - from
                && Arrays.equals(in, from, from + aclBytes.length, aclBytes, 0, aclBytes.length);
    }

    private boolean tryReadAcl(int from, int to) {
        WireInput rest = new WireInput(in, from, to);
        try {
            List<Acl> list = Acl.readList(rest);
            acl = list == null ? Acl.OPEN : list;
        } catch (MalformedRecord e) {
            return false; // Who decodes it says what is wrong.
        }
        aclBytes = Arrays.copyOfRange(in, from, rest.position());
        aclIsNew = true;
        return true;
    }

    /** That it changes, also if it is not plain; null if that is not one path, or cannot be read. */
    public Path path() {
        return path;
    }

    /** False, and nothing has changed, if it is not plain or does not fit the tree as it is. */
    public boolean tryReplay(Tree tree) {
        if (!plain) {
            return false;
        }
        long zxid = BigEndian.int64(in, header + ZXID);
        long timeMs = BigEndian.int64(in, header + TIME);
        Slice value = new Slice(dataLength < 0 ? null : in, data, Math.max(0, dataLength));
        boolean done = creates ? tryCreate(tree, value, zxid, timeMs) : trySet(tree, value, zxid, timeMs);
        if (done) {
            tree.lastZxid(Math.max(tree.lastZxid(), zxid));
        }
        return done;
    }

    private boolean tryCreate(Tree tree, Slice value, long zxid, long timeMs) {
        boolean ephemeral = in[version - 1] != 0;
        long owner = ephemeral ? BigEndian.int64(in, header) : 0;
        int node = tree.tryCreateFrom(path, value, acl, owner, BigEndian.int32(in, version), zxid, timeMs);
        if (node != Tree.NONE && aclIsNew) {
            acl = tree.acl(node); // An equal one, which the tree knows again without a look inside.
            aclIsNew = false;
        }
        return node != Tree.NONE;
    }

    private boolean trySet(Tree tree, Slice value, long zxid, long timeMs) {
        int node = tree.find(path);
        if (node == Tree.NONE || tree.czxid(node) > zxid) {
            return false;
        }
        tree.setDataFrom(node, path, value, BigEndian.int32(in, version), zxid, timeMs);
        return true;
    }

    /** Of one that was replayed; null if it has none. */
    public TxnDigest digest() {
        int at = version + Integer.BYTES;
        return hasDigest ? new TxnDigest(BigEndian.int32(in, at), BigEndian.int64(in, at + Integer.BYTES)) : null;
    }
}
