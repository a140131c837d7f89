package io.paddock.server.txn;

import io.paddock.common.Acl;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.tree.AclSizes;
import io.paddock.server.tree.Slice;
import java.util.List;

/**
 * A transaction: the result of a request, computed once by whoever prepared it (storage, section 4.2). One record for
 * each layout; {@link #type} tells transactions of one layout apart.
 */
public sealed interface Txn {

    OpCode type();

    /** The body as the log has it, without header and digest. */
    void write(WireOutput out);

    /** Of the body. Exact, so that data is copied once; but too few where an ACL is not ASCII, and a guess for what concerns a session. */
    default int expectedBytes() {
        return 128;
    }

    private static int bytesOf(Path path) {
        return Integer.BYTES + path.length();
    }

    private static int bytesOf(Path path, Slice value) {
        return bytesOf(path) + Integer.BYTES + value.length();
    }

    /** Entries of the scheme auth can make a list of a request longer than any array. */
    private static int bytesOf(List<Acl> acl, int otherBytes) {
        return (int) Math.min(Integer.MAX_VALUE, AclSizes.encoded(acl) + otherBytes);
    }

    /** timeoutMs int32, already negotiated. */
    record CreateSession(int timeoutMs) implements Txn {
        @Override
        public OpCode type() {
            return OpCode.CREATE_SESSION;
        }

        @Override
        public void write(WireOutput out) {
            out.int32(timeoutMs);
        }
    }

    /** The paths of all ephemerals to delete; null in logs of servers that do not list them. */
    record CloseSession(List<Path> paths) implements Txn {
        @Override
        public OpCode type() {
            return OpCode.CLOSE_SESSION;
        }

        @Override
        public void write(WireOutput out) {
            if (paths != null) {
                out.vector(paths, (path, to) -> to.path(path));
            }
        }
    }

    /** A request that failed its checks: it takes a zxid and changes nothing. err int32. */
    record Failure(int err) implements Txn {

        public Failure(ErrorCode code) {
            this(code.code());
        }

        @Override
        public OpCode type() {
            return OpCode.ERROR;
        }

        @Override
        public int expectedBytes() {
            return Integer.BYTES;
        }

        @Override
        public void write(WireOutput out) {
            out.int32(err);
        }
    }

    /**
     * path, data, acl (null in some old logs: open), ephemeral bool (create and create2 only), parentCVersion int32 (-1: one
     * more than before), ttlMs int64 (createTTL only).
     */
    record Create(OpCode type, Path path, List<Acl> acl, boolean ephemeral, int parentCVersion, long ttlMs, Slice value)
            implements Txn {

        public Create(
                OpCode type, Path path, byte[] data, List<Acl> acl, boolean ephemeral, int parentCVersion, long ttlMs) {
            this(type, path, acl, ephemeral, parentCVersion, ttlMs, Slice.of(data));
        }

        /** May be a copy. */
        public byte[] data() {
            return value.toArray();
        }

        @Override
        public int expectedBytes() {
            int flag = type == OpCode.CREATE || type == OpCode.CREATE2 ? 1 : 0;
            int ttl = type == OpCode.CREATE_TTL ? Long.BYTES : 0;
            return bytesOf(acl, bytesOf(path, value) + flag + Integer.BYTES + ttl);
        }

        @Override
        public void write(WireOutput out) {
            value.write(out.path(path));
            Acl.writeList(out, acl);
            if (type == OpCode.CREATE || type == OpCode.CREATE2) {
                out.bool(ephemeral);
            }
            out.int32(parentCVersion);
            if (type == OpCode.CREATE_TTL) {
                out.int64(ttlMs);
            }
        }
    }

    /** A delete or deleteContainer. */
    record Delete(OpCode type, Path path) implements Txn {
        @Override
        public int expectedBytes() {
            return bytesOf(path);
        }

        @Override
        public void write(WireOutput out) {
            out.path(path);
        }
    }

    /** A setData or reconfig; version is the new one. */
    record SetData(OpCode type, Path path, int version, Slice value) implements Txn {

        public SetData(OpCode type, Path path, byte[] data, int version) {
            this(type, path, version, Slice.of(data));
        }

        /** May be a copy. */
        public byte[] data() {
            return value.toArray();
        }

        @Override
        public int expectedBytes() {
            return bytesOf(path, value) + Integer.BYTES;
        }

        @Override
        public void write(WireOutput out) {
            value.write(out.path(path));
            out.int32(version);
        }
    }

    /** aversion is the new one. */
    record SetAcl(Path path, List<Acl> acl, int aversion) implements Txn {
        @Override
        public OpCode type() {
            return OpCode.SET_ACL;
        }

        @Override
        public int expectedBytes() {
            return bytesOf(acl, bytesOf(path) + Integer.BYTES);
        }

        @Override
        public void write(WireOutput out) {
            out.path(path);
            Acl.writeList(out, acl);
            out.int32(aversion);
        }
    }

    /** A check that held, inside a multi; version is the checked one plus 1. */
    record Check(Path path, int version) implements Txn {
        @Override
        public OpCode type() {
            return OpCode.CHECK;
        }

        @Override
        public int expectedBytes() {
            return bytesOf(path) + Integer.BYTES;
        }

        @Override
        public void write(WireOutput out) {
            out.path(path).int32(version);
        }
    }

    /** All parts succeed, or, if one of them is a {@link Failure}, none has any effect. */
    record Multi(List<Txn> parts) implements Txn {
        @Override
        public OpCode type() {
            return OpCode.MULTI;
        }

        public boolean failed() {
            for (Txn part : parts) {
                if (part instanceof Failure) {
                    return true;
                }
            }
            return false;
        }

        @Override
        public int expectedBytes() {
            int bytes = Integer.BYTES;
            for (Txn part : parts) {
                bytes += 2 * Integer.BYTES + part.expectedBytes();
            }
            return bytes;
        }

        @Override
        public void write(WireOutput out) {
            out.int32(parts.size());
            for (Txn part : parts) {
                int body = out.int32(part.type().code()).int32(0).size();
                part.write(out);
                out.setInt32(body - Integer.BYTES, out.size() - body);
            }
        }
    }
}
