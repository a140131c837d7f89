package io.paddock.client;

import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.concurrent.CancellationException;

/** Iterates over the names of a znode's children, and holds one page of them at a time. Owned by the iterating thread. */
final class ChildIterator implements Iterator<String> {

    private final BlockingClient client;
    private Iterator<String> names;
    private ChildPage.Cursor cursor;

    ChildIterator(BlockingClient client, ChildPage first) {
        this.client = client;
        this.names = first.names().iterator();
        this.cursor = first.next();
    }

    @Override
    public boolean hasNext() {
        while (!names.hasNext() && cursor != null) {
            try {
                ChildPage page = client.await(cursor.read());
                names = page.names().iterator();
                cursor = page.next();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new CancellationException("Interrupted while waiting for the next page of children");
            }
        }
        return names.hasNext();
    }

    @Override
    public String next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        return names.next();
    }
}
