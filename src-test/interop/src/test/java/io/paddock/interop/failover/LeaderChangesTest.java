package io.paddock.interop.failover;

import static io.paddock.interop.failover.PinnedClient.LIMIT;
import static io.paddock.interop.failover.PinnedClient.SESSION_MS;
import static io.paddock.testsupport.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.FreePorts;
import io.paddock.testsupport.Http;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.Seeds;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.SuperUser;
import io.paddock.testsupport.TestEnsemble;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three voters and an observer, as processes, with a {@link CheckedLoad} at each. So every leader change has clients at the new leader, at a
 * follower and at the observer, and also at the former leader if that server stays up.
 *
 * <p>The test makes one change of each kind. {@code -Dchanges=N} makes more, and {@code -Dseed=S} repeats their order.
 */
@Tag("long")
class LeaderChangesTest {

    private enum Change {
        KILL,
        PAUSE,
        SIGTERM,
        TRANSFER,
        RECONFIG
    }

    private static final int CHANGES = Integer.getInteger("changes", Change.values().length);

    /** The voter with the leader latch. The test never kills or stops this server. */
    private static final long SURVIVOR = 1;

    private static final long OBSERVER = 4;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private final List<Integer> adminPorts = new ArrayList<>();
    private final Map<Long, CheckedLoad> loads = new TreeMap<>();
    private TestEnsemble ensemble;
    private PinnedClient admin;

    @BeforeEach
    void startEnsemble() throws Exception {
        ensemble = TestEnsemble.of(directory, Collections.nCopies(4, Installation.paddock()), 1, setup -> {
            int adminPort = FreePorts.one();
            adminPorts.add(adminPort);
            setup.adminServer(adminPort)
                    .superUser()
                    .reconfigurable()
                    .property("paddock.leaderSilenceMs", "2000")
                    .keepConfiguration();
        });
        ensemble.start(LIMIT);
        admin = new PinnedClient(address(SURVIVOR));
        admin.zk().create(CheckedLoad.ROOT, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    @AfterEach
    void stopEnsemble() throws IOException {
        loads.values().forEach(CheckedLoad::close);
        if (admin != null) {
            admin.close();
        }
        ensemble.close();
    }

    @Test
    @SuppressWarnings("try") // The candidates only report.
    void clientsAtServersThatStayUpNoticeNoLeaderChange() throws Exception {
        List<String> latch = new CopyOnWriteArrayList<>();
        try (Candidate holder = new Candidate("holder", address(SURVIVOR), SESSION_MS, "/latch", latch::add);
                Candidate rival = new Candidate("rival", address(OBSERVER), SESSION_MS, "/latch", latch::add)) {
            eventually(LIMIT, () -> assertThat(latch).isNotEmpty());
            for (Change change : shuffledChanges()) {
                changeLeaderUnderLoad(change);
                assertThat(latch).containsExactly("holder leads");
            }
            admin.syncAndExpectNoDisconnect();
        }
        expectMetricsAndLogLines(ensemble.server(SURVIVOR));
        expectMetricsAndLogLines(ensemble.server(OBSERVER));
    }

    private static List<Change> shuffledChanges() {
        long seed = Seeds.fresh();
        System.out.println("leader changes: -Dseed=" + seed + " -Dchanges=" + CHANGES);
        List<Change> changes = new ArrayList<>();
        for (int i = 0; i < CHANGES; i++) {
            changes.add(Change.values()[i % Change.values().length]);
        }
        Collections.shuffle(changes, new Random(seed));
        return changes;
    }

    private void changeLeaderUnderLoad(Change change) throws Exception {
        boolean leaderExits = change == Change.KILL || change == Change.SIGTERM;
        if (leaderExits && ensemble.leader() == SURVIVOR) {
            changeLeaderUnderLoad(Change.TRANSFER);
        }
        long leader = ensemble.leader();
        System.out.println(change + " of server " + leader);
        for (long sid : ensemble.sids()) {
            if (!loads.containsKey(sid)) {
                loads.put(sid, new CheckedLoad(address(sid)));
            }
        }
        if (leaderExits) {
            loads.remove(leader).close();
        }

        loads.values().forEach(CheckedLoad::start);
        loads.values().forEach(CheckedLoad::awaitProgress);
        apply(change, leader);
        awaitSuccessor(leader);
        loads.values().forEach(CheckedLoad::awaitProgress);
        loads.values().forEach(CheckedLoad::stopAndCheck);

        if (change == Change.RECONFIG) {
            admin.zk().reconfigure(ensemble.memberLine(leader, "participant"), null, null, -1, null);
        }
        ensemble.start(LIMIT);
    }

    private void apply(Change change, long leader) throws Exception {
        ServerProcess server = ensemble.server(leader);
        switch (change) {
            case KILL -> server.kill();
            case PAUSE -> {
                server.hang();
                awaitSuccessor(leader);
                server.goOn();
            }
            case SIGTERM -> server.stop();
            case TRANSFER -> transferLeadership(leader);
            case RECONFIG -> admin.zk().reconfigure(null, Long.toString(leader), null, -1, null);
        }
    }

    /** Does not ask the former leader, which may be paused. */
    private void awaitSuccessor(long formerLeader) {
        eventually(
                LIMIT,
                () -> assertThat(ensemble.sids().stream()
                                .filter(sid -> sid != formerLeader)
                                .map(ensemble::mode))
                        .contains("leader"));
    }

    private void transferLeadership(long leader) throws IOException, InterruptedException {
        String url = "http://127.0.0.1:" + adminPorts.get((int) leader - 1) + "/commands/transfer_leadership";
        HttpResponse<String> response = Http.post(url, "Authorization", SuperUser.AUTH);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }

    private static void expectMetricsAndLogLines(ServerProcess server) throws IOException {
        String mntr = server.ask("mntr");
        int holds = metric(mntr, "leader_change_holds");
        assertThat(holds).isGreaterThanOrEqualTo(CHANGES);
        assertThat(metric(mntr, "cnt_leader_change_hold_time_ms")).isEqualTo(holds);
        assertThat(metric(mntr, "leader_change_writes_answered") + metric(mntr, "leader_change_writes_forwarded"))
                .isPositive();
        assertThat(mntr).doesNotContainPattern("_leader_change_connections_closed\t[1-9]");
        assertThat(server.log().lines().filter(line -> line.matches(".*Kept [1-9]\\d* client connections.*")))
                .hasSize(holds);
    }

    private static int metric(String mntr, String name) {
        Matcher line = Pattern.compile("(?m)^zk_" + name + "\t(\\d+)$").matcher(mntr);
        assertThat(line.find()).as(name).isTrue();
        return Integer.parseInt(line.group(1));
    }

    private String address(long sid) {
        return ensemble.server(sid).connectString();
    }
}
