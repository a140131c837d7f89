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

/**
 * The export file of a subtree as it was before a given zxid. The text is stored in chunks, and each chunk is dropped when it is read. The
 * history search thread fills this object, and then hands it to the thread that sends the response.
 */
final class ExportText implements Iterator<String> {

    private static final int CHUNK_CHARS = 64 << 10;

    private final ArrayDeque<String> chunks = new ArrayDeque<>();
    private final StringBuilder chunk = new StringBuilder();
    private long charsLeft;

    ExportText(HistorySource source, Path path, long beforeZxid, long charsMax)
            throws IOException, PastSubtree.Unavailable {
        charsLeft = charsMax;
        Tree tree = PastSubtree.rebuild(source, path, beforeZxid);
        long gapAfter = new HighestNumbers(tree, path, beforeZxid).raiseFrom(source);
        SubtreeExport.write(tree, path, gapAfter, line -> add(line, path));
        chunks.add(chunk.toString());
    }

    private void add(String line, Path path) {
        charsLeft -= line.length();
        if (charsLeft < 0) {
            throw new HistoryService.Refused(
                    HistoryService.Refused.CONFLICT,
                    "The subtree " + path + " is too large for this server's memory. Restore its children one by one,"
                            + " or read the server's files with --dir.");
        }
        if (chunk.length() >= CHUNK_CHARS) {
            chunks.add(chunk.toString());
            chunk.setLength(0);
        }
        chunk.append(line);
    }

    @Override
    public boolean hasNext() {
        return !chunks.isEmpty();
    }

    @Override
    public String next() {
        return chunks.remove();
    }
}
