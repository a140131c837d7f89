package io.paddock.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.testsupport.Eventually;
import io.paddock.testsupport.FourLetterWord;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.TestEnsemble;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nobody leads, and the servers say why. */
@Tag("long")
class StandstillTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir
    Path directory;

    @Test
    void serversWhoseConfigurationsCanDecideWithoutEachOtherSaySo() throws Exception {
        Installation paddock = Installation.paddock();
        List<Installation> members = List.of(paddock, paddock, paddock);
        try (TestEnsemble ensemble = TestEnsemble.of(directory, members, 0, setup -> {
            if (setup.dataDir().startsWith(directory.resolve("server1"))) {
                setup.config("server.4", "127.0.0.1:4:5");
                setup.config("server.5", "127.0.0.1:6:7");
            }
        })) {
            ensemble.server(1).begin();
            ensemble.server(2).begin();
            Eventually.eventually(
                    LIMIT,
                    () -> assertThat(srvr(ensemble, 2)).contains("server 1 has a different configuration: server.4="));
            Eventually.eventually(
                    LIMIT,
                    () -> assertThat(srvr(ensemble, 2))
                            .startsWith(
                                    "This ZooKeeper instance is not currently serving requests\nIt has had no leading server for ")
                            .doesNotContain("leader", "follower")
                            .contains("The two could form separate quorums", "the voters [3]"));
            ensemble.server(2)
                    .awaitLog(
                            LIMIT,
                            "Ensemble configuration differs between servers: server 1 has a different configuration");
        }
    }

    /** It would give its data to everybody if it won the next election. */
    @Test
    void aServerWithDataOfALaterEpochThanTheOthersFollowEnds() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.ofThree(
                directory,
                setup -> setup.config("tickTime", "200")
                        .config("initLimit", "10")
                        .config("syncLimit", "20"))) {
            ensemble.start(LIMIT);
            long leader = ensemble.leader();
            long given = leader == 1 ? 2 : 1;
            // A first attempt to lead can exceed this short initLimit.
            String epoch = Files.readString(ensemble.directoryOf(leader).resolve("data/version-2/currentEpoch"));
            ensemble.server(given).stop();
            try (Client client = Client.open(ensemble.server(leader).connectString())) {
                client.blocking().create(NewNode.persistent("/only-on-the-others"));
            }
            for (String file : List.of("currentEpoch", "acceptedEpoch")) {
                Files.writeString(ensemble.dataOf(given).resolve(file), "99");
            }
            ensemble.server(given).begin();
            ensemble.server(given).awaitExit();
            assertThat(ensemble.server(given).log())
                    .contains("this server's data is from epoch 99", "server " + leader + " in epoch " + epoch);
            assertThat(ensemble.leader()).isEqualTo(leader);
            ensemble.start(LIMIT);
            assertThat(ensemble.directoryOf(given).resolve("data/version-2/quarantine-1"))
                    .isNotEmptyDirectory();
            // The server's accepted epoch is still 99, so the leader steps down. The server has synced and may win.
            assertThat(ensemble.mode(given)).isIn("follower", "leader");
            try (Client client = Client.open(ensemble.server(given).connectString())) {
                assertThat(client.blocking().exists("/only-on-the-others")).isPresent();
            }
        }
    }

    @Test
    void electionsAreMeasured() throws Exception {
        Installation paddock = Installation.paddock();
        List<Installation> members = List.of(paddock, paddock, paddock);
        try (TestEnsemble ensemble =
                TestEnsemble.of(directory, members, 0, setup -> setup.config("4lw.commands.whitelist", "*"))) {
            ensemble.start(LIMIT);
            long follower = ensemble.leader() == 1 ? 2 : 1;
            assertThat(FourLetterWord.ask(ensemble.server(follower).port(), "mntr"))
                    .containsPattern("zk_looking_count\t[1-9]")
                    .containsPattern("zk_cnt_election_time\t[1-9]")
                    .containsPattern("zk_cnt_follower_sync_time\t1")
                    .contains("zk_quorum_size\t3");
            assertThat(FourLetterWord.ask(ensemble.server(ensemble.leader()).port(), "mntr"))
                    .containsPattern("zk_cnt_leader_unavailable_time\t1")
                    .containsPattern("zk_(diff|snap)_count\t[1-9]");
        }
    }

    private static String srvr(TestEnsemble ensemble, long sid) {
        try {
            return FourLetterWord.ask(ensemble.server(sid).port(), "srvr");
        } catch (java.io.IOException notThere) {
            return "";
        }
    }
}
