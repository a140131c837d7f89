package io.paddock.server.command.trial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.client.ConnectString.Server;
import io.paddock.server.admin.verdict.Lag;
import io.paddock.server.command.terminal.Exit;
import io.paddock.server.remote.Status;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrialReportTest {

    private static final Status OBSERVER = status("3.9.7", "observer", 0x1_0000_0010L);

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

        TrialReport report = new TrialReport(OBSERVER, lag, mntr(matched, differed, early, latest, 1 << 20));

        assertThat(report.lines()).anyMatch(line -> line.startsWith(verdict));
        assertThat(String.join("\n", report.lines()))
                .contains((matched + differed + early) + " transactions compared", "7 transactions behind");
        assertThat(report.exit()).isEqualTo(exit);
    }

    @Test
    void theReportWarnsOfASmallHeapAnUnknownLagAndAFollower() throws IOException {
        TrialReport report = new TrialReport(status("3.9.7", "follower", 1), null, mntr(9, 0, 0, 1, 500 << 20));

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

        assertThat(new TrialReport(OBSERVER, null, mntr(9, 0, 0, 1, 1) + requests).lines())
                .contains(
                        "Served    55 requests, 2 new sessions; 5 with an ordinary error such as NoNode",
                        "Refused   3 unauthorized, 1 too_long, 4 connection_rejected");
    }

    @Test
    void anotherServersMetricsAreNoResult() {
        assertThatThrownBy(() -> new TrialReport(OBSERVER, null, "zk_version\t3.9.7\n"))
                .hasMessageContaining("has sent no digest metrics");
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
