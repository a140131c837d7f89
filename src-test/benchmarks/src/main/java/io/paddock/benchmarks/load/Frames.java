package io.paddock.benchmarks.load;

import io.paddock.common.Acl;
import io.paddock.common.CreateMode;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.AddWatch;
import io.paddock.common.protocol.AddWatchMode;
import io.paddock.common.protocol.Auth;
import io.paddock.common.protocol.CheckVersion;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.ConnectRequest;
import io.paddock.common.protocol.Create;
import io.paddock.common.protocol.Delete;
import io.paddock.common.protocol.Exists;
import io.paddock.common.protocol.GetChildren;
import io.paddock.common.protocol.GetChildren2;
import io.paddock.common.protocol.GetData;
import io.paddock.common.protocol.GetEphemerals;
import io.paddock.common.protocol.Multi;
import io.paddock.common.protocol.MultiRead;
import io.paddock.common.protocol.RequestHeader;
import io.paddock.common.protocol.SetData;
import io.paddock.common.protocol.SetWatches;
import io.paddock.common.protocol.Sync;
import io.paddock.common.wire.WireOutput;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** Whole frames, each with its length in front and the xid 0, which the sender replaces. */
public final class Frames {

    /** Where the xid stands: behind the length. */
    static final int XID_AT = 4;

    private Frames() {}

    public static byte[] connect(int timeoutMs) {
        return resume(timeoutMs, 0, new byte[16]);
    }

    static byte[] resume(int timeoutMs, long session, byte[] password) {
        WireOutput out = new WireOutput().int32(0);
        new ConnectRequest(0, 0, timeoutMs, session, password, true, false).write(out);
        return ended(out);
    }

    public static byte[] closeSession() {
        WireOutput out = new WireOutput().int32(0);
        new RequestHeader(0, OpCode.CLOSE_SESSION.code()).write(out);
        return ended(out);
    }

    public static byte[] getData(String path) {
        return request(new GetData(Path.of(path), false));
    }

    public static byte[] getDataOfAll(Stream<String> paths) {
        return request(new MultiRead(paths.<ClientRequest>map(path -> new GetData(Path.of(path), false))
                .toList()));
    }

    public static byte[] exists(String path, boolean watch) {
        return request(new Exists(Path.of(path), watch));
    }

    public static byte[] getChildren(String path) {
        return request(new GetChildren(Path.of(path), false));
    }

    public static byte[] getChildrenWithStat(String path) {
        return request(new GetChildren2(Path.of(path), false));
    }

    public static byte[] watchRecursively(String path) {
        return request(new AddWatch(Path.of(path), AddWatchMode.PERSISTENT_RECURSIVE));
    }

    /** As a client that has come back, and has missed nothing. */
    public static byte[] watchAgain(Stream<String> paths) {
        List<Path> data = paths.map(Path::of).toList();
        return request(
                new SetWatches(OpCode.SET_WATCHES, Long.MAX_VALUE, data, List.of(), List.of(), List.of(), List.of()));
    }

    /** A recursive watch, as Paddock's client sets it again: it asks for all that has happened there. Apache's server passes over that. */
    public static byte[] watchBelowAgain(String path) {
        List<Path> none = List.of();
        return request(new SetWatches(OpCode.SET_WATCHES2, 0, none, none, none, none, List.of(Path.of(path)), 0));
    }

    /** Two frames. The login keeps the xid of logins: Apache's server answers it out of turn. */
    public static byte[] withLoginBehind(byte[] frame, String userAndPassword) {
        byte[] login = request(new Auth(0, "digest", userAndPassword.getBytes(StandardCharsets.UTF_8)));
        return ByteBuffer.allocate(frame.length + login.length)
                .put(frame)
                .put(login)
                .putInt(frame.length + XID_AT, RequestHeader.AUTH_XID)
                .array();
    }

    public static byte[] sync(String path) {
        return request(new Sync(Path.of(path)));
    }

    public static byte[] setData(String path, byte[] data) {
        return setData(path, data, -1);
    }

    public static byte[] setData(String path, byte[] data, int version) {
        return request(new SetData(Path.of(path), data, version));
    }

    public static byte[] watchData(String path) {
        return request(new GetData(Path.of(path), true));
    }

    public static byte[] delete(String path) {
        return request(new Delete(Path.of(path), -1));
    }

    public static byte[] createSequentialEphemeral(String prefix) {
        return request(
                new Create(OpCode.CREATE2, Path.of(prefix), new byte[0], Acl.OPEN, CreateMode.EPHEMERAL_SEQUENTIAL));
    }

    /** One multi of all four kinds of operations; what it creates is an ephemeral. */
    public static byte[] replacePart(
            String checked, String created, String written, List<String> deleted, byte[] data) {
        List<ClientRequest> ops = new ArrayList<>();
        ops.add(new CheckVersion(Path.of(checked), 0));
        ops.add(new Create(OpCode.CREATE, Path.of(created), data, Acl.OPEN, CreateMode.EPHEMERAL));
        ops.add(new SetData(Path.of(written), data, -1));
        deleted.forEach(path -> ops.add(new Delete(Path.of(path), -1)));
        return request(new Multi(ops));
    }

    public static byte[] create(String path, byte[] data) {
        return create(path, data, Acl.OPEN);
    }

    public static byte[] create(String path, byte[] data, List<Acl> acl) {
        return request(new Create(OpCode.CREATE, Path.of(path), data, acl, CreateMode.PERSISTENT));
    }

    public static byte[] createEphemeral(String path) {
        return createEphemeral(path, new byte[0], Acl.OPEN);
    }

    public static byte[] createEphemeral(String path, byte[] data, List<Acl> acl) {
        return request(new Create(OpCode.CREATE, Path.of(path), data, acl, CreateMode.EPHEMERAL));
    }

    public static byte[] getEphemerals(String prefix) {
        return request(new GetEphemerals(Path.of(prefix)));
    }

    /** With the xid of pings. */
    static byte[] ping() {
        WireOutput out = new WireOutput().int32(0);
        new RequestHeader(RequestHeader.PING_XID, OpCode.PING.code()).write(out);
        return ended(out);
    }

    /** One multi. */
    public static byte[] createAll(Stream<String> paths, byte[] data) {
        return request(new Multi(paths.<ClientRequest>map(
                        path -> new Create(OpCode.CREATE, Path.of(path), data, Acl.OPEN, CreateMode.PERSISTENT))
                .toList()));
    }

    /** One multi. */
    public static byte[] createContainers(Stream<String> paths) {
        return request(new Multi(paths.<ClientRequest>map(path ->
                        new Create(OpCode.CREATE_CONTAINER, Path.of(path), new byte[0], Acl.OPEN, CreateMode.CONTAINER))
                .toList()));
    }

    /** One multi. */
    public static byte[] createSequentialEphemerals(String prefix, int count) {
        Create create =
                new Create(OpCode.CREATE, Path.of(prefix), new byte[0], Acl.OPEN, CreateMode.EPHEMERAL_SEQUENTIAL);
        return request(new Multi(Collections.nCopies(count, create)));
    }

    /** One multi. */
    public static byte[] setDataOfAll(Stream<String> paths, byte[] data) {
        return request(new Multi(paths.<ClientRequest>map(path -> new SetData(Path.of(path), data, -1))
                .toList()));
    }

    /** One multi. */
    public static byte[] deleteAll(Stream<String> paths) {
        return request(new Multi(
                paths.<ClientRequest>map(path -> new Delete(Path.of(path), -1)).toList()));
    }

    private static byte[] request(ClientRequest request) {
        WireOutput out = new WireOutput().int32(0);
        new RequestHeader(0, request.op().code()).write(out);
        request.write(out);
        return ended(out);
    }

    private static byte[] ended(WireOutput out) {
        out.setInt32(0, out.size() - Integer.BYTES);
        return out.toByteArray();
    }
}
