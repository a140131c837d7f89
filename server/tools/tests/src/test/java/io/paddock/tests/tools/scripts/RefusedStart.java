package io.paddock.tests.tools.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Demands a blocker from {@code zkDoctor.sh} for every start that fails in any test of the scripts. So a test of a new refusal fails until the doctor
 * knows that refusal. {@code ServerProcess.startAndAwaitExit} does the same for servers without a script.
 */
final class RefusedStart {

    private static final Pattern CONFIG = Pattern.compile("Using config: ([^\"\n]+)");

    private RefusedStart() {}

    static void demandBlocker(Installed paddock, Map<String, String> variables, List<String> arguments, Outcome start)
            throws IOException {
        String output = start.out() + start.err();
        if (start.exitCode() == 0
                || arguments.stream().noneMatch(argument -> argument.matches("start|start-foreground|restart"))
                || output.contains("already running as process")
                || output.contains("exited with exit code 0")
                || output.contains("binding to port")) {
            return;
        }
        // The doctor needs its jars, and a configuration that somebody has chosen.
        if (!Files.isDirectory(paddock.home().resolve("lib")) || output.contains("built-in defaults")) {
            return;
        }
        String directory = arguments.get(0).equals("--config")
                ? arguments.get(1)
                : variables.getOrDefault("ZOOCFGDIR", paddock.home() + "/conf");
        Matcher config = CONFIG.matcher(output);
        String file = config.find() ? config.group(1) : directory + "/zoo.cfg";
        Outcome doctor = paddock.base().resolve(directory).toFile().isDirectory()
                ? paddock.run(variables, paddock.script("zkDoctor.sh"), "--source-env", "--config", directory, file)
                : paddock.run(variables, paddock.script("zkDoctor.sh"), file);
        // With an old Java, or a test's stand-in for Java, the doctor cannot run either, and says why.
        boolean oldJava = output.contains("needs Java 25")
                || (variables.containsKey("JAVA_HOME") && doctor.err().contains("the check did not finish"));
        assertThat(doctor.out() + doctor.err())
                .as("zkDoctor.sh on the installation whose start failed with:%n%s", output)
                .contains(oldJava ? "needs Java 25" : "\nBLOCKER [");
        assertThat(doctor.exitCode()).isEqualTo(2);
    }
}
