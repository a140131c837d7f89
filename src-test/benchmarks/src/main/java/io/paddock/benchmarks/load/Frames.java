package io.paddock.benchmarks.load;

import io.paddock.common.Acl;
import io.paddock.common.CreateMode;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.AddWatch;
import io.paddock.common.protocol.AddWatchMode;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.ConnectRequest;
import io.paddock.common.protocol.Create;
import io.paddock.common.protocol.Delete;
import io.paddock.common.protocol.Exists;
import io.paddock.common.protocol.GetChildren;
import io.paddock.common.protocol.GetChildren2;
import io.paddock.common.protocol.GetData;
import io.paddock.common.protocol.Multi;
import io.paddock.common.protocol.RequestHeader;
import io.paddock.common.protocol.SetData;
import io.paddock.common.wire.WireOutput;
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

    public static byte[] exists(String path, boolean watch) {
        return request(new Exists(Path.of(path), watch));
    }

    public static byte[] getChildren(String path) {
        return request(new GetChildren(Path.of(path), false));
    }

    public static byte[] getChildrenWithStat(String path) {
        return request(new GetChildren2(Path.of(path), false));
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

    static byte[] addPersistentWatch(String path) {
        return request(new AddWatch(Path.of(path), AddWatchMode.PERSISTENT));
    }

    public static byte[] delete(String path) {
        return request(new Delete(Path.of(path), -1));
    }

    public static byte[] createSequentialEphemeral(String prefix) {
        return request(
                new Create(OpCode.CREATE2, Path.of(prefix), new byte[0], Acl.OPEN, CreateMode.EPHEMERAL_SEQUENTIAL));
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
