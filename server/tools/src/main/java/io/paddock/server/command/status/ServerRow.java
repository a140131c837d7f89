package io.paddock.server.command.status;

import io.paddock.common.Zxid;
import io.paddock.server.admin.status.Space;
import io.paddock.server.remote.Member;
import io.paddock.server.zab.history.HistoryReport;

/**
 * One server in the table. A method returns null if the value is unknown.
 *
 * @param role may come from other servers, if this server has not responded
 * @param lag transactions behind the leader; null if unknown
 * @param isStuck it has not caught up with the leader in time
 * @param progress of a server that is {@linkplain Role#STARTING starting}; otherwise null
 */
record ServerRow(Member member, Role role, Long lag, boolean isStuck, Space usage, String progress) {

    ServerRow starting(String newProgress) {
        return new ServerRow(member, Role.STARTING, null, false, usage, newProgress);
    }

    boolean isRunning() {
        return member.isRunning() || role == Role.STARTING;
    }

    /** Every release that reports its own number also reports its heap in {@code used}. */
    boolean lacksUsage() {
        return member.isServing()
                && member.peer().facts().release() != null
                && usage.resources().stream().noneMatch(Space.Resource::isHeap);
    }

    Long id() {
        return member.id() == Member.UNKNOWN_ID ? null : member.id();
    }

    String address() {
        if (member.address() != null) {
            return member.address().toString();
        }
        return member.url() == null
                ? null
                : member.url().getScheme() + "://" + member.url().getAuthority();
    }

    String product() {
        if (member.report().isPaddock()) {
            return "Paddock";
        }
        return member.isServing() ? "ZooKeeper" : null;
    }

    /** Earlier releases of Paddock report only the ZooKeeper version that they match. */
    String release() {
        return "ZooKeeper".equals(product())
                ? member.report().version()
                : member.peer().facts().release();
    }

    /** A server that is not serving reports the end of its log, by which an operator chooses the survivor. */
    String zxid() {
        HistoryReport history = member.isServing() ? null : member.peer().history();
        long zxid = history == null ? member.report().zxid() : history.end().zxid();
        return zxid >= 0 ? Zxid.toHex(zxid) : null;
    }

    Long observerLagMs() {
        return member.peer().observerLagMs() >= 0 ? member.peer().observerLagMs() : null;
    }

    Long znodes() {
        return member.report().nodeCount() >= 0 ? member.report().nodeCount() : null;
    }

    /** Leaves out the connection that has asked. */
    Long connections() {
        long count = member.report().connections();
        return count < 0 ? null : Math.max(0, count - (member.address() == null ? 0 : 1));
    }
}
