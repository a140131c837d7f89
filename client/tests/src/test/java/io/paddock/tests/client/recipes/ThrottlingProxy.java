package io.paddock.tests.client.recipes;

import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.protocol.ReplyHeader;
import io.paddock.common.protocol.RequestHeader;
import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;

/**
 * Relays one connection, and throttles the requests that a test chooses. The server gets a sync instead of such a request, so the responses
 * keep their order. Thread-safe.
 */
final class ThrottlingProxy implements AutoCloseable {

    private final ServerSocket listening = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    private final Socket server;
    private final Set<Integer> throttledXids = ConcurrentHashMap.newKeySet();
    private volatile BiPredicate<OpCode, String> rule = (op, request) -> false;

    ThrottlingProxy(int serverPort) throws IOException {
        server = new Socket(InetAddress.getLoopbackAddress(), serverPort);
        new Thread(this::serve).start();
    }

    String connectString() {
        return "127.0.0.1:" + listening.getLocalPort();
    }

    /** The rule gets the operation, and the bytes of the request as text. */
    void throttle(BiPredicate<OpCode, String> next) {
        rule = next;
    }

    private void serve() {
        try (Socket client = listening.accept()) {
            new Thread(() -> relay(server, client, this::onResponse)).start();
            relay(client, server, this::onRequest);
        } catch (IOException closed) {
            // The test has ended.
        }
    }

    private byte[] onRequest(byte[] frame) {
        RequestHeader header = RequestHeader.read(new WireInput(frame));
        if (!rule.test(header.op(), new String(frame, StandardCharsets.ISO_8859_1))) {
            return frame;
        }
        throttledXids.add(header.xid());
        return new WireOutput()
                .int32(header.xid())
                .int32(OpCode.SYNC.code())
                .string("/")
                .toByteArray();
    }

    private byte[] onResponse(byte[] frame) {
        WireInput header = new WireInput(frame);
        int xid = header.int32();
        if (!throttledXids.remove(xid)) {
            return frame;
        }
        WireOutput refusal = new WireOutput();
        new ReplyHeader(xid, header.int64(), ErrorCode.THROTTLED_OP).write(refusal);
        return refusal.toByteArray();
    }

    private static void relay(Socket from, Socket to, UnaryOperator<byte[]> change) {
        try (to) {
            to.setTcpNoDelay(true);
            DataInputStream in = new DataInputStream(from.getInputStream());
            for (boolean isHandshake = true; ; isHandshake = false) {
                byte[] received = new byte[in.readInt()];
                in.readFully(received);
                byte[] frame = isHandshake ? received : change.apply(received);
                to.getOutputStream()
                        .write(ByteBuffer.allocate(Integer.BYTES + frame.length)
                                .putInt(frame.length)
                                .put(frame)
                                .array());
            }
        } catch (IOException closed) {
            // One side has closed the connection, and the other side is now closed too.
        }
    }

    @Override
    public void close() throws IOException {
        listening.close();
        server.close();
    }
}
