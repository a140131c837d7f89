package io.paddock.client.cli.output;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class JsonTest {

    record Row(String path, Integer code, long bytes) {
        /** A mapper could take this method for a field. */
        public boolean isEmpty() {
            return bytes == 0;
        }
    }

    private record Table(List<Row> rows, List<List<String>> names) {}

    @Test
    void aRecordIsWrittenWithExactlyItsComponentsInTheirOrder() {
        assertThat(Json.line(Fields.of("z", null).and("a", List.of(new Row("/a", null, 0)))))
                .isEqualTo("{\"z\":null,\"a\":[{\"path\":\"/a\",\"code\":null,\"bytes\":0}]}\n");
    }

    @Test
    void onlyAnAsciiLineEscapesOtherCharacters() {
        assertThat(Json.line("é")).isEqualTo("\"é\"\n");
        assertThat(Json.asciiLine("é")).isEqualTo("\"\\u00E9\"\n");
    }

    @Test
    void aResponseMayHaveUnknownFieldsAndMayLackKnownOnes() throws IOException {
        Fields row = Fields.of("later", Map.of("path", List.of("/other")))
                .and("path", "/a")
                .and("code", null);
        assertThat(Json.bind(Table.class, Fields.of("rows", List.of(row)).and("names", List.of(List.of("x")))))
                .isEqualTo(new Table(List.of(new Row("/a", null, 0)), List.of(List.of("x"))));
    }

    @Test
    void anInvalidResponseNamesTheField() {
        assertThatIOException()
                .isThrownBy(() -> Json.bind(Table.class, Map.of("rows", List.of(true))))
                .withMessage("The response has an invalid value at /rows/0.");
    }
}
