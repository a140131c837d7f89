package io.paddock.server.storage.history;

import io.paddock.common.Acl;
import io.paddock.common.Path;
import io.paddock.server.tree.EphemeralOwner;
import io.paddock.server.tree.Slice;
import io.paddock.server.txn.Txn;
import java.util.Arrays;
import java.util.List;

/**
 * One change to one znode, as found in the transaction logs.
 *
 * @param session 0 if the server made the change
 * @param confirmed false if the files do not prove that the transaction was committed
 * @param version the new version of the data or the ACL; 0 for a create or a delete
 * @param after the state that the change wrote
 * @param before the state that the change replaced, as far as the files show it
 */
public record ZnodeChange(
        Position position,
        long timeMs,
        long session,
        Operation operation,
        Path path,
        Cause cause,
        boolean confirmed,
        int version,
        State after,
        State before) {

    /** The kind of transaction that made the change. */
    public enum Cause {
        REQUEST,
        /** A multi. A recursive delete is also logged as a multi. */
        MULTI,
        /** The end of the owning session. The log does not record whether the session was closed or expired. */
        SESSION_END,
        /** The server deleted a TTL znode or a container. The mode in {@link ZnodeChange#before} says which. */
        CLEANUP
    }

    /** The lifetime of a znode. */
    public enum Mode {
        PERSISTENT,
        EPHEMERAL,
        CONTAINER,
        TTL;

        static Mode ofOwner(long owner) {
            if (EphemeralOwner.isContainer(owner)) {
                return CONTAINER;
            } else if (EphemeralOwner.isTtl(owner)) {
                return TTL;
            }
            return owner == 0 ? PERSISTENT : EPHEMERAL;
        }

        static Mode of(Txn.Create create) {
            return switch (create.type()) {
                case CREATE_CONTAINER -> CONTAINER;
                case CREATE_TTL -> TTL;
                default -> create.ephemeral() ? EPHEMERAL : PERSISTENT;
            };
        }
    }

    /** The data of a znode. {@code bytes} is null if the data is too large to keep. */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    public record Value(int length, byte[] bytes) {

        public static final int BYTES_MAX = 256 << 10;

        static Value of(Slice data, long bytesMax) {
            if (data.length() == 0) {
                return new Value(0, new byte[0]);
            }
            boolean kept = data.length() <= Math.min(bytesMax, BYTES_MAX);
            return new Value(
                    data.length(),
                    kept ? Arrays.copyOfRange(data.in(), data.from(), data.from() + data.length()) : null);
        }
    }

    /** The parts of a znode that a change concerns. Every other part, and every unknown part, is null. */
    public record State(Value value, List<Acl> acl, Mode mode) {

        static final State NONE = new State(null, null, null);

        /** The estimated heap overhead of an ACL entry. */
        private static final int ACL_ENTRY_BYTES = 64;

        /** Returns the state that a transaction writes. */
        static State of(Txn txn, long valueBytesMax) {
            return switch (txn) {
                case Txn.Create create ->
                    new State(Value.of(create.value(), valueBytesMax), orOpen(create.acl()), Mode.of(create));
                case Txn.SetData set -> new State(Value.of(set.value(), valueBytesMax), null, null);
                case Txn.SetAcl set -> new State(null, orOpen(set.acl()), null);
                case Txn.Delete _, Txn.Multi _, Txn.Check _, Txn.CreateSession _, Txn.CloseSession _, Txn.Failure _ ->
                    NONE;
            };
        }

        private static List<Acl> orOpen(List<Acl> acl) {
            return acl == null ? Acl.OPEN : acl;
        }

        long heapBytes() {
            long bytes = value == null || value.bytes == null ? 0 : value.length;
            for (Acl entry : acl == null ? List.<Acl>of() : acl) {
                bytes += ACL_ENTRY_BYTES + String.valueOf(entry.id().id()).length();
            }
            return bytes;
        }
    }

    /** Returns the path of a transaction that is one {@link Operation}. */
    static Path pathOf(Txn txn) {
        return switch (txn) {
            case Txn.Create create -> create.path();
            case Txn.SetData set -> set.path();
            case Txn.SetAcl set -> set.path();
            case Txn.Delete delete -> delete.path();
            case Txn.Multi _, Txn.Check _, Txn.CreateSession _, Txn.CloseSession _, Txn.Failure _ ->
                throw new IllegalArgumentException(txn.type() + " is not a change of one znode");
        };
    }

    ZnodeChange withBefore(State state) {
        return new ZnodeChange(position, timeMs, session, operation, path, cause, confirmed, version, after, state);
    }
}
