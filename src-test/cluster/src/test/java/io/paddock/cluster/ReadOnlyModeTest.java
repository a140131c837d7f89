package io.paddock.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.client.RefusedException;
import io.paddock.client.SessionState;
import io.paddock.testsupport.Eventually;
import io.paddock.testsupport.TestEnsemble;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code readonlymode.enabled}: a server without a quorum serves read-only clients until it has a quorum again. */
@Tag("long")
class ReadOnlyModeTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir
    private Path directory;

    @Test
    void theLastServerServesReadsUntilTheOthersRejoin() throws Exception {
        try (TestEnsemble ensemble =
                TestEnsemble.ofThree(directory, setup -> setup.property("readonlymode.enabled", "true"))) {
            ensemble.start(LIMIT);
            try (Client writer = Client.open(ensemble.server(1).connectString())) {
                writer.blocking().create(NewNode.persistent("/kept").data("by all"));
            }
            ensemble.server(2).kill();
            ensemble.server(3).kill();
            ensemble.awaitMode(1, "read-only", LIMIT);
            assertThat(ensemble.server(1).ask("isro")).isEqualTo("ro");
            try (Client reader = Client.builder(ensemble.server(1).connectString())
                    .allowReadOnly()
                    .open()) {
                assertThat(reader.blocking().getData("/kept").text()).isEqualTo("by all");
                assertThatThrownBy(() -> reader.blocking().create(NewNode.persistent("/new")))
                        .isInstanceOf(RefusedException.class)
                        .hasMessageContaining("no quorum");
                ensemble.start(LIMIT);
                Eventually.eventually(LIMIT, () -> assertThat(reader.state()).isEqualTo(SessionState.CONNECTED));
                reader.blocking().create(NewNode.persistent("/new"));
            }
        }
    }
}
