package io.paddock.client.recipes;

import static io.paddock.client.recipes.LostAnswersTest.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CuratorInstanceFormatTest {

    private static final ServiceInstance FULL = new ServiceInstance(
            "a",
            "h\"\\\t\u00e9\ud83d\ude00",
            80,
            -7,
            Map.of("zone", "{\"x\"", "sslPort", "443", "payload", "{\"port\":[1.5e-3,true,null,{},[],\"}\\u0041\"]}"));

    private static Optional<ServiceInstance> parse(String json) {
        assertThat(CuratorInstanceFormat.matches(bytes(json))).isTrue();
        return CuratorInstanceFormat.parse("a", bytes(json));
    }

    @Test
    void anInstanceIsReadAsItWasWritten() {
        assertThat(CuratorInstanceFormat.parse("a", CuratorInstanceFormat.format("web", FULL, 1)))
                .contains(FULL);
        assertThat(CuratorInstanceFormat.matches(FULL.toBytes())).isFalse();
    }

    @Test
    void unknownFieldsAndLayoutDoNotMatter() {
        assertThat(
                        parse(
                                "\uFEFF {\r\n \"load\": {\"port\": 1}, \"address\" : \"h\",\r\n \"port\": 2, \"payload\": [\n1]}\r\n"))
                .contains(new ServiceInstance("a", "h", 2, 0, Map.of("payload", "[ 1]")));
    }

    @Test
    void aDisabledInstanceIsOmitted() {
        assertThat(parse("{\"address\":\"h\",\"port\":1,\"enabled\":false}")).isEmpty();
    }

    @Test
    void aPayloadMayBeNestedAsDeeplyAsAZnodeAllows() {
        String payload = "[".repeat(500_000) + "]".repeat(500_000);
        assertThat(parse("{\"address\":\"h\",\"payload\":" + payload + "}")
                        .orElseThrow()
                        .attributes())
                .containsEntry("payload", payload);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "text",
                "1,\"address\":\"other\"",
                "[1,]",
                "{\"a\"}",
                "{1:2}",
                "[}",
                "01",
                "1.",
                "\"\\x\"",
                "\"\\u12\"",
                "[1 2]"
            })
    void anInvalidPayloadIsRejected(String payload) {
        ServiceInstance instance = new ServiceInstance("a", "h", 1, 0, Map.of("payload", payload));
        assertThatThrownBy(() -> CuratorInstanceFormat.format("web", instance, 1))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("\"payload\" has invalid JSON at character");
    }

    @Test
    void mutatedDataIsRejectedOrSurvivesARoundTrip() {
        Random random = new Random(2);
        byte[] valid = CuratorInstanceFormat.format("web", FULL, 1);
        byte[] tokens = bytes("{}[]\",:\\u-0e. \n");
        int accepted = 0;
        for (int i = 0; i < 20_000; i++) {
            byte[] data = Arrays.copyOf(valid, i % 10 == 0 ? 1 + random.nextInt(valid.length) : valid.length);
            for (int edits = 1 + random.nextInt(3); edits > 0; edits--) {
                data[random.nextInt(data.length)] =
                        random.nextBoolean() ? tokens[random.nextInt(tokens.length)] : (byte) random.nextInt();
            }
            ServiceInstance instance;
            try {
                instance = CuratorInstanceFormat.parse("a", data).orElseThrow();
            } catch (IllegalArgumentException rejected) {
                continue;
            }
            accepted++;
            ServiceInstance plain = new ServiceInstance(
                    "a",
                    instance.host(),
                    instance.port(),
                    instance.load(),
                    Map.of("payload", instance.attributes().getOrDefault("payload", "1")));
            assertThat(CuratorInstanceFormat.parse("a", CuratorInstanceFormat.format("web", plain, 1)))
                    .contains(plain);
        }
        assertThat(accepted).isBetween(1_000, 19_000);
    }
}
