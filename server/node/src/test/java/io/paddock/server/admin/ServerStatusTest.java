package io.paddock.server.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.admin.EnsembleView.Progress;
import io.paddock.server.admin.status.ServerStatus;
import io.paddock.server.admin.status.Space;
import io.paddock.server.admin.status.StatusParser;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The parser reads what the server writes. */
class ServerStatusTest {
    private static final EnsembleView VIEW = new EnsembleView(
            7,
            0,
            0,
            3,
            2,
            List.of(
                    new EnsembleView.Member(256, true, Progress.SERVES, 1),
                    new EnsembleView.Member(Long.MAX_VALUE, true, Progress.ABSENT, 0),
                    new EnsembleView.Member(-5, false, Progress.SYNCHRONIZES, 0)));
    private static final String USED = new SpaceReport(
                    List.of(
                            new SpaceReport.Row("Tree", 1_234_567, -1, "", false),
                            new SpaceReport.Row("Disk", 99_001, 100_000, "a note", true)),
                    "Out of disk space.")
            .text();

    @Test
    void theLeadersViewIsReadWithAnyServerId() {
        assertThat(StatusParser.peer(PeerText.peer(VIEW)).view()).isEqualTo(VIEW);
    }

    @Test
    void sizesAreExact() {
        Space space = StatusParser.used(USED);
        assertThat(space.tree().bytes()).isEqualTo(1_234_567);
        assertThat(space.tree().limitBytes()).isNull();
        assertThat(space.disk().limitBytes()).isEqualTo(100_000);
        assertThat(space.disk().isLow()).isTrue();
        assertThat(space.shortage().involvesDisk()).isTrue();
    }

    @Test
    void everyShortageIsRecognized() {
        for (SpaceReport.Shortage shortage : SpaceReport.Shortage.values()) {
            assertThat(StatusParser.used(new SpaceReport(List.of(), shortage.text()).text())
                            .shortage())
                    .isEqualTo(shortage);
        }
    }

    @Test
    void theAdminServersFieldsMeanTheSameAsSrvr() {
        Map<String, Object> stats =
                Map.of("server_state", "follower", "last_processed_zxid", 26L, "num_alive_client_connections", 2L);
        assertThat(StatusParser.serverStats(Map.of("version", "3.8.4-abc", "node_count", 5L, "server_stats", stats)))
                .isEqualTo(StatusParser.srvr(
                        "Zookeeper version: 3.8.4-abc\nConnections: 2\nZxid: 0x1a\nMode: follower\nNode count: 5\n"));
        assertThat(StatusParser.serverStats(Map.of("server_stats", "text"))).isEqualTo(ServerStatus.NONE);
    }

    @Test
    void aCorruptResponseThrowsNothing() {
        Random random = new Random(1);
        List<String> pieces = List.of("", "\n", "-", ":", " ", "/", "9".repeat(20), "\0");
        for (int i = 0; i < 2_000; i++) {
            StringBuilder changed =
                    new StringBuilder("Zxid: 0xffffffffffffffff\nMode: leader\nId: 3\nMembership: server.3=a:1:2;3\n"
                            + PeerText.peer(VIEW) + USED);
            for (int change = 0; change < 5; change++) {
                int at = random.nextInt(changed.length());
                changed.replace(at, at + random.nextInt(3), pieces.get(random.nextInt(pieces.size())));
            }
            String text = changed.toString();
            ServerStatus status = StatusParser.srvr(text).withPeer(StatusParser.peer(text));
            assertThat(new Object[] {
                        status.mode(),
                        status.zxid(),
                        status.peer().id(),
                        status.peer().view(),
                        StatusParser.membership(text),
                        StatusParser.used(text).disk()
                    })
                    .as(text)
                    .containsAnyOf(Mode.LEADER, Mode.NOT_SERVING);
        }
    }
}
