package io.paddock.interop.habits;

import static io.paddock.testsupport.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.Installation;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import io.paddock.testsupport.TestEnsemble;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Containers and test suites wait for a certain line in ZooKeeper's log, and then connect immediately. */
@Tag("long")
class ReadyLinesTest {

    private static final Duration SOON = Duration.ofSeconds(60);

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "binding to port /127.0.0.1:",
                "PrepRequestProcessor (sid:0) started, reconfigEnabled=false",
                "ZooKeeper audit is disabled."
            })
    void aClientThatConnectsAtTheReadyLogLineIsServed(String line) throws Exception {
        try (ServerProcess server =
                ServerSetup.of(Installation.underTest(), directory).prepared()) {
            server.begin();
            server.awaitLog(SOON, line);
            RawClient.session(server.port()).close();
        }
    }

    @Test
    void eachServerLogsTheEndOfTheElection() throws Exception {
        List<Installation> members = Collections.nCopies(3, Installation.underTest());
        try (TestEnsemble ensemble = TestEnsemble.of(directory, members, 0, setup -> {})) {
            ensemble.start(SOON);
            long leader = ensemble.leader();
            for (long sid : ensemble.sids()) {
                String role = sid == leader ? "LEADING" : "FOLLOWING";
                eventually(
                        SOON,
                        () -> assertThat(ensemble.server(sid).log())
                                .containsPattern(role + " - LEADER ELECTION TOOK - \\d+ MS"));
            }
            assertThat(ensemble.server(leader).log()).contains("PrepRequestProcessor (sid:" + leader + ") started");
        }
    }
}
