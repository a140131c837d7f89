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

/**
 * Responds to getWriteResult (client protocol, section 3.12). A client sends that request after a reconnect, to learn the result of a write
 * whose response was lost. Owned by the event loop. Every method requires the tree lock.
 */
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
            audit.auditReportedOutcome(request, report.outcome());
            Outcome outcome = PlainCreates.withStats(KeeperOutcomes.ofType(write.type(), report.outcome()));
            // The original response is embedded as a buffer field. A frame and a buffer are both length-prefixed.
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
     * Looks up the result of the write. {@link WriteResults} may have dropped the result. The result is also unknown in two other cases:
     *
     * <ul>
     *   <li>The connection does not track writes. Then the reconnect may not have fenced the old connection with a session marker
     *       transaction, so the write may still be in flight.
     *   <li>The session has closed or expired, so its results have been dropped.
     * </ul>
     */
    private WriteResults.Report report(Connection connection, GetWriteResult write) {
        long sessionId = connection.sessionId();
        return connection.requests().tracksWrites() && tree.sessions().containsKey(sessionId)
                ? results.report(sessionId, write)
                : WriteResults.Report.UNKNOWN;
    }
}
