package io.paddock.tests.tools.doctor;

import static io.paddock.tests.tools.doctor.Diagnosis.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.config.ConfigResult;
import io.paddock.server.config.ServerConfigReader;
import io.paddock.server.runtime.PaddockServer;
import io.paddock.testsupport.EmbeddedMembers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A drained server responds to {@code srvr} as usual and refuses sessions. These servers allow only the default commands. */
class DrainedServerTest {

    @TempDir
    Path directory;

    @Test
    void aDrainIsReportedAndTheScanAvoidsTheServer() throws Exception {
        EmbeddedMembers members =
                new EmbeddedMembers(directory, 1, 2, 3).set("forceSync", "no").set("paddock.leaderSilenceMs", "10000");
        String all = String.join(",", members.address(1), members.address(2), members.address(3));
        List<PaddockServer> servers = new ArrayList<>();
        try {
            for (int id = 1; id <= 3; id++) {
                ConfigResult result = ServerConfigReader.read(members.prepareFile(id), new Properties());
                PaddockServer server =
                        new PaddockServer(((ConfigResult.Accepted) result).config(), (thread, cause) -> {});
                server.start();
                servers.add(server);
            }
            servers.subList(0, 2)
                    .forEach(server -> server.parts().clients().drainState().drain());
            eventually(() -> {
                Diagnosis diagnosis = Diagnosis.of(all);
                diagnosis.assertFinds(
                        "warning availability " + members.address(1) + ": .*drained",
                        "warning availability " + members.address(2) + ": .*drained");
                assertThat(diagnosis.figure("znodes")).isEqualTo(4);
            });
            servers.get(2).parts().clients().drainState().drain();
            eventually(() -> {
                Diagnosis diagnosis = Diagnosis.of(all);
                assertThat(diagnosis.findings())
                        .hasSize(3)
                        .allMatch(finding -> finding.matches("blocker availability .*drained.*"));
                assertThat(diagnosis.output()).doesNotContain("credentials");
            });
        } finally {
            for (PaddockServer server : servers) {
                server.halt();
            }
        }
    }
}
