package io.paddock.client.cli.subtree;

import io.paddock.client.ChildPage;
import io.paddock.client.Children;
import io.paddock.client.Client;
import io.paddock.client.cli.command.CommandFailure;
import io.paddock.client.compound.RequestWindow;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the names of all children of a znode, for the commands that sort them by name. The server may return the names in several pages.
 */
public final class AllChildren {

    /** The estimated heap size of a name in a list, excluding its characters. */
    private static final int NAME_OVERHEAD_BYTES = 56;

    private AllChildren() {}

    /** Returns the znode's children. Fails if the names would use more than half of the heap. */
    public static Children of(Client client, String path) throws CommandFailure, InterruptedException {
        try (RequestWindow window = new RequestWindow(client)) {
            return of(client, window, path, 0);
        }
    }

    /**
     * Returns the children of a znode, as part of a larger operation whose {@link RequestWindow} limits the requests in flight.
     * {@code children} is the approximate number of children.
     */
    static Children of(Client client, RequestWindow window, String path, int children)
            throws CommandFailure, InterruptedException {
        long bytesLeft = Runtime.getRuntime().maxMemory() / 2;
        ChildPage page = client.blocking().await(window.page(path, children, null));
        List<String> names = new ArrayList<>(page.names());
        while (page.next() != null) {
            page = client.blocking().await(window.page(path, children, page.next()));
            for (String name : page.names()) {
                names.add(name);
                bytesLeft -= NAME_OVERHEAD_BYTES + name.length();
            }
            if (bytesLeft < 0) {
                throw new CommandFailure(
                        "The " + page.stat().numChildren() + " children of " + path
                                + " do not fit into the shell's heap.",
                        "Raise ZK_CLIENT_HEAP (in MB). deleteall and du -n work with any number of children.");
            }
        }
        // A child that is deleted and created again can appear on two pages. Sorting first lets distinct() remove the
        // duplicates without building a set.
        return new Children(names.stream().sorted().distinct().toList(), page.stat());
    }
}
