package io.paddock.server.command.local;

import io.paddock.server.admin.status.StatusParser;
import io.paddock.server.remote.ClientSettings;
import io.paddock.server.remote.LocalConfig;
import io.paddock.server.remote.Member;
import io.paddock.server.remote.MemberSearch;
import java.io.IOException;
import java.util.List;

/**
 * Prevents the restore of one server while the rest of its ensemble serves. The restored data gets a higher epoch, so it would win a later
 * election and erase the writes of the other servers.
 */
final class ServingPeers {

    private ServingPeers() {}

    /** Throws if another member reports a leader. A member that cannot be queried counts as stopped. */
    static void requireNone(LocalConfig config) throws IOException, InterruptedException {
        List<String> serving = members(config).stream()
                .filter(member -> member.id() != config.id() && member.report().hasLeader())
                .map(Member::name)
                .toList();
        if (!serving.isEmpty()) {
            throw new IOException(
                    "The ensemble still serves, on " + String.join(" and ", serving)
                            + ". A server that is restored now could erase the ensemble's writes at the next election. Nothing was changed."
                            + " To restore the ensemble, stop all servers first. To repair only this server, start it with an empty data directory.");
        }
    }

    private static List<Member> members(LocalConfig config) throws InterruptedException {
        if (!config.values().isMember()) {
            return List.of();
        }
        try {
            ClientSettings settings = ClientSettings.read(null, System.getProperties(), "")
                    .forPort(config.values().isSecure());
            return MemberSearch.askConfigured(
                    config.id(),
                    config.clientAddress(),
                    StatusParser.membership(config.values().memberLines()),
                    settings.probe());
        } catch (IOException noPortOrStores) {
            // A restore after a disaster must not depend on the settings of a client.
            return List.of();
        }
    }
}
