package io.paddock.server.zab.ages;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ActivityTimesTest {

    @ParameterizedTest(name = "{0} sessions per server")
    @ValueSource(ints = {1, 4, 30, 2_000})
    void behavesLikeAHashMap(int sessions) {
        Random random = new Random(sessions);
        ActivityTimes times = new ActivityTimes();
        Map<Long, Long> model = new HashMap<>();
        for (long timeMs = -10_000; timeMs < 20_000; timeMs++) {
            long id = ((long) random.nextInt(3) << 62) + random.nextInt(sessions);
            assertThat(times.get(id)).isEqualTo(model.getOrDefault(id, ActivityTimes.UNKNOWN));
            if (random.nextInt(3) == 0) {
                times.remove(id);
                model.remove(id);
            } else {
                times.put(id, timeMs);
                model.put(id, timeMs);
            }
        }
        assertThat(toMap(times)).isEqualTo(model).hasSize(times.size());
    }

    static Map<Long, Long> toMap(ActivityTimes times) {
        Map<Long, Long> entries = new HashMap<>();
        times.forEach(entries::put);
        return entries;
    }
}
