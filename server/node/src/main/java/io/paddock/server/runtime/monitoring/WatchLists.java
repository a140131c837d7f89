package io.paddock.server.runtime.monitoring;

import io.paddock.server.admin.BudgetedMap;
import io.paddock.server.admin.ReportTooLong;
import io.paddock.server.watch.DataWatches;
import io.paddock.server.watch.WatchList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Builds the lists of all watches for operators. The total size of the lists that are still being sent is limited to a third of the heap.
 * Thread-safe.
 */
final class WatchLists {

    private final long bytesMax;
    private final Supplier<List<DataWatches>> captures;
    private final AtomicLong bytesInUse = new AtomicLong();

    WatchLists(long bytesMax, Supplier<List<DataWatches>> captures) {
        this.bytesMax = bytesMax;
        this.captures = captures;
    }

    /**
     * Builds a new list and returns a view of it. Only one list is built at a time. Throws {@link ReportTooLong} if the list exceeds
     * the remaining heap budget.
     */
    synchronized <K, V> BudgetedMap<K, V> lend(Function<WatchList, Map<K, V>> view) {
        List<DataWatches> tables = captures.get();
        long othersBytes = bytesInUse.get();
        WatchList list = WatchList.tryMake(tables, bytesMax - othersBytes);
        if (list == null) {
            throw new ReportTooLong("The list of all watches would take more than " + (bytesMax >> 20)
                    + " MB, a third of the heap"
                    + (othersBytes > 0
                            ? ", including the lists that are still being sent. Try again later"
                            : ". Use wchs for a summary, or increase the heap"));
        }
        Map<K, V> shown = view.apply(list);
        long bytes = list.heapBytes();
        bytesInUse.addAndGet(bytes);
        return new BudgetedMap<>(shown, () -> bytesInUse.addAndGet(-bytes));
    }
}
