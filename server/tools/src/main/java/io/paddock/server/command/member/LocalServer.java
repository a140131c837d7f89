package io.paddock.server.command.member;

import io.paddock.client.ConnectString.Server;
import io.paddock.client.FourLetterWord;
import io.paddock.client.cli.ensemble.MemberSteps;
import io.paddock.server.command.local.ServerProcess;
import io.paddock.server.command.servers.LocalConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * The server of this machine. Its configuration is read again for each question, because the commands rewrite it.
 *
 * @param bin the directory of the scripts
 * @param config may not exist yet
 * @param defaultData the data directory of the built-in defaults
 * @param hadProcess {@code zkServer.sh} had started a server that was still running when this command began
 */
record LocalServer(Path bin, Path config, Path defaultData, boolean hadProcess) {

    MemberSteps.Local clientPort() throws IOException {
        LocalConfig local = LocalConfig.read(config);
        return new MemberSteps.Local(
                local.clientAddress().toString(), local.values().isSecure());
    }

    String id() throws IOException {
        return LocalConfig.read(config).values().myid();
    }

    /** A service manager, or {@code start-foreground}, leaves no PID file. */
    boolean isRunByOthers() throws IOException {
        LocalConfig local = LocalConfig.read(config);
        Server address = local.clientAddress();
        try {
            return !hadProcess
                    && !(local.values().isSecure()
                                    ? FourLetterWord.askOverTls(address.host(), address.port(), "srvr")
                                    : FourLetterWord.ask(address.host(), address.port(), "srvr"))
                            .isEmpty();
        } catch (IOException noServer) {
            return false;
        }
    }

    /** Returns -1 if there is no PID file. */
    long pid() throws IOException {
        String chosen = System.getenv().getOrDefault("PADDOCK_PID_FILE", "");
        Path file = chosen.isEmpty()
                ? Path.of(LocalConfig.read(config).values().pidDirectory(), "zookeeper_server.pid")
                : Path.of(chosen);
        String text = Files.isRegularFile(file) ? Files.readString(file).strip() : "";
        return text.matches("[0-9]{1,18}") ? Long.parseLong(text) : -1;
    }

    /** Runs {@code zkServer.sh}, and returns its exit code. */
    int run(String action, Map<String, String> variables) throws IOException {
        return await(variables, bin.resolve("zkServer.sh").toString(), action, config.toString());
    }

    /** Stops the server, even if the user presses Ctrl-C again. */
    boolean stopDespiteSignals() throws IOException {
        return bash("trap '' INT TERM HUP; exec \"$0/zkServer.sh\" stop \"$1\"") == 0;
    }

    /** From then on the installation refuses to run with the built-in defaults. */
    void recordConfiguration() throws IOException {
        bash("ZOOKEEPER_PREFIX=$0/..; . \"$0/zkDefaults.sh\"; record_config \"$1\"");
    }

    private int bash(String commands) throws IOException {
        return await(Map.of(), "bash", "-c", commands, bin.toString(), config.toString());
    }

    /** An interrupt does not end the wait: a rollback needs the PID file that a start writes. */
    private static int await(Map<String, String> variables, String... command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
        ServerProcess.restoreEnvironment(builder.environment());
        builder.environment().putAll(variables);
        return builder.start().onExit().join().exitValue();
    }
}
