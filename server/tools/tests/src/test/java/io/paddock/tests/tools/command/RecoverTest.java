package io.paddock.tests.tools.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.admin.status.StatusParser;
import io.paddock.tests.tools.scripts.InProcess;
import io.paddock.testsupport.Eventually;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.Op;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.Requests;
import io.paddock.testsupport.TestEnsemble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code paddock recover} with real servers and files. */
@Tag("long")
class RecoverTest {

    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final String VOTERS_FILE = "glob:**/paddock.voters-*";

    @TempDir
    Path directory;

    private TestEnsemble ensemble;
    private RawClient.Session oldSession;
    private long oldToken;

    /** Server 1 is the first site. The second site has the observers 2 and 3. */
    private void start(boolean dynamic) throws IOException {
        ensemble = TestEnsemble.of(
                directory,
                Collections.nCopies(3, Installation.paddock()),
                2,
                setup -> setup.shortLived()
                        .keepConfiguration()
                        .config("standaloneEnabled", "false")
                        .config("reconfigEnabled", Boolean.toString(dynamic)));
        ensemble.start(LIMIT);
        try (RawClient client = RawClient.session(ensemble.server(2).port())) {
            oldSession = client.session();
            client.call(Op.CREATE, Requests.create("/kept", null, 0));
            oldToken = client.call(Op.CREATE, Requests.create("/lock", null, 1)).zxid();
        }
        // Both observers need data from before the recovery.
        Eventually.eventually(
                LIMIT,
                () -> assertThat(StatusParser.srvr(ensemble.server(3).ask("srvr"))
                                .zxid())
                        .isGreaterThanOrEqualTo(oldToken));
    }

    @AfterEach
    void stop() throws IOException {
        ensemble.close();
    }

    @Test
    void observersWithAStaticListTakeOverAndTheOldSiteReturns() throws Exception {
        start(false);
        String all = " --server " + ensemble.connectString();
        assertThat(run(2, 1, "recover --voters 2,3 --apply" + all)).contains("is in use");
        ensemble.server(3).stop();
        ensemble.server(2).stop();
        assertThat(run(2, 1, "recover --voters 2,3 --apply" + all)).contains("still has a leader");
        assertThat(run(2, 1, "recover --voters 2,3 --apply")).contains("--fenced 1");
        ensemble.server(1).kill();
        for (String wrong : List.of("3", "2,9", "2,x", "2,4=host", "2,4=a:1:2\nb", "2 --remove 2", "2 --join")) {
            run(2, 2, "recover --apply --voters " + wrong);
        }
        assertThat(run(2, 1, "recover --voters 2 --epoch 2147483647")).contains("the limit is");
        String before = Files.readString(config(2));
        assertThat(run(2, 0, "recover --voters 2,3"))
                .contains("can recur", "Nothing was changed", "[1, 3] do not respond");
        assertThat(config(2)).hasContent(before);
        assertThat(formerFiles(2)).doesNotExist();

        run(2, 0, "recover --voters 2,3 --apply");
        ensemble.server(2).begin();
        Eventually.eventually(LIMIT, () -> run(3, 0, "recover --join --apply" + all));
        ensemble.start(LIMIT);
        requireRecovered(3);
        assertThat(run(2, 4, "status" + all)).contains("A second ensemble", ": server 1.");

        ensemble.server(1).kill();
        assertThat(run(1, 0, "recover --join --apply" + all)).contains("It no longer votes");
        Path joined = formerFiles(1).resolveSibling("paddock.joined");
        assertThat(joined).exists();
        ensemble.server(2).stop();
        ensemble.server(3).stop();
        ensemble.server(1).begin();
        Eventually.eventually(LIMIT, () -> assertThat(ensemble.lastWords(1)).contains("to undo the join"));
        ensemble.start(LIMIT);
        requireRecovered(1);
        assertThat(joined).doesNotExist();
        // On a busy machine, status rightly warns of a server that lags.
        assertThat(Eventually.eventually(LIMIT, () -> run(2, 0, "status" + all)))
                .contains("2 of 2 voters", "is in progress. It ends when the usual voters [1] all");

        run(1, 2, "recover --end --voters 1");
        assertThat(run(1, 1, "recover --end --apply")).contains("is in use");
        ensemble.server(1).stop();
        assertThat(run(1, 0, "recover --end")).contains("can elect a second leader", "Nothing was changed");
        assertThat(ensemble.directoryOf(1).resolve("data/version-2")).isDirectoryContaining(VOTERS_FILE);
        run(1, 0, "recover --end --apply");
        ensemble.server(1).begin();
        requireEndedEverywhere();
        assertThat(Eventually.eventually(LIMIT, () -> run(2, 0, "status" + all)))
                .doesNotContain("recovery");
    }

    @Test
    @Tag("extended")
    void aDynamicListSpreadsByItselfAndZooKeeperOpensTheData() throws Exception {
        start(true);
        ensemble.server(1).kill();
        ensemble.server(2).stop();
        Eventually.eventually(
                LIMIT, () -> run(2, 0, "recover --voters 2,3 --remove 1 --apply -s " + ensemble.connectString()));
        ensemble.server(2).begin();
        ensemble.awaitServing(LIMIT);
        requireRecovered(3);

        ensemble.server(3).stop();
        ensemble.replace(3, Installation.apache());
        ensemble.server(3).begin();
        ensemble.awaitServing(3, LIMIT);
        requireRecovered(3);
    }

    @Test
    @Tag("extended")
    void aZooKeeperLeaderDoesNotReviveAnEndedRecovery() throws Exception {
        ensemble = TestEnsemble.ofThree(directory, setup -> setup.shortLived().keepConfiguration());
        ensemble.start(LIMIT);
        RawClient.session(ensemble.server(1).port()).close();
        ensemble.kill(ensemble.sids());
        assertThat(run(1, 0, "recover --voters 1,2,3 --apply")).contains("usual voters [1, 2, 3]");
        ensemble.start(LIMIT);
        requireEndedEverywhere();

        ensemble.kill(ensemble.sids());
        ensemble.replace(3, Installation.apache());
        ensemble.startLedByTheThird(LIMIT);
        assertThat(ensemble.leader()).isEqualTo(3);
        RawClient.session(ensemble.server(1).port()).close();
        assertThat(ensemble.server(1).ask("peer")).contains("Recovery state: ended");

        ensemble.server(3).kill();
        ensemble.replace(3, Installation.paddock());
        ensemble.start(LIMIT);
        requireEndedEverywhere();
    }

    @Test
    @Tag("extended")
    void aZooKeeperLeaderDoesNotEndARecovery() throws Exception {
        List<Long> present = List.of(1L, 3L);
        ensemble = TestEnsemble.ofThree(directory, setup -> setup.shortLived().keepConfiguration());
        ensemble.start(LIMIT);
        RawClient.session(ensemble.server(3).port()).close();
        ensemble.kill(ensemble.sids());
        run(3, 0, "recover --voters 1,2,3 --apply");
        for (Installation leader : List.of(Installation.paddock(), Installation.apache())) {
            ensemble.replace(3, leader);
            ensemble.begin(present);
            ensemble.awaitMode(3, "leader", LIMIT);
            ensemble.awaitServing(1, LIMIT);
            assertThat(ensemble.server(1).ask("peer")).contains("Recovery state: in progress", "voters: [1, 2, 3]");
            ensemble.kill(present);
        }

        ensemble.replace(3, Installation.paddock());
        ensemble.start(LIMIT);
        requireEndedEverywhere();
    }

    private void requireEndedEverywhere() {
        for (long sid : ensemble.sids()) {
            Eventually.eventually(
                    LIMIT,
                    () -> assertThat(ensemble.directoryOf(sid).resolve("data/version-2"))
                            .isDirectoryContaining("glob:**/paddock.ended-*")
                            .isDirectoryNotContaining(VOTERS_FILE));
        }
    }

    private void requireRecovered(long sid) throws IOException {
        int port = ensemble.server(sid).port();
        try (RawClient old = RawClient.resume(port, oldSession, oldToken);
                RawClient client = RawClient.session(port)) {
            assertThat(old.session().timeoutMs()).as("expired").isZero();
            client.ok(Op.EXISTS, Requests.read("/kept", false));
            client.ok(Op.CREATE, Requests.create("/lock", null, 1));
            assertThat(client.call(Op.DELETE, Requests.delete("/lock", -1)).zxid())
                    .isGreaterThan(oldToken + (4_096L << 32));
        }
        assertThat(formerFiles(sid)).isNotEmptyDirectory();
    }

    private Path config(long sid) {
        return ensemble.directoryOf(sid).resolve("zoo.cfg");
    }

    private Path formerFiles(long sid) {
        return ensemble.directoryOf(sid).resolve("data/version-2/before-restore-1");
    }

    private String run(long sid, int exitCode, String command) throws InterruptedException {
        return InProcess.merged(Map.of("PADDOCK_CONFIG", config(sid).toString()), command.split(" ", -1))
                .expectExit(exitCode);
    }
}
