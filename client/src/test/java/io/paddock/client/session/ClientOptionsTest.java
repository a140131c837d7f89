package io.paddock.client.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.client.ClientOptions;
import io.paddock.client.ConnectString;
import io.paddock.client.Created;
import io.paddock.client.NewNode;
import io.paddock.client.transport.ChannelSetup;
import io.paddock.common.Acl;
import io.paddock.common.protocol.Create;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The constructors that earlier releases had still open a working client. */
class ClientOptionsTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @ParameterizedTest
    @ValueSource(ints = {14, 16, 17})
    void aReleasedConstructorOpensAClientThatCreatesOpenZnodes(int parameters) throws IOException {
        try (ScriptedServer server = new ScriptedServer()) {
            Client client = SessionClient.open(options(parameters, ConnectString.parse(server.connectString())));
            try (ScriptedServer.Connection connection = server.acceptSession(30_000)) {
                CompletableFuture<Created> created = client.create(NewNode.persistent("/a"));

                ScriptedServer.Request request = connection.next();
                assertThat(Create.read(request.op(), request.body()).acl()).isEqualTo(Acl.OPEN);
                assertThat(created).isNotDone();
            } finally {
                client.abandon().join();
            }
        }
    }

    private static ClientOptions options(int parameters, ConnectString servers) {
        if (parameters == 17) {
            return new ClientOptions(
                    servers,
                    TIMEOUT,
                    TIMEOUT,
                    false,
                    false,
                    null,
                    List.of(),
                    List.of(),
                    null,
                    10,
                    1000,
                    1000,
                    null,
                    ChannelSetup.PLAIN,
                    null,
                    List.of(),
                    null);
        }
        return parameters == 14
                ? new ClientOptions(
                        servers,
                        TIMEOUT,
                        TIMEOUT,
                        false,
                        false,
                        null,
                        List.of(),
                        List.of(),
                        null,
                        10,
                        1000,
                        1000,
                        null,
                        ChannelSetup.PLAIN)
                : new ClientOptions(
                        servers,
                        TIMEOUT,
                        TIMEOUT,
                        false,
                        false,
                        null,
                        List.of(),
                        List.of(),
                        null,
                        10,
                        1000,
                        1000,
                        null,
                        ChannelSetup.PLAIN,
                        null,
                        List.of());
    }
}
