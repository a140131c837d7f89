package io.paddock.tests.tools.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.FileTree;
import io.paddock.testsupport.Installation;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the file of compiler commands, and how {@code zkServer.sh} passes it to the JVM. */
@Tag("long")
class CompilerCommandsTest extends WithOneServer {
    private static final String FILE = "lib/compiler-commands.txt";

    @Override
    protected Installed newInstallation() throws IOException {
        return Installed.copyBelow(folder);
    }

    /** The JVM silently ignores a command for a method that does not exist. */
    @Test
    void everyCommandNamesAMethod() throws IOException {
        List<String> commands = Files.readAllLines(paddock.home().resolve(FILE)).stream()
                .filter(line -> !line.isEmpty() && !line.startsWith("#") && !line.equals("quiet"))
                .toList();

        assertThat(commands).isNotEmpty().allSatisfy(command -> {
            assertThat(command).matches("dontinline [\\w/]+(\\$\\*)?\\.[\\w*]+");
            String[] words = command.split("[ .]", -1);
            Class<?> named = Class.forName(
                    words[1].replace("$*", "").replace('/', '.'),
                    false,
                    getClass().getClassLoader());
            Stream<Class<?>> classes =
                    words[1].endsWith("$*") ? Stream.of(named.getDeclaredClasses()) : Stream.of(named);
            assertThat(classes.flatMap(each -> Stream.of(each.getDeclaredMethods()))
                            .map(Method::getName))
                    .anyMatch(name -> name.matches(words[2].replace("*", ".*")));
        });
    }

    @Test
    void theJvmReadsTheFileAndPrintsNothingAboutIt() throws IOException {
        String output = outputOfAStart();

        assertThat(output)
                .containsOnlyOnce("CompileCommand")
                .contains(paddock.home().resolve(FILE).toString());
    }

    /** A package of another maker may have only the jars. */
    @Test
    void theServerStartsWithoutTheFile() throws IOException {
        Files.delete(paddock.home().resolve(FILE));

        assertThat(outputOfAStart()).doesNotContain("CompileCommand");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ' ',
            value = {
                "SERVER_JVMFLAGS -XX:CompileCommandFile=/dev/null",
                "JVMFLAGS -XX:CompileCommand=inline,*.apply",
                "JAVA_TOOL_OPTIONS -XX:CompileCommandFile=mine",
                "JAVA_TOOL_OPTIONS -XX:VMOptionsFile=mine",
                "JDK_JAVA_OPTIONS @mine",
                "_JAVA_OPTIONS -XX:Flags=mine"
            })
    void theOperatorsCommandsReplaceTheFile(String variable, String flag) throws IOException {
        assertThat(paddock.zkServer(
                                Map.of(variable, flag),
                                "print-cmd",
                                server.file().toString())
                        .out())
                .contains(Installation.SERVER_CLASS)
                .doesNotContain(FILE);
    }

    @Test
    void anUnrelatedCommandKeepsTheFile() throws IOException {
        Map<String, String> environment = Map.of("JVMFLAGS", "-XX:CompileCommand=exclude,*.apply");

        assertThat(paddock.zkServer(environment, "print-cmd", server.file().toString())
                        .out())
                .contains(FILE);
    }

    private String outputOfAStart() throws IOException {
        Path logs = folder.resolve("output");
        Map<String, String> environment =
                Map.of("ZOO_LOG_DIR", logs.toString(), "SERVER_JVMFLAGS", "-XX:+PrintCommandLineFlags");
        assertThat(paddock.zkServer(environment, "start", server.file().toString())
                        .out())
                .contains("STARTED");
        assertThat(paddock.zkServer("stop", server.file().toString()).out()).contains("STOPPED");
        return Files.readString(FileTree.list(logs, "*.out").get(0));
    }
}
