package io.paddock.server.export;

import io.paddock.common.Acl;
import io.paddock.common.Path;
import io.paddock.server.tree.StatPersisted;
import io.paddock.server.tree.Tree;
import io.paddock.server.tree.TreeCapture;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Writes a subtree in the format of the shell's {@code export} and {@code import}: a header line, and then one line per
 * znode, parents first. An instance is used once.
 */
public final class SubtreeExport implements TreeCapture.NodeVisitor {

    private final byte[] root;
    private final Map<Long, List<Acl>> acls;
    private final Lines out;
    private int count;

    /** The line that may be the last. It is not written yet. */
    private String last;

    /** Receives each line with its line feed. */
    public interface Lines {
        void accept(String line) throws IOException;
    }

    private SubtreeExport(byte[] root, Map<Long, List<Acl>> acls, Lines out) {
        this.root = root;
        this.acls = acls;
        this.out = out;
    }

    /** Writes the subtree of an existing znode, closes the stream, and returns the number of znodes. */
    public static int writeFile(Tree tree, Path path, OutputStream out) throws IOException {
        return writeFile(tree, path, Long.MAX_VALUE, out);
    }

    /** Like {@link #writeFile(Tree, Path, OutputStream)}, for a tree that was rebuilt from a history with a possible gap; see {@link #write}. */
    public static int writeFile(Tree tree, Path path, long gapAfterZxid, OutputStream out) throws IOException {
        try (OutputStream buffered = new BufferedOutputStream(out)) {
            return write(tree, path, gapAfterZxid, line -> buffered.write(line.getBytes(StandardCharsets.UTF_8)));
        }
    }

    /**
     * Writes the subtree of an existing znode, and returns the number of znodes.
     *
     * @param gapAfterZxid the zxid after which transactions are missing, so that the tree's versions and counters may be too low;
     *     {@link Long#MAX_VALUE} if none are missing
     */
    public static int write(Tree tree, Path path, long gapAfterZxid, Lines out) throws IOException {
        try (TreeCapture capture = tree.capture()) {
            int parentSequence = path.isRoot() ? 0 : tree.cversion(tree.find(path.parent()));
            out.accept(ExportLines.header(path.isRoot() ? "/" : path.toString(), parentSequence, gapAfterZxid));
            byte[] root = path.isRoot() ? new byte[0] : path.utf8();
            SubtreeExport export = new SubtreeExport(root, capture.acls(), out);
            capture.forEach(export);
            if (export.last != null) {
                out.accept(ExportLines.asLast(export.last));
            }
            return export.count;
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    @Override
    public void node(
            byte[] path, int pathLength, byte[] data, int dataFrom, int dataLength, long aclId, StatPersisted stat) {
        if (!isBelowRoot(path, pathLength)) {
            return;
        }
        int from = root.length;
        String line = ExportLines.znode(
                pathLength == from ? "/" : new String(path, from, pathLength - from, StandardCharsets.UTF_8),
                dataLength < 0 ? null : Arrays.copyOfRange(data, dataFrom, dataFrom + dataLength),
                new ExportLines.Metadata(
                        stat.mzxid(),
                        stat.aversion(),
                        stat.ctime(),
                        stat.mtime(),
                        stat.version(),
                        stat.cversion(),
                        stat.ephemeralOwner()),
                aclId == -1 ? Acl.OPEN : acls.get(aclId));
        try {
            if (last != null) {
                out.accept(last);
            }
            last = line;
            count++;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean isBelowRoot(byte[] path, int length) {
        return length >= root.length
                && Arrays.equals(path, 0, root.length, root, 0, root.length)
                && (length == root.length || path[root.length] == '/');
    }
}
