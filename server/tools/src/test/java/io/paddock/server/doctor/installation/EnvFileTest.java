package io.paddock.server.doctor.installation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EnvFileTest {

    /** A tilde in the table stands for a line break. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            X=a # comment                              | a           | []
            export X="a $HOME ${HOME}b"                | a /h /hb    | []
            X='$HOME'\\ "\\$\\n"                       | $HOME $\\n  | []
            A=1; X=$A~X+=2~export X                    | 12          | []
            E=~X=${E:-a}${E-b}${U-c}                   | ac          | []
            X="a \\~b"                                 | a b         | []
            X="a$(echo "$(id)")b`id`${HOME%/}c"        | abc         | [1]
            X=a~if true; then~  X=b~fi~X=${X}c         | ac          | [2, 3, 4]
            X=a~[ -f f ] && X=b~. other                | a           | [2, 3]
            X=a~f() {~X=b~}~X+=c                       | ac          | [2, 3, 4]
            X="a                                       | a           | [1]
            """)
    void assignmentsAreEvaluatedAndOtherLinesReported(String text, String value, String skippedLines) {
        Map<String, String> variables = new HashMap<>(Map.of("HOME", "/h"));
        assertThat(EnvFile.apply(text.replace('~', '\n'), variables)).hasToString(skippedLines);
        assertThat(variables).containsEntry("X", value);
    }

    @Test
    void aVariableThatDoublesOnEachLineStaysBounded() {
        Map<String, String> variables = new HashMap<>();
        assertThat(EnvFile.apply("X=a\n" + "X=$X$X\n".repeat(100), variables)).contains(101);
        assertThat(variables.get("X")).hasSize(128 << 10);
    }

    @Test
    void randomTextIsReadToItsEnd() {
        String[] pieces = {
            "X", "=", "+=", "$", "{", "}", "(", ")", "\"", "'", "`", "\\", "\n", " ", ";", "#", ":-", "if", "fi",
            "export", "\0"
        };
        Random random = new Random(1);
        for (int i = 0; i < 20_000; i++) {
            String text = random.ints(random.nextInt(30), 0, pieces.length)
                    .mapToObj(piece -> pieces[piece])
                    .collect(Collectors.joining());
            assertThat(EnvFile.apply(text, new HashMap<>()))
                    .as(text)
                    .allMatch(line -> line >= 1 && line <= text.lines().count() + 1);
        }
    }
}
