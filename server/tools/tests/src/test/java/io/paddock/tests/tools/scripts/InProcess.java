package io.paddock.tests.tools.scripts;

import io.paddock.server.command.PaddockMain;
import io.paddock.server.command.terminal.Terminal;
import io.paddock.testsupport.Outcome;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/** Runs {@code paddock} in the test's process. */
public final class InProcess {

    private InProcess() {}

    public static Outcome paddock(Map<String, String> environment, String... arguments) throws InterruptedException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int code = PaddockMain.run(new Terminal(out, err, environment), arguments);
        return new Outcome(code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    /** Like {@link #paddock}, with standard error merged into standard output. */
    public static Outcome merged(Map<String, String> environment, String... arguments) throws InterruptedException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        int code = PaddockMain.run(new Terminal(out, out, environment), arguments);
        return new Outcome(code, out.toString(StandardCharsets.UTF_8), "");
    }

    /** Runs a subcommand as its script does, with the variables that {@code bin/paddock} sets. */
    static Outcome run(String command, Path config, String... arguments) {
        String file = config.toString();
        String alias = command.matches("init|purge") ? "alias.sh" : "";
        try {
            return paddock(
                    Map.of("PADDOCK_ALIAS", alias, "PADDOCK_CONFIG", file, "PADDOCK_CONFIG_FILE", file),
                    Stream.concat(Stream.of(command), Stream.of(arguments)).toArray(String[]::new));
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
