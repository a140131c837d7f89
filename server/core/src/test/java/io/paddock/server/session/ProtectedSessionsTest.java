package io.paddock.server.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.protocol.ConnectRequest;
import io.paddock.common.protocol.SessionPassword;
import io.paddock.common.protocol.WriteTracking;
import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.session.connection.ConnectRefusal;
import io.paddock.server.session.connection.Connection;
import io.paddock.server.session.connection.SessionListener;
import io.paddock.server.session.password.SecretsParser;
import io.paddock.server.session.pipeline.ServingMode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Client protocol, section 2.7. Each shard stands for a server with its own file, in which A and B are secrets and | ends a line. */
class ProtectedSessionsTest {
    private final ShardBench bench = new ShardBench(withFile("A"));
    private final Client owner = bench.connected();

    @ParameterizedTest
    @ValueSource(strings = {"accept A", "A", "A|accept B", "B|accept A", "B", "accept B"})
    void wrongPasswordsAreRefusedAndLeaveTheOwnerAlone(String file) {
        byte[] altered = owner.password.clone();
        altered[0]++;
        for (byte[] wrong : Arrays.asList(
                SessionPassword.of(owner.session), altered, Arrays.copyOf(owner.password, 12), new byte[16], null)) {
            assertThat(resume(file, wrong).response().isRefusal()).isTrue();
        }
        assertThat(resume(file, bench.connected().password).hasResponse()).isFalse();
        assertThat(owner.closed).isFalse();
    }

    @Test
    void aSessionMovesBothWaysBetweenNeighbouringSteps() {
        String[] steps = {
            "accept A",
            "A",
            "A|accept B",
            "B|accept A",
            "B",
            "B|accept computed",
            "computed|accept B",
            "",
            "computed|accept A",
            "A|accept computed",
            "A"
        };
        byte[] password = owner.password;
        for (int step = 1; step < steps.length; step++) {
            for (String file : Arrays.asList(steps[step], steps[step - 1], steps[step])) {
                var response = resume(file, password).response();
                assertThat(response.sessionId()).as(file).isEqualTo(owner.session);
                password = response.password();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "accept A", "computed|accept A"})
    void aSessionThatBeganWithoutASecretKeepsTheComputedPassword(String file) {
        ShardBench earlier = new ShardBench(withFile(file));
        long id = earlier.connected().session;
        Client moved = earlier.client(earlier.addShard(withFile("A"))).resume(id, SessionPassword.of(id), 5000);
        assertThat(moved.response().password()).isEqualTo(SessionPassword.of(id));
        assertThat(earlier.tree.protectedSessions()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "B"})
    void aServerThatLacksTheSecretReportsAnExpiryOnlyAfterTheSessionHasEnded(String file) {
        Client early = resume(file, owner.password);
        assertThat(early.closed).isTrue();
        assertThat(early.hasResponse()).isFalse();
        bench.tree.removeSession(owner.session);
        assertThat(resume(file, owner.password).response().isRefusal()).isTrue();
    }

    @Test
    void theJournalLearnsOfAnUnknownSecretButOfNoOtherWrongPassword() {
        List<String> refusals = new ArrayList<>();
        SessionShard other = bench.addShard(withFile("B").sessions(new SessionListener() {
            @Override
            public void onRefused(Connection connection, long sessionId, ConnectRefusal reason) {
                refusals.add(sessionId + " " + reason);
            }
        }));
        for (byte[] password : List.of(new byte[16], owner.password)) {
            bench.client(other).knock(0, 5000, owner.session, password);
            bench.settle();
        }
        assertThat(refusals).containsExactly(owner.session + " UNKNOWN_SECRET");
    }

    @Test
    void aReadOnlyServerThatLacksTheSecretNeverReportsAnExpiry() {
        bench.tree.removeSession(owner.session);
        Client client = bench.client(bench.addShard(withFile("B").mode(ServingMode.READ_ONLY)))
                .knock(reconnect());
        bench.settle();
        assertThat(client.closed).isTrue();
        assertThat(client.hasResponse()).isFalse();
    }

    @Test
    void theClientAsksForTrackedWritesWithADerivedPassword() {
        WireOutput out = new WireOutput();
        WriteTracking.writeAsking(reconnect(), out);
        WireInput in = new WireInput(out.toByteArray());
        assertThat(WriteTracking.isAsked(ConnectRequest.read(in), in)).isTrue();
    }

    @Test
    void theTreeCountsEachProtectedSessionOnce() {
        long second = bench.connected().session;
        bench.tree.addSession(second, 9000);
        bench.tree.addSession(7, 9000);
        assertThat(bench.tree.protectedSessions()).isEqualTo(2);
        bench.tree.removeSession(second);
        bench.tree.removeSession(second);
        assertThat(bench.tree.protectedSessions()).isEqualTo(1);
        bench.tree.endSessions(id -> id == owner.session);
        assertThat(bench.tree.protectedSessions()).isZero();
    }

    private ConnectRequest reconnect() {
        return new ConnectRequest(0, 0, 5000, owner.session, owner.password, true, true);
    }

    private Client resume(String file, byte[] password) {
        Client client = bench.client(bench.addShard(withFile(file))).knock(0, 5000, owner.session, password);
        bench.settle();
        return client;
    }

    private static ShardSettings withFile(String file) {
        String text = file.replaceAll("[AB]", "$0".repeat(32)).replace('|', '\n');
        return file.isEmpty() ? new ShardSettings() : new ShardSettings().passwords(SecretsParser.parse(text));
    }
}
