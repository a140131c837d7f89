package io.paddock.cluster.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.Installation;
import io.paddock.testsupport.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs the programs that the soak needs beside the servers. Each must succeed in time, and leaves its output in a file. */
final class Programs {

    private static final String JAVA_HOME = System.getProperty("java.home");

    private Programs() {}

    static void jcmd(ServerProcess server, String command, Path output) throws IOException, InterruptedException {
        run(List.of(JAVA_HOME + "/bin/jcmd", Long.toString(server.pid()), command), output);
    }

    /** Runs {@code zkBackup.sh} with the {@code zoo.cfg} in the server's directory. */
    static void backup(Path serverDirectory, String... arguments) throws IOException, InterruptedException {
        Path script = Installation.repository().resolve("server/target/paddock/bin/zkBackup.sh");
        List<String> command = new ArrayList<>(List.of(script.toString(), "--config", serverDirectory.toString()));
        command.addAll(List.of(arguments));
        run(command, serverDirectory.resolve("backup.out"));
    }

    private static void run(List<String> command, Path output) throws IOException, InterruptedException {
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
        builder.environment().put("JAVA_HOME", JAVA_HOME);
        builder.environment().put("JVMFLAGS", "-XX:TieredStopAtLevel=1");
        builder.environment().put("ZOO_LOG_DIR", output.getParent().toString());
        Process process = builder.start();
        try {
            assertThat(process.waitFor(EnsembleSoak.LIMIT.toSeconds(), TimeUnit.SECONDS))
                    .as("%s has exited", command)
                    .isTrue();
            assertThat(process.exitValue())
                    .as("the exit code of %s, which printed:%n%s", command, Files.readString(output))
                    .isZero();
        } finally {
            process.destroyForcibly();
        }
    }
}
