package io.paddock.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.client.Reconfiguration;
import io.paddock.cluster.Scribe;
import io.paddock.testsupport.Eventually;
import io.paddock.testsupport.FreePorts;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.ServerSetup;
import io.paddock.testsupport.TestEnsemble;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Paddock and ZooKeeper servers join, lead and leave an ensemble while a client writes. */
@Tag("long")
class MemberChangeTest {

    private static final Duration LIMIT = Duration.ofSeconds(90);

    @TempDir
    Path directory;

    /** The last one of each list joins the others. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "paddock paddock paddock paddock",
        "apache paddock apache paddock",
    })
    void aServerTakesThePlaceOfTheLeader(String kinds) throws Exception {
        List<Installation> servers = new ArrayList<>(List.of(kinds.split(" ")).stream()
                .map(kind -> kind.equals("apache") ? Installation.apache() : Installation.paddock())
                .toList());
        Installation joiner = servers.remove(3);
        try (TestEnsemble ensemble = TestEnsemble.of(
                directory, servers, 0, setup -> setup.reconfigurable().keepConfiguration())) {
            ensemble.start(LIMIT);
            try (Scribe scribe = new Scribe(ensemble.connectString(), "/a")) {
                scribe.awaitMore(20, LIMIT);
                long fresh = ensemble.addJoiner(joiner);
                ensemble.server(fresh).begin();
                ensemble.awaitServing(fresh, LIMIT);
                long leader = ensemble.leader();
                reconfigure(ensemble, List.of(ensemble.memberLine(fresh, "participant")), List.of());
                awaitMembers(ensemble, List.of(1L, 2L, 3L, 4L));
                scribe.awaitMore(20, LIMIT);
                reconfigure(ensemble, List.of(), List.of(Long.toString(leader)));
                Eventually.eventually(LIMIT, () -> assertThat(ensemble.leader()).isNotIn(0L, leader));
                List<Long> left = new ArrayList<>(List.of(1L, 2L, 3L, 4L));
                left.remove(leader);
                awaitMembers(ensemble, left);
                scribe.awaitMore(20, LIMIT);
                ensemble.server(leader).kill();
                ensemble.kill(left);
                ensemble.begin(left);
                ensemble.awaitServing(LIMIT);
                awaitMembers(ensemble, left);
                scribe.awaitMore(20, LIMIT);
                scribe.finish();
            }
        }
    }

    @Test
    @Tag("extended")
    void aZooKeeperServerTakesThePlaceOfTheLeader() throws Exception {
        aServerTakesThePlaceOfTheLeader("paddock apache paddock apache");
    }

    /** Whoever asks is at the leader that leaves, at its successor or at a third one. */
    @Test
    void aReconfigThatDemotesOrPromotesTheLeaderGetsAResponse() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.ofThree(directory, ServerSetup::reconfigurable)) {
            ensemble.start(LIMIT);
            try (Scribe scribe = new Scribe(ensemble.connectString(), "/a")) {
                for (int round = 0; round < Integer.getInteger("handOvers", 6); round++) {
                    long leader = ensemble.leader();
                    long asked = 1 + (leader + round) % 3;
                    for (String role : List.of("observer", "participant")) {
                        String line = ensemble.memberLine(leader, role);
                        try (Client client = Client.open(ensemble.server(asked).connectString())) {
                            assertThat(client.blocking()
                                            .reconfig(Reconfiguration.incremental(List.of(line), List.of()))
                                            .text())
                                    .contains(line);
                        }
                        ensemble.awaitMode(leader, role.replace("participant", "follower"), LIMIT);
                        awaitMembers(ensemble, List.of(1L, 2L, 3L));
                        scribe.awaitMore(20, LIMIT);
                    }
                }
                scribe.finish();
            }
        }
    }

    @Test
    void aReconfigMovesTheClientPortAndKeepsExistingSessions() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.of(
                directory,
                List.of(Installation.paddock(), Installation.paddock()),
                0,
                setup -> setup.reconfigurable().keepConfiguration())) {
            ensemble.start(LIMIT);
            long moving = ensemble.leader();
            String before = ensemble.server(moving).connectString();
            String line = ensemble.memberLine(moving, "participant");
            int port = FreePorts.one();
            try (Client there = Client.open(before)) {
                there.blocking().create(NewNode.ephemeral("/mine"));
                reconfigure(ensemble, List.of(line.replaceFirst(";.*", ";127.0.0.1:" + port)), List.of());
                try (Client client = Client.open("127.0.0.1:" + port)) {
                    assertThat(client.blocking().exists("/mine")).isPresent();
                }
                assertThat(there.blocking().exists("/mine")).isPresent(); // Whoever is there stays.
            }
            Eventually.eventually(
                    LIMIT, () -> assertThatThrownBy(() -> connect(before)).isInstanceOf(IOException.class));
        }
    }

    @Test
    void aServerKeepsItsThreePortsWhenOnlyTheirHostChanges() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.of(
                directory,
                List.of(Installation.paddock(), Installation.paddock()),
                0,
                setup -> setup.reconfigurable().keepConfiguration())) {
            ensemble.start(LIMIT);
            long sid = ensemble.leader();
            String line = ensemble.memberLine(sid, "participant").replace("127.0.0.1", "localhost");
            for (String clientHost : List.of("localhost", "0.0.0.0", "localhost")) {
                reconfigure(ensemble, List.of(line.replaceFirst(";.*:", ";" + clientHost + ":")), List.of());
            }
            ensemble.server(3 - sid).kill();
            ensemble.server(3 - sid).begin();
            ensemble.awaitServing(3 - sid, LIMIT);
            ensemble.awaitServing(sid, LIMIT);
            assertThat(ensemble.server(sid).log()).doesNotContain("in use", "Cannot bind");
        }
    }

    /** No other voter can take over, so the leader must move its open quorum port. */
    @Test
    void aLeaderThatRemainsAloneAcceptsServersOnItsNewQuorumPort() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.of(
                directory,
                List.of(Installation.paddock(), Installation.paddock()),
                0,
                setup -> setup.reconfigurable()
                        .config("standaloneEnabled", "false")
                        .keepConfiguration())) {
            ensemble.start(LIMIT);
            long leader = ensemble.leader();
            long other = 3 - leader;
            String moved =
                    ensemble.memberLine(leader, "participant").replaceFirst(":\\d+:", ":" + FreePorts.one() + ":");
            try (Client client = Client.open(ensemble.server(leader).connectString())) {
                client.blocking().reconfig(Reconfiguration.incremental(List.of(moved), List.of(Long.toString(other))));
                ensemble.server(other).kill();
                client.blocking().create(NewNode.ephemeral("/written-alone"));

                long joiner = ensemble.addJoiner(Installation.paddock());
                ensemble.server(joiner).begin();
                ensemble.awaitServing(joiner, LIMIT);
                client.blocking()
                        .reconfig(Reconfiguration.incremental(
                                List.of(ensemble.memberLine(joiner, "participant")), List.of()));
                awaitMembers(ensemble, List.of(leader, joiner));
            }
        }
    }

    private static void connect(String address) throws IOException {
        int colon = address.indexOf(':');
        new Socket(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1))).close();
    }

    /** Asks one of ours: it answers also if it has to leave its leader for that, or to lead no longer. */
    private static void reconfigure(TestEnsemble ensemble, List<String> joining, List<String> leaving)
            throws InterruptedException {
        long at = ensemble.sids().stream()
                .filter(sid -> ensemble.server(sid).installation().isPaddock())
                .findFirst()
                .orElseThrow();
        try (Client client = Client.open(ensemble.server(at).connectString())) {
            client.blocking().reconfig(Reconfiguration.incremental(joining, leaving));
        }
    }

    /** Each of these says that these are the members. */
    private static void awaitMembers(TestEnsemble ensemble, List<Long> members) {
        for (long sid : members) {
            Eventually.eventually(LIMIT, () -> {
                try (Client client = Client.open(ensemble.server(sid).connectString())) {
                    assertThat(client.blocking()
                                    .getData("/zookeeper/config")
                                    .text()
                                    .lines())
                            .filteredOn(line -> line.startsWith("server."))
                            .extracting(line -> Long.parseLong(line.substring(7, line.indexOf('='))))
                            .containsExactlyInAnyOrderElementsOf(members);
                }
            });
        }
    }
}
