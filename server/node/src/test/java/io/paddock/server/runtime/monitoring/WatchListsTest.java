package io.paddock.server.runtime.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.common.Path;
import io.paddock.server.admin.BudgetedMap;
import io.paddock.server.admin.ReportTooLong;
import io.paddock.server.watch.WatchKind;
import io.paddock.server.watch.WatchList;
import io.paddock.server.watch.WatchTable;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WatchListsTest {

    private final WatchTable<Long> table = new WatchTable<>(1);
    private final WatchLists lists = new WatchLists(2 << 20, () -> List.of(table.captureData(Long::longValue)));

    @Test
    void listsShareOneMemoryBudgetUntilTheyAreReleased() {
        watch(30_000);
        Map<Long, List<String>> first = lists.lend(WatchList::bySession);

        assertThatThrownBy(() -> lists.lend(WatchList::byPath))
                .isInstanceOf(ReportTooLong.class)
                .hasMessageContainingAll("2 MB", "Try again later");
        BudgetedMap.giveBack(first);
        BudgetedMap.giveBack(first);

        assertThat(lists.lend(WatchList::byPath)).hasSize(30_000);
        assertThatThrownBy(() -> lists.lend(WatchList::byPath)).isInstanceOf(ReportTooLong.class);
    }

    @Test
    void aListThatCanNeverFitIsRefusedWithAdvice() {
        watch(60_000);

        assertThatThrownBy(() -> lists.lend(WatchList::bySession))
                .hasMessageContainingAll("2 MB", "wchs", "increase the heap");
    }

    private void watch(int paths) {
        for (int i = 0; i < paths; i++) {
            table.add(Path.of("/" + i), 1L, WatchKind.DATA);
        }
    }
}
