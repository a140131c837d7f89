package io.paddock.tests.tools.doctor;

import static io.paddock.tests.tools.doctor.Diagnosis.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.config.ConfigResult;
import io.paddock.server.config.ServerConfigReader;
import io.paddock.server.runtime.PaddockServer;
import io.paddock.testsupport.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A drained server responds to {@code srvr} as usual and refuses sessions. These servers allow only the default commands. */
class DrainedServerTest {

    @TempDir
    Path directory;

    @Test
    void aDrainIsNamedAndTheScanAvoidsTheServer() throws Exception {
        List<Integer> ports = FreePorts.some(9);
        Map<String, String> values = new HashMap<>(Map.of(
                "initLimit", "10",
                "syncLimit", "5",
                "admin.enableServer", "false",
                "forceSync", "no",
                "paddock.leaderSilenceMs", "10000"));
        for (int i = 0; i < 3; i++) {
            values.put(
                    "server." + (i + 1),
                    "127.0.0.1:" + ports.get(i) + ":" + ports.get(3 + i) + ";127.0.0.1:" + ports.get(6 + i));
        }
        String all =
                ports.subList(6, 9).stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
        List<PaddockServer> servers = new ArrayList<>();
        try {
            for (int id = 1; id <= 3; id++) {
                Path data = Files.createDirectories(directory.resolve("data" + id));
                Files.writeString(data.resolve("myid"), String.valueOf(id));
                values.put("dataDir", data.toString());
                ConfigResult result = ServerConfigReader.read(null, values, new Properties());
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
                        "warning availability 127.0.0.1:" + ports.get(6) + ": .*drained",
                        "warning availability 127.0.0.1:" + ports.get(7) + ": .*drained");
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
