package io.paddock.tests.tools.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.command.PaddockMain;
import io.paddock.testsupport.FileTree;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/**
 * Compares each script's {@code --help} with its parser. The script must accept every option in its help. It must reject every
 * other option, and the candidates for those come from the parser's source.
 */
@Tag("long")
class HelpTest extends WithOneServer {

    private static final String CLI = "client/cli/src/main/java/io/paddock/client/cli/";
    private static final String SERVER = "server/tools/src/main/java/io/paddock/server/";
    private static final String ENV = "bin/zkEnv.sh";
    private static final String UNRECOGNIZED = "Unrecognized option";
    private static final String OPTION = "(?<![\\w-])(--?[a-z?][a-z-]*)";

    private static final Map<String, String> ALIASES =
            Map.of("init", "zkServer-initialize.sh", "purge", "zkCleanup.sh");

    /** These scripts have no help of their own. {@link PaddockScriptTest} checks them. */
    private static final List<String> FORWARDS = List.of("zkBackup.sh", "zkDoctor.sh", "zkEnsemble.sh", "zkMember.sh");

    /** A help text need not mention itself. */
    private static final Set<String> HELP_NAMES = Set.of("h", "help", "?");

    /**
     * @param rejection a pattern that is found in the output if, and only if, the parser does not know an option
     * @param calls harmless calls with OPTION and VALUE as placeholders; an option is accepted if one call accepts it
     * @param parsers the files that parse arguments, besides the script
     */
    record Tool(String script, String rejection, List<String> calls, List<String> parsers) {
        @Override
        public String toString() {
            return script;
        }
    }

    /** The help of the toolkits is ZooKeeper's text. It omits {@code --config}, which only selects their JVM and log settings. */
    static Stream<Tool> tools() {
        return Stream.of(
                new Tool("zkServer.sh", "Usage:", List.of("OPTION VALUE version"), List.of(ENV)),
                new Tool(
                        "zkCli.sh",
                        "is unknown",
                        List.of("--help OPTION VALUE"),
                        List.of(ENV, CLI + "StartOptions.java")),
                new Tool(
                        "zkTxnLogToolkit.sh",
                        UNRECOGNIZED,
                        List.of("OPTION VALUE"),
                        List.of(SERVER + "toolkit/TxnLogToolkit.java")),
                new Tool(
                        "zkSnapShotToolkit.sh",
                        "USAGE",
                        List.of("OPTION file"),
                        List.of(SERVER + "toolkit/SnapshotToolkit.java")),
                new Tool(
                        "zkSnapshotComparer.sh",
                        UNRECOGNIZED,
                        List.of("OPTION VALUE"),
                        List.of(SERVER + "toolkit/SnapshotComparison.java")),
                new Tool(
                        "zkSnapshotRecursiveSummaryToolkit.sh",
                        "USAGE",
                        List.of("OPTION file / 1"),
                        List.of(SERVER + "toolkit/SnapshotSummary.java")));
    }

    @Test
    void everyScriptIsCovered() throws IOException {
        assertThat(FileTree.names(Installation.repository().resolve("bin")))
                .filteredOn(name -> !name.endsWith(".cmd")) // src-test/windows/check runs them.
                .containsExactlyInAnyOrderElementsOf(Stream.of(
                                tools().map(Tool::script),
                                ALIASES.values().stream(),
                                FORWARDS.stream(),
                                Stream.of("paddock", "zkEnv.sh", "zkDefaults.sh"))
                        .flatMap(names -> names)
                        .toList());
    }

    @ParameterizedTest
    @MethodSource("tools")
    void theHelpListsExactlyTheOptionsThatTheParserAccepts(Tool tool) throws IOException {
        Files.createDirectories(server.data());
        Set<String> listed = find(OPTION, help(tool.script()).replace("java -cp", ""));
        Set<String> listedNames = listed.stream().map(HelpTest::name).collect(Collectors.toSet());
        Set<String> candidates = optionsInSource(tool);
        assertThat(candidates.stream().map(HelpTest::name))
                .as("the search of the source finds the listed options")
                .containsAll(listedNames.stream()
                        .filter(name -> !HELP_NAMES.contains(name) && !name.equals("dhrvc"))
                        .toList());
        candidates.removeIf(option -> listedNames.contains(name(option)));
        candidates.addAll(listed);
        candidates.add("--bogus");

        List<String> wrong = new ArrayList<>();
        for (String option : candidates) {
            if (!HELP_NAMES.contains(name(option)) && accepts(tool, option) != listed.contains(option)) {
                wrong.add(
                        option + (listed.contains(option) ? " is listed but rejected" : " is accepted but not listed"));
            }
        }
        assertThat(wrong).isEmpty();
    }

    @Test
    void theHelpOfZkServerListsExactlyItsCommands() throws IOException {
        assertThat(words(find("\\{(.*)}", help("zkServer.sh"))))
                .isNotEmpty()
                .isEqualTo(words(find("(?m)^  (start [a-z |-]+)\\)", source("bin/zkServer.sh"))));
    }

    static Set<String> aliases() {
        return ALIASES.keySet();
    }

    @ParameterizedTest
    @MethodSource("aliases")
    void theHelpOfAnAliasListsTheOptionsOfItsSubcommand(String command) throws IOException {
        Set<String> accepted = PaddockMain.parser().getSubcommands().get(command).getCommandSpec().options().stream()
                .flatMap(option -> Stream.of(option.names()))
                .map(HelpTest::name)
                .collect(Collectors.toSet());
        String help = help(ALIASES.get(command));
        List<String> listed = find(OPTION, help).stream().map(HelpTest::name).toList();
        assertThat(accepted).containsAll(listed);
        accepted.removeAll(List.of("h", "help", "config", "s", "server", "client-configuration", "user", "auth-file"));
        assertThat(listed).containsAll(accepted);
    }

    /** {@code paddock} declares the options of these scripts for its own help and for the completion. */
    @ParameterizedTest
    @CsvSource({"shell, zkCli.sh", "log, zkTxnLogToolkit.sh"})
    void paddockOffersOnlyOptionsThatItsScriptHas(String command, String script) throws IOException {
        CommandLine parent = PaddockMain.parser().getSubcommands().get(command);
        Set<String> offered = Stream.concat(Stream.of(parent), parent.getSubcommands().values().stream())
                .flatMap(each -> each.getCommandSpec().options().stream())
                .map(option -> name(option.longestName()))
                .collect(Collectors.toSet());
        offered.removeAll(List.of("help", "config", "server", "client-configuration", "user", "auth-file"));
        assertThat(find(OPTION, help(script)).stream().map(HelpTest::name)).containsAll(offered);
    }

    /** The help must not depend on a configuration. */
    private String help(String script) throws IOException {
        Outcome help = paddock.run(Map.of("ZOOCFGDIR", "/missing"), paddock.script(script), "--help");
        String text = (help.out() + help.err()).replace(paddock.home().toString(), "");
        assertThat(text).containsIgnoringCase("usage:");
        return text;
    }

    private boolean accepts(Tool tool, String option) throws IOException {
        for (String call : tool.calls()) {
            Outcome outcome = run(tool.script(), arguments(call, option));
            if (!Pattern.compile(tool.rejection())
                    .matcher(outcome.out() + outcome.err())
                    .find()) {
                return true;
            }
        }
        return false;
    }

    private List<String> arguments(String call, String option) {
        String value = option.equals("--output") ? "json" : "3";
        List<String> words = Stream.of(call.split(" ", -1)).toList();
        if (option.equals("--config")) { // It must come first.
            return Stream.concat(
                            Stream.of(option, server.file().getParent().toString()),
                            words.stream().filter(word -> !word.matches("OPTION|VALUE")))
                    .toList();
        }
        return words.stream()
                .map(word -> word.replace("OPTION", option).replace("VALUE", value))
                .toList();
    }

    private Outcome run(String script, List<String> arguments) throws IOException {
        Map<String, String> environment =
                Map.of("ZOOCFGDIR", server.file().getParent().toString());
        return paddock.run(environment, paddock.script(script), arguments.toArray(String[]::new));
    }

    private static Set<String> optionsInSource(Tool tool) throws IOException {
        Set<String> options = new TreeSet<>();
        for (String file : Stream.concat(Stream.of("bin/" + tool.script()), tool.parsers().stream())
                .toList()) {
            String text = source(file);
            if (file.endsWith(".sh")) {
                options.addAll(find(OPTION, String.join(" ", find("(?m)^ *(-[-\\w |=*]+)\\)", text))));
                options.addAll(find("\"\\$1\" = " + OPTION, text));
            } else {
                options.addAll(find("\"" + OPTION + "[\"=]", text));
                find("add\\w*Option\\(\"(\\w+)\"", text).forEach(name -> options.add("-" + name));
                find("add\\w*Option\\([^,]+, \"([\\w-]+)\"", text).forEach(name -> options.add("--" + name));
            }
        }
        return options;
    }

    private static String source(String file) throws IOException {
        return Files.readString(Installation.repository().resolve(file));
    }

    private static String name(String option) {
        return option.replaceFirst("^-+", "");
    }

    private static Set<String> words(Set<String> texts) {
        return find("([a-z][a-z-]*)", String.join(" ", texts).toLowerCase(Locale.ROOT));
    }

    /** Returns the first group of each match. */
    private static Set<String> find(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
