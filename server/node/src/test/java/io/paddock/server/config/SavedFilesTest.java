package io.paddock.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.config.parse.Problem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** {@code zoo.cfg}, the member file and {@code myid} as editors save them. */
class SavedFilesTest {

    /** One way in which an editor saves a text. */
    enum Form {
        CLEAN(text -> text),
        BYTE_ORDER_MARK(text -> "\u00ef\u00bb\u00bf" + text),
        WINDOWS(text -> text.replace("\n", "\r\n")),
        NOTEPAD(text -> "\u00ef\u00bb\u00bf" + text.replace("\n", "\r\n")),
        OLD_MAC(text -> text.replace('\n', '\r')),
        UTF_16_LE(text -> encoded("\ufeff" + text, false)),
        UTF_16_BE(text -> encoded("\ufeff" + text, true)),
        BLANKS_AT_THE_END(text -> text.replace("\n", " \t \n")),
        NO_LAST_LINE_END(String::stripTrailing);

        @SuppressWarnings("ImmutableEnumChecker") // Each of them is a function without state.
        private final UnaryOperator<String> saved;

        Form(UnaryOperator<String> saved) {
            this.saved = saved;
        }

        /** Bytes as characters. */
        private static String encoded(String text, boolean bigEndian) {
            return new String(
                    text.getBytes(bigEndian ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE),
                    StandardCharsets.ISO_8859_1);
        }

        Path write(Path file, String text) throws IOException {
            return Files.writeString(file, saved.apply(text), StandardCharsets.ISO_8859_1);
        }
    }

    @TempDir
    Path directory;

    @ParameterizedTest
    @EnumSource
    void everyEncodingAndLineEndingGivesTheSameConfiguration(Form form) throws IOException {
        form.write(directory.resolve("myid"), "2\n");
        Path members = form.write(
                directory.resolve("members"), "server.1=a:1:2\nserver.2=b:1:2;127.0.0.1:2185\nserver.3=c:1:2\n");
        Path file = form.write(
                directory.resolve("zoo.cfg"),
                "tickTime=1234\ndataDir=" + directory + "\ninitLimit=5\nsyncLimit=6\ndynamicConfigFile=" + members
                        + "\n");
        ConfigResult result = ServerConfigReader.read(file, new Properties());
        assertThat(result.problems()).isEmpty();
        ServerConfig config = ((ConfigResult.Accepted) result).config();
        assertThat(config.sessions().tickMs()).isEqualTo(1234);
        assertThat(config.storage().dataDir()).isEqualTo(directory);
        assertThat(config.serverId()).isEqualTo(2);
        assertThat(config.ensemble().ensemble().voters()).hasSize(3);
        assertThat(config.listen().clientAddress().getPort()).isEqualTo(2185);
    }

    @ParameterizedTest
    @CsvSource({"zoo.cfg", "members", "myid"})
    void utf16WithoutAByteOrderMarkIsRefused(String name) throws IOException {
        Files.writeString(directory.resolve("myid"), "2\n");
        Path members = Files.writeString(
                directory.resolve("members"), "server.1=a:1:2\nserver.2=b:1:2;2185\nserver.3=c:1:2\n");
        Path file = Files.writeString(
                directory.resolve("zoo.cfg"),
                "dataDir=" + directory + "\ninitLimit=5\nsyncLimit=6\ndynamicConfigFile=" + members + "\n");
        Path unmarked = directory.resolve(name);
        Files.writeString(unmarked, Files.readString(unmarked), StandardCharsets.UTF_16LE);
        ConfigResult result = ServerConfigReader.read(file, new Properties());
        assertThat(result).isNotInstanceOf(ConfigResult.Accepted.class);
        assertThat(result.problems())
                .extracting(Problem::sentence)
                .anySatisfy(
                        found -> assertThat(found).contains(unmarked.toString(), "UTF-16 without a byte order mark"));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            dataDir=C:\\zk\\data       | zoo.cfg:1: A single backslash is dropped here (dataDir=C:zkdata; expected / or \\\\ in a path)
            dataDir=C:\\temp           | zoo.cfg:1: This path contains a control character
            dataDir=C:\\users          | zoo.cfg:1: Error processing
            dataDir=/data\\            | zoo.cfg:2: This line has no effect: it continues the previous line
            dataDir=/data # here      | zoo.cfg:1: The text after # is part of the value (dataDir=/data # here; expected comments
            dataDir="/data"           | zoo.cfg:1: The quotes are part of the value
            dataDir=/data%00           | zoo.cfg:1: This line has NUL characters
            dataDir=/data%nmyid=1%a0   | (myid=1\\u00a0)
            """)
    void aLineThatThePropertiesFormatMisreadsIsReported(String line, String sentence) throws IOException {
        String text = line.replace("%00", "\0").replace("%n", "\n").replace("%a0", "\u00a0");
        Path file = Form.CLEAN.write(directory.resolve("zoo.cfg"), text + "\nclientPort=2181\n");
        assertThat(ServerConfigReader.read(file, new Properties()).problems())
                .extracting(Problem::sentence)
                .anySatisfy(found -> assertThat(found).contains(sentence));
    }

    @Test
    void validEscapesCauseNoWarning() throws IOException {
        Path file = Form.CLEAN.write(
                directory.resolve("zoo.cfg"),
                "dataDir=/a\\:b\\ c\\\\d\\u0065\nclientPort\\=x=1\nclientPort=21\\\n  81\n");
        ConfigResult result = ServerConfigReader.read(file, new Properties());
        assertThat(result.problems())
                .extracting(Problem::text)
                .containsExactly("Unknown key; did you mean clientPort?");
        ServerConfig config = ((ConfigResult.Accepted) result).config();
        assertThat(config.storage().dataDir()).isEqualTo(Path.of("/a:b c\\de"));
        assertThat(config.listen().clientAddress().getPort()).isEqualTo(2181);
    }
}
