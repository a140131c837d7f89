package io.paddock.tests.tools.history;

import static io.paddock.testsupport.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.paddock.tests.tools.history.RecordedWrites.Change;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.Op;
import io.paddock.testsupport.Program;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.Requests;
import io.paddock.testsupport.Seeds;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import io.paddock.testsupport.SuperUser;
import io.paddock.testsupport.TestEnsemble;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The history shows exactly the changes that clients saw committed. {@code -Dseed=S} repeats the writes, and {@code -Dhistory.rounds=N} sets the
 * number of leader changes.
 */
@Tag("long")
class HistoryModelTest {

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final int ROUNDS = Integer.getInteger("history.rounds", 1);

    private final long seed = Seeds.fresh();
    private final RecordedWrites model = new RecordedWrites(seed);

    @TempDir
    Path directory;

    @Test
    void everyServerShowsTheCommittedChangesThroughLeaderChangesAndPurges() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.ofThree(directory, this::configure)) {
            ensemble.start(LIMIT);
            List<Integer> ports = ensemble.sids().stream()
                    .map(sid -> ensemble.server(sid).port())
                    .toList();
            for (int round = 0; round < ROUNDS; round++) {
                model.round(ports, 300);
                loseAProposalWithItsLeader(ensemble);
                model.round(ports, 60);
                compareAll(ensemble, false);
            }
            model.round(ports, 300);
            model.expire(ports.get(0));
            for (long sid : ensemble.sids()) {
                purge(ensemble.directoryOf(sid).resolve("data"));
            }

            assertThat(compareAll(ensemble, true))
                    .isGreaterThan(model.changes.get(0).zxid());
        }
    }

    @Test
    void zooKeepersFilesShowTheCommittedChangesEvenWithoutListsOfEphemerals() throws Exception {
        ServerSetup setup = ServerSetup.of(Installation.apache(), directory);
        configure(setup);
        setup.config("admin.enableServer", "false").property("zookeeper.closeSessionTxn.enabled", "false");
        try (ServerProcess server = setup.start()) {
            for (int round = 0; round < 3; round++) {
                model.round(Collections.nCopies(3, server.port()), 150);
            }
            model.expire(server.port());
            server.kill();
        }

        Run run = Run.of("", "history /app --limit all --json --dir " + setup.dataDir());

        assertThat(compare(run, false)).isEqualTo(1);
    }

    private void configure(ServerSetup setup) {
        setup.shortLived()
                .config("tickTime", "1000")
                .adminServer(0)
                .superUser()
                .property("zookeeper.snapCount", "100")
                .property("zookeeper.preAllocSize", "64")
                .property("zookeeper.extendedTypesEnabled", "true")
                .property("znode.container.checkIntervalMs", "100");
    }

    /** The leader logs a write that no follower receives. The others elect a new leader, and the old one rejoins. */
    private void loseAProposalWithItsLeader(TestEnsemble ensemble) throws Exception {
        long leaderId = ensemble.leader();
        ServerProcess leader = ensemble.server(leaderId);
        List<ServerProcess> followers =
                new ArrayList<>(ensemble.sids().stream().map(ensemble::server).toList());
        followers.remove(leader);
        try (RawClient client = RawClient.session(leader.port())) {
            for (ServerProcess follower : followers) {
                follower.hang();
            }
            client.send(Op.CREATE, Requests.create("/app/lost", new byte[0], 0));
            String files =
                    "history /app/lost --dir " + ensemble.directoryOf(leaderId).resolve("data");
            eventually(LIMIT, () -> {
                // On a slow machine the leader can step down before the write arrives.
                assertThat(Run.of("", files).out().contains("(unconfirmed)")
                                || !"leader".equals(ensemble.mode(leaderId)))
                        .isTrue();
            });
            assertThat(Run.of(SuperUser.AUTH, "history /app/lost --server " + leader.connectString())
                            .out())
                    .isEmpty();
            leader.kill();
        }
        for (ServerProcess follower : followers) {
            follower.kill();
        }
        for (ServerProcess follower : followers) {
            follower.begin();
        }
        ensemble.awaitServing(LIMIT);
        ensemble.start(LIMIT);
    }

    private static void purge(Path dataDir) throws IOException, InterruptedException {
        String classPath = Installation.paddock().classPathArgument();
        Program.java("-cp", classPath, "org.apache.zookeeper.server.PurgeTxnLog", dataDir, "-n", "3")
                .succeed();
    }

    /** Returns the oldest zxid that any server has. */
    private long compareAll(TestEnsemble ensemble, boolean withClients) {
        long oldest = Long.MAX_VALUE;
        for (long sid : ensemble.sids()) {
            // The first server searches. The server lines have no client ports, so the others must be named too.
            String command = "history /app --limit all --json --server "
                    + ensemble.server(sid).connectString() + "," + ensemble.connectString();
            // A follower may not have logged the last write yet, and journals are written later.
            oldest = Math.min(
                    oldest,
                    eventually(Duration.ofSeconds(20), () -> compare(Run.of(SuperUser.AUTH, command), withClients)));
        }
        return oldest;
    }

    /** Returns the oldest zxid in the logs. */
    private long compare(Run run, boolean withClients) throws IOException {
        long oldest = Long.decode(run.summary().at("/oldest/zxid").asText());
        List<JsonNode> lines = new ArrayList<>(run.changes());
        Collections.reverse(lines);
        List<Change> expected = model.changes.stream()
                .filter(change -> change.zxid() >= oldest)
                .map(change -> withClients ? change : withoutJournal(change))
                .toList();
        List<Change> shown = lines.stream()
                .map(HistoryModelTest::parse)
                .map(change -> withClients ? change : withoutJournal(change))
                .toList();

        assertThat(shown).extracting(Change::zxid).isSorted();
        assertThat(inOrder(shown)).as("-Dseed=%d", seed).isNotEmpty().isEqualTo(inOrder(expected));
        assertThat(run.exitCode()).as(run.summary().toString()).isZero();
        assertThat(run.out()).doesNotContain("\"confirmed\":false").doesNotContainPattern(":[A-Za-z0-9+/]{27}=");
        comparePreviousValues(lines, oldest);
        return oldest;
    }

    /** Every value is unique, so it names its write. */
    private void comparePreviousValues(List<JsonNode> lines, long oldest) {
        Map<String, Change> lastWrites = new HashMap<>();
        Map<String, Change> replaced = new HashMap<>();
        for (Change change : model.changes) {
            if (change.value() != null) {
                replaced.put(change.value(), lastWrites.put(change.path(), change));
            }
        }
        for (JsonNode line : lines) {
            Change previous = replaced.get(line.at("/value/text").asText());
            if (line.get("op").asText().equals("setData") && (line.has("previous") || previous.zxid() >= oldest)) {
                assertThat(line.at("/previous/text").asText())
                        .as("-Dseed=%d", seed)
                        .isEqualTo(previous.value());
            }
        }
    }

    /** No client sees in which order the end of a session deletes its ephemerals. */
    private static List<Change> inOrder(List<Change> changes) {
        return changes.stream()
                .sorted(Comparator.comparingLong(Change::zxid)
                        .thenComparing(change -> change.cause().startsWith("session") ? change.path() : ""))
                .toList();
    }

    private static Change withoutJournal(Change change) {
        String cause = change.cause().startsWith("session") ? "session_ended" : change.cause();
        return new Change(change.zxid(), change.session(), null, change.op(), change.path(), change.value(), cause);
    }

    private static Change parse(JsonNode line) {
        String user = null;
        for (JsonNode identity : line.at("/client/identities")) {
            user = identity.asText().startsWith("digest:") ? identity.asText().substring("digest:".length()) : user;
        }
        return new Change(
                Long.decode(line.get("zxid").asText()),
                Long.decode(line.get("session").asText("0")),
                user,
                line.get("op").asText(),
                line.get("path").asText(),
                line.at("/value/text").textValue(),
                line.get("cause").asText());
    }
}
