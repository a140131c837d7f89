package io.paddock.server.storage.snapshot;

import io.paddock.common.Acl;
import io.paddock.server.storage.io.FileName;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/**
 * Lists the znodes in a snapshot file without building a tree. Like {@link SnapshotReader#inspect}, it accepts any file name. Used once, by
 * one thread.
 */
public final class SnapshotPaths implements SnapshotSink {

    /** Receives the root first, with an empty path, and then the other znodes in pre-order. */
    public interface Visitor {
        /** The path is a range of an array that is valid only during the call. */
        void znode(byte[] bytes, int path, int pathLength, int dataBytes);
    }

    private final PreOrderCheck structure = new PreOrderCheck();
    private final Visitor visitor;
    private boolean complete;

    private SnapshotPaths(Visitor visitor) {
        this.visitor = visitor;
    }

    /**
     * Passes the znodes to the visitor. Returns a description of any defect after the last znode, or null if there is none.
     *
     * @param name the file name, which determines the compression
     * @throws IOException if the znodes cannot be read
     */
    public static String list(InputStream file, String name, Visitor visitor) throws IOException {
        SnapshotPaths sink = new SnapshotPaths(visitor);
        try {
            SnapshotReader.pass(Compression.of(FileName.of(name).last()).unpacking(file), 0, sink);
            return null;
        } catch (IOException e) {
            if (!sink.complete) {
                throw e;
            }
            return e.getMessage();
        }
    }

    @Override
    public void node(byte[] bytes, int path, int pathLength, int data, int dataLength, List<Acl> acl, int stat) {
        structure.node(bytes, path, pathLength, data, dataLength, acl, stat);
        visitor.znode(bytes, path, pathLength, Math.max(0, dataLength));
    }

    @Override
    public void endOfNodes() {
        structure.endOfNodes();
        complete = true;
    }
}
