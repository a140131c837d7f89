package io.paddock.simulation;

import io.paddock.common.AuthId;
import io.paddock.server.access.AuthOptions;
import io.paddock.server.access.AuthPackets;
import io.paddock.server.access.Decision;
import io.paddock.server.session.pipeline.Authenticator;
import java.util.List;

/** The production rules for auth packets, with the default options and without the server's log messages. */
final class SimAuthenticator implements Authenticator {
    private final AuthPackets packets = new AuthPackets(AuthOptions.DEFAULT);

    @Override
    public Verdict authenticate(String scheme, byte[] auth, List<AuthId> identities) {
        Decision decision = packets.accept(scheme, auth, identities);
        return new Verdict(
                decision.outcome() == Decision.Outcome.ACCEPTED,
                decision.outcome() == Decision.Outcome.CLOSED,
                decision.identities());
    }

    @Override
    public boolean maySendRequests(List<AuthId> identities) {
        return packets.satisfiesEnforcement(identities);
    }

    @Override
    public String userName(AuthId identity) {
        return packets.userName(identity);
    }
}
