package io.paddock.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.client.SessionState;
import io.paddock.common.Zxid;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.TestEnsemble;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Repeated zxid rollovers while clients write. */
@Tag("long")
class ZxidRolloverEnsembleTest {

    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final int NUMBERS = 300;

    @TempDir
    Path directory;

    private TestEnsemble ensemble(List<Installation> servers) throws Exception {
        return TestEnsemble.of(
                directory, servers, 0, setup -> setup.property("paddock.epochNumbers", Integer.toString(NUMBERS)));
    }

    private static long epoch(TestEnsemble ensemble) throws InterruptedException {
        try (Client client = Client.open(ensemble.connectString())) {
            client.blocking().create(NewNode.persistent("/now"));
            return Zxid.epoch(client.blocking().exists("/now").orElseThrow().czxid());
        }
    }

    /** Each epoch has its own limit, so that a stall fails the test and a slow machine does not. */
    private static void awaitEpochs(Scribe scribe, int epochs) throws InterruptedException {
        for (int i = 0; i < epochs; i++) {
            scribe.awaitMore(NUMBERS, LIMIT);
        }
    }

    @Test
    @Tag("extended")
    void theNextEpochBeginsWithTheSameLeaderAndItsClients() throws Exception {
        Installation paddock = Installation.paddock();
        try (TestEnsemble ensemble = ensemble(List.of(paddock, paddock, paddock))) {
            ensemble.start(LIMIT);
            long leader = ensemble.leader();
            Queue<SessionState> states = new ConcurrentLinkedQueue<>();
            // At the leader: a follower whose disk is late is left behind, and its clients connect anew.
            try (Scribe scribe = new Scribe(ensemble.connectString(), "/a");
                    Client onlooker = Client.builder(ensemble.server(leader).connectString())
                            .listener(states::add)
                            .open()) {
                onlooker.blocking().exists("/");
                awaitEpochs(scribe, 10);
                scribe.finish();
                assertThat(epoch(ensemble)).isGreaterThanOrEqualTo(10);
                assertThat(ensemble.leader()).isEqualTo(leader);
                assertThat(states).containsExactly(SessionState.CONNECTED);
            }
        }
    }

    /** Servers of another make know only epochs that begin with an election. Of two that have the same, the second leads. */
    @Test
    void aMixedEnsembleElectsALeader() throws Exception {
        Installation paddock = Installation.paddock();
        try (TestEnsemble ensemble = ensemble(List.of(Installation.apache(), paddock))) {
            ensemble.start(LIMIT);
            try (Scribe scribe = new Scribe(ensemble.connectString(), "/a")) {
                awaitEpochs(scribe, 2);
                scribe.finish();
            }
            assertThat(epoch(ensemble)).isGreaterThanOrEqualTo(3);
        }
    }
}
