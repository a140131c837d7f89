package io.paddock.server.admin.http;

import io.paddock.common.Zxid;
import io.paddock.server.admin.EnsembleView;
import io.paddock.server.admin.Mode;
import io.paddock.server.admin.ServerView;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.ensemble.Peer;
import io.paddock.server.metrics.LearnerView;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;

/** Builds the response fields of the commands about the ensemble. */
final class EnsembleFields {

    private EnsembleFields() {}

    /** @param ensemble null if the server is standalone, or has just lost its leader */
    static Map<String, Object> leader(ServerConfig config, ServerView server, EnsembleView ensemble) {
        Map<String, Object> fields = new LinkedHashMap<>();
        if (ensemble == null) {
            fields.put("error", "server is not initialized");
            return fields;
        }
        Peer leader = server.member().members().peer(ensemble.leader());
        fields.put("is_leader", ensemble.leader() == config.serverId());
        fields.put("leader_id", ensemble.leader());
        fields.put("leader_ip", leader == null ? "" : leader.addresses().get(0).host());
        return fields;
    }

    /** Lists the observers that are connected to a leader or an observer master. The list is empty on any other server. */
    static Map<String, Object> observers(EnsembleView ensemble, List<LearnerView> connections) {
        List<EnsembleView.Member> members = ensemble == null ? List.of() : ensemble.members();
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put(
                "synced_observers",
                members.stream()
                        .filter(member -> !member.voter() && member.progress() == EnsembleView.Progress.SERVES)
                        .count());
        fields.put(
                "observers",
                connections.stream()
                        .filter(LearnerView::observer)
                        .map(EnsembleFields::observer)
                        .toList());
        return fields;
    }

    private static Map<String, Object> observer(LearnerView connection) {
        InetSocketAddress remote = connection.remote();
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("remote_socket_address", "/" + text(remote.getAddress().getHostAddress(), remote.getPort()));
        fields.put("sid", connection.sid());
        fields.put("established", connection.establishedMs());
        fields.put("queued_packets", connection.queuedPackets());
        fields.put("queued_packets_size", connection.queuedBytes());
        fields.put("packets_received", connection.packetsReceived());
        fields.put("packets_sent", connection.packetsSent());
        fields.put("requests", connection.requests());
        fields.put("last_zxid", connection.lastZxid());
        return fields;
    }

    /** Returns the voters by server id. */
    static Map<Long, Object> votingView(ServerConfig config, ServerView server) {
        Map<Long, Object> voters = new LinkedHashMap<>();
        if (config.ensemble() == null) {
            return voters;
        }
        for (Peer peer : server.member().members().peers()) {
            if (peer.voter()) {
                Map<String, Object> fields = new LinkedHashMap<>();
                fields.put("server_addresses", texts(peer, Peer.Address::quorumPort));
                fields.put("election_addresses", texts(peer, Peer.Address::electionPort));
                fields.put("client_address", clientAddress(config, peer));
                fields.put("learner_type", "participant");
                voters.put(peer.sid(), fields);
            }
        }
        return voters;
    }

    /** @param lastZxid the tree's last zxid, which is available only while the server is serving */
    static Map<String, Object> zabState(ServerConfig config, ServerView server, Mode mode, long lastZxid) {
        Peer now = server.member().members().peer(config.serverId());
        Peer self = now == null ? config.ensemble().ensemble().peer(config.serverId()) : now;
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("myid", config.serverId());
        fields.put("is_leader", mode == Mode.LEADER);
        fields.put("quorum_address", addresses(self, Peer.Address::quorumPort));
        fields.put("election_address", addresses(self, Peer.Address::electionPort));
        fields.put("client_address", clientAddress(config, self));
        fields.put("voting", now != null && now.voter());
        fields.put("last_zxid", Zxid.toHex(lastZxid));
        fields.put("zab_epoch", Zxid.epoch(lastZxid));
        fields.put("zab_counter", Zxid.counter(lastZxid));
        fields.put("zabstate", "broadcast");
        return fields;
    }

    /** Returns all the fields that ZooKeeper reports about a server's addresses. Paddock does not test whether the addresses are reachable. */
    private static Map<String, Object> addresses(Peer peer, ToIntFunction<Peer.Address> port) {
        List<String> all = texts(peer, port);
        List<Integer> ports =
                peer.addresses().stream().map(port::applyAsInt).distinct().toList();
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("empty", false);
        fields.put("all_addresses", all);
        fields.put(
                "wildcard_addresses",
                ports.stream().map(number -> "0.0.0.0:" + number).toList());
        fields.put("all_ports", ports);
        fields.put(
                "all_host_strings",
                peer.addresses().stream().map(Peer.Address::host).distinct().toList());
        fields.put("reachable_address", all.get(0));
        fields.put("all_reachable_addresses", all);
        fields.put("all_reachable_addresses_or_all", all);
        fields.put("reachable_or_one", all.get(0));
        fields.put("one", all.get(0));
        return fields;
    }

    private static List<String> texts(Peer peer, ToIntFunction<Peer.Address> port) {
        return peer.addresses().stream()
                .map(address -> text(address.host(), port.applyAsInt(address)))
                .toList();
    }

    /** Returns an empty string for another member whose client port is set only in its own configuration file. */
    private static String clientAddress(ServerConfig config, Peer peer) {
        if (peer.client() != null) {
            return text(peer.client().host(), peer.client().port());
        }
        InetSocketAddress own = config.listen().clientAddress();
        return peer.sid() == config.serverId() && own != null
                ? text(own.getAddress().getHostAddress(), own.getPort())
                : "";
    }

    private static String text(String host, int port) {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
