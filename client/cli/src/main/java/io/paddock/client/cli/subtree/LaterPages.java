package io.paddock.client.cli.subtree;

import io.paddock.client.ChildPage;
import io.paddock.client.Client;
import io.paddock.client.compound.RequestWindow;
import io.paddock.common.Stat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The pages of a znode's children after the first page. While the caller works on one page, the stats of the next page and the names of
 * the page after that are in flight. Each page's stats go out in one burst, which costs both sides far less than a trickle.
 *
 * <p>The pages end after as many names as the znode had children at first. The oldest children come first, so none of those is missed, and
 * an application that keeps creating children cannot prolong the listing.
 *
 * <p>Owned by the thread of the {@link Walk}.
 */
final class LaterPages {

    private static final int PAGE_NAMES = 1_000;

    /** The stats come in the order of the sorted names. */
    record Page(List<String> names, Siblings<Optional<Stat>> stats) {}

    private final Client client;
    private final RequestWindow window;
    private final Step parent;
    private final boolean statsAhead;

    private int namesLeft;

    /** Null after the last page. */
    private CompletableFuture<ChildPage> listing;

    /** Null before the first call of {@link #next}, and after the last page. */
    private Page ahead;

    LaterPages(Client client, RequestWindow window, Step parent, ChildPage first, boolean statsAhead) {
        this.client = client;
        this.window = window;
        this.parent = parent;
        this.statsAhead = statsAhead;
        this.namesLeft = first.stat().numChildren();
        accept(first);
    }

    /** Returns null after the last page. A page has at least one name. */
    Page next() throws InterruptedException {
        Page page = ahead == null ? read() : ahead;
        ahead = read();
        return page;
    }

    private Page read() throws InterruptedException {
        while (listing != null) {
            List<String> names = accept(client.blocking().await(listing));
            if (!names.isEmpty()) {
                Siblings<Optional<Stat>> stats = new Siblings<>(parent, names, window::stat);
                if (statsAhead) {
                    stats.readAhead((int) (RequestWindow.BYTES / RequestWindow.bytesOf(parent.path(), 0)));
                }
                return new Page(names, stats);
            }
        }
        return null;
    }

    /** Requests the following page, and returns the names that count. */
    private List<String> accept(ChildPage page) {
        List<String> names =
                page.names().subList(0, Math.min(namesLeft, page.names().size()));
        namesLeft -= names.size();
        listing = page.next() == null || namesLeft == 0 ? null : window.page(parent.path(), PAGE_NAMES, page.next());
        return names;
    }
}
