package io.paddock.server.runtime.threads;

import io.paddock.common.AuthId;
import io.paddock.common.OpCode;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.ConnectRequest;
import io.paddock.common.protocol.ConnectResponse;
import io.paddock.common.protocol.ReplyHeader;
import io.paddock.common.protocol.ServerReply;
import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.session.MemoryLink;
import io.paddock.server.session.SessionShard;
import io.paddock.server.session.connection.Connection;
import io.paddock.server.session.connection.SaslStepResult;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** A client that only collects what its shard sends, so that it adds few steps to a schedule. Owned by the shard's event loop. */
final class RecordingClient extends MemoryLink {

    private final SessionShard shard;
    private final Connection connection;
    private final List<OpCode> sent = new ArrayList<>();
    private final WireOutput received = new WireOutput();

    RecordingClient(SessionShard shard) {
        this.shard = shard;
        this.connection = shard.accept(this, List.of(new AuthId("ip", "127.0.0.1")));
        WireOutput out = new WireOutput();
        new ConnectRequest(0, 0, 20_000, 0, new byte[16], true, false).write(out);
        shard.onFrame(connection, out.array(), 0, out.size());
    }

    static byte[] bytes(int value) {
        return String.valueOf(value).getBytes(StandardCharsets.UTF_8);
    }

    /** The shard serves the request in its next burst. */
    void request(ClientRequest request) {
        sent.add(request.op());
        WireOutput out = new WireOutput().int32(sent.size()).int32(request.op().code());
        request.write(out);
        String problem = shard.onFrame(connection, out.array(), 0, out.size());
        if (problem != null) {
            throw new AssertionError(problem);
        }
    }

    /** Returns one word per frame: {@code event}, {@code written}, or the values that were read. */
    String transcript() {
        WireInput in = new WireInput(received.toByteArray());
        ConnectResponse.read(new WireInput(in.buffer()));
        List<String> words = new ArrayList<>();
        int xid = 0;
        while (in.remaining() > 0) {
            WireInput frame = new WireInput(in.buffer());
            ReplyHeader header = ReplyHeader.read(frame);
            if (header.xid() == ReplyHeader.NOTIFICATION_XID) {
                words.add("event");
            } else if (header.xid() != ++xid || header.err() != 0) {
                words.add(header.toString());
            } else {
                words.add(describe(ServerReply.read(sent.get(xid - 1), frame)));
            }
        }
        return String.join(" ", words);
    }

    private static String describe(ServerReply reply) {
        if (reply instanceof ServerReply.MultiReadReply several) {
            return several.results().stream()
                    .map(result -> describe(result.body()))
                    .collect(Collectors.joining("+"));
        }
        return reply instanceof ServerReply.DataReply data
                ? new String(data.data(), StandardCharsets.UTF_8)
                : "written";
    }

    @Override
    public void send(byte[] bytes, int from, int length) {
        received.raw(bytes, from, length);
    }

    @Override
    public boolean isWritable() {
        return true;
    }

    @Override
    public void flush() {}

    @Override
    public void close() {
        throw new AssertionError("the connection was closed");
    }

    @Override
    public SaslStepResult login(byte[] token, List<AuthId> identities) {
        throw new AssertionError("this client does not use SASL");
    }

    @Override
    public void wantFrames(boolean wanted) {}
}
