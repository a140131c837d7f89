package io.paddock.tests.tools.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.tests.tools.scripts.Installed;
import io.paddock.tests.tools.scripts.WithOneServer;
import io.paddock.testsupport.FourLetterWord;
import io.paddock.testsupport.FreePorts;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.Outcome;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An operator can tell which release runs, and scripts still find ZooKeeper's version where they expect it. */
@Tag("long")
class ReportedVersionTest extends WithOneServer {

    @Override
    protected Installed newInstallation() throws IOException {
        return Installed.copyBelow(folder);
    }

    @Test
    void theScriptsAndTheServerReportTheReleaseOfTheDistribution() throws IOException {
        String version = Installation.projectVersion();
        List<String> file = Files.readAllLines(paddock.home().resolve("version.properties"));
        assertThat(file).hasSize(2).startsWith("version=" + version);
        assertThat(file.get(1)).matches("commit=([0-9a-f]{40}(-dirty)?|unknown)");
        String commit = file.get(1).substring("commit=".length());
        String release =
                commit.equals("unknown") ? version : version + "+" + commit.substring(0, 8) + commit.substring(40);
        String summary = "Paddock " + release + ", compatible with ZooKeeper 3.9.7";

        Outcome script = paddock.zkServer("version");
        assertThat(script.err()).endsWith("\nPaddock " + release + "\n");
        assertThat(script.out()).startsWith("Apache ZooKeeper, version 3.9.7 ").hasLineCount(1);
        assertThat(paddock.run(Map.of(), paddock.script("paddock"), "--version").out())
                .isEqualTo(summary + "\n");

        int metricsPort = FreePorts.one();
        server = paddock.configured(
                "two", "4lw.commands.whitelist=mntr", "4lw.mntr.paddockVersion=true", "metricsPort=" + metricsPort);
        assertThat(paddock.zkServer("start", server.file().toString()).exitCode())
                .isZero();
        assertThat(Files.readAllLines(paddock.outFile(paddock.home().resolve("logs")))
                        .get(0))
                .endsWith(" - " + summary);
        assertThat(FourLetterWord.ask(server.port(), "mntr"))
                .startsWith("zk_version\t3.9.7-")
                .contains("\nzk_paddock_version\t" + release + "\n");
        assertThat(FourLetterWord.ask(server.port(), "peer")).contains("\nRelease: " + release + "\n");
        try (InputStream page = URI.create("http://127.0.0.1:" + metricsPort + "/metrics")
                .toURL()
                .openStream()) {
            assertThat(new String(page.readAllBytes(), UTF_8))
                    .contains("\nbuild_info{version=\"" + version + "\",commit=\"" + commit + "\",} 1.0\n");
        }
    }
}
