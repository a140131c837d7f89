package io.paddock.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class KnownAclsTest {

    @Test
    void aRepeatedAclIsDecodedOnceUnlessItIsVeryLong() {
        byte[] usual = encoded(1, 5);
        assertThat(Acl.readList(new WireInput(usual))).isSameAs(Acl.readList(new WireInput(usual)));
        byte[] veryLong = encoded(1, 1_000);
        assertThat(Acl.readList(new WireInput(veryLong)))
                .hasSize(1_000)
                .isNotSameAs(Acl.readList(new WireInput(veryLong)));
    }

    @Test
    void theCacheChangesNoResultAndNoError() {
        Random random = new Random(1);
        for (int i = 0; i < 20_000; i++) {
            byte[] whole = encoded(random.nextInt(200), random.nextInt(4));
            byte[] bytes = Arrays.copyOf(whole, whole.length - 2 + random.nextInt(8));
            if (random.nextInt(4) == 0) {
                bytes[random.nextInt(bytes.length)] = (byte) (random.nextInt(8) - 2);
            }
            assertThat(outcome(bytes, Acl::readList)).isEqualTo(outcome(bytes, in -> in.vector(Acl::read)));
        }
    }

    private static List<Object> outcome(byte[] bytes, Function<WireInput, List<Acl>> reader) {
        WireInput in = new WireInput(bytes);
        Object[] list = new Object[1];
        Throwable thrown = catchThrowable(() -> list[0] = reader.apply(in));
        return thrown == null ? Arrays.asList(list[0], in.position()) : List.of(thrown.toString());
    }

    private static byte[] encoded(int user, int entries) {
        WireOutput out = new WireOutput();
        Acl.writeList(
                out,
                IntStream.range(0, entries)
                        .mapToObj(i -> new Acl(i, new AuthId("digest", i == 2 ? null : "user" + user + ":hash")))
                        .toList());
        return out.toByteArray();
    }
}
