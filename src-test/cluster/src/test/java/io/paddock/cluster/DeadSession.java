package io.paddock.cluster;

import static io.paddock.testsupport.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.testsupport.Op;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.Requests;
import io.paddock.testsupport.ServerProcess;
import java.io.IOException;
import java.time.Duration;

/** Sessions whose client has disappeared without closing them. */
public final class DeadSession {
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final int EPHEMERAL = 1;

    private DeadSession() {}

    /** Leaves a session behind that owns this ephemeral znode. */
    public static void create(ServerProcess server, String path, int timeoutMs) throws IOException {
        try (RawClient client = RawClient.session(server.port(), timeoutMs)) {
            client.ok(Op.CREATE, Requests.create(path, new byte[0], EPHEMERAL));
        }
    }

    /** Waits until a new dead session has expired. The leader has then counted at least this timeout against every silent session. */
    public static void awaitOneExpiry(ServerProcess server, int timeoutMs) {
        eventually(LIMIT, () -> create(server, "/expiring", timeoutMs)); // A short session can expire before its write.
        try (Client reader = Client.open(server.connectString())) {
            eventually(
                    LIMIT,
                    () -> assertThat(reader.blocking().exists("/expiring")).isEmpty());
        }
    }
}
