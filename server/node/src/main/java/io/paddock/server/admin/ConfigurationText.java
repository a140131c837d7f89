package io.paddock.server.admin;

import io.paddock.server.config.EnsembleConfig;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.config.Tunable;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.EnsembleText;
import io.paddock.server.ensemble.Peer;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/** The word {@code conf}: how the server is set up. */
final class ConfigurationText {

    private ConfigurationText() {}

    static String conf(ServerConfig config, ServerView server) {
        ServerView.StatusView status = server.status();
        ServerView.DiskView disk = server.disk();
        StringBuilder text = new StringBuilder();
        line(text, "clientPort", status.clientPort());
        line(text, "secureClientPort", status.secureClientPort());
        line(text, "dataDir", config.storage().dataDir().resolve("version-2").toAbsolutePath());
        line(text, "dataDirSize", disk.dataDirBytes());
        line(
                text,
                "dataLogDir",
                config.storage().dataLogDir().resolve("version-2").toAbsolutePath());
        line(text, "dataLogSize", disk.logDirBytes());
        line(text, "tickTime", config.sessions().tickMs());
        line(text, "maxClientCnxns", server.tuning().int32(Tunable.CONNECTIONS_PER_ADDRESS));
        line(text, "minSessionTimeout", server.tuning().int32(Tunable.SESSION_TIMEOUT_MIN));
        line(text, "maxSessionTimeout", server.tuning().int32(Tunable.SESSION_TIMEOUT_MAX));
        line(text, "clientPortListenBacklog", config.listen().backlog());
        if (config.ensemble() == null) {
            line(text, "serverId", 0); // A server that is alone has no number.
        } else {
            member(text, config.serverId(), config.ensemble(), server.member().members());
        }
        return text.toString();
    }

    /** Ends without a newline, and there is a blank behind "membership:" (operations, section 9.2). */
    private static void member(StringBuilder text, long serverId, EnsembleConfig config, Ensemble members) {
        line(text, "serverId", serverId);
        line(text, "initLimit", config.initLimit());
        line(text, "syncLimit", config.syncLimit());
        line(text, "electionAlg", 3);
        line(text, "electionPort", ports(members.peer(serverId), Peer.Address::electionPort));
        line(text, "quorumPort", ports(members.peer(serverId), Peer.Address::quorumPort));
        line(text, "peerType", members.isVoter(serverId) ? 0 : 1);
        text.append("membership: \n").append(EnsembleText.write(members));
    }

    /** Empty for a server that is no longer a member. */
    private static String ports(Peer self, ToIntFunction<Peer.Address> port) {
        List<Peer.Address> addresses = self == null ? List.of() : self.addresses();
        return addresses.stream()
                .map(at -> Integer.toString(port.applyAsInt(at)))
                .collect(Collectors.joining("|"));
    }

    private static void line(StringBuilder text, String key, Object value) {
        text.append(key).append('=').append(value).append('\n');
    }
}
