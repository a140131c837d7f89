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
 * An in-process ZooKeeper client that holds the session of one web console page with this server. Responses arrive in the order of the
 * requests. Owned by the AdminServer's event loop, which also completes the results.
 */
final class TreeClient implements Requests {

    /** Receives the events of a session. */
    interface Listener {

        void onOpen(ConnectResponse session);

        void onEvent(WatcherEvent event);

        void onEnd(String reason);
    }

    /**
     * The session timeout. It is short, so that ephemerals and locks disappear soon after this server stops. The server may raise it to
     * {@code minSessionTimeout}.
     */
    private static final int TIMEOUT_MS = 10_000;

    private record Call(OpCode op, CompletableFuture<ServerReply> reply) {}

    private final ArrayDeque<Call> calls = new ArrayDeque<>();
    private final Listener listener;
    private final Consumer<byte[]> connection;
    private int xid;
    private boolean open;
    private String closeReason;

    /** Connects and requests a new session. */
    TreeClient(InProcessConnector connector, Credentials credentials, Executor eventLoop, Listener listener) {
        this.listener = listener;
        this.connection = connector.connect(
                credentials.address(), credentials.identities(), new InProcessConnector.FrameReceiver() {
                    @Override
                    public void onFrame(byte[] frame) {
                        runOnEventLoop(() -> handleFrame(new WireInput(frame)));
                    }

                    @Override
                    public void onEnd(String reason) {
                        runOnEventLoop(() -> onClosed(reason));
                    }

                    private void runOnEventLoop(Runnable task) {
                        try {
                            eventLoop.execute(task);
                        } catch (RejectedExecutionException closed) {
                            // The AdminServer has stopped, so no page is left to notify.
                        }
                    }
                });
        WireOutput out = new WireOutput();
        new ConnectRequest(0, 0, TIMEOUT_MS, 0, new byte[SessionPassword.BYTES], true, true).write(out);
        connection.accept(out.toByteArray());
    }

    @Override
    public CompletableFuture<ServerReply> send(ClientRequest request) {
        if (closeReason != null) {
            return CompletableFuture.failedFuture(Refusal.sessionClosed(closeReason));
        }
        WireOutput out = new WireOutput();
        new RequestHeader(++xid, request.op().code()).write(out);
        request.write(out);
        Call call = new Call(request.op(), new CompletableFuture<>());
        calls.add(call);
        connection.accept(out.toByteArray());
        return call.reply;
    }

    /** Closes the session, which deletes its ephemeral znodes. */
    @SuppressWarnings("FutureReturnValueIgnored") // The listener is notified when the session has closed.
    void close() {
        if (closeReason == null) {
            send(new CloseSession());
        }
    }

    private void handleFrame(WireInput in) {
        if (closeReason != null) {
            return;
        } else if (!open) {
            ConnectResponse session = ConnectResponse.read(in);
            if (session.isRefusal()) {
                onClosed("The server has refused a session");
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

    private void onClosed(String reason) {
        if (closeReason == null) {
            closeReason = reason;
            calls.forEach(call -> call.reply.completeExceptionally(Refusal.sessionClosed(reason)));
            calls.clear();
            listener.onEnd(reason);
        }
    }
}
