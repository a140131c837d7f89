package io.paddock.server.command.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.ConnectString.Server;
import io.paddock.server.admin.status.StatusParser;
import io.paddock.server.admin.verdict.ServerRow;
import io.paddock.server.admin.verdict.Survey;
import io.paddock.server.admin.verdict.Verdict;
import io.paddock.server.admin.verdict.Verdict.State;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.EnsembleText;
import io.paddock.server.remote.Member;
import io.paddock.server.remote.Probe;
import io.paddock.server.remote.Status;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The command reaches only some servers. {@code follows3} is a Paddock follower, which names its leader. ZooKeeper's does not. */
class PartialViewTest {

    private static final Ensemble THREE = EnsembleText.read("server.1=zk1:1:2\nserver.2=zk2:1:2\nserver.3=zk3:1:2");

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            follows3 refused refused  | FOLLOWER UNREACHABLE LEADER      | At least 2 of 3 voters are in sync. Whether another server may fail is unknown. The state of server 2 cannot be seen from here.
            follows3 silent silent    | FOLLOWER UNREACHABLE LEADER      | Server 3 is the leader according to another server, but does not respond from here.
            follower refused refused  | FOLLOWER UNREACHABLE UNREACHABLE | The ensemble has a quorum. At least 1 of 3 voters is in sync.
            leader refused refused    | LEADER UNREACHABLE UNREACHABLE   | The state of server 2 and server 3 cannot be seen from here.
            follower follower refused | FOLLOWER FOLLOWER UNREACHABLE    | At least 2 of 3 voters are in sync.
            follower refused leader   | FOLLOWER DOWN LEADER             | 2 of 3 voters are in sync. No further voter may fail.
            follows3 refused silent   | FOLLOWER DOWN LEADER             | Server 2 is down.
            """)
    void aServerIsDownOnlyIfTheOthersCouldServeWithoutIt(String responses, String roles, String text) throws Exception {
        List<Member> members = new ArrayList<>();
        for (String response : responses.split(" ", -1)) {
            members.add(member(members.size() + 1, response));
        }

        List<ServerRow> rows = new Survey<>(members, THREE, new Probe(null)).rows();
        Verdict verdict = Verdict.of(rows, THREE);

        assertThat(rows).extracting(row -> row.role().name()).containsExactly(roles.split(" ", -1));
        assertThat(verdict.summary() + verdict.problems()).contains(text).doesNotContain("not a quorum");
        assertThat(verdict.state()).isEqualTo(State.DEGRADED);
    }

    /** The members have no address, so the survey sends no further commands. */
    private static Member member(long id, String response) {
        Server server = new Server("zk" + id, 2181);
        Status status = switch (response) {
            case "refused" -> Status.failed(server, new IOException("Refused.", new ConnectException()));
            case "silent" -> Status.failed(server, new IOException("No answer.", new SocketTimeoutException()));
            case "leader" -> Status.of(server, "Mode: leader\n");
            default -> Status.of(server, "Mode: follower\n");
        };
        return new Member(
                id,
                null,
                status.withPeer(StatusParser.peer(response.equals("follows3") ? "Epoch: 1\nLeader: 3\n" : "")),
                null);
    }
}
