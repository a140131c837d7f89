package io.paddock.server.admin.console;

import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.CloseSession;
import io.paddock.common.protocol.ConnectRequest;
import io.paddock.common.protocol.ConnectResponse;
import io.paddock.common.protocol.ReplyHeader;
import io.paddock.common.protocol.RequestHeader;
import io.paddock.common.protocol.ServerReply;
import io.paddock.common.protocol.SessionPassword;
import io.paddock.common.protocol.WatcherEvent;
import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

/**
 * One client session with this server. Responses arrive in the order of the requests. Owned by the thread of the port,
 * which also completes the results.
 */
final class TreeClient implements Requests {

    /** Receives the events of a session. */
    interface Listener {

        void onOpen(ConnectResponse session);

        void onEvent(WatcherEvent event);

        void onEnd(String reason);
    }

    /** It is short, so that ephemerals and locks do not outlive a server that ends; the server raises it to what it allows. */
    private static final int TIMEOUT_MS = 10_000;

    private record Call(OpCode op, CompletableFuture<ServerReply> reply) {}

    private final ArrayDeque<Call> calls = new ArrayDeque<>();
    private final Listener listener;
    private final Consumer<byte[]> line;
    private int xid;
    private boolean open;
    private String ended;

    /** Asks for a session. */
    TreeClient(InProcessConnector door, Credentials from, Executor port, Listener listener) {
        this.listener = listener;
        this.line = door.connect(from.address(), from.identities(), new InProcessConnector.FrameReceiver() {
            @Override
            public void onFrame(byte[] frame) {
                tell(() -> take(new WireInput(frame)));
            }

            @Override
            public void onEnd(String reason) {
                tell(() -> end(reason));
            }

            private void tell(Runnable news) {
                try {
                    port.execute(news);
                } catch (RejectedExecutionException closed) {
                    // The port has closed, and all its pages with it.
                }
            }
        });
        WireOutput out = new WireOutput();
        new ConnectRequest(0, 0, TIMEOUT_MS, 0, new byte[SessionPassword.BYTES], true, true).write(out);
        line.accept(out.toByteArray());
    }

    @Override
    public CompletableFuture<ServerReply> ask(ClientRequest request) {
        if (ended != null) {
            return CompletableFuture.failedFuture(Refusal.ended(ended));
        }
        WireOutput out = new WireOutput();
        new RequestHeader(++xid, request.op().code()).write(out);
        request.write(out);
        Call call = new Call(request.op(), new CompletableFuture<>());
        calls.add(call);
        line.accept(out.toByteArray());
        return call.reply;
    }

    /** Ends the session; its ephemerals go. */
    @SuppressWarnings("FutureReturnValueIgnored") // The listener hears of the end.
    void close() {
        if (ended == null) {
            ask(new CloseSession());
        }
    }

    private void take(WireInput in) {
        if (ended != null) {
            return;
        } else if (!open) {
            ConnectResponse session = ConnectResponse.read(in);
            if (session.isRefusal()) {
                end("The server has refused a session");
                return;
            }
            open = true;
            listener.onOpen(session);
            return;
        }
        ReplyHeader header = ReplyHeader.read(in);
        if (header.xid() == ReplyHeader.NOTIFICATION_XID) {
            listener.onEvent(WatcherEvent.read(in));
            return;
        }
        Call call = calls.remove();
        if (header.err() == 0) {
            call.reply.complete(ServerReply.read(call.op, in));
        } else {
            call.reply.completeExceptionally(Refusal.of(ErrorCode.of(ErrorCode.reported(header.err()))));
        }
    }

    private void end(String reason) {
        if (ended == null) {
            ended = reason;
            calls.forEach(call -> call.reply.completeExceptionally(Refusal.ended(reason)));
            calls.clear();
            listener.onEnd(reason);
        }
    }
}
