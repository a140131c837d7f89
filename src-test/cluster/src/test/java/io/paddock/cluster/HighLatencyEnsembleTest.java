package io.paddock.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.Seeds;
import io.paddock.testsupport.TestEnsemble;
import io.paddock.testsupport.network.HighLatencyNetwork;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * An ensemble whose network latency is so high that Paddock followers commit before the leader. A client at each
 * Paddock server records all responses.
 */
@Tag("long")
class HighLatencyEnsembleTest {

    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final Duration ROUND_TRIP = Duration.ofMillis(6);

    /** More round trips than a leader takes to find its followers far. */
    private static final int WRITES = 100;

    @TempDir
    Path directory;

    @ParameterizedTest(name = "with a ZooKeeper server: {0}")
    @ValueSource(booleans = false)
    void leaderFailuresLoseNoWrites(boolean mixed) throws Exception {
        long seed = Seeds.fresh();
        System.out.println("high latency: -Dseed=" + seed);
        Installation paddock = Installation.paddock();
        try (HighLatencyNetwork network = new HighLatencyNetwork(ROUND_TRIP);
                TestEnsemble ensemble = TestEnsemble.in(
                        network,
                        directory,
                        List.of(mixed ? Installation.apache() : paddock, paddock, paddock),
                        setup -> setup.config("tickTime", "250")
                                .config("syncLimit", "40")
                                .config("initLimit", "80")
                                .property("paddock.leaderSilenceMs", "10000")
                                // So that the leader still knows where to cut, however late the old one returns.
                                .property("zookeeper.commitLogCount", "100000")
                                .config("maxSessionTimeout", "40000"))) {
            ensemble.start(LIMIT);
            List<String> each = ensemble.sids().stream()
                    .map(sid -> ensemble.server(sid).connectString())
                    .toList();
            try (Witnesses witnesses = new Witnesses(mixed ? each.subList(1, 3) : each, new Random(seed));
                    Scribe scribe = new Scribe(ensemble.connectString(), "/written")) {
                scribe.awaitMore(WRITES, LIMIT);
                long killed = ensemble.awaitLeader(LIMIT);
                ensemble.server(killed).kill();
                scribe.awaitMore(WRITES, LIMIT);
                ensemble.start(LIMIT);
                scribe.awaitMore(WRITES, LIMIT);
                if (!mixed) { // A leader of Apache's that is cut off answers syncs.
                    theLeaderIsCutOff(ensemble, network, scribe);
                }
                witnesses.finish();
                Contents.expectEqual(ensemble, scribe.finish());
                witnesses.expectOneCopy();
            }
        }
    }

    @Test
    @Tag("extended")
    void aLeaderFailureInAMixedEnsembleLosesNoWrites() throws Exception {
        leaderFailuresLoseNoWrites(/* mixed= */ true);
    }

    /** It has logged a write that nobody else gets. That is gone when it is back, and behind a restart. */
    private static void theLeaderIsCutOff(TestEnsemble ensemble, HighLatencyNetwork network, Scribe scribe)
            throws Exception {
        long cut = ensemble.awaitLeader(LIMIT);
        try (Client there = Client.open(ensemble.server(cut).connectString())) {
            there.blocking().sync("/");
            network.cutOff(cut, Duration.ofDays(1));
            assertThat(there.create(NewNode.persistent("/orphan"))).failsWithin(LIMIT);
            ensemble.awaitMode(cut, null, LIMIT);
            scribe.awaitMore(WRITES, LIMIT);
            network.cutOff(cut, Duration.ZERO);
            ensemble.awaitMode(cut, "follower", LIMIT);
        }
        assertThat(ensemble.server(cut).log()).contains("the leader lacks the later transactions");
        ensemble.server(cut).kill();
        ensemble.start(LIMIT);
        try (Client there = Client.open(ensemble.server(cut).connectString())) {
            assertThat(there.blocking().exists("/orphan")).isEmpty();
        }
    }
}
