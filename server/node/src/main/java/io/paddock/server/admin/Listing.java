package io.paddock.server.admin;

import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.function.Function;

/**
 * Produces a text of headings, each followed by indented lines, in chunks. The text can have hundreds of megabytes, so
 * it is never in memory all at once. Used by one thread at a time.
 */
final class Listing<K, V> implements Iterator<String>, AutoCloseable {

    /** A piece ends with the line that makes it so long. */
    static final int PIECE_CHARS = 64 << 10;

    private final Iterator<? extends Map.Entry<K, ? extends Collection<V>>> groups;
    private final Map<K, ?> lent;
    private final Function<K, String> heading;
    private final Function<V, String> line;
    private final String behind;

    private final StringBuilder piece;
    private Iterator<V> lines = Collections.emptyIterator();
    private boolean ended;

    Listing(
            String before,
            Map<K, ? extends Collection<V>> groups,
            Function<K, String> heading,
            Function<V, String> line,
            String behind) {
        this.piece = new StringBuilder(before);
        this.groups = groups.entrySet().iterator();
        this.lent = groups;
        this.heading = heading;
        this.line = line;
        this.behind = behind;
    }

    static String session(long id) {
        return "0x" + Long.toHexString(id);
    }

    @Override
    public boolean hasNext() {
        return !ended;
    }

    @Override
    public String next() {
        if (ended) {
            throw new NoSuchElementException();
        }
        while (!ended && piece.length() < PIECE_CHARS) {
            if (lines.hasNext()) {
                piece.append('\t').append(line.apply(lines.next())).append('\n');
            } else if (groups.hasNext()) {
                Map.Entry<K, ? extends Collection<V>> group = groups.next();
                piece.append(heading.apply(group.getKey())).append('\n');
                lines = group.getValue().iterator();
            } else {
                piece.append(behind);
                close();
            }
        }
        String text = piece.toString();
        piece.setLength(0);
        return text;
    }

    /** For who does not take all of it. */
    @Override
    public void close() {
        ended = true;
        BudgetedMap.giveBack(lent);
    }
}
