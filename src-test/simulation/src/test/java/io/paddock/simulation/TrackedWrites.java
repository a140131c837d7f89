package io.paddock.simulation;

import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.ConnectRequest;
import io.paddock.common.protocol.Create;
import io.paddock.common.protocol.Multi;
import io.paddock.common.protocol.ReplyHeader;
import io.paddock.common.protocol.ServerReply;
import io.paddock.common.protocol.ServerReply.WriteResultReply;
import io.paddock.common.protocol.WriteStatus;
import io.paddock.common.tracking.WriteLedger;
import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;
import io.paddock.simulation.CommittedHistory.Write;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * Recovers the lost writes of a {@link ClientSession} with the client library's {@link WriteLedger}. Checks each report and each repetition against the
 * committed history (C12).
 */
final class TrackedWrites {

    /** What became of a write whose response was lost. */
    enum Fate {
        RECOVERED,
        SENT_AGAIN,
        SKIPPED,
        UNKNOWN
    }

    private record Sent(ClientRequest body, Write write, Caller caller, Consumer<Response> callback) {}

    /** As in the client library: a request above the server's limit closes every connection. */
    private static final int LOSSES_MAX = 3;

    private final ClientSession session;
    private final Workload workload;
    private final ResponseChecker responses;
    private final List<Sent> toRepeat = new ArrayList<>();
    private final List<Fate> fates = new ArrayList<>();
    private final WriteLedger<Sent> ledger = new WriteLedger<>(toRepeat::add, skipped -> fates.add(Fate.SKIPPED));

    /** Every attempt of the session, in the order sent. */
    private final List<Write> attempts = new ArrayList<>();

    private final IdentityHashMap<ClientRequest, Integer> losses = new IdentityHashMap<>();

    private boolean offered;

    TrackedWrites(ClientSession session, Workload workload, ResponseChecker responses) {
        this.session = session;
        this.workload = workload;
        this.responses = responses;
    }

    WriteLedger<?> ledger() {
        return ledger;
    }

    /** Makes the ledger ask for tracking although another client has created the session. */
    void actAsCreator() {
        ledger.writeConnectRequest(new ConnectRequest(0, 0, 0, 0, new byte[16], true, false), new WireOutput());
    }

    /** Whether the server of the current connection has offered tracking. */
    boolean isOffered() {
        return offered;
    }

    List<Fate> fates() {
        return fates;
    }

    void onSent(ClientRequest body, Write write, Consumer<Response> callback) {
        attempts.add(write);
        ledger.onSent(new Sent(body, write, session.caller(), callback), body.op());
    }

    void onConnected(OptionalLong offer) {
        offered = offer.isPresent();
        if (offered) {
            ledger.onOffer(offer.getAsLong());
            ledger.questions().forEach(question -> session.send(question, this::onReport));
        }
        while (!offered && ledger.hasLostWrites()) {
            onUnknown();
        }
        repeat();
    }

    private void onReport(Response response) {
        if (!(response.body() instanceof WriteResultReply report) || report.status() == WriteStatus.UNKNOWN) {
            onUnknown();
        } else if (report.status() == WriteStatus.EXECUTED) {
            onExecuted(new WireInput(report.response()));
        } else {
            ledger.oldestLost().write.onReportedNotExecuted();
            ledger.resolveOldest(WriteStatus.NOT_EXECUTED);
        }
        repeat();
    }

    private void onUnknown() {
        ledger.resolveOldest(WriteStatus.UNKNOWN);
        fates.add(Fate.UNKNOWN);
        workload.reached(RarePath.LOST_WRITE_UNKNOWN);
    }

    /** In a recovered response to a multi, every create has the result of a create2 (client protocol, section 3.12). */
    private static ClientRequest withStats(ClientRequest write) {
        if (!(write instanceof Multi multi)) {
            return write;
        }
        return new Multi(multi.ops().stream()
                .map(op -> op instanceof Create create && create.op() == OpCode.CREATE
                        ? new Create(OpCode.CREATE2, create.path(), create.data(), create.acl(), create.flags(), 0)
                        : op)
                .toList());
    }

    private void onExecuted(WireInput in) {
        Sent sent = ledger.oldestLost();
        ledger.resolveOldest(WriteStatus.EXECUTED);
        ReplyHeader header = ReplyHeader.read(in);
        if (sent.write.committed() == null || header.err() == ErrorCode.SESSION_MOVED.code()) {
            throw new Broken("C12", session + " gets a result for " + sent.body.op() + ", which was not executed");
        }
        Response response = new Response(
                header.zxid(), header.err(), header.err() == 0 ? ServerReply.read(sent.body.op(), in) : null);
        responses.checkWrite(withStats(sent.body), response, sent.write.committed());
        fates.add(Fate.RECOVERED);
        workload.reached(RarePath.LOST_WRITE_RECOVERED);
        workload.answered(header.zxid());
        sent.callback.accept(response);
    }

    private void repeat() {
        workload.committed().catchUp();
        for (Sent sent : toRepeat) {
            if (losses.merge(sent.body, 1, Integer::sum) >= LOSSES_MAX) {
                fates.add(Fate.SKIPPED);
                continue;
            }
            for (Write later : attempts.subList(attempts.lastIndexOf(sent.write), attempts.size())) {
                if (later.wasExecuted()) {
                    throw new Broken("C12", session + " repeats " + sent.body.op() + " after a later write");
                }
            }
            if (!sent.caller.equals(session.caller())) {
                throw new Broken("C12", session + " repeats " + sent.body.op() + " with other credentials");
            }
            sent.write.onRepeated(session.send(sent.body, sent.callback));
            fates.add(Fate.SENT_AGAIN);
            workload.reached(RarePath.LOST_WRITE_SENT_AGAIN);
        }
        toRepeat.clear();
    }
}
