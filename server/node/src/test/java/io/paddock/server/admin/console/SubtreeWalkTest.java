package io.paddock.server.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.common.Path;
import io.paddock.common.Stat;
import io.paddock.common.protocol.GetChildrenPage;
import io.paddock.common.protocol.ServerReply.ChildrenPageReply;
import io.paddock.common.protocol.ServerReply.StatReply;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The limits of a walk, and paging while children are deleted. */
class SubtreeWalkTest {

    private static final Stat PARENT = new Stat(1, 1, 0, 0, 0, 0, 0, 0, 0, 2, 1);

    /** Each znode has two children, without end. */
    private static final Requests ENDLESS = request -> CompletableFuture.completedFuture(
            request instanceof GetChildrenPage
                    ? new ChildrenPageReply(List.of("a", "b"), PARENT, ChildrenPageReply.END, ChildrenPageReply.END)
                    : new StatReply(PARENT));

    private long seconds;

    @Test
    void aSearchStopsAfter30Seconds() {
        Search search = new Search(ENDLESS, Path.ROOT, "x", "both", () -> TimeUnit.SECONDS.toNanos(seconds));
        String last = "";
        while (search.hasNext()) {
            seconds++;
            last = search.next().join();
        }
        assertThat(seconds).isEqualTo(30);
        assertThat(last).contains("\"limit\":\"time\"");
    }

    @Test
    void aWalkFailsBeforeItsCursorsFillTheHeap() {
        SubtreeWalk walk = new SubtreeWalk(ENDLESS, Path.ROOT, path -> true);
        assertThatThrownBy(() -> {
                    while (walk.hasNext()) {
                        walk.next(100).join();
                    }
                })
                .hasMessageContaining("too deep");
    }

    @Test
    void aDeletionAmongTheChildrenOfOneMultiHidesNoSibling() {
        List<String> children = new ArrayList<>(List.of("a", "b", "c", "d", "e", "f", "g"));
        Requests oneMulti = request -> {
            GetChildrenPage page = (GetChildrenPage) request;
            int from = Math.min(children.size(), page.czxidOffset());
            int to = Math.min(children.size(), from + page.maxReturned());
            boolean last = to == children.size();
            return CompletableFuture.completedFuture(new ChildrenPageReply(
                    List.copyOf(children.subList(from, to)),
                    PARENT,
                    last ? ChildrenPageReply.END : 5,
                    last ? ChildrenPageReply.END : to));
        };
        ChildPager pager = new ChildPager(oneMulti, Path.ROOT, false);
        List<String> listed = new ArrayList<>(pager.next(3).join().names());
        children.remove("a");
        while (pager.hasNext()) {
            listed.addAll(pager.next(3).join().names());
        }
        assertThat(listed).containsAll(children);
    }
}
