package io.paddock.server.command.trial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.client.ConnectString.Server;
import io.paddock.client.cli.output.Json;
import io.paddock.server.admin.verdict.Lag;
import io.paddock.server.command.terminal.Exit;
import io.paddock.server.doctor.installation.InstallationDoctor;
import io.paddock.server.doctor.report.Check;
import io.paddock.server.doctor.report.Report;
import io.paddock.server.remote.Status;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrialReportTest {

    private static final Status OBSERVER = status("3.9.7", "observer", 0x1_0000_0010L);
    private static final Lag<Status> IN_SYNC =
            new Lag<>(status("3.9.7", "leader", OBSERVER.zxid()), OBSERVER.zxid(), List.of(OBSERVER), List.of());

    private final Report doctor = new Report("zoo.cfg");

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            all matched            | 3.9.7  | false | 9 | 0 | 0 |  1 | OK       | VERIFIED:
            a snapshot's overlap   | 3.9.7  | false | 9 | 0 | 4 |  1 | OK       | VERIFIED:
            a difference that ended| 3.9.7  | false | 9 | 2 | 0 |  1 | WARNING  | NOT VERIFIED: The latest digest matched
            matched, but behind    | 3.9.7  | true  | 9 | 0 | 0 |  1 | WARNING  | VERIFIED:
            a later difference     | 3.9.7  | true  | 9 | 1 | 0 | -1 | CRITICAL | NOT VERIFIED: The observer's tree differs
            a wrong snapshot       | 3.9.7  | false | 0 | 0 | 4 | -1 | CRITICAL | NOT VERIFIED: The observer's tree differs
            perhaps still overlap  | 3.9.7  | true  | 0 | 0 | 4 | -1 | WARNING  | NOT VERIFIED: No digest has matched
            a new snapshot         | 3.9.7  | false | 9 | 0 | 0 |  0 | WARNING  | NOT VERIFIED: No digest has arrived
            3.5                    | 3.5.10 | false | 0 | 0 | 0 |  0 | WARNING  | NOT VERIFIED: ZooKeeper 3.5
            3.5 has taken the lead | 3.5.10 | false | 9 | 0 | 0 |  1 | WARNING  | NOT VERIFIED: ZooKeeper 3.5
            """)
    void onlyAMatchOfTheLatestDigestIsVerified(
            String name,
            String version,
            boolean stuck,
            long matched,
            long differed,
            long early,
            int latest,
            Exit exit,
            String verdict)
            throws IOException {
        Status leader = status(version, "leader", 0x1_0000_0017L);
        Lag<Status> lag = new Lag<>(leader, leader.zxid(), List.of(OBSERVER), stuck ? List.of(OBSERVER) : List.of());

        TrialReport report = report(OBSERVER, lag, mntr(matched, differed, early, latest, 1 << 20));

        assertThat(report.lines()).anyMatch(line -> line.startsWith(verdict));
        assertThat(String.join("\n", report.lines()))
                .contains((matched + differed + early) + " transactions compared", "7 transactions behind");
        assertThat(report.exit()).isEqualTo(exit);
    }

    @Test
    void theReportWarnsOfASmallHeapAnUnknownLagAndAFollower() throws IOException {
        TrialReport report = report(status("3.9.7", "follower", 1), null, mntr(9, 0, 0, 1, 500 << 20));

        assertThat(String.join("\n", report.lines()))
                .contains("Set ZK_SERVER_HEAP=1536", "the lag is unknown", "runs as follower");
        assertThat(report.exit()).isEqualTo(Exit.WARNING);
    }

    @Test
    void pingsAndRefusalsDoNotCountAsServed() throws IOException {
        String requests = """
                zk_op_count_total\t100
                zk_op_count_ping\t40
                zk_op_count_create_session\t2
                zk_op_count_failed\t5
                zk_op_count_unauthorized\t3
                zk_op_count_too_long\t1
                zk_connection_rejected\t4
                """;

        assertThat(report(OBSERVER, null, mntr(9, 0, 0, 1, 1) + requests).lines())
                .contains(
                        "Served    55 requests, 2 new sessions; 5 with an ordinary error such as NoNode",
                        "Refused   3 unauthorized, 1 too_long, 4 connection_rejected");
    }

    @Test
    void anotherServersMetricsAreNoResult() {
        assertThatThrownBy(() -> report(OBSERVER, null, "zk_version\t3.9.7\n"))
                .hasMessageContaining("has sent no digest metrics");
    }

    @Test
    void noAuthNamesItsZnodesAndPassesButAFailedAuthenticationDoesNot() throws IOException {
        String mntr = mntr(9, 0, 0, 1, 1) + "zk_op_count_no_auth\t2\nzk_op_count_unauthorized\t";
        TrialReport denied =
                new TrialReport(OBSERVER, IN_SYNC, mntr + "2\n", List.of("/a", "/b"), new MemberCheck(doctor));

        assertThat(denied.lines())
                .contains(
                        "Refused   nothing", "NoAuth    2 requests, for /a, /b; check that ZooKeeper refuses the same");
        assertThat(denied.exit()).isEqualTo(Exit.OK);
        assertThat(Json.line(denied.json()))
                .contains("\"passed\":true", "\"no_auth_paths\":[\"/a\",\"/b\"]", "\"lag\":0");

        TrialReport refused = report(OBSERVER, IN_SYNC, mntr + "3\n");
        assertThat(refused.lines()).contains("Refused   1 unauthorized");
        assertThat(refused.exit()).isEqualTo(Exit.WARNING);
    }

    @Test
    void theDoctorsBlockersFailTheReportAndItsWarningsAreShown() throws IOException {
        doctor.warning(Check.NO_EFFECT, "snapcount", "Unknown key.", "Remove it.");
        TrialReport warned = report(OBSERVER, IN_SYNC, mntr(9, 0, 0, 1, 1));
        assertThat(warned.lines()).contains("WARNING [no-effect] snapcount");
        assertThat(warned.exit()).isEqualTo(Exit.OK);

        doctor.blocker(Check.JAAS, "jaas.conf", "The file is missing.", "Copy it.");
        TrialReport blocked = report(OBSERVER, IN_SYNC, mntr(9, 0, 0, 1, 1));
        assertThat(blocked.exit()).isEqualTo(Exit.WARNING);
        assertThat(Json.line(blocked.json())).contains("\"passed\":false", "\"verified\":true", "\"check\":\"jaas\"");
    }

    @Test
    void theHeapAdviceHasSpaceForTheLongestRequest() throws IOException {
        doctor.figure(InstallationDoctor.MAX_BUFFER_FIGURE, 100 << 20);

        assertThat(report(OBSERVER, IN_SYNC, mntr(9, 0, 0, 1, 1)).lines())
                .anyMatch(line -> line.matches(".*jute.maxbuffer. Set ZK_SERVER_HEAP=2\\d{3} .*"));
    }

    private TrialReport report(Status observer, Lag<Status> lag, String mntr) throws IOException {
        return new TrialReport(observer, lag, mntr, List.of(), new MemberCheck(doctor));
    }

    private static String mntr(long matched, long differed, long early, int latest, long treeBytes) {
        return "zk_uptime\t5000\nzk_tree_digests_matched\t" + matched + "\nzk_tree_digests_differed\t" + differed
                + "\nzk_tree_digests_differed_early\t" + early + "\nzk_tree_digest_result\t" + latest
                + "\nzk_tree_bytes\t" + treeBytes + "\nzk_heap_limit_bytes\t" + (1000 << 20) + "\n";
    }

    private static Status status(String version, String mode, long zxid) {
        return Status.of(
                new Server(mode, 2181),
                "Zookeeper version: " + version + "\nZxid: 0x" + Long.toHexString(zxid) + "\nMode: " + mode + "\n");
    }
}
