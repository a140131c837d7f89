package io.paddock.cluster.versions;

import static io.paddock.cluster.versions.Versions.LIMIT;
import static io.paddock.testsupport.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.FileTree;
import io.paddock.testsupport.FourLetterWord;
import io.paddock.testsupport.FreePorts;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.Outcome;
import io.paddock.testsupport.Program;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.TestEnsemble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;

/** Runs the commands of docs/start/trial.md. Owned by the test, which closes it. */
final class Trial implements AutoCloseable {

    private static final Path BIN = Installation.repository().resolve("server/target/paddock/bin");

    private final Path parent;
    private final Path directory;
    private final int port = FreePorts.consecutive(4);

    /** Null until the first start. */
    private Process server;

    Trial(Path parent) {
        this.parent = parent;
        this.directory = parent.resolve("paddock-trial");
    }

    int port() {
        return port;
    }

    int tlsPort() {
        return port + 1;
    }

    String address() {
        return "127.0.0.1:" + port;
    }

    /** Takes the settings of server 1. */
    Outcome init(TestEnsemble ensemble, String servers, Object... options) throws IOException {
        Path config = ensemble.directoryOf(1).resolve("zoo.cfg");
        return paddock("init", config, commandLine(ensemble.server(1)), "--server", servers, "--port", port, options);
    }

    private Path commandLine(ServerProcess member) throws IOException {
        Path proc = Path.of("/proc/" + member.pid() + "/cmdline");
        return Files.exists(proc)
                ? proc
                : Files.writeString(
                        parent.resolve("cmdline"),
                        Program.of("ps", "-ww", "-o", "args=", "-p", member.pid())
                                .succeed());
    }

    void edit(UnaryOperator<String> change) throws IOException {
        Path config = directory.resolve("zoo.cfg");
        Files.writeString(config, change.apply(Files.readString(config)));
    }

    /** Does not wait until the observer serves. */
    void begin() throws IOException {
        server = Program.of(BIN.resolve("zkServer.sh"), "--config", directory, "start-foreground")
                .env("JAVA_HOME", Program.JAVA_HOME)
                .env("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -ea")
                .builder()
                .redirectErrorStream(true)
                .redirectOutput(parent.resolve("observer.out").toFile())
                .start();
    }

    void start() throws IOException {
        begin();
        awaitServing();
    }

    void awaitServing() {
        eventually(
                LIMIT,
                () -> assertThat(FourLetterWord.ask(port, "srvr")).as(log()).contains("Mode: observer"));
    }

    /** Waits until a transaction arrives that is newer than the snapshot and the present state. */
    void awaitTransactions() throws IOException {
        long zxid = FourLetterWord.zxid(port);
        eventually(LIMIT, () -> assertThat(FourLetterWord.zxid(port)).isGreaterThan(zxid + 20));
    }

    String log() throws IOException {
        return Files.readString(parent.resolve("observer.out"));
    }

    /** Repeats the report until it has this exit code, because a busy machine can make the observer lag. */
    String report(int exitCode, Object... options) {
        return eventually(LIMIT, () -> paddock("report", options).expectExit(exitCode));
    }

    private Outcome paddock(Object... arguments) throws IOException {
        Program program = Program.of(BIN.resolve("paddock"), "trial", arguments)
                .env("JAVA_HOME", Program.JAVA_HOME)
                .env("CLIENT_JVMFLAGS", "-XX:TieredStopAtLevel=1");
        program.builder().directory(parent.toFile());
        return program.runMerged();
    }

    void stop() {
        if (server != null) {
            server.destroy();
            server.onExit().join();
        }
    }

    void end() throws IOException {
        stop();
        FileTree.delete(directory);
    }

    @Override
    public void close() {
        if (server != null) {
            server.destroyForcibly().onExit().join();
        }
    }
}
