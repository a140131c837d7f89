package io.paddock.server.command.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.ConnectString.Server;
import io.paddock.server.admin.status.Space;
import io.paddock.server.admin.status.StatusParser;
import io.paddock.server.admin.verdict.PolicyComparison;
import io.paddock.server.admin.verdict.Role;
import io.paddock.server.admin.verdict.ServerRow;
import io.paddock.server.admin.verdict.Verdict;
import io.paddock.server.admin.verdict.Verdict.State;
import io.paddock.server.ensemble.EnsembleText;
import io.paddock.server.remote.Member;
import io.paddock.server.remote.Status;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** States that are slow to produce with real servers. {@code StatusTest} has the others. */
class VerdictTest {

    @ParameterizedTest(name = "{0} {1}")
    @CsvSource(delimiter = '|', textBlock = """
            LEADER FOLLOWER FOLLOWER FOLLOWER FOLLOWER |                        | HEALTHY  | 5 of 5 voters are in sync. 2 more voters may fail.
            LEADER FOLLOWER FOLLOWER FOLLOWER DOWN     |                        | DEGRADED | 4 of 5 voters are in sync. 1 more voter may fail.
            LEADER FOLLOWER FOLLOWER FOLLOWER UNKNOWN  |                        | DEGRADED | At least 1 more voter may fail.
            LEADER FOLLOWER UNREACHABLE                |                        | DEGRADED | Whether another server may fail is unknown.
            LEADER FOLLOWER FOLLOWER                   | group.1=1:2:3 weight.2=3 | HEALTHY| The quorum depends on server 2.
            LEADER FOLLOWER OBSERVER                   |                        | DEGRADED | 2 of 3 voters are in sync.
            LEADER DOWN                                |                        | DEGRADED | 1 of 2 voters is in sync. No further server may fail.
            NOT_SERVING DOWN UNREACHABLE               |                        | CRITICAL | There is no quorum. 1 of 3 voters is running.
            READ_ONLY DOWN DOWN                        |                        | CRITICAL | There is no quorum.
            NOT_SERVING UNKNOWN UNKNOWN                |                        | CRITICAL | but other servers may.
            DOWN DOWN DOWN                             |                        | CRITICAL | No server responds.
            LEADER FOLLOWER STANDALONE                 |                        | CRITICAL | do not share their data: server 1 and server 3.
            """)
    void theVerdictFollowsTheQuorumRule(String roles, String rule, State state, String summary) {
        List<ServerRow> rows = new ArrayList<>();
        StringBuilder members = new StringBuilder(rule == null ? "" : rule.replace(' ', '\n'));
        for (String role : roles.split(" ", -1)) {
            int id = rows.size() + 1;
            rows.add(row(id, Role.valueOf(role), Space.NONE));
            members.append("\nserver." + id + "=zk" + id + ":1:2");
        }
        Verdict verdict = Verdict.of(rows, EnsembleText.read(members.toString()));
        assertThat(verdict.summary()).contains(summary);
        assertThat(verdict.state()).isEqualTo(state);
    }

    @Test
    void lowSpaceIsAWarningAndRefusedWritesAreCritical() {
        String used = """
                Tree: 20.0 MB of 100 MB (20%)
                Disk of dataDir: 1.0 GB of 10.0 GB (10%), 9.0 GB free, reserve 64.0 MB
                Disk of dataLogDir: 9.9 GB of 10.0 GB (99%), 100 MB free, reserve 64.0 MB
                Low: Disk of dataLogDir
                """;
        assertThat(StatusParser.used(used))
                .returns(20L, space -> space.tree().percent())
                .returns(99L, space -> space.disk().percent());
        Verdict low = Verdict.of(List.of(row(1, Role.STANDALONE, StatusParser.used(used))), null);
        assertThat(low.state()).isEqualTo(State.DEGRADED);
        assertThat(low.problems()).singleElement().asString().contains("Disk of dataLogDir: 9.9 GB");
        Space full = StatusParser.used(used + "Out of disk space: all writes fail, except for deletes.\n");
        assertThat(Verdict.of(List.of(row(1, Role.STANDALONE, full)), null).state())
                .isEqualTo(State.CRITICAL);
    }

    @Test
    void zooKeeper34IsHealthyOnceItsServersAreNamed() {
        List<ServerRow> rows = new ArrayList<>();
        for (Role role : List.of(Role.LEADER, Role.FOLLOWER, Role.FOLLOWER)) {
            Member member = (Member) row(rows.size(), role, Space.NONE).member();
            Status old =
                    Status.of(member.address(), "Zookeeper version: 3.4.6-1569965, built on\nMode: " + role.text());
            rows.add(new ServerRow(member.withStatus(old), role, null, false, Space.NONE, null));
        }
        assertThat(Verdict.of(rows, null).state()).isEqualTo(State.HEALTHY);
        assertThat(Verdict.of(rows.subList(0, 1), null).problems())
                .singleElement()
                .asString()
                .contains("Name all")
                .doesNotContain("whitelist");
    }

    @Test
    void theConsoleCanReportDifferingPoliciesWithoutTheirFingerprints() {
        List<String> problems =
                PolicyComparison.problems(List.of(withPolicy(1, "enforce 5f37"), withPolicy(2, "audit e3b0")));

        assertThat(problems).singleElement().asString().contains("5f37", "e3b0");
        assertThat(PolicyComparison.withoutFingerprints(problems.get(0)))
                .isEqualTo(
                        "The access policies differ: one in mode enforce on server 1; one in mode audit on server 2.");
    }

    private static Member withPolicy(long id, String policy) {
        Server address = new Server("zk" + id, 2181);
        Status status =
                Status.of(address, "Mode: follower\n").withPeer(StatusParser.peer("Access policy: " + policy + "\n"));
        return new Member(id, address, status, null);
    }

    private static ServerRow row(long id, Role role, Space usage) {
        Server address = new Server("zk" + id, 2181);
        Status status = switch (role) {
            case UNKNOWN -> null;
            case DOWN, UNREACHABLE -> Status.failed(address, new IOException("No answer."));
            case NOT_SERVING -> Status.of(address, "This ZooKeeper instance is not currently serving requests\n");
            default -> Status.of(address, "Mode: " + role.text() + "\n");
        };
        return new ServerRow(new Member(id, address, status, null), role, null, false, usage, null);
    }
}
