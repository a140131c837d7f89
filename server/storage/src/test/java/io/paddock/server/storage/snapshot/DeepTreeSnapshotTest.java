package io.paddock.server.storage.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Acl;
import io.paddock.common.Path;
import io.paddock.server.tree.Tree;
import io.paddock.server.tree.TreeCapture;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The stack that a snapshot needs does not grow with the depth of the tree (CVE-2026-115448 in ZooKeeper). */
class DeepTreeSnapshotTest {

    /** One frame for each level would overflow the stack below. */
    private static final int DEPTH = 6_000;

    private static final long STACK_BYTES = 200 << 10;

    @Test
    @Tag("long")
    void aDeepTreeIsWrittenAndReadOnASmallStack() throws Exception {
        Tree tree = new Tree(1);
        for (int depth = 1; depth <= DEPTH; depth++) {
            tree.create(Path.of("/d".repeat(depth)), null, Acl.OPEN, 0, -1, depth, 1);
        }
        tree.lastZxid(DEPTH);
        FutureTask<Tree> copy = new FutureTask<>(() -> throughSnapshot(tree));
        new Thread(null, copy, "small-stack", STACK_BYTES).start();
        assertThat(copy.get().size()).isEqualTo(tree.size());
        assertThat(copy.get().digest()).isEqualTo(tree.digest());
    }

    private static Tree throughSnapshot(Tree tree) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (TreeCapture capture = tree.capture()) {
            SnapshotWriter.stream(capture, SnapshotOptions.DEFAULTS, bytes);
        }
        Tree read = SnapshotReader.read(new ByteArrayInputStream(bytes.toByteArray()), 2, DEPTH)
                .tree();
        read.restored();
        return read;
    }
}
