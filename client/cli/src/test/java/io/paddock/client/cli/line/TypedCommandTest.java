package io.paddock.client.cli.line;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TypedCommandTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "set /a {\"k\":\"v\"}",
                "set /a it's",
                "set\t/a  '' ",
                "set '/a b' '{\"k\": \"\\\"\"}'",
                "set /a \"C:\\temp\\\" -s",
                "set \"/a\\\\\" \"\\\\host\\share\"",
                "set /a #1"
            })
    void aWellFormedLineHasTheSameArgumentsAtThePromptAsInAScript(String line) {
        assertThat(TypedCommand.last(line).isWellFormed()).isTrue();
        assertThat(TypedCommand.last(line).values()).isEqualTo(Words.of(line));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "set /a \"{\"k\":1}\"",
                "set /a 'it's'",
                "delete '/it's'",
                "delete '/a/'b''",
                "set /a \"k\":1",
                "set \"/a\"\"b\""
            })
    void textAfterAClosingQuoteIsAnError(String line) {
        assertThat(TypedCommand.last(line).isWellFormed()).isFalse();
        assertThat(TypedCommand.last(line).isOpen()).isFalse();
    }

    @Test
    void onlyALineBreakOutsideQuotesEndsACommand() {
        assertThat(TypedCommand.split("# a 'note\r\nset /a '1\r\n# 2'\rset /b \"C:\\\"\nset /c \"x\""))
                .extracting(TypedCommand::values)
                .containsExactly(
                        List.of(),
                        List.of("set", "/a", "1\n# 2"),
                        List.of("set", "/b", "C:\\"),
                        List.of("set", "/c", "x"));
    }

    @Test
    void everyValueSurvivesQuoting() {
        Random random = new Random(1);
        for (int round = 0; round < 20_000; round++) {
            String value = text(random, "a/ \t\"'\\#");
            TypedCommand command = TypedCommand.last("set " + TypedWord.quote(value) + " x");
            assertThat(command.values()).containsExactly("set", value, "x");
            assertThat(command.isWellFormed()).as(value).isTrue();
        }
    }

    @Test
    void randomInputLosesNoTextAndEachCommandMeansTheSameOnItsOwn() {
        Random random = new Random(2);
        for (int round = 0; round < 50_000; round++) {
            String input = text(random, "ab/ \n\"\"'\\");
            StringBuilder kept = new StringBuilder();
            for (TypedCommand command : TypedCommand.split(input)) {
                assertThat(TypedCommand.split(command.text())).containsExactly(command);
                command.values().forEach(kept::append);
            }
            assertThat(kept.toString().replaceAll("[^ab/]", "")).isEqualTo(input.replaceAll("[^ab/]", ""));
        }
    }

    private static String text(Random random, String alphabet) {
        StringBuilder text = new StringBuilder();
        random.ints(random.nextInt(14), 0, alphabet.length()).forEach(index -> text.append(alphabet.charAt(index)));
        return text.toString();
    }
}
