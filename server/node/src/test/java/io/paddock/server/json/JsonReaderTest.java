package io.paddock.server.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.core.exc.StreamConstraintsException;

class JsonReaderTest {

    @Test
    void fieldsKeepTheirOrderAndTheirTypes() throws IOException {
        assertThat(stream("{\"z\":[1,1.5,true,null],\"a\":{\"b\":\"c\"}}", 100).next())
                .containsExactly(entry("z", Arrays.asList(1L, 1.5, true, null)), entry("a", Map.of("b", "c")));
    }

    @Test
    void theSizeLimitAppliesToEachObjectOfAStream() throws IOException {
        JsonReader reader = stream("{\"a\":1}\n".repeat(10) + "{\"a\":[" + "1,".repeat(20) + "1]}", 20);
        for (int i = 0; i < 10; i++) {
            assertThat(reader.next()).isEqualTo(Map.of("a", 1L));
        }
        assertThatThrownBy(reader::next)
                .isNotInstanceOf(JsonReader.Malformed.class)
                .hasMessage("a JSON value has more than 20 bytes");
    }

    @Test
    void aStreamMayEndOnlyBetweenObjects() throws IOException {
        assertThat(stream(" \n", 100).next()).isNull();
        assertThatThrownBy(stream("{\"a\":[1", 100)::next).isInstanceOf(JsonReader.Malformed.class);
        assertThatThrownBy(stream("[]", 100)::next).isInstanceOf(JsonReader.NotAnObject.class);
    }

    @Test
    void aStreamMayNest100Levels() throws IOException {
        assertThat(stream(nested(100), 1_000).next()).containsKey("a");
        assertThatThrownBy(stream(nested(101), 1_000)::next)
                .isInstanceOf(JsonReader.Malformed.class)
                .hasCauseInstanceOf(StreamConstraintsException.class);
    }

    private static String nested(int levels) {
        return "{\"a\":".repeat(levels) + "1" + "}".repeat(levels);
    }

    private static JsonReader stream(String text, int objectBytesMax) throws IOException {
        return JsonReader.of(new ByteArrayInputStream(text.getBytes(UTF_8)), objectBytesMax);
    }
}
