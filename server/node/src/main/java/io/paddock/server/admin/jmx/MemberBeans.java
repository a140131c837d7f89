package io.paddock.server.admin.jmx;

import io.paddock.common.Zxid;
import io.paddock.server.admin.EnsembleView;
import io.paddock.server.admin.Mode;
import io.paddock.server.admin.ServerView;
import io.paddock.server.config.EnsembleConfig;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.config.Tunable;
import io.paddock.server.ensemble.EnsembleText;
import io.paddock.server.ensemble.Peer;
import io.paddock.server.metrics.LearnerView;
import io.paddock.server.metrics.Metric;
import io.paddock.server.metrics.Metrics;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import javax.management.ObjectName;

/** The MBeans that describe the ensemble and this server's role in it (operations, section 12). Thread-safe. */
final class MemberBeans {

    /** The value that a follower reports for ZooKeeper's observer master limits, which Paddock does not have. */
    private static final int NO_OBSERVER_MASTER = -1;

    private final ServerConfig config;
    private final EnsembleConfig ensemble;
    private final Metrics metrics;
    private final ServerView server;
    private final long startMs;

    MemberBeans(ServerConfig config, Metrics metrics, ServerView server, long startMs) {
        this.config = config;
        this.ensemble = config.ensemble();
        this.metrics = metrics;
        this.server = server;
        this.startMs = startMs;
    }

    Bean ensemble(String name) {
        return limits(new Bean("quorum.QuorumBean"))
                .text("Name", () -> name)
                .int32("QuorumSize", () -> server.member().members().voters().size())
                .flag("DigestEnabled", () -> config.storage().digests())
                .action("disableDigest", () -> {
                    throw new UnsupportedOperationException(
                            "Set zookeeper.digest.enabled=false in the configuration, and start the server again");
                })
                .isFlag("SslQuorum", config.tls()::serversDial)
                .isFlag("PortUnification", config.tls()::serverUnification)
                // Has no effect: a Paddock observer looks for a leader at once.
                .int64("ObserverElectionDelayMS", () -> 200);
    }

    private Bean limits(Bean bean) {
        return bean.int32("InitLimit", ensemble::initLimit).int32("SyncLimit", ensemble::syncLimit);
    }

    private Bean peer(String className, String name, Peer peer) {
        return new Bean(className)
                .text("Name", () -> name)
                .text("QuorumAddress", () -> addresses(current(peer), Peer.Address::quorumPort))
                .text("ElectionAddress", () -> addresses(current(peer), Peer.Address::electionPort))
                .text("LearnerType", () -> current(peer).voter() ? "PARTICIPANT" : "OBSERVER")
                .isFlag("Leader", () -> leads(peer.sid()));
    }

    /** Returns the member's current configuration. Its address or role may have changed since its MBean was created. */
    private Peer current(Peer peer) {
        Peer now = server.member().members().peer(peer.sid());
        return now == null ? peer : now;
    }

    private boolean leads(long sid) {
        EnsembleView now =
                server.mode() == Mode.NOT_SERVING ? null : server.member().ensemble();
        return now != null && now.leader() == sid;
    }

    /** Returns the MBean of another member. */
    Bean other(String name, Peer peer) {
        return peer("quorum.RemotePeerBean", name, peer).text("ClientAddress", () -> clientAddress(current(peer)));
    }

    private static String clientAddress(Peer peer) {
        Peer.ClientAddress client = peer.client();
        return client == null ? "" : text(client.host(), client.port());
    }

    /** Returns the MBean of this server. */
    Bean self(String name, Peer peer) {
        return limits(peer("quorum.LocalPeerBean", name, peer))
                .text("ClientAddress", () -> ownClientAddress(peer))
                .time("StartTime", () -> startMs)
                .text("State", this::state)
                .int64("ConfigVersion", () -> server.member().members().version())
                .text(
                        "QuorumSystemInfo",
                        () -> EnsembleText.write(server.member().members()))
                .isFlag("PartOfEnsemble", () -> server.member().members().peer(peer.sid()) != null)
                .int32("ElectionType", () -> 3)
                .int32("Tick", this::tick)
                .int32("TickTime", () -> config.sessions().tickMs())
                .int32("MinSessionTimeout", () -> server.tuning().int32(Tunable.SESSION_TIMEOUT_MIN))
                .int32("MaxSessionTimeout", () -> server.tuning().int32(Tunable.SESSION_TIMEOUT_MAX))
                .int32("MaxClientCnxnsPerHost", () -> server.tuning().int32(Tunable.CONNECTIONS_PER_ADDRESS))
                .int32("MaxCnxns", () -> config.limits().connectionsMax());
    }

    private String state() {
        return switch (server.mode()) {
            case LEADER -> "leading";
            case FOLLOWER -> "following";
            case OBSERVER -> "observing";
            case NOT_SERVING, READ_ONLY, STANDALONE -> "looking";
        };
    }

    private String ownClientAddress(Peer peer) {
        Peer self = current(peer);
        if (self.client() != null) {
            return clientAddress(self);
        }
        InetSocketAddress address = config.listen().clientAddress();
        return address == null ? "" : text(address.getAddress().getHostAddress(), address.getPort());
    }

    Bean election() {
        return new Bean("quorum.LeaderElectionBean")
                .text("Name", () -> "LeaderElection")
                .time("StartTime", () -> startMs);
    }

    /** Adds the attributes and operations that only a leader has. */
    Bean leading(Bean bean) {
        return syncs(
                        bean,
                        ensemble.observers().snapSyncsMax(),
                        ensemble.observers().diffSyncsMax())
                .text("CurrentZxid", () -> Zxid.toHex(server.status().lastZxid()))
                .int64("ElectionTimeTaken", server.member()::electionMs)
                .int32("LastProposalSize", () -> proposals(Metric.LAST_PROPOSAL_SIZE))
                .int32("MinProposalSize", () -> proposals(Metric.MIN_PROPOSAL_SIZE))
                .int32("MaxProposalSize", () -> proposals(Metric.MAX_PROPOSAL_SIZE))
                .action("resetProposalStatistics", server.member()::resetProposalSizes)
                .operation("followerInfo", String.class.getName(), () -> followers(member -> true))
                .operation("nonVotingFollowerInfo", String.class.getName(), () -> followers(member -> !member.voter()));
    }

    private int proposals(Metric size) {
        Number value = metrics.gaugeNow(size);
        return value == null ? -1 : value.intValue(); // Null if this server is no longer the leader.
    }

    private int tick() {
        return (int)
                (metrics.gaugeNow(Metric.UPTIME).longValue() / config.sessions().tickMs());
    }

    /** Returns one line for each connected follower. As in ZooKeeper, observers are not listed. */
    private String followers(Predicate<EnsembleView.Member> which) {
        EnsembleView now = server.member().ensemble();
        List<EnsembleView.Member> members = now == null ? List.of() : now.members();
        StringBuilder lines = new StringBuilder();
        for (LearnerView connection : server.member().learnerConnections()) {
            members.stream()
                    .filter(member -> member.sid() == connection.sid() && !connection.observer())
                    .filter(which)
                    .forEach(member -> lines.append(followerLine(member, connection)));
        }
        return lines.toString();
    }

    /** Returns the line in ZooKeeper's format, followed by the server id and the lag. */
    private String followerLine(EnsembleView.Member member, LearnerView connection) {
        InetSocketAddress remote = connection.remote();
        return "LearnerHandler Socket[addr=/" + remote.getAddress().getHostAddress() + ",port=" + remote.getPort()
                + ",localport=" + connection.localPort() + "] tickOfNextAckDeadline:" + (tick() + ensemble.syncLimit())
                + " synced?:" + (member.progress() == EnsembleView.Progress.SERVES)
                + " queuedPacketLength:" + connection.queuedPackets()
                + " sid " + member.sid() + ": " + member.progress().name().toLowerCase(Locale.ROOT) + ", "
                + member.behind() + " transactions behind\n";
    }

    /** Adds the connections of this server's followers and observers. */
    void addLearnersTo(Map<ObjectName, Supplier<Bean>> beans, BeanPath parent) {
        server.member().learners().forEach((sid, remote) -> {
            String address = text(remote.getAddress().getHostAddress(), remote.getPort());
            beans.put(
                    parent.child(address, "id:" + sid).objectName(),
                    () -> new Bean("quorum.LearnerHandlerBean")
                            .action("terminateConnection", () -> server.member().endLearner(sid)));
        });
    }

    /** Adds the attributes that only a follower has. */
    Bean following(Bean bean) {
        return syncs(learning(bean), NO_OBSERVER_MASTER, NO_OBSERVER_MASTER)
                .text("LastQueuedZxid", () -> Zxid.toHex(server.status().lastZxid()))
                .int64("ElectionTimeTaken", server.member()::electionMs)
                .int32("ObserverMasterPacketSizeLimit", () -> NO_OBSERVER_MASTER);
    }

    /** Adds the attributes that only an observer has. */
    Bean observing(Bean bean) {
        return learning(bean)
                .text("LearnerMaster", this::masterAddress)
                .writable("LearnerMaster", this::observeThrough);
    }

    private void observeThrough(Object wanted) {
        for (Peer peer : server.member().members().peers()) {
            boolean matches = Long.toString(peer.sid()).equals(wanted)
                    || peer.addresses().stream()
                            .anyMatch(at -> at.host().equals(wanted)
                                    || text(at.host(), ensemble.observers().masterPort())
                                            .equals(wanted));
            if (matches && server.member().tryObserveThrough(peer.sid())) {
                return;
            }
        }
        throw new IllegalArgumentException(
                "\"" + wanted + "\" is not an observer master: expected the server id or the host of a follower,"
                        + " in an ensemble with observerMasterPort");
    }

    private Bean learning(Bean bean) {
        return bean.text("QuorumAddress", this::masterAddress)
                .int32("PendingRevalidationCount", server::pendingRevalidations);
    }

    private String masterAddress() {
        EnsembleView now = server.member().ensemble();
        Peer master = now == null ? null : server.member().members().peer(now.master());
        if (master == null) {
            return "";
        }
        return addresses(
                master,
                at -> now.master() == now.leader()
                        ? at.quorumPort()
                        : ensemble.observers().masterPort());
    }

    /** Adds the limits on how many observers are synchronized concurrently. */
    private static Bean syncs(Bean bean, int snapshots, int differences) {
        return bean.int32("MaxConcurrentSnapSyncs", () -> snapshots).int32("MaxConcurrentDiffSyncs", () -> differences);
    }

    private static String addresses(Peer peer, ToIntFunction<Peer.Address> port) {
        return peer.addresses().stream()
                .map(address -> text(address.host(), port.applyAsInt(address)))
                .collect(Collectors.joining("|"));
    }

    private static String text(String host, int port) {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
