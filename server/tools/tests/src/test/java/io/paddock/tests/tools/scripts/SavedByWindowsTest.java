package io.paddock.tests.tools.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.Outcome;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The scripts read a file from a Windows or classic Mac OS editor just as they read its Unix form. */
@Tag("long")
class SavedByWindowsTest extends WithOneServer {

    enum Form {
        HERE,
        LINE_ENDS,
        BYTE_ORDER_MARK,
        BYTE_ORDER_MARK_AND_LINE_ENDS,
        OLD_MAC,
        UTF_16_LITTLE,
        UTF_16_BIG;

        byte[] of(String text) {
            String lines = this == HERE || this == BYTE_ORDER_MARK ? text : text.replace("\n", "\r\n");
            return switch (this) {
                case HERE, LINE_ENDS -> lines.getBytes(StandardCharsets.UTF_8);
                case BYTE_ORDER_MARK, BYTE_ORDER_MARK_AND_LINE_ENDS ->
                    ("\ufeff" + lines).getBytes(StandardCharsets.UTF_8);
                case OLD_MAC -> text.replace('\n', '\r').getBytes(StandardCharsets.UTF_8);
                case UTF_16_LITTLE -> ("\ufeff" + lines).getBytes(StandardCharsets.UTF_16LE);
                case UTF_16_BIG -> ("\ufeff" + lines).getBytes(StandardCharsets.UTF_16BE);
            };
        }
    }

    @ParameterizedTest
    @EnumSource
    void scriptsReadEnvironmentFilesInEveryForm(Form form) throws IOException {
        Path conf = server.file().getParent();
        Path logs = paddock.base().resolve("logs");
        Files.write(conf.resolve("zookeeper-env.sh"), form.of("ZK_SERVER_HEAP=77\nZOO_LOG_DIR=" + logs + "\n"));
        Files.write(
                conf.resolve("java.env"),
                form.of("# Ours\nexport SERVER_JVMFLAGS=\"-Done=1 \\\n  -Dtwo=2\"\n\nexport JVMFLAGS=-Dthree=3\n"));
        Outcome command = paddock.zkServer(Map.of("SERVER_JVMFLAGS", ""), "--config", conf.toString(), "print-cmd");
        assertThat(command.err()).isEqualTo(server.preamble());
        assertThat(command.out())
                .contains(" -Dzookeeper.log.dir=" + logs + " ")
                .contains(" -Xmx77m -Done=1 -Dtwo=2 -Dthree=3 org.apache");
    }

    @ParameterizedTest
    @CsvSource({"java.env, UTF-16LE", "zookeeper-env.sh, UTF-16BE", "zoo.cfg, UTF-16LE", "myid, UTF-16BE"})
    void scriptsRefuseUtf16WithoutAByteOrderMark(String name, Charset charset) throws IOException {
        Path conf = server.file().getParent();
        Files.writeString(conf.resolve("zoo.cfg"), "dataDir=" + conf + "\nclientPort=" + server.port() + "\n");
        Files.writeString(conf.resolve(name), "# 1\n", charset);
        Outcome status = paddock.zkServer(Map.of(), "--config", conf.toString(), "status");
        assertThat(status.exitCode()).isEqualTo(1);
        assertThat(status.err()).contains("UTF-16 without a byte order mark").doesNotContain("Exception");
        assertThat(status.out()).doesNotContain("Client port");
    }

    @ParameterizedTest
    @EnumSource
    void scriptsReadZooCfgAndMyidInEveryForm(Form form) throws IOException {
        Files.createDirectories(server.data());
        Files.write(server.data().resolve("myid"), form.of("12\n"));
        Files.write(
                server.file(),
                form.of("dataDir=" + server.data() + "\nserver.1=h:1:2;1\nserver.12=h:1:2;127.0.0.1:" + server.port()
                        + "\n"));
        assertThat(paddock.zkServer("status", server.file().toString()).out())
                .startsWith(
                        "Client port found: " + server.port() + ". Client address: 127.0.0.1. Client SSL: false.\n");
        assertThat(paddock.zkServer("stop", server.file().toString()).out())
                .contains("(could not find file " + server.pidFile() + ")\n");
    }
}
