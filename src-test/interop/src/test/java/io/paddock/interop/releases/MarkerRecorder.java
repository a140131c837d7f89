package io.paddock.interop.releases;

import static io.paddock.testsupport.Eventually.eventually;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.FileTree;
import io.paddock.testsupport.FreePorts;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import io.paddock.testsupport.TestEnsemble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.apache.zookeeper.ZooKeeper;

/**
 * Records the part {@code marked} of a fixture, which {@link StoredMarkersTest} opens. Server 3 of an ensemble goes through an operator's
 * mistakes, so that the release itself writes each marker file.
 */
final class MarkerRecorder {

    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final List<Long> INTACT = List.of(1L, 2L);

    private final TestEnsemble ensemble;
    private final Path output;
    private final ServerProcess third;
    private final Path data;

    private MarkerRecorder(TestEnsemble ensemble, Path output) {
        this.ensemble = ensemble;
        this.output = output;
        this.third = ensemble.server(3);
        this.data = ensemble.dataOf(3);
    }

    static void record(Path work, Path output) throws Exception {
        List<Installation> voters = Collections.nCopies(3, Installation.release());
        try (TestEnsemble ensemble = TestEnsemble.of(
                work, voters, 0, setup -> StoredDataRecorder.small(setup).keepConfiguration())) {
            MarkerRecorder recorder = new MarkerRecorder(ensemble, Files.createDirectories(output));
            recorder.leaveTheThirdBehind();
            recorder.recordSoleVoter();
            recorder.recordForks();
            recorder.recordDivergence();
            recorder.recordMissingData();
            recorder.recordGrowth();
            for (long sid : INTACT) {
                FileTree.copy(ensemble.dataOf(sid).getParent(), output.resolve("server" + sid), NOFOLLOW_LINKS);
            }
        }
    }

    /** The others go on in the same epoch, so that they have other transactions under the zxids of a fork. */
    private void leaveTheThirdBehind() throws Exception {
        startIntact();
        ensemble.start(LIMIT);
        write(third, "/shared", null);
        third.stop();
        for (int i = 0; i < 5; i++) {
            write(ensemble.server(1), "/later" + i, "expected.jsonl");
        }
        stopIntact();
    }

    private void recordSoleVoter() throws Exception {
        save("behind");
        List<Integer> ports = FreePorts.some(2);
        try (ServerProcess voter = standalone("sole-voter")
                .config("standaloneEnabled", "false")
                .config("server.3", "127.0.0.1:" + ports.get(0) + ":" + ports.get(1))
                .start()) {
            write(voter, "/fork", null);
            voter.stop();
        }
        assertThat(data.resolve("paddock.standalone")).content().matches("(?s)after=[1-9].*");
        save("sole-voter");
        restore("behind");
        FileTree.delete(output.resolve("behind"));
    }

    private void recordForks() throws Exception {
        try (ServerProcess standalone = standalone("standalone").start()) {
            write(standalone, "/fork", "forked.jsonl");
            standalone.stop();
        }
        assertThat(data.resolve("paddock.standalone")).content().matches("(?s)after=[1-9].*");
        save("forked");

        try (ServerProcess again = standalone("standalone").start()) {
            again.stop();
        }
        save("forked-twice");
    }

    /** Later leaders than 2.0.0 recognize a fork before they synchronize it, so these states arise only during an upgrade from 2.0.0. */
    private void recordDivergence() throws Exception {
        replaceIntact(Installation.release(Path.of(System.getProperty("fixture.oldLeader"))));
        startIntact();
        restore("forked");
        third.begin();
        third.awaitExit();
        saveQuarantined("disputed", "An operator must decide");

        restore("forked");
        Files.delete(data.resolve("paddock.standalone")); // ZooKeeper's standalone server leaves none.
        ensemble.start(LIMIT);
        write(ensemble.server(1), "/live", "expected.jsonl"); // A mismatch in the DIFF alone does not stop the server.
        third.awaitExit();
        saveQuarantined("diverged", "The trees differ after");

        stopIntact();
        replaceIntact(Installation.release());
        startTheThirdAlone();
        third.stop();
        saveQuarantined("unverified", "The data on disk could not be verified");
    }

    private void recordMissingData() throws Exception {
        FileTree.delete(data);
        startTheThirdAlone();
        // The server fails between the leader's snapshot and its epoch. The link rules out an overwrite in place.
        Files.createLink(ensemble.directoryOf(3).resolve("link"), data.resolve("currentEpoch"));
        Path obstacle = data.resolve("currentEpoch.tmp");
        Files.createDirectories(obstacle.resolve("obstacle"));
        ensemble.begin(INTACT);
        third.awaitExit();
        FileTree.delete(obstacle);
        saveQuarantined("unfinished-sync", "it started without data");
        ensemble.awaitServing(LIMIT);
        stopIntact();

        FileTree.delete(data);
        Path config = ensemble.directoryOf(3).resolve("zoo.cfg");
        String usual = Files.readString(config);
        Files.writeString(config, usual + "db.autocreate=false\n");
        startTheThirdAlone();
        third.stop();
        Files.writeString(config, usual);
        saveQuarantined("without-data", "it began without data");
    }

    /** A new standalone server, which generates a secret, has started once as a member. */
    private void recordGrowth() throws Exception {
        FileTree.delete(data);
        Files.delete(data.resolveSibling("paddock.had-data"));
        try (ServerProcess standalone = standalone("standalone").start()) {
            ZooKeeper client = Owner.connect(standalone.connectString());
            try {
                Workload.create(client, "/standalone", "");
                Znode.save(Znode.readTree(client), output.resolve("growing.jsonl"));
                Owner.saveSession(client, output.resolve("growing.session"));
                standalone.stop();
            } finally {
                client.close();
            }
        }
        startTheThirdAlone();
        third.stop();
        save("growing");
    }

    private ServerSetup standalone(String name) {
        Path directory = ensemble.directoryOf(3).resolveSibling(name);
        return StoredDataRecorder.small(ServerSetup.of(Installation.release(), directory))
                .config("dataDir", data.getParent().toString());
    }

    /** Saves the resulting tree under {@code treeFile}, unless that is null. */
    private void write(ServerProcess server, String path, String treeFile) throws Exception {
        ZooKeeper client = Owner.connect(server.connectString());
        try {
            Workload.create(client, path, path);
            if (treeFile != null) {
                Znode.save(Znode.readTree(client), output.resolve(treeFile));
            }
        } finally {
            client.close();
        }
    }

    private void startTheThirdAlone() throws IOException {
        third.begin();
        eventually(LIMIT, () -> assertThat(third.ask("srvr")).contains("not currently serving"));
    }

    private void startIntact() throws IOException {
        ensemble.begin(INTACT);
        ensemble.awaitServing(LIMIT);
    }

    private void stopIntact() throws IOException {
        for (long sid : INTACT) {
            ensemble.server(sid).stop();
        }
    }

    private void replaceIntact(Installation installation) throws IOException {
        for (long sid : INTACT) {
            ensemble.replace(sid, installation);
        }
    }

    private void saveQuarantined(String state, String sentence) throws IOException {
        assertThat(data.resolve("paddock.quarantine")).content().startsWith(sentence);
        save(state);
    }

    private void save(String state) throws IOException {
        FileTree.copy(data.getParent(), output.resolve(state), NOFOLLOW_LINKS);
    }

    private void restore(String state) throws IOException {
        FileTree.delete(data.getParent());
        FileTree.copy(output.resolve(state), data.getParent(), NOFOLLOW_LINKS);
    }
}
