package io.paddock.server.session.pipeline;

import io.paddock.common.AuthId;
import java.util.LinkedHashMap;
import java.util.List;

/**
 * Limits connects while the disks have space only for the deletes. Each new session and each reconnect is logged, so a client in a loop would use up the space
 * for the deletes. New sessions count per address and reconnects per session, so such a client locks out neither an operator on another host nor a
 * session that exists.
 *
 * <p>Owned by the event loop.
 */
public final class FullDiskConnects {

    private static final int BURST = 50;
    private static final long INTERVAL_MS = 10_000;
    private static final int CLIENTS_MAX = 1_024;

    private record Client(AuthId address, long sessionId) {}

    /** When each client has its whole burst again. The least recently seen client is first. */
    private final LinkedHashMap<Client, Long> restedAtMs = new LinkedHashMap<>(16, 0.75f, true);

    /** {@code sessionId} is 0 for a new session. */
    public boolean tryAdmit(List<AuthId> identities, long sessionId, long nowMs) {
        Client client = new Client(addressOf(identities), sessionId);
        long nextMs = Math.max(nowMs, restedAtMs.getOrDefault(client, nowMs)) + INTERVAL_MS;
        if (nextMs - nowMs > BURST * INTERVAL_MS) {
            return false;
        }
        restedAtMs.put(client, nextMs);
        if (restedAtMs.size() > CLIENTS_MAX) {
            restedAtMs.remove(restedAtMs.keySet().iterator().next());
        }
        return true;
    }

    /** Refunds a new session, because a cleanup script may open one for each znode. */
    void onDeleted(List<AuthId> identities) {
        restedAtMs.computeIfPresent(new Client(addressOf(identities), 0), (client, atMs) -> atMs - INTERVAL_MS);
    }

    private static AuthId addressOf(List<AuthId> identities) {
        return identities.stream()
                .filter(id -> id.scheme().equals("ip"))
                .findFirst()
                .orElse(null);
    }
}
