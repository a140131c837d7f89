package io.paddock.server.journal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonObjectTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                         | the text is not a JSON object
            [1]                        | the text is not a JSON object
            <html>                     | the text is not valid JSON
            {"a":[1                    | the text is not valid JSON
            {"a":99999999999999999999} | the text is not valid JSON
            {"a":[[[[[[[[1]]]]]]]]}    | the JSON text is incomplete or nested too deeply
            """)
    void invalidTextIsRefusedWithItsReason(String text, String reason) {
        assertThatIllegalArgumentException().isThrownBy(() -> parse(text)).withMessage(reason);
    }

    @Test
    void aValueMayBeEightLevelsDeep() {
        assertThat(parse("{\"a\":[[[[[[[1,[]]]]]]]]}").has("a")).isTrue();
    }

    @Test
    void aListOfObjectsMayHoldNothingElse() {
        JsonObject json = parse("{\"good\":[{\"n\":1}],\"bad\":[{},1]}");
        assertThat(json.objects("good").get(0).number("n")).isEqualTo(1);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> json.objects("bad"))
                .withMessage("the field bad is missing or has the wrong type");
    }

    private static JsonObject parse(String text) {
        return JsonObject.parseResponse(text.getBytes(UTF_8));
    }
}
