package io.paddock.tests.tools.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.tests.tools.scripts.WithOneServer;
import io.paddock.testsupport.Bash;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the manual's commands that build, install and use the example provider. Only the client port differs. */
@Tag("long")
class AuthProviderExampleTest extends WithOneServer {

    @Test
    void theCommandsOfTheManualWork() throws IOException {
        String page = Files.readString(Installation.repository().resolve("docs/security/authentication.md"));
        String section = page.substring(
                page.indexOf("### Build and install the example"), page.indexOf("### Slow and failing providers"));
        String commands = Pattern.compile("```sh\n(.*?) *```", Pattern.DOTALL)
                .matcher(section)
                .results()
                .map(block -> block.group(1).replaceAll("(?m)^ {3}", ""))
                .collect(Collectors.joining())
                .replace("127.0.0.1:2181", "127.0.0.1:" + server.port());
        Files.writeString(
                paddock.home().resolve("conf/zoo.cfg"),
                Files.readString(server.file()) + "admin.enableServer=false\naudit.enable=true\n");
        String wrongToken =
                "\nprintf 'addauth token wrong\\nget /of-operators\\n' | bin/zkCli.sh -q -e -server 127.0.0.1:"
                        + server.port() + " || echo refused";

        Outcome outcome = paddock.run(
                Map.of("PATH", System.getProperty("java.home") + "/bin:" + Bash.searchPath()),
                Bash.executable(),
                "-ec",
                "cd \"$0\"\n" + commands + wrongToken,
                paddock.home().toString());

        assertThat(outcome.exitCode()).as("%s", outcome).isZero();
        assertThat(outcome.out().lines()).containsSubsequence("token: alice", "token: operators", "data", "refused");
        assertThat(paddock.outFile(paddock.home().resolve("logs")))
                .content()
                .containsPattern("user=operators,alice,127.0.0.1\t.*operation=create")
                .contains("failed to authenticate with scheme token: the provider rejected the credentials")
                .doesNotContain("a-long-random-token", "Unknown key");
    }
}
