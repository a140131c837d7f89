package io.paddock.server.session.pipeline;

import io.paddock.common.protocol.GetWriteResult;
import io.paddock.common.protocol.WriteStatus;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.policy.Grants;
import io.paddock.server.read.NodeReads;
import io.paddock.server.session.connection.Connection;
import io.paddock.server.session.connection.Replies;
import io.paddock.server.session.connection.Request;
import io.paddock.server.tree.Tree;
import io.paddock.server.txn.KeeperOutcomes;
import io.paddock.server.txn.Outcome;
import io.paddock.server.txn.PlainCreates;
import io.paddock.server.txn.WriteResults;

/** Responds to getWriteResult (client protocol, section 3.12). Owned by the event loop. Every method requires the tree lock. */
record WriteReports(Tree tree, WriteResults results, AnswerAudit audit) {

    boolean mayBeLarge(Request request) {
        return request.body() instanceof GetWriteResult write
                && report(request.connection(), write).bytes() > NodeReads.LARGE_BYTES;
    }

    void respond(Request request, Grants grants, GetWriteResult write, WireOutput out) {
        Connection connection = request.connection();
        WriteResults.Report report = report(connection, write);
        if (report.outcome() != null && !mayShow(report.outcome(), grants)) {
            report = WriteResults.Report.UNKNOWN;
        }
        out.int32(report.status().code());
        if (report.status() == WriteStatus.EXECUTED) {
            audit.onOutcomeShown(request, report.outcome());
            Outcome outcome = PlainCreates.withStats(KeeperOutcomes.ofType(write.type(), report.outcome()));
            // A frame has the same encoding as a buffer.
            Replies.toWrite(out, connection, write.xid(), write.type(), null, report.zxid(), outcome);
        } else {
            out.buffer(null);
        }
    }

    private static boolean mayShow(Outcome outcome, Grants grants) {
        return outcome.parts() != null
                ? outcome.parts().stream().allMatch(part -> mayShow(part, grants))
                : outcome.path() == null || grants.showsCreated(outcome.path());
    }

    /**
     * The result is unknown without a session marker, because the write may still be in flight. It is also unknown after the session has
     * ended, because its results are dropped then.
     */
    private WriteResults.Report report(Connection connection, GetWriteResult write) {
        long sessionId = connection.sessionId();
        return connection.requests().tracksWrites() && tree.sessions().containsKey(sessionId)
                ? results.report(sessionId, write)
                : WriteResults.Report.UNKNOWN;
    }
}
