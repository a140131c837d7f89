package io.paddock.server.admin.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DeleteSeriesTest {

    private final DeleteSeries series = new DeleteSeries(3);

    @Test
    void aPauseEndsASeriesAndARecursiveOneComesFirst() {
        add(900, "queue", "/q/4");
        add(850, "queue", "/q/3");
        add(849, "admin", "/app");
        add(848, "queue", "/q/2");
        add(847, "admin", "/app/a");
        add(800, "queue", "/q/1");
        add(780, "admin", "/other");
        add(100, "queue", "/q/0");

        Map<String, Object> page = series.finish();

        assertThat(HistoryClients.changesOf(page))
                .map(first -> first.get("zxid") + " " + first.get("top") + " " + first.get("deletes"))
                .containsExactly("847 /app 2", "800 /q 4", "780 /other 1");
        assertThat(page).containsEntry("series", 4L);
    }

    @Test
    void manySessionsWithLongPathsEndTheIdlestSeries() {
        add(30, "idle", "/a");
        for (int i = 20; i > 10; i--) {
            add(i, "session " + i, "/" + "x".repeat(1_000_000));
        }
        add(1, "idle", "/b");

        assertThat(series.finish()).containsEntry("series", 12L);
    }

    private void add(long second, String session, String path) {
        series.add(
                new HashMap<>(Map.of("zxid", "" + second, "time", second * 1_000, "session", session, "path", path)));
    }
}
