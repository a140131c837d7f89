package io.paddock.cluster.versions;

import static io.paddock.cluster.versions.EveryWrite.multi;
import static io.paddock.cluster.versions.Versions.LIMIT;
import static io.paddock.testsupport.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.Contents;
import io.paddock.common.protocol.MultiResult;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.Op;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.Requests;
import io.paddock.testsupport.Requests.Part;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.TestEnsemble;
import io.paddock.testsupport.TreeDump.Znode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An ensemble of ZooKeeper 3.4, which cannot be mixed with Paddock, stops and continues on Paddock. */
@Tag("long")
class OfflineSwitchTest {

    private static final int EPHEMERAL = 1;

    private static final String LOG4J = """
            log4j.rootLogger=ERROR, console
            log4j.appender.console=org.apache.log4j.ConsoleAppender
            log4j.appender.console.layout=org.apache.log4j.SimpleLayout
            """;

    private final Installation old = Installation.oldApache();
    private final Installation paddock = Installation.paddock();

    /** Of the next start. */
    private final Map<String, String> config = new HashMap<>();

    private final List<String> acknowledged = new ArrayList<>();

    @TempDir
    private Path directory;

    private TestEnsemble ensemble;

    @AfterEach
    void killServers() throws IOException {
        ensemble.close();
    }

    @Test
    void logsWithoutASnapshotAreTrustedForOneStart() throws Exception {
        startOld();
        RawClient.Session session = write("/old");
        Map<String, Znode> before = usersZnodes();
        assertThat(DataFiles.of(ensemble, ensemble.leader()).named("snapshot.")).isEmpty();

        config.put("snapshot.trust.empty", "true");
        switchTo(paddock);
        expectUnchanged(before, session);
        for (long sid : ensemble.sids()) {
            eventually(
                    LIMIT,
                    () -> assertThat(DataFiles.of(ensemble, sid).named("snapshot."))
                            .isNotEmpty());
        }
        write("/new");

        config.remove("snapshot.trust.empty");
        switchTo(paddock);
        Contents.expectEqual(ensemble, acknowledged);
        for (long sid : ensemble.sids()) {
            assertThat(DataFiles.of(ensemble, sid).named("quarantine")).isEmpty();
        }
    }

    @Test
    @Tag("extended")
    void aRollbackWorksUntilAClientSendsANewerRequestType() throws Exception {
        config.put("snapCount", "10");
        startOld();
        RawClient.Session session = write("/old");
        Map<String, Znode> before = usersZnodes();
        for (long sid : ensemble.sids()) {
            assertThat(DataFiles.of(ensemble, sid).named("snapshot.")).isNotEmpty();
        }

        switchTo(paddock);
        expectUnchanged(before, session);
        session = write("/new");
        before = usersZnodes();

        config.remove("snapCount");
        switchTo(old);
        expectUnchanged(before, session);

        switchTo(paddock);
        try (RawClient client = RawClient.session(ensemble.server(1).port())) {
            client.ok(Op.CREATE2, Requests.create("/newer", null, 0));
        }
        eventually(
                LIMIT,
                () -> assertThat(DataFiles.of(ensemble, 1).logContains("/newer"))
                        .isTrue());
        replaceAll(old);
        ServerProcess first = ensemble.server(1);
        assertThat(first.startAndAwaitExit()).isNotZero();
        assertThat(first.log()).contains("Unsupported Txn");
    }

    private void startOld() throws IOException {
        Path logging = Files.writeString(directory.resolve("log4j.properties"), LOG4J);
        ensemble = TestEnsemble.of(directory, List.of(old, old, old), 0, setup -> {
            Versions.configure(setup);
            setup.property("log4j.configuration", logging.toUri().toString());
            config.forEach(setup::config);
        });
        ensemble.start(LIMIT);
    }

    private void switchTo(Installation next) throws IOException {
        replaceAll(next);
        ensemble.start(LIMIT);
    }

    private void replaceAll(Installation next) throws IOException {
        ensemble.sids().forEach(sid -> ensemble.server(sid).terminate());
        for (long sid : ensemble.sids()) {
            ensemble.server(sid).awaitExit();
            ensemble.replace(sid, next);
        }
    }

    /** Sends the writes that 3.4 knows. Returns a session that owns an ephemeral znode. */
    private RawClient.Session write(String top) throws IOException {
        try (RawClient client = RawClient.session(ensemble.server(1).port())) {
            client.ok(Op.CREATE, Requests.create(top, null, 0));
            for (int i = 0; i < 10; i++) {
                String path = top + "/" + i;
                client.ok(Op.CREATE, Requests.create(path, null, 0));
                assertThat(multi(
                                client,
                                new Part(Op.CHECK, Requests.pathAndNumber(path, 0)),
                                new Part(Op.CREATE, Requests.create(path + "/deleted", null, 0)),
                                new Part(
                                        Op.SET_DATA, Requests.setData(path, path.getBytes(StandardCharsets.UTF_8), 0))))
                        .extracting(MultiResult::err)
                        .containsOnly(0);
                client.ok(Op.DELETE, Requests.delete(path + "/deleted", 0));
                acknowledged.add(path);
            }
            client.ok(Op.CREATE, Requests.create(top + "/ephemeral", null, EPHEMERAL));
            return client.session();
        }
    }

    /** Paddock adds {@code /zookeeper/config}. */
    private Map<String, Znode> usersZnodes() throws Exception {
        Map<String, Znode> tree = Contents.expectEqual(ensemble, acknowledged);
        tree.keySet().removeIf(path -> path.startsWith("/zookeeper"));
        return tree;
    }

    private void expectUnchanged(Map<String, Znode> before, RawClient.Session session) throws Exception {
        try (RawClient client = RawClient.resume(ensemble.server(2).port(), session, 0)) {
            assertThat(client.session().id()).isEqualTo(session.id());
            assertThat(usersZnodes()).isEqualTo(before);
            client.ok(Op.CLOSE_SESSION, Requests.EMPTY);
        }
    }
}
