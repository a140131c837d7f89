package io.paddock.server.admin;

import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.function.Function;

/**
 * Produces the response of a four-letter command that lists paths or sessions, in chunks. The text consists of headings, and each heading
 * is followed by indented lines. The text can have hundreds of megabytes, so it is never in memory all at once. Used by one thread at a
 * time.
 */
final class Listing<K, V> implements Iterator<String>, AutoCloseable {

    /** A chunk ends after the line that brings it to this length. */
    static final int CHUNK_CHARS = 64 << 10;

    private final Iterator<? extends Map.Entry<K, ? extends Collection<V>>> groups;
    private final Map<K, ?> budgeted;
    private final Function<K, String> heading;
    private final Function<V, String> line;
    private final String footer;

    private final StringBuilder chunk;
    private Iterator<V> lines = Collections.emptyIterator();
    private boolean closed;

    Listing(
            String header,
            Map<K, ? extends Collection<V>> groups,
            Function<K, String> heading,
            Function<V, String> line,
            String footer) {
        this.chunk = new StringBuilder(header);
        this.groups = groups.entrySet().iterator();
        this.budgeted = groups;
        this.heading = heading;
        this.line = line;
        this.footer = footer;
    }

    static String session(long id) {
        return "0x" + Long.toHexString(id);
    }

    @Override
    public boolean hasNext() {
        return !closed;
    }

    @Override
    public String next() {
        if (closed) {
            throw new NoSuchElementException();
        }
        while (!closed && chunk.length() < CHUNK_CHARS) {
            if (lines.hasNext()) {
                chunk.append('\t').append(line.apply(lines.next())).append('\n');
            } else if (groups.hasNext()) {
                Map.Entry<K, ? extends Collection<V>> group = groups.next();
                chunk.append(heading.apply(group.getKey())).append('\n');
                lines = group.getValue().iterator();
            } else {
                chunk.append(footer);
                close();
            }
        }
        String text = chunk.toString();
        chunk.setLength(0);
        return text;
    }

    /** Releases the heap budget. A caller that does not read all chunks must call this method. */
    @Override
    public void close() {
        closed = true;
        BudgetedMap.giveBack(budgeted);
    }
}
