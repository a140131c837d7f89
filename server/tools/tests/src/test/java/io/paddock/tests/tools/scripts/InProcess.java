package io.paddock.tests.tools.scripts;

import io.paddock.server.command.PaddockMain;
import io.paddock.server.command.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/** Runs the subcommand behind an alias script in the test's process, with the variables that {@code bin/paddock} sets. */
final class InProcess {

    private InProcess() {}

    static Outcome run(String command, Path config, String... arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Map<String, String> environment = Map.of(
                "PADDOCK_ALIAS",
                "alias.sh",
                "PADDOCK_CONFIG",
                config.toString(),
                "PADDOCK_CONFIG_FILE",
                config.toString());
        try {
            int code = PaddockMain.run(
                    new Terminal(out, err, environment),
                    Stream.concat(Stream.of(command), Stream.of(arguments)).toArray(String[]::new));
            return new Outcome(code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
