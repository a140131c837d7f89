package io.paddock.tests.tools.scripts;

import static io.paddock.testsupport.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.Bash;
import io.paddock.testsupport.FourLetterWord;
import io.paddock.testsupport.FreePorts;
import io.paddock.testsupport.Outcome;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An operator who reads that a server has no data may start an empty ensemble. So {@code status} must name a quarantine. */
@Tag("long")
class QuarantineStatusTest extends WithOneServer {

    @Test
    void statusNamesTheQuarantineAndDoesNotAdviseToInitialize() throws IOException {
        Files.writeString(server.file(), "admin.enableServer=false\n", StandardOpenOption.APPEND);
        writeAndCorruptALog();
        becomeOneOfThreeVoters();

        // The second start finds the files already moved aside.
        for (String action : List.of("start", "restart")) {
            assertThat(zkServer(action).exitCode()).isZero();
            eventually(
                    Duration.ofSeconds(60),
                    () -> assertThat(FourLetterWord.ask(server.port(), "srvr")).contains("LOOKING"));
            Outcome status = zkServer("status");
            assertThat(status.err())
                    .contains(
                            "its data is quarantined in version-2/quarantine-1", "corrupt-data.md", "the voters [2, 3]")
                    .doesNotContain("has no data", "--force");
            assertThat(status.out()).endsWith("\nError contacting service. It is probably not running.\n");
            assertThat(status.exitCode()).isEqualTo(1);
        }

        zkServer("stop");
        assertThat(zkServer("status").err())
                .contains(server.data().resolve("version-2/paddock.quarantine").toString());
    }

    private void writeAndCorruptALog() throws IOException {
        assertThat(zkServer("start").exitCode()).isZero();
        Outcome create = paddock.run(
                Map.of(),
                Bash.executable(),
                "-c",
                "printf 'create /a aaaaaaaa\\ncreate /b bbbbbbbb\\n' | \"$0\" -server 127.0.0.1:$1 -q -e",
                paddock.script("zkCli.sh").toString(),
                Integer.toString(server.port()));
        assertThat(create.exitCode()).as(create.err()).isZero();
        zkServer("stop");
        Path log = server.data().resolve("version-2/log.1");
        byte[] bytes = Files.readAllBytes(log);
        bytes[new String(bytes, StandardCharsets.ISO_8859_1).indexOf("aaaaaaaa")] ^= 1;
        Files.write(log, bytes);
    }

    private void becomeOneOfThreeVoters() throws IOException {
        StringBuilder lines = new StringBuilder("initLimit=10\nsyncLimit=5\n");
        for (int sid = 1; sid <= 3; sid++) {
            lines.append("server.%d=127.0.0.1:%d:%d\n".formatted(sid, FreePorts.one(), FreePorts.one()));
        }
        Files.writeString(server.file(), lines, StandardOpenOption.APPEND);
        Files.writeString(server.data().resolve("myid"), "1\n");
        // The ensemble has the writes. A server never quarantines writes that only it has acknowledged.
        for (String file : List.of("acceptedEpoch", "currentEpoch")) {
            Files.writeString(server.data().resolve("version-2").resolve(file), "1");
        }
    }

    private Outcome zkServer(String action) throws IOException {
        return paddock.zkServer(action, server.file().toString());
    }
}
