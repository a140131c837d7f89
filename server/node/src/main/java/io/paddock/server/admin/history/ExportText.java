package io.paddock.server.admin.history;

import io.paddock.common.Path;
import io.paddock.server.export.SubtreeExport;
import io.paddock.server.storage.history.HighestNumbers;
import io.paddock.server.storage.history.HistorySource;
import io.paddock.server.storage.history.PastSubtree;
import io.paddock.server.tree.Tree;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Iterator;

/** The text of an export, in chunks that are dropped as they are sent. Filled by the search thread, and then owned by its receiver. */
final class ExportText implements Iterator<String> {

    private static final int PIECE_CHARS = 64 << 10;

    private final ArrayDeque<String> pieces = new ArrayDeque<>();
    private final StringBuilder piece = new StringBuilder();
    private long charsLeft;

    ExportText(HistorySource source, Path path, long beforeZxid, long charsMax)
            throws IOException, PastSubtree.Unavailable {
        charsLeft = charsMax;
        Tree tree = PastSubtree.rebuild(source, path, beforeZxid);
        long gapAfter = new HighestNumbers(tree, path, beforeZxid).raiseFrom(source);
        SubtreeExport.write(tree, path, gapAfter, line -> add(line, path));
        pieces.add(piece.toString());
    }

    private void add(String line, Path path) {
        charsLeft -= line.length();
        if (charsLeft < 0) {
            throw new HistoryService.Refused(
                    HistoryService.Refused.CONFLICT,
                    "The subtree " + path + " is too large for this server's memory. Restore its children one by one,"
                            + " or read the server's files with --dir.");
        }
        if (piece.length() >= PIECE_CHARS) {
            pieces.add(piece.toString());
            piece.setLength(0);
        }
        piece.append(line);
    }

    @Override
    public boolean hasNext() {
        return !pieces.isEmpty();
    }

    @Override
    public String next() {
        return pieces.remove();
    }
}
