package io.paddock.server.storage.transfer;

import io.paddock.server.tree.Tree;
import java.nio.file.Path;
import java.util.function.Supplier;

/**
 * A tree that a leader has sent: the whole content of the stream behind a SNAP packet, checked.
 *
 * @param tree null if there is a spool
 * @param unread what came behind the stream and was read with it
 * @param draft waits for the same tree as a forced file, for {@code HistoryFiles.replace}; answers null if there is none
 * @param spool where it waits instead of in the heap; else null
 */
public record ReceivedSnapshot(Tree tree, byte[] unread, Supplier<Path> draft, SnapshotSpool spool) {

    public static final Supplier<Path> NO_DRAFT = () -> null;

    public ReceivedSnapshot(Tree tree, byte[] unread, Supplier<Path> draft) {
        this(tree, unread, draft, null);
    }

    public ReceivedSnapshot(Tree tree, byte[] unread) {
        this(tree, unread, NO_DRAFT);
    }

    /** Its link has ended before it was taken. */
    public void discard() {
        if (spool != null) {
            spool.discard();
        }
    }
}
