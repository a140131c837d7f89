package io.paddock.tests.server.admin;

import static io.paddock.testsupport.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.Installation;
import io.paddock.testsupport.Op;
import io.paddock.testsupport.Program;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.Requests;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A server whose audit log is a pipe that the test reads only at certain moments. */
@Tag("long")
@EnabledOnOs(value = OS.LINUX, disabledReason = "opens a named pipe for both reading and writing")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class BlockedAuditLogTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    @TempDir
    private Path directory;

    @Test
    void writesWaitForTheAuditLogButReadsExpiryAndTheStopDoNot() throws IOException {
        Path pipe = directory.resolve("audit.pipe");
        Program.of("mkfifo", pipe.toString()).succeed();
        try (RandomAccessFile audit = new RandomAccessFile(pipe.toFile(), "rw");
                ServerProcess server = start(pipe);
                RawClient writer = RawClient.session(server.port(), 60_000);
                RawClient reader = RawClient.session(server.port(), 60_000)) {
            try (RawClient owner = RawClient.session(server.port(), 2_000)) {
                owner.ok(Op.CREATE, Requests.create("/lock", null, 1));
                fillPipe(server, writer);
            }
            writer.send(Op.CREATE, Requests.create("/held", null, 0));
            server.awaitLog(LIMIT, "Log appender PIPE is blocked");
            eventually(LIMIT, () -> assertThat(exists(reader, "/lock")).isFalse());
            assertThat(exists(reader, "/held")).isFalse();
            assertThat(server.ask("mntr")).contains("zk_holds_for_audit_log\t1\n", "zk_dropped_audit_lines\t0\n");

            assertThat(audit.readLine()).contains("operation=serverStart");
            assertThat(audit.readLine()).contains("operation=create\tznode=/lock");
            assertThat(audit.readLine()).contains("operation=delete");
            assertThat(audit.readLine()).contains("OnSessionCloseOrExpire\tznode=/lock");
            assertThat(audit.readLine()).contains("operation=create\tznode=/held");
            assertThat(writer.receiveReply().err()).isZero();

            fillPipe(server, writer);
            writer.send(Op.CREATE, Requests.create("/never", null, 0));
            server.stop();
            assertThat(server.log()).contains("Stopped");
        }
    }

    /** One audit line is longer than a pipe's buffer. */
    private static void fillPipe(ServerProcess server, RawClient writer) throws IOException {
        writer.call(Op.DELETE, Requests.delete("/" + "x".repeat(100_000), -1));
        eventually(LIMIT, () -> assertThat(server.ask("mntr")).containsPattern("zk_audit_log_delay_ms\t\\d{3,}\n"));
    }

    private static boolean exists(RawClient client, String path) throws IOException {
        return client.call(Op.GET_DATA, Requests.read(path, false)).err() == 0;
    }

    private ServerProcess start(Path pipe) throws IOException {
        Path logback = Files.writeString(directory.resolve("pipe.xml"), """
                <configuration>
                  <appender name="CONSOLE" class="ch.qos.logback.core.ConsoleAppender">
                    <encoder><pattern>%p %m%n</pattern></encoder>
                  </appender>
                  <appender name="PIPE" class="ch.qos.logback.core.FileAppender">
                    <file>${pipe}</file>
                    <encoder><pattern>%m%n</pattern></encoder>
                  </appender>
                  <logger name="org.apache.zookeeper.audit" additivity="false"><appender-ref ref="PIPE"/></logger>
                  <root level="INFO"><appender-ref ref="CONSOLE"/></root>
                </configuration>
                """);
        return ServerSetup.of(Installation.underTest(), directory)
                .property("logback.configurationFile", logback.toString())
                .property("pipe", pipe.toString())
                .config("audit.enable", "true")
                .config("tickTime", "200")
                .config("maxSessionTimeout", "60000")
                .start();
    }
}
