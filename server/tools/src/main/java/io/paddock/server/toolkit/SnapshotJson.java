package io.paddock.server.toolkit;

import io.paddock.server.tree.Tree;
import java.io.IOException;
import tools.jackson.core.io.JsonStringEncoder;

/**
 * Prints a snapshot in the export format of the disk usage viewer ncdu. {@code ncdu -f FILE} then shows which subtrees
 * hold the data. Used once.
 */
final class SnapshotJson implements TreeWalk.Visitor {

    /** Each znode gets a unique inode number, because ncdu treats entries with equal numbers as the same file. */
    private static final int FIRST_INODE = 1001;

    private final Console console;
    private final TextOutput out;
    private final Tree tree;
    private final JsonStringEncoder strings = JsonStringEncoder.getInstance();
    private int count;

    SnapshotJson(Console console, Tree tree) {
        this.console = console;
        this.out = console.out();
        this.tree = tree;
    }

    void write() throws IOException {
        out.text()
                .append("[1,0,{\"progname\":\"SnapshotFormatter.java\",\"progver\":\"0.01\",\"timestamp\":")
                .append(System.currentTimeMillis())
                .append('}');
        new TreeWalk(Hierarchy.of(tree)).from(0, "/", this);
        out.text().append(']');
    }

    @Override
    public boolean enter(int node, String path, int level) throws IOException {
        int bytes = tree.dataLength(node);
        String name = level == 0 ? path : path.substring(path.lastIndexOf('/') + 1);
        StringBuilder text = out.text().append(tree.childCount(node) > 0 ? ",[{\"name\":\"" : ",{\"name\":\"");
        strings.quoteAsString(name, text);
        text.append("\",\"asize\":")
                .append(bytes)
                .append(",\"dsize\":")
                .append(bytes)
                .append(",\"dev\":0,\"ino\":")
                .append(FIRST_INODE + count++)
                .append('}');
        if (count % 1024 == 0) {
            console.progress().at(count);
        }
        out.written();
        return true;
    }

    @Override
    public void leave(int node) {
        out.text().append(']');
    }
}
