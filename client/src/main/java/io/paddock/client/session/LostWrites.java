package io.paddock.client.session;

import io.paddock.client.session.callback.CallbackQueue;
import io.paddock.client.session.codec.ReplyReader;
import io.paddock.client.watch.WatchTable;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.protocol.GetWriteResult;
import io.paddock.common.protocol.ReplyHeader;
import io.paddock.common.protocol.ServerReply.WriteResultReply;
import io.paddock.common.protocol.WriteStatus;
import io.paddock.common.tracking.WriteLedger;
import io.paddock.common.wire.WireInput;

/**
 * Resolves lost writes, which are writes whose responses were lost when a connection broke. After reconnecting, it queries the server for
 * the result of each such write, and then completes the call or queues it to be sent again (client protocol, section 3.12). The
 * {@link WriteLedger} decides which writes may be sent again.
 *
 * <p>A part of the {@link Dispatcher}. Owned by the I/O thread.
 */
final class LostWrites {

    /**
     * A write fails once this many connections have broken without executing it. A server closes the connection if a request is too large,
     * and resending such a request until its deadline would block the whole client.
     */
    private static final int LOSSES_MAX = 3;

    /**
     * The maximum number of additional servers to query. A server that has just received a snapshot does not know the results of earlier
     * writes, but another server may know them. Each additional query costs a reconnect.
     */
    private static final int OTHER_SERVERS_MAX = 2;

    private final WriteLedger<Call<?>> ledger = new WriteLedger<>(this::sendAgain, this::skip);
    private final WaitingCalls waiting;
    private final CallbackQueue callbacks;
    private final WatchTable watches;
    private final Runnable onAllResolved;

    /** Why the responses were lost. Used in error messages. */
    private String lossReason;

    /** The number of connections that were closed in order to query another server about these writes. */
    private int abandonedConnections;

    /** The latest connection that was closed for that purpose. Its remaining responses are ignored. */
    private Link abandonedConnection;

    /** The error code for the calls that are currently being failed. */
    private ErrorCode error = ErrorCode.CONNECTION_LOSS;

    LostWrites(WaitingCalls waiting, CallbackQueue callbacks, WatchTable watches, Runnable onAllResolved) {
        this.waiting = waiting;
        this.callbacks = callbacks;
        this.watches = watches;
        this.onAllResolved = onAllResolved;
    }

    WriteLedger<Call<?>> ledger() {
        return ledger;
    }

    boolean isEmpty() {
        return !ledger.hasLostWrites();
    }

    void onDisconnected(String why) {
        if (isEmpty()) {
            lossReason = why;
            abandonedConnections = 0;
        }
        ledger.onDisconnected();
    }

    /**
     * Queries the results of the lost writes. Must be called after the credentials and watches are sent, because a watch event must arrive
     * before any result that shows its change.
     */
    void onConnected(Link to) {
        if (!to.tracksWrites()) {
            failAll(ErrorCode.CONNECTION_LOSS, to.server() + " does not report the results of writes");
            return;
        }
        for (GetWriteResult query : ledger.questions()) {
            to.send(new Call<>(callbacks, query.op(), null, query, new ResultReader(to), () -> {}));
        }
    }

    /** Reads the response to the query about the oldest lost write. */
    private final class ResultReader implements ReplyReader<Void> {
        private final Link from;

        private ResultReader(Link from) {
            this.from = from;
        }

        @Override
        public Void read(WireInput body, long zxid) {
            WriteResultReply reply = WriteResultReply.read(body);
            if (from.equals(abandonedConnection)) {
                return null;
            } else if (reply.status() == WriteStatus.UNKNOWN
                    && abandonedConnections < Math.min(OTHER_SERVERS_MAX, from.otherServers())) {
                abandonedConnections++;
                abandonedConnection = from;
                from.close("it does not remember a lost write, and another server may");
                return null;
            } else if (reply.status() == WriteStatus.UNKNOWN) {
                failOldest(from.server() + " does not remember whether the write was executed");
            } else if (reply.status() == WriteStatus.EXECUTED) {
                completeOldest(new WireInput(reply.response()));
            } else {
                ledger.resolveOldest(WriteStatus.NOT_EXECUTED);
            }
            return continueIfDone();
        }

        @Override
        public Void refused(int code, OpCode op, String path) {
            if (from.equals(abandonedConnection)) {
                return null;
            }
            failOldest("asking " + from.server() + " for the write's result failed with error " + code);
            return continueIfDone();
        }

        private Void continueIfDone() {
            if (isEmpty()) {
                onAllResolved.run();
            }
            return null;
        }
    }

    private void completeOldest(WireInput response) {
        Call<?> call = ledger.oldestLost();
        ledger.resolveOldest(WriteStatus.EXECUTED);
        try {
            ReplyHeader header = ReplyHeader.read(response);
            call.settle(ErrorCode.reported(header.err()), header.zxid(), response, watches);
        } catch (RuntimeException | Error e) {
            call.settleUnknown(ErrorCode.MARSHALLING_ERROR, "the reply cannot be read: " + e.getMessage());
            throw e;
        }
    }

    /** Fails the lost writes whose deadline has passed. Must not be called while a query is in flight. */
    void failOverdue(long nowMs, String why) {
        while (!isEmpty() && nowMs > ledger.oldestLost().waitUntilMs) {
            failOldest(why);
        }
    }

    /** Fails all lost writes. Must not be called while a query is in flight. */
    void failAll(ErrorCode with, String why) {
        error = with;
        while (!isEmpty()) {
            failOldest(why);
        }
        error = ErrorCode.CONNECTION_LOSS;
    }

    private void failOldest(String why) {
        Call<?> call = ledger.oldestLost();
        ledger.resolveOldest(WriteStatus.UNKNOWN);
        call.settleUnknown(error, lossReason + "; " + why);
    }

    private void sendAgain(Call<?> call) {
        if (Session.nowMs() > call.waitUntilMs) {
            call.settleUnsent(error, lossReason + "; the write was not executed, and its deadline has passed");
        } else if (++call.losses == LOSSES_MAX) {
            call.settleUnsent(
                    error,
                    lossReason + "; the write was not executed on " + LOSSES_MAX
                            + " connections. It, or a request near it, may exceed the servers' jute.maxbuffer");
        } else {
            waiting.putBack(call);
        }
    }

    private void skip(Call<?> call) {
        call.settleUnsent(
                error,
                lossReason
                        + "; the write was not executed, and sending it again would put it after a later write or addAuth");
    }
}
