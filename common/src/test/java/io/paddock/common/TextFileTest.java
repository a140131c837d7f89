package io.paddock.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.StringReader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TextFileTest {

    /** Whoever writes into a pipe may wait for a prompt first. */
    @Test
    void creatingAReaderDoesNotReadTheStream() throws IOException {
        PipedOutputStream out = new PipedOutputStream();
        BufferedReader lines = new BufferedReader(TextFile.reader(new PipedInputStream(out), StandardCharsets.UTF_8));
        assertThat(lines.ready()).isFalse();
        out.write("\ufeffls /\n".getBytes(StandardCharsets.UTF_8));
        assertThat(lines.readLine()).isEqualTo("ls /");
    }

    @TempDir
    Path directory;

    @ParameterizedTest(name = "{0}, byte order mark: {1}")
    @CsvSource({"UTF-8, false", "UTF-8, true", "UTF-16LE, true", "UTF-16BE, true"})
    void everyEncodingOfAFileGivesTheSameText(Charset charset, boolean marked) throws IOException {
        for (String text : new String[] {"tickTime=7\n# \u00e4\u20ac\n", "\n1", "7", ""}) {
            Path file = Files.write(directory.resolve("file"), ((marked ? "\ufeff" : "") + text).getBytes(charset));
            assertThat(TextFile.read(file, StandardCharsets.UTF_8)).isEqualTo(text);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE"})
    void utf16WithoutAByteOrderMarkIsRefused(Charset charset) throws IOException {
        for (String text : new String[] {"tickTime=7\n", "\n1", "\r\n1", "7"}) {
            Path file = Files.writeString(directory.resolve("file"), text, charset);
            assertThatThrownBy(() -> TextFile.read(file, StandardCharsets.ISO_8859_1))
                    .hasMessageContainingAll(file.toString(), "UTF-16 without a byte order mark");
            try (BufferedReader lines =
                    new BufferedReader(TextFile.reader(Files.newInputStream(file), StandardCharsets.UTF_8))) {
                assertThatThrownBy(lines::readLine).hasMessageContaining("UTF-16 without a byte order mark");
            }
        }
    }

    @Test
    void aPropertiesFileWithoutAMarkKeepsEveryByte() throws IOException {
        String text = "# \0\nname=\u00c3\u00a4\u00ff\n\0\0";
        Path file = Files.writeString(directory.resolve("file"), text, StandardCharsets.ISO_8859_1);
        assertThat(TextFile.read(file, StandardCharsets.ISO_8859_1)).isEqualTo(text);
    }

    @Test
    void aPropertiesFileHoldsEveryCharacter() throws IOException {
        String name = "/home/\u7528\u00fc/a\\b";
        String text = "# \u00fc\u7528\ndataDir=" + TextFile.propertyValue(name);
        String written = TextFile.forProperties(text);
        assertThat(written).isEqualTo("# \u00fc\\u7528\ndataDir=/home/\\u7528\\u00fc/a\\\\b");
        Properties read = new Properties();
        read.load(new StringReader(written));
        assertThat(read).containsEntry("dataDir", name);
    }

    @Test
    void aByteOrderMarkDoesNotChangeHowTheRestIsDecoded() throws IOException {
        Path file =
                Files.write(directory.resolve("file"), new byte[] {(byte) 0xef, (byte) 0xbb, (byte) 0xbf, (byte) 0xe4});
        assertThat(TextFile.read(file, StandardCharsets.ISO_8859_1)).isEqualTo("\u00e4");
        assertThatThrownBy(() -> TextFile.read(file, StandardCharsets.UTF_8))
                .hasMessage("it is not encoded in UTF-8; save it in that encoding");
    }

    /** The other end may wait for an answer before it writes more. */
    @ParameterizedTest
    @ValueSource(strings = {"\n", "l\n", "ls\n"})
    void encodingDetectionOnAPipeNeedsNoMoreThanOneLine(String line) throws IOException {
        try (PipedOutputStream out = new PipedOutputStream();
                BufferedInputStream in = new BufferedInputStream(new PipedInputStream(out))) {
            out.write(line.getBytes(StandardCharsets.UTF_8));
            assertThat(TextFile.begin(in, StandardCharsets.UTF_8)).isEqualTo(StandardCharsets.UTF_8);
            assertThat(new String(in.readNBytes(line.length()), StandardCharsets.UTF_8))
                    .isEqualTo(line);
        }
    }
}
