package io.paddock.server.command.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.admin.verdict.RecoverySteps;
import io.paddock.server.command.Run;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The whole command against servers that are slow, or contradict each other. */
class StatusCommandTest {

    private static final String NOT_SERVING = "This ZooKeeper instance is not currently serving requests\n";

    private final FakeServer first = new FakeServer();
    private final FakeServer second = new FakeServer();
    private final FakeServer third = new FakeServer();
    private final FakeServer extra = new FakeServer();

    StatusCommandTest() throws IOException {
        first.plays("leader", 1, member(1, 3));
        second.plays("follower", 1, member(2, 3));
        third.plays("follower", 1, member(3, 3));
    }

    @AfterEach
    void close() throws IOException {
        for (FakeServer server : List.of(first, second, third, extra)) {
            server.close();
        }
    }

    @Test
    void twoProcessesWithOneIdAreBothShownAndCountAsOneVoter() throws Exception {
        second.responds("peer", member(2, 3) + instance("a"));
        extra.plays("follower", 1, member(2, 3) + instance("b"));

        assertThat(status(second, extra))
                .contains(
                        "2   " + second.address(),
                        "2   " + extra.address(),
                        "DEGRADED: 3 of 3 voters",
                        "Several servers have the ID 2: " + second.address() + " and " + extra.address());
        assertThat(Run.of("doctor", "--skip-znodes", "-s", second.address() + "," + extra.address())
                        .out())
                .contains("Several servers have the ID 2");
    }

    @Test
    void twoAddressesOfOneProcessAreOneServer() throws Exception {
        second.responds("peer", member(2, 3) + instance("a"));
        extra.plays("follower", 1, member(2, 3) + instance("a"));

        assertThat(status(second, extra)).contains("HEALTHY").doesNotContain(extra.address());
    }

    @Test
    void anAddressThatMayBeASecondServerIsNamed() throws Exception {
        extra.plays("follower", 1, member(2, 3));
        assertThat(status(second, extra))
                .contains("HEALTHY", extra.address() + " counts as another address of server 2");

        extra.responds("srvr", NOT_SERVING + "It is electing\n");
        assertThat(status(second, extra))
                .contains("Several servers have the ID 2", "Server 2 at " + extra.address() + " is running but not");
    }

    @Test
    void aWrongIdIsFoundFromOneAddress() throws Exception {
        third.responds("peer", member(1, 3));

        assertThat(status(first))
                .contains("DEGRADED", third.address() + " of server 3 leads to a server with the ID 1")
                .doesNotContain("port is unknown");
    }

    @Test
    void theLeadersListCountsWhileTheVotersDiffer() throws Exception {
        first.responds("peer", member(1, 1));

        for (FakeServer named : List.of(first, second)) {
            assertThat(status(named))
                    .contains("DEGRADED: 1 of 1 voter", "[1] on server 1; [1, 2, 3] on server 2 and server 3");
        }
    }

    @Test
    void aVoterThatRunsAsAnObserverIsNotCounted() throws Exception {
        third.plays("observer", 1, member(3, 2));

        assertThat(status(third)).contains("DEGRADED: 2 of 3 voters are in sync. No further voter may fail.");
    }

    @Test
    void aFollowerOfAnotherLeaderIsNotHealthy() throws Exception {
        second.responds("peer", "Leader: 1\n" + member(2, 3));
        third.responds("peer", "Leader: 7\n" + member(3, 3));

        assertThat(status(first)).contains("DEGRADED", "leader 1 on server 2; leader 7 on server 3");
    }

    @Test
    void anObserverOfAnObserverMasterMayNameThePreviousLeader() throws Exception {
        first.responds("peer", "Leader: 1\n" + member(1, 2));
        second.responds("peer", "Leader: 1\n" + member(2, 2));
        third.plays("observer", 1, "Leader: 7\nObserver master: 2\n" + member(3, 2));

        assertThat(status(first)).contains("HEALTHY");
    }

    @Test
    @Tag("long")
    void aSlowServerIsAskedAgainBeforeAnOutageIsReported() throws Exception {
        first.ignoresOnce("srvr");

        assertThat(status(first)).contains("HEALTHY");
    }

    @Test
    void anExplicitTimeoutIsFinalAndAppliesToEveryCommand() throws Exception {
        for (String command : List.of("srvr", "peer")) {
            first.ignoresOnce(command);
            assertThat(Run.of("status", "-s", first.address(), "--timeout", 1).out())
                    .contains("CRITICAL")
                    .containsPattern("within (1000 ms|[23] s)");
        }
    }

    @Test
    void aServerThatFailsToReportItsSpaceIsNotHealthy() throws Exception {
        second.responds("peer", member(2, 3) + "Release: 1.3.0\n");
        assertThat(status(first)).contains("DEGRADED", "Server 2 did not report its free space");

        second.responds("used", "Heap after GC: 20.0 MB of 100 MB (20%)\n");
        assertThat(status(first)).contains("HEALTHY");
    }

    @Test
    void anotherProgramIsNoTlsProblem() throws Exception {
        extra.responds("srvr", "HTTP/1.1 400 Bad Request\r\n");

        assertThat(status(extra))
                .contains("not that of a Paddock or ZooKeeper server")
                .doesNotContain("TLS");
    }

    @Test
    void anAbandonedRecoveryWithAHigherEpochDoesNotCondemnTheServingEnsemble() throws Exception {
        first.plays("leader", 12, member(1, 3) + history(12, 10));
        second.plays("follower", 12, member(2, 3)); // Like ZooKeeper, it reports no recovery.
        third.responds("srvr", NOT_SERVING + "It is electing\n");
        third.responds("peer", member(3, 3) + history(21, 20));

        assertThat(status(first)).contains("DEGRADED: 2 of 3").doesNotContain("second ensemble");
    }

    @Test
    void theOperatorChoosesBetweenTwoServingRecoveries() throws Exception {
        first.plays("leader", 12, member(1, 3) + history(12, 10));
        second.plays("follower", 12, member(2, 3) + history(12, 10));
        for (int epoch : List.of(5, 20)) {
            third.plays("leader", epoch + 2, member(3, 3) + history(epoch + 2, epoch));
            assertThat(status(first))
                    .contains("CRITICAL: A second ensemble", "Choose the side")
                    .doesNotContain("Stop these");
        }
    }

    @Test
    void oldDataMustYieldOnlyToARecoveryThatIsServing() throws Exception {
        third.plays("leader", 12, member(3, 3) + history(12, 10));
        assertThat(status(first))
                .contains("CRITICAL: A second ensemble", "epoch 10: server 1 and server 2. Stop these");

        third.responds("srvr", NOT_SERVING + "It is electing\n");
        assertThat(status(first))
                .contains("CRITICAL", "Decide which data to keep")
                .doesNotContain("Stop these");
    }

    @Test
    void aSecondEnsembleThatOnlyTheLeaderReportsIsCritical() throws Exception {
        first.responds("peer", member(1, 3) + "Second ensemble servers: 2\n");

        assertThat(status(second)).contains("CRITICAL: A second ensemble", "according to server 1");
    }

    @Test
    void aRollingChangeOfOneVoterStaysHealthy() throws Exception {
        first.plays("leader", 12, member(1, 3));
        second.plays("follower", 12, member(2, 2));
        third.plays("follower", 12, member(3, 3));

        assertThat(status(first)).contains("HEALTHY");
    }

    @Test
    void aRecoveryShowsUntilItHasEndedOnEveryServer() throws Exception {
        String unknown = history(12, 10) + "Recovery state: in progress\n";
        String ended = history(12, 10) + "Recovery state: ended\n";
        second.plays("observer", 12, member(2, 1) + unknown);
        third.plays("observer", 12, member(3, 1) + unknown);

        first.plays("leader", 12, member(1, 1) + unknown + "Usual voters: [1, 2, 3]\n");
        assertThat(status(second))
                .contains(
                        "HEALTHY",
                        "epoch 10 is in progress",
                        "voters [1, 2, 3] all",
                        "one of the voters [1] restarts",
                        "Return to the usual voters");

        first.plays("leader", 12, member(1, 1) + unknown + "Usual voters: [1]\n");
        assertThat(status(first)).contains("with any groups and weights");

        first.plays("leader", 12, member(1, 1) + unknown);
        assertThat(status(first)).contains("usual voters are unknown", "paddock recover --end");

        first.plays("leader", 12, member(1, 1) + ended);
        second.plays("observer", 12, member(2, 1) + ended);
        assertThat(status(first)).contains("in progress only on server 3.");

        third.plays("observer", 12, member(3, 1) + ended);
        assertThat(status(first)).contains("HEALTHY").doesNotContain("recover");
    }

    @Test
    void theJoinIsTheNextStepUntilEveryServerServes() throws Exception {
        String join = RecoverySteps.join("server 1");
        List.of(first, second, third).forEach(server -> server.responds("srvr", NOT_SERVING + "It is electing\n"));
        first.responds("peer", member(1, 3) + history(11, 10));
        second.responds("peer", member(2, 3) + history(1, 0));
        third.responds("peer", member(3, 3) + history(1, 10));
        assertThat(status(first)).contains("There is no quorum", "A recovery has begun on server 1. " + join);

        third.responds("peer", member(3, 3) + history(21, 20) + "Recovery stamp: 7\n");
        first.responds("peer", member(1, 3) + history(12, 10));
        assertThat(status(first))
                .as("an abandoned recovery")
                .contains("no quorum")
                .doesNotContain("--join");

        String inProgress = history(12, 10) + "Recovery state: in progress\nUsual voters: [1, 2, 3]\n";
        third.responds("peer", member(3, 3) + history(1, 0));
        first.plays("leader", 12, member(1, 3) + inProgress);
        second.plays("follower", 12, member(2, 3) + inProgress);
        assertThat(status(first)).contains(join);

        third.plays("follower", 12, member(3, 3) + inProgress);
        assertThat(status(first)).contains("is in progress").doesNotContain("--join");
    }

    private static String history(long epoch, long recoveredEpoch) {
        return "Current epoch: " + epoch + "\nLast logged zxid: 0x" + Long.toHexString(epoch << 32)
                + "\nHighest epoch: " + epoch + "\nRecovered epoch: " + recoveredEpoch + "\n";
    }

    /** The servers after the voters are observers. */
    private String member(int id, int voters) {
        StringBuilder text = new StringBuilder("Id: " + id + "\n");
        List<FakeServer> servers = List.of(first, second, third);
        for (int i = 1; i <= servers.size(); i++) {
            text.append("Membership: server.%d=127.0.0.1:%d:%d:%s;%s\n"
                    .formatted(
                            i,
                            i,
                            10 + i,
                            i > voters ? "observer" : "participant",
                            servers.get(i - 1).address()));
        }
        return text.toString();
    }

    private static String instance(String name) {
        return "Admin requests: instance " + name + ", TLS port 0\n";
    }

    private static String status(FakeServer... named) throws InterruptedException {
        return Run.of("status", "-s", Stream.of(named).map(FakeServer::address).collect(Collectors.joining(",")))
                .out();
    }
}
