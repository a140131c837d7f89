package io.paddock.cluster;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.client.Client;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A second client plants faults in the znodes of a running load, and the load fails. */
class LoadChecksTest {

    private static final Duration LIMIT = Duration.ofSeconds(90);

    private static ServerProcess server;
    private static Client outsider;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        server = ServerSetup.of(Installation.paddock(), directory).start();
        outsider = Client.open(server.connectString());
    }

    @AfterAll
    static void stop() throws IOException {
        outsider.close();
        server.close();
    }

    @Test
    void aLostCreateFailsTheScribe() throws Exception {
        try (Scribe scribe = new Scribe(server.connectString(), "/lost")) {
            scribe.awaitMore(1, LIMIT);
            outsider.blocking().delete("/lost0", 0);
            assertThatThrownBy(scribe::finish).hasMessageContainingAll("/lost0", "err=-101");
        }
    }

    @Test
    void aDoubledWriteFailsThePipelinedScribe() throws Exception {
        try (Scribe scribe = Scribe.pipelined(server.connectString(), "/doubled")) {
            scribe.awaitMore(1, LIMIT);
            outsider.blocking().setText("/doubled0-0", "/doubled0-0", 1);
            assertThatThrownBy(scribe::finish).hasMessageContainingAll("/doubled0-0", "version=2");
        }
    }
}
