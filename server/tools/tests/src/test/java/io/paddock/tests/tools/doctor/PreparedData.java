package io.paddock.tests.tools.doctor;

import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import io.paddock.server.storage.FileDisk;
import io.paddock.server.storage.snapshot.SnapshotOptions;
import io.paddock.server.storage.snapshot.SnapshotWriter;
import io.paddock.server.tree.Tree;
import io.paddock.server.tree.TreeCapture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Builds a snapshot that both products load, for trees that would take too long to create through a client. */
final class PreparedData {

    static final List<Acl> RESTRICTED =
            List.of(new Acl(Acl.READ, AuthId.ANYONE), new Acl(Acl.ALL, new AuthId("ip", "127.0.0.1")));

    private final Tree tree = new Tree(1);

    PreparedData add(String path, int dataBytes, List<Acl> acl) {
        int parent = tree.find(io.paddock.common.Path.of(path).parent());
        return add(path, dataBytes, acl, tree.cversion(parent) + 1);
    }

    PreparedData add(String path, int dataBytes, List<Acl> acl, int parentCounter) {
        tree.lastZxid(tree.lastZxid() + 1);
        tree.create(io.paddock.common.Path.of(path), new byte[dataBytes], acl, 0, parentCounter, tree.lastZxid(), 1);
        return this;
    }

    PreparedData addParent(String path, int children, int dataBytes) {
        add(path, 0, RESTRICTED);
        for (int i = 0; i < children; i++) {
            add(path + "/child-" + i, dataBytes, RESTRICTED);
        }
        return this;
    }

    Tree tree() {
        return tree;
    }

    void writeTo(Path dataDir) throws IOException {
        try (TreeCapture capture = tree.capture()) {
            new SnapshotWriter(
                            new FileDisk(),
                            Files.createDirectories(dataDir.resolve("version-2")),
                            SnapshotOptions.DEFAULTS)
                    .write(capture);
        }
    }
}
