package io.paddock.server.serving;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PercentageTest {

    @ParameterizedTest
    @CsvSource({"0,16,0", "10,64,6", "49,16,8", "50,16,8", "100,16,16"})
    void theTotalIsRoundedToTheNearestNumber(int percent, int calls, long expected) {
        Percentage share = new Percentage(percent);

        assertThat(IntStream.range(0, calls)
                        .filter(call -> share.getAsBoolean())
                        .count())
                .isEqualTo(expected);
    }
}
