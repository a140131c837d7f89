package io.paddock.server.admin.verdict;

import io.paddock.common.Zxid;
import io.paddock.server.admin.status.Space;
import io.paddock.server.zab.history.HistoryReport;

/**
 * One server in the table that {@code paddock status} prints. A method returns null if the value is unknown.
 *
 * @param role may come from other servers, if this server has not responded
 * @param lag the number of transactions by which the server is behind the leader; null if unknown
 * @param isStuck true if the server has not caught up with the leader in time
 * @param progress the startup progress of a server that is {@linkplain Role#STARTING starting}; otherwise null
 */
public record ServerRow(SurveyedServer member, Role role, Long lag, boolean isStuck, Space usage, String progress) {

    public ServerRow starting(String newProgress) {
        return new ServerRow(member, Role.STARTING, null, false, usage, newProgress);
    }

    public boolean isRunning() {
        return member.isRunning() || role == Role.STARTING;
    }

    /**
     * True if the server should have responded to the four-letter command {@code used}, but has not. A server that has responded to
     * {@code peer} runs Paddock, and reports its heap usage in that response.
     */
    boolean lacksUsage() {
        return member.isServing()
                && member.peer().facts().release() != null
                && usage.resources().stream().noneMatch(Space.Resource::isHeap);
    }

    public Long id() {
        return member.id() == SurveyedServer.UNKNOWN_ID ? null : member.id();
    }

    public String address() {
        if (member.clientAddress() != null) {
            return member.clientAddress();
        }
        return member.url() == null
                ? null
                : member.url().getScheme() + "://" + member.url().getAuthority();
    }

    public String product() {
        if (member.report().isPaddock()) {
            return "Paddock";
        }
        return member.isServing() ? "ZooKeeper" : null;
    }

    public String release() {
        return "ZooKeeper".equals(product())
                ? member.report().version()
                : member.peer().facts().release();
    }

    /** A server that is not serving reports its last logged zxid, which an operator uses to choose the server to recover from. */
    public String zxid() {
        HistoryReport history = member.isServing() ? null : member.peer().history();
        long zxid = history == null ? member.report().zxid() : history.end().zxid();
        return zxid >= 0 ? Zxid.toHex(zxid) : null;
    }

    public Long observerLagMs() {
        return member.peer().observerLagMs() >= 0 ? member.peer().observerLagMs() : null;
    }

    public Long znodes() {
        return member.report().nodeCount() >= 0 ? member.report().nodeCount() : null;
    }

    /** Returns the number of connections, excluding the connection of the status query. */
    public Long connections() {
        long count = member.report().connections();
        return count < 0 ? null : Math.max(0, count - (member.clientAddress() == null ? 0 : 1));
    }
}
