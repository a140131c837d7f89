package io.paddock.common.protocol;

import io.paddock.common.Acl;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.Stat;
import io.paddock.common.wire.MalformedRecord;
import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;
import java.util.List;

/**
 * The answer to a {@link ClientRequest}, without its {@link ReplyHeader}: one record per form. Clients read these; the
 * server, which has its answers in a denser form, writes the same bytes.
 */
public sealed interface ServerReply {

    /** Writes the fields in wire order. */
    void write(WireOutput out);

    /**
     * Reads the body that follows a header with err 0, or any header if the operation is {@link OpCode#SASL}.
     *
     * @throws MalformedRecord if it is none
     * @throws IllegalArgumentException if clients have no such request
     */
    static ServerReply read(OpCode op, WireInput in) {
        return switch (op) {
            case CREATE, CREATE_IF_NOT_EXISTS -> CreateReply.read(in);
            case CREATE2, CREATE_CONTAINER, CREATE_TTL -> Create2Reply.read(in);
            case EXISTS, SET_DATA, SET_ACL -> StatReply.read(in);
            case GET_DATA, RECONFIG -> DataReply.read(in);
            case GET_ACL -> AclReply.read(in);
            case GET_CHILDREN -> ChildrenReply.read(in);
            case GET_CHILDREN2, FILTERED_LIST -> Children2Reply.read(in);
            case GET_CHILDREN_PAGE -> ChildrenPageReply.read(in);
            case LIST_WITH_DATA -> ChildrenWithDataReply.read(in);
            case LIST_RECURSIVE -> DescendantsReply.read(in);
            case CHECK_NOT_EXISTS, REMOVE_RECURSIVE, CHECK_STAT, TRY_REMOVE, RAISE_VERSIONS -> new EmptyReply();
            case SYNC -> PathReply.read(in);
            case GET_EPHEMERALS -> EphemeralsReply.read(in);
            case GET_ALL_CHILDREN_NUMBER -> CountReply.read(in);
            case ADD_WATCH -> ErrorReply.read(in);
            case WHO_AM_I -> WhoAmIReply.read(in);
            case GET_WRITE_RESULT -> WriteResultReply.read(in);
            case MULTI -> MultiReply.read(in);
            case MULTI_READ -> MultiReadReply.read(in);
            case SASL -> SaslReply.read(in);
            case DELETE, PING, CHECK, CHECK_WATCHES, REMOVE_WATCHES, SET_WATCHES, SET_WATCHES2, AUTH, CLOSE_SESSION ->
                new EmptyReply();
            case NOTIFICATION, DELETE_CONTAINER, ERROR, CREATE_SESSION ->
                throw new IllegalArgumentException(op + " is not a client request");
        };
    }

    /** Of create: path string, with the sequence number if one was asked for. */
    record CreateReply(Path path) implements ServerReply {

        public static CreateReply read(WireInput in) {
            return new CreateReply(Required.path(in));
        }

        @Override
        public void write(WireOutput out) {
            out.path(path);
        }
    }

    /**
     * Of getWriteResult: status int32, response buffer.
     *
     * @param response the response that the write had, with its header; null unless the write was executed
     */
    record WriteResultReply(WriteStatus status, byte[] response) implements ServerReply {

        public static WriteResultReply read(WireInput in) {
            WriteResultReply reply = new WriteResultReply(WriteStatus.of(in.int32()), in.buffer());
            if ((reply.status == WriteStatus.EXECUTED) != (reply.response != null)) {
                throw new MalformedRecord("the response does not match the status " + reply.status);
            }
            return reply;
        }

        @Override
        public void write(WireOutput out) {
            out.int32(status.code()).buffer(response);
        }
    }

    /** Of create2, createContainer and createTTL: path string, then the stat. */
    record Create2Reply(Path path, Stat stat) implements ServerReply {

        public static Create2Reply read(WireInput in) {
            return new Create2Reply(Required.path(in), Stat.read(in));
        }

        @Override
        public void write(WireOutput out) {
            out.path(path);
            stat.write(out);
        }
    }

    /** Of exists, setData and setACL: the stat. */
    record StatReply(Stat stat) implements ServerReply {

        public static StatReply read(WireInput in) {
            return new StatReply(Stat.read(in));
        }

        @Override
        public void write(WireOutput out) {
            stat.write(out);
        }
    }

    /** Of getData, and of reconfig with the new configuration: data buffer (may be null), then the stat. */
    record DataReply(byte[] data, Stat stat) implements ServerReply {

        public static DataReply read(WireInput in) {
            return new DataReply(in.buffer(), Stat.read(in));
        }

        @Override
        public void write(WireOutput out) {
            out.buffer(data);
            stat.write(out);
        }
    }

    /** Of getACL: acl vector, then the stat. */
    record AclReply(List<Acl> acl, Stat stat) implements ServerReply {

        public static AclReply read(WireInput in) {
            return new AclReply(Required.list(in, Acl::read), Stat.read(in));
        }

        @Override
        public void write(WireOutput out) {
            Acl.writeList(out, acl);
            stat.write(out);
        }
    }

    /** Of getChildren: the names, in no particular order. */
    record ChildrenReply(List<String> children) implements ServerReply {

        public static ChildrenReply read(WireInput in) {
            return new ChildrenReply(Required.list(in, WireInput::string));
        }

        @Override
        public void write(WireOutput out) {
            out.vector(children, (name, to) -> to.string(name));
        }
    }

    /** Of getChildren2: the names, in no particular order, then the stat. */
    record Children2Reply(List<String> children, Stat stat) implements ServerReply {

        public static Children2Reply read(WireInput in) {
            return new Children2Reply(Required.list(in, WireInput::string), Stat.read(in));
        }

        @Override
        public void write(WireOutput out) {
            out.vector(children, (name, to) -> to.string(name));
            stat.write(out);
        }
    }

    /** The response to {@link GetChildrenPage}: the names, the parent's stat, and the next page's cursor as czxid int64 and offset int32. */
    record ChildrenPageReply(List<String> children, Stat stat, long nextCzxid, int nextOffset) implements ServerReply {

        /** Both parts of the last page's cursor. */
        public static final int END = -1;

        public static ChildrenPageReply read(WireInput in) {
            return new ChildrenPageReply(Required.list(in, WireInput::string), Stat.read(in), in.int64(), in.int32());
        }

        public boolean isLast() {
            return nextOffset == END;
        }

        @Override
        public void write(WireOutput out) {
            out.vector(children, (name, to) -> to.string(name));
            stat.write(out);
            out.int64(nextCzxid).int32(nextOffset);
        }
    }

    /** The names, the parent's stat, and then the children's stats and data in the order of the names. A list that was not asked for is empty. */
    record ChildrenWithDataReply(List<String> children, Stat stat, List<Stat> stats, List<byte[]> data)
            implements ServerReply {

        public static ChildrenWithDataReply read(WireInput in) {
            return new ChildrenWithDataReply(
                    Required.list(in, WireInput::string),
                    Stat.read(in),
                    Required.list(in, Stat::read),
                    Required.list(in, WireInput::buffer));
        }

        @Override
        public void write(WireOutput out) {
            out.vector(children, (name, to) -> to.string(name));
            stat.write(out);
            out.vector(stats, Stat::write).vector(data, (bytes, to) -> to.buffer(bytes));
        }
    }

    /** The response to {@link ListRecursive}: full paths, parents before their children. */
    record DescendantsReply(List<Path> paths) implements ServerReply {

        public static DescendantsReply read(WireInput in) {
            return new DescendantsReply(Required.paths(in));
        }

        @Override
        public void write(WireOutput out) {
            out.vector(paths, (path, to) -> to.path(path));
        }
    }

    /** Of sync: the path that was sent, also null. */
    record PathReply(Path path) implements ServerReply {

        public static PathReply read(WireInput in) {
            return new PathReply(in.path());
        }

        @Override
        public void write(WireOutput out) {
            out.path(path);
        }
    }

    /** Of getEphemerals: paths, in no particular order. */
    record EphemeralsReply(List<Path> paths) implements ServerReply {

        public static EphemeralsReply read(WireInput in) {
            return new EphemeralsReply(Required.paths(in));
        }

        @Override
        public void write(WireOutput out) {
            out.vector(paths, (path, to) -> to.path(path));
        }
    }

    /** Of getAllChildrenNumber: int32. */
    record CountReply(int count) implements ServerReply {

        public static CountReply read(WireInput in) {
            return new CountReply(in.int32());
        }

        @Override
        public void write(WireOutput out) {
            out.int32(count);
        }
    }

    /** Of addWatch, where it is 0, and of an operation of a multi: err int32. */
    record ErrorReply(int err) implements ServerReply {

        public static ErrorReply read(WireInput in) {
            return new ErrorReply(in.int32());
        }

        @Override
        public void write(WireOutput out) {
            out.int32(err);
        }
    }

    /** An identity as whoAmI shows it: authScheme string, user string (no password or hash of one). */
    record ClientInfo(String scheme, String user) {

        public static ClientInfo read(WireInput in) {
            return new ClientInfo(in.string(), in.string());
        }

        public void write(WireOutput out) {
            out.string(scheme).string(user);
        }
    }

    /** Of whoAmI: the identities of the connection. */
    record WhoAmIReply(List<ClientInfo> identities) implements ServerReply {

        public static WhoAmIReply read(WireInput in) {
            return new WhoAmIReply(Required.list(in, ClientInfo::read));
        }

        @Override
        public void write(WireOutput out) {
            out.vector(identities, (identity, to) -> identity.write(to));
        }
    }

    /** Of multi: one result per operation. */
    record MultiReply(List<MultiResult> results) implements ServerReply {

        public static MultiReply read(WireInput in) {
            return new MultiReply(MultiResult.readList(in));
        }

        @Override
        public void write(WireOutput out) {
            MultiResult.writeList(results, out);
        }
    }

    /** Of multiRead: one result per operation. */
    record MultiReadReply(List<MultiResult> results) implements ServerReply {

        public static MultiReadReply read(WireInput in) {
            return new MultiReadReply(MultiResult.readList(in));
        }

        @Override
        public void write(WireOutput out) {
            MultiResult.writeList(results, out);
        }
    }

    /** Of sasl, whatever the code in the header: token buffer, null if there is nothing more to say. */
    record SaslReply(byte[] token) implements ServerReply {

        public static SaslReply read(WireInput in) {
            return new SaslReply(in.buffer());
        }

        @Override
        public void write(WireOutput out) {
            out.buffer(token);
        }
    }

    /** Of everything else, and of every operation that failed (except sasl): nothing. */
    record EmptyReply() implements ServerReply {

        @Override
        public void write(WireOutput out) {
            // It has no fields.
        }
    }
}
