package io.paddock.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.storage.log.LogFile;
import io.paddock.server.storage.log.LogFileReader;
import io.paddock.server.zab.peer.ZabOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A server returns with a transaction that the leader lacks. It cannot tell whether a client has seen that transaction succeed. */
class DivergedHistoryScenarioTest {

    private static final String COPY = "paddock.diverged-1-log";

    private final Stage stage = new Stage(3, 0, new ZabOptions(200, 2_000, 1_000, 5, ZabOptions.COUNTER_MAX, false));

    @Test
    void aTruncationKeepsACopyOfTheDivergedTransactions() throws IOException {
        SimPeer former = replaceLeaderThatHasOneMoreWrite();
        requireCopyAfterReturn(former);
    }

    @Test
    void aSnapshotSyncKeepsACopyOfTheDivergedTransactions() throws IOException {
        SimPeer former = replaceLeaderThatHasOneMoreWrite();
        former.kill("test");
        requireCopyAfterReturn(former);
    }

    @Test
    void aLeaderFindsADivergenceBeforeItsRecentTransactions() throws IOException {
        SimPeer former = replaceLeaderThatHasOneMoreWrite();
        former.kill("test");
        Probe session = stage.session(stage.peer(2));
        for (int i = 0; i < 10; i++) {
            stage.done(session.create("/later" + i));
        }
        requireCopyAfterReturn(former);
    }

    private SimPeer replaceLeaderThatHasOneMoreWrite() {
        stage.boot(1, 2, 3);
        SimPeer former = stage.leaderOf(1, 2, 3);
        Probe session = stage.session(former);
        stage.done(session.create("/shared"));
        stage.isolate(former.sid());
        session.create("/only-here");
        stage.await(
                "another leader",
                () -> !former.leads() && (stage.peer(1).leads() || stage.peer(2).leads()));
        stage.leaderOf(1, 2);
        return former;
    }

    private void requireCopyAfterReturn(SimPeer former) throws IOException {
        stage.mend();
        former.boot();
        stage.leaderOf(1, 2, 3);
        assertThat(stage.has(former, "/only-here")).isFalse();
        assertThat(former.storage().files()).contains(COPY);
        assertThat(stage.peer(1).storage().files()).doesNotContain(COPY);
        List<String> records = new ArrayList<>();
        LogFile copy = new LogFile(SimStorage.DIRECTORY.resolve(COPY), 0);
        try (LogFileReader reader = new LogFileReader(former.storage().disk(), copy, Long.MAX_VALUE)) {
            while (reader.next()) {
                records.add(new String(reader.payload(), StandardCharsets.ISO_8859_1));
            }
        }
        assertThat(records).singleElement().asString().contains("/only-here");
    }
}
