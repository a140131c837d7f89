package io.paddock.server.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.paddock.server.command.terminal.Table;
import io.paddock.server.command.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** What all subcommands share: help, usage errors and output. */
class PaddockMainTest {

    private static final String HOSTILE = "a\033[2J\n\t\u009b\u202e\u007f\ud800\"é𝄞";

    static Stream<String> commands() {
        return below(PaddockMain.parser());
    }

    private static Stream<String> below(CommandLine command) {
        return Stream.concat(
                Stream.of(command.getCommandSpec().qualifiedName()),
                command.getSubcommands().values().stream().flatMap(PaddockMainTest::below));
    }

    @ParameterizedTest
    @MethodSource("commands")
    void everyHelpFitsOneScreen(String command) throws Exception {
        Run help = Run.of(Stream.of((command + " --help").split(" ")).skip(1).toArray());
        assertThat(help.exitCode()).isZero();
        assertThat(help.out()).contains("Usage: " + command);
        assertThat(help.out().lines()).hasSizeLessThanOrEqualTo(24).allMatch(line -> line.length() <= 100);
        assertThat(Run.of((Object[]) command.replace("paddock", "help").split(" ")))
                .isEqualTo(help);
    }

    @ParameterizedTest
    @CsvSource({"purge, 2", "purge 3, 2", "purge -n 3 -s zk2, 2", "init --server zk2, 2", "purge -n 2, 1", "init x, 1"})
    void aWrongPurgeOrInitKeepsItsExitCode(String call, int code) throws Exception {
        assertThat(Run.of((Object[]) call.split(" ")).exitCode()).isEqualTo(code);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "stopp",
                "top",
                "purg",
                "ini",
                "info",
                "restor",
                "drian",
                "shedd",
                "backup restor",
                "member leav",
                "init --fo",
                "purge --keep"
            })
    void aTypoSuggestsNothingDestructive(String call) throws Exception {
        assertThat(Run.of((Object[]) call.split(" ")).err())
                .startsWith("Error: Unknown")
                .doesNotContainPattern("mean (stop|purge|init|rest|recover|drain|shed|transfer|leave|--force|--keep)");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            statsu                                   | Unknown command statsu. Did you mean status?
            stauts                                   | Did you mean status?
            stat                                     | Did you mean status?
            strat                                    | Did you mean start?
            status --jsno                            | Did you mean --json?
            status -s 127.0.0.1:1 --timeout 0        | from 1 to 120 seconds
            help statsu                              | Unknown command statsu. Did you mean status?
            status --password=secret                 | Unknown option --password.
            status --password secret                 | Unknown option --password.
            status -s http://super:secret@127.0.0.1  | without credentials
            status -s 127.0.0.1:0                    | the port 0 is not a number from 1 to 65535
            status -s 127.0.0.1:1/app                | takes no chroot
            status -s 127.0.0.1:1 --interval 0       | at least 1 second
            status -s 127.0.0.1:1 --user super:secret| takes only the name
            inspect a b --log-dir c                  | one --log-dir for each directory
            """)
    void aWrongCallIsExplainedAndRepeatsNoPassword(String call, String message) throws Exception {
        Run run = Run.of((Object[]) call.split(" "));
        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.out()).isEmpty();
        assertThat(run.err()).contains(message, " --help.").doesNotContain("secret");
    }

    @Test
    void aCallBuildsOnlyTheSubcommandThatItNames() {
        assertThat(PaddockMain.parserFor(List.of("status", "--json")).getSubcommands())
                .containsOnlyKeys("status");
        assertThat(PaddockMain.parserFor(List.of("--help", "status")).getSubcommands())
                .containsKeys("status", "shell");
    }

    @Test
    void twoSwappedLettersNeverSuggestAnotherCommand() {
        CommandLine parser = PaddockMain.parser();
        for (String name : parser.getSubcommands().keySet()) {
            for (int i = 1; i < name.length(); i++) {
                String typo = name.substring(0, i - 1) + name.charAt(i) + name.charAt(i - 1) + name.substring(i + 1);
                // The two names that differ by a final s are equally close to some typos.
                assertThat(Help.suggestion(typo, parser))
                        .as(typo)
                        .isIn(null, name, name.replace("sessions", "session"));
            }
        }
    }

    @Test
    void textStaysTextInLinesTablesErrorsAndJson() throws IOException {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        Terminal terminal = new Terminal(all, all, Map.of());
        terminal.json(Map.of("path", HOSTILE));
        terminal.println(HOSTILE);
        Table table = new Table("NAME");
        table.add(HOSTILE);
        table.print(terminal);
        terminal.warn(HOSTILE);
        terminal.error(HOSTILE);
        String text = all.toString(StandardCharsets.UTF_8);
        assertThat(text).hasLineCount(6).matches("[ -~é𝄞\n]*").contains("a\\u001b[2J\\u000a");
        assertThat(new ObjectMapper().readTree(text).get("path").asText()).isEqualTo(HOSTILE);
    }

    @ParameterizedTest
    @CsvSource({"Broken pipe, 0", "No space left on device, 1"})
    void aClosedPipeIsNoFailureButAFullDiskIs(String failure, int exitCode) throws Exception {
        OutputStream failing = new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                throw new IOException(failure);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                throw new IOException(failure);
            }
        };
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        assertThat(PaddockMain.run(new Terminal(failing, err, Map.of()), "completion"))
                .isEqualTo(exitCode);
        assertThat(err.toString(StandardCharsets.UTF_8).contains(failure)).isEqualTo(exitCode != 0);
    }
}
