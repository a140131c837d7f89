package io.paddock.server.admin.jmx;

import io.paddock.common.Zxid;
import io.paddock.server.admin.ConnectionView;
import io.paddock.server.admin.ServerView;
import io.paddock.server.admin.ServerView.SessionAction;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.management.ObjectName;

/** Creates an MBean on demand for each client connection that has a session. Thread-safe. */
record ClientBeans(ServerView server) {

    /** @param parent the parent path of the MBeans; it changes with the server's role */
    void addTo(Map<ObjectName, Supplier<Bean>> beans, BeanPath parent) {
        for (ConnectionView connection : server.connections()) {
            if (connection.session() != null) {
                String session = Zxid.toHex(connection.session().id());
                beans.put(parent.child(host(connection), session).objectName(), () -> bean(connection));
            }
        }
    }

    private static String host(ConnectionView connection) {
        return connection.remote().getAddress().getHostAddress();
    }

    private Bean bean(ConnectionView connection) {
        ConnectionView.Session session = connection.session();
        InetSocketAddress remote = connection.remote();
        return new Bean("ConnectionBean")
                .text("SourceIP", () -> host(connection) + ":" + remote.getPort())
                .text("SessionId", () -> Zxid.toHex(session.id()))
                .int32("SessionTimeout", session::timeoutMs)
                .time("StartedTime", session::establishedMs)
                .texts("EphemeralNodes", () -> server.ephemeralsOf(session.id()).toArray(String[]::new))
                .int64("OutstandingRequests", connection::queued)
                .int64("PacketsReceived", connection::received)
                .int64("PacketsSent", connection::sent)
                .int64("MinLatency", session::latencyMsMin)
                .int64("AvgLatency", session::latencyMsAvg)
                .int64("MaxLatency", session::latencyMsMax)
                .int64("LastLatency", session::latencyMsLast)
                .text("LastOperation", session::lastOperation)
                .text("LastCxid", () -> Zxid.toHex(session.lastCxid()))
                .text("LastZxid", () -> Zxid.toHex(session.lastZxid()))
                .time("LastResponseTime", () -> lastResponseMs(session))
                .action("terminateSession", () -> server.order(session.id(), SessionAction.END_SESSION))
                .action("terminateConnection", () -> server.order(session.id(), SessionAction.CLOSE_CONNECTION))
                .action("resetCounters", () -> server.order(session.id(), SessionAction.RESET_STATISTICS));
    }

    /** Converts the time of the last response from the monotonic clock to the wall clock. */
    private static long lastResponseMs(ConnectionView.Session session) {
        long agoMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime()) - session.lastResponseMs();
        return System.currentTimeMillis() - agoMs;
    }
}
