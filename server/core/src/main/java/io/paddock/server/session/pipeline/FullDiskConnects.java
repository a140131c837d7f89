package io.paddock.server.session.pipeline;

import io.paddock.common.AuthId;
import java.util.LinkedHashMap;
import java.util.List;

/**
 * Rate-limits connect requests while the disks are so full that the ensemble accepts no writes except deletes. Each new session and each
 * reconnect is written to the transaction log, so a client that reconnects in a loop would use up the remaining space. New sessions are
 * counted per address and reconnects per session, so such a client locks out neither an operator on another host nor an existing session.
 *
 * <p>Owned by the event loop.
 */
public final class FullDiskConnects {

    private static final int BURST = 50;
    private static final long INTERVAL_MS = 10_000;
    private static final int CLIENTS_MAX = 1_024;

    private record Client(AuthId address, long sessionId) {}

    /** A token bucket for each client, stored as the time at which the bucket is full again. The least recently seen client is first. */
    private final LinkedHashMap<Client, Long> refilledAtMs = new LinkedHashMap<>(16, 0.75f, true);

    /** Returns false if the client has exceeded its rate. {@code sessionId} is 0 for a new session. */
    public boolean tryAdmit(List<AuthId> identities, long sessionId, long nowMs) {
        Client client = new Client(addressOf(identities), sessionId);
        long nextMs = Math.max(nowMs, refilledAtMs.getOrDefault(client, nowMs)) + INTERVAL_MS;
        if (nextMs - nowMs > BURST * INTERVAL_MS) {
            return false;
        }
        refilledAtMs.put(client, nextMs);
        if (refilledAtMs.size() > CLIENTS_MAX) {
            refilledAtMs.remove(refilledAtMs.keySet().iterator().next());
        }
        return true;
    }

    /** Called after a successful delete. Gives the address one more new session, because a cleanup script may open a session for each znode. */
    void onDeleted(List<AuthId> identities) {
        refilledAtMs.computeIfPresent(new Client(addressOf(identities), 0), (client, atMs) -> atMs - INTERVAL_MS);
    }

    private static AuthId addressOf(List<AuthId> identities) {
        return identities.stream()
                .filter(id -> id.scheme().equals("ip"))
                .findFirst()
                .orElse(null);
    }
}
