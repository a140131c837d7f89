package io.paddock.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Servers whose {@code version-2} was deleted know that they are not new (hazard H19). */
class DeletedDataScenarioTest {

    /** Much longer than new servers wait for a missing voter. */
    private static final long LONG_MS = 30_000;

    private Stage stage = new Stage(3);

    @Test
    void twoServersWithoutVersion2WaitForTheThird() throws IOException {
        writeAndStop(1, 2, 3);
        deleteVersion2(1, 2);
        stage.boot(1, 2);
        assertNoneStarts(1, 2);

        stage.boot(3);
        assertNoneStarts(1, 2);
        assertThat(stage.has(stage.peer(3), "/kept")).isTrue();
    }

    /** The server with the new disk would otherwise vote, and could elect a server that lacks committed writes. */
    @Test
    void aServerWithANewDiskLearnsOfTheLossFromAnother() throws IOException {
        writeAndStop(1, 2, 3);
        deleteVersion2(1);
        stage.peer(2).wipe();
        stage.boot(1, 2);
        assertNoneStarts(1, 2);
    }

    @Test
    void aServerWithoutVersion2DoesNotStartBesideANewOne() throws IOException {
        writeAndStop(1, 2);
        deleteVersion2(1);
        stage.boot(1, 3);
        assertNoneStarts(1);
    }

    @Test
    void allVotersWithoutVersion2StartANewEnsemble() throws IOException {
        stage.boot(1, 2, 3);
        stage.leaderOf(1, 2, 3);
        stop(1, 2, 3);
        deleteVersion2(1, 2, 3);
        stage.simulation().world().witness().forgetLeaders();
        stage.boot(1, 2, 3);
        stage.done(stage.session(stage.leaderOf(1, 2, 3)).create("/new"));
    }

    @Test
    void twoNewServersStartWithoutTheThird() {
        stage.peer(1).wipe();
        stage.peer(2).wipe();
        stage.boot(1, 2);
        stage.pass(1_000);
        stop(1, 2); // A start without a leader records nothing.
        stage.boot(1, 2);
        stage.done(stage.session(stage.leaderOf(1, 2)).create("/new"));
    }

    @Test
    void aServerThatIsAQuorumAloneWaitsWithoutVersion2() throws IOException {
        startHeavyServerWithoutVersion2();
        stage.pass(LONG_MS);
        assertThat(stage.peer(1).serves()).isFalse();

        stage.boot(2, 3);
        stage.leaderOf(1, 2, 3);
        assertThat(stage.has(stage.peer(1), "/kept")).isTrue();
    }

    @Test
    void initEndsTheRecordOfEarlierData() throws IOException {
        startHeavyServerWithoutVersion2();
        stop(1);
        deleteVersion2(1);
        stage.peer(1).storage().initialize();
        Witness witness = stage.simulation().world().witness();
        witness.forks(witness.root(), stage.peer(1).ensemble());
        witness.forgetLeaders();
        stage.boot(1);
        assertThat(stage.has(stage.leaderOf(1), "/kept")).isFalse();
    }

    private void startHeavyServerWithoutVersion2() throws IOException {
        stage = Stage.of(Members.weighted(Members.majority(3, 0), new TreeMap<>(Map.of(1L, 3L))), 0, Variant.USUAL);
        writeAndStop(1, 2, 3);
        deleteVersion2(1);
        stage.boot(1);
    }

    private void writeAndStop(long... sids) {
        stage.boot(sids);
        stage.done(stage.session(stage.leaderOf(sids)).create("/kept"));
        stage.pass(100);
        stop(sids);
    }

    private void stop(long... sids) {
        for (long sid : sids) {
            stage.peer(sid).kill("stopped by the operator");
        }
    }

    private void deleteVersion2(long... sids) throws IOException {
        for (long sid : sids) {
            stage.peer(sid).deleteVersion2();
        }
    }

    private void assertNoneStarts(long... sids) {
        stage.pass(LONG_MS);
        for (long sid : sids) {
            assertThat(stage.peer(sid).storage().files())
                    .as("files of server %d", sid)
                    .noneMatch(name -> name.startsWith("snapshot"));
        }
    }
}
