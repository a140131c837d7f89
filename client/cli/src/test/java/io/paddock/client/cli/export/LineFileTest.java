package io.paddock.client.cli.export;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.common.Acl;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LineFileTest {

    private static final String EXPORT = new ExportHeader("/a", "").line()
            + new ExportedNode(
                            "/b", "say \"\u00e4\",\r\n\tor not".getBytes(StandardCharsets.UTF_8), Acl.OPEN, null, false)
                    .line();

    @TempDir
    Path directory;

    @ParameterizedTest(name = "{0}, line ends {1}, mark: {2}, by a spreadsheet: {3}")
    @CsvSource({
        "UTF-8,    LF,   false, false",
        "UTF-8,    CRLF, true,  false",
        "UTF-8,    CR,   false, false",
        "UTF-8,    CRLF, true,  true",
        "UTF-16LE, CRLF, true,  true",
        "UTF-16BE, LF,   true,  false"
    })
    void anExportThatWasSavedAgainHasTheSameLines(Charset charset, String end, boolean marked, boolean cells)
            throws IOException {
        String text =
                cells ? EXPORT.lines().map(LineFileTest::cell).reduce("", (all, line) -> all + line + "\n") : EXPORT;
        String ends = (text + "\n").replace("\n", end.replace("CR", "\r").replace("LF", "\n"));
        Path file = Files.write(directory.resolve("export"), ((marked ? "\ufeff" : "") + ends).getBytes(charset));
        assertThat(lines(file)).isEqualTo(EXPORT.lines().toList());
    }

    private static String cell(String line) {
        return '"' + line.replace("\"", "\"\"") + '"';
    }

    @Test
    void dataInAnotherEncodingIsRefusedRatherThanChanged() throws IOException {
        Path file = Files.write(directory.resolve("export"), EXPORT.getBytes(StandardCharsets.ISO_8859_1));
        assertThatThrownBy(() -> lines(file)).hasMessage("it is not encoded in UTF-8; save it in that encoding");
    }

    private static List<String> lines(Path file) throws IOException {
        try (LineFile in = LineFile.open(file)) {
            List<String> lines = new ArrayList<>();
            for (String line = in.next(); line != null; line = in.next()) {
                lines.add(line);
            }
            return lines;
        }
    }
}
