package io.paddock.server.admin.console;

import io.paddock.common.Path;
import io.paddock.common.Stat;
import io.paddock.common.protocol.GetAcl;
import io.paddock.common.protocol.GetData;
import io.paddock.common.protocol.RaiseVersions;
import io.paddock.common.protocol.ServerReply;
import io.paddock.common.protocol.ServerReply.AclReply;
import io.paddock.common.protocol.ServerReply.DataReply;
import io.paddock.server.admin.console.SubtreeWalk.Znode;
import io.paddock.server.export.ExportLines;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Streams the export file of a subtree to the web console. The stream also has a line {@code {"unreadable":path}} for each znode that the
 * ACL hides. The browser sorts the lines and saves the file, so the server never holds the names of all children of a znode. Owned by the
 * AdminServer's event loop.
 */
final class Export implements LineStream.Source {

    /** Batches are small, because the size of an ACL is unknown until it is read, and can reach {@code jute.maxbuffer}. */
    private static final int BATCH_ZNODES = 8;

    /** A chunk ends after the line that brings it to this length. */
    private static final int CHUNK_CHARS = 64 << 10;

    /** Limits the work between two writes to the socket. The server detects that the browser has cancelled only when it writes. */
    private static final int CHUNK_BATCHES = 32;

    /** This subtree belongs to the server. As in the shell, an export of the root omits it. */
    private static final Path RESERVED = Path.of("/zookeeper");

    private final Requests tree;
    private final Path root;
    private final SubtreeWalk walk;

    /** Each line is formatted only when it is sent, because JSON can be six times as long as its content. */
    private final ArrayDeque<Supplier<String>> unsent = new ArrayDeque<>();

    private boolean started;

    Export(Requests tree, Path root) {
        this.tree = tree;
        this.root = root;
        this.walk = new SubtreeWalk(tree, root, path -> !path.equals(RESERVED));
    }

    @Override
    public boolean hasNext() {
        return !unsent.isEmpty() || walk.hasNext();
    }

    @Override
    public CompletableFuture<String> next() {
        StringBuilder chunk = new StringBuilder(started ? "" : ExportLines.header(root.toString()));
        started = true;
        return fill(chunk, CHUNK_BATCHES);
    }

    private CompletableFuture<String> fill(StringBuilder chunk, int batchesLeft) {
        while (!unsent.isEmpty() && chunk.length() < CHUNK_CHARS) {
            chunk.append(unsent.remove().get());
        }
        if (chunk.length() >= CHUNK_CHARS || batchesLeft == 0 || !walk.hasNext()) {
            return CompletableFuture.completedFuture(chunk.toString());
        }
        return walk.next(BATCH_ZNODES)
                .thenCompose(
                        znodes -> Requests.all(znodes.stream().map(this::read).toList()))
                .thenCompose(lines -> {
                    unsent.addAll(lines);
                    return fill(chunk, batchesLeft - 1);
                });
    }

    private CompletableFuture<Supplier<String>> read(Znode znode) {
        Path path = znode.path();
        if (znode.stat() == null) {
            return CompletableFuture.completedFuture(() -> unreadable(path));
        }
        CompletableFuture<ServerReply> data = tree.send(new GetData(path, false));
        CompletableFuture<Supplier<String>> found = data.thenCombine(
                tree.send(new GetAcl(path)), (content, acl) -> () -> line(path, (DataReply) content, (AclReply) acl));
        return found.exceptionally(failure -> SubtreeWalk.isDenied(failure) ? () -> unreadable(path) : () -> "");
    }

    private String line(Path path, DataReply data, AclReply acl) {
        String relative = path.equals(root)
                ? "/"
                : path.toString().substring(root.isRoot() ? 0 : root.toString().length());
        Stat stat = data.stat();
        ExportLines.Metadata metadata = new ExportLines.Metadata(
                stat.mzxid(),
                acl.stat().aversion(),
                stat.ctime(),
                stat.mtime(),
                stat.version(),
                RaiseVersions.nextSequenceOf(stat),
                stat.ephemeralOwner());
        return ExportLines.znode(relative, data.data(), metadata, acl.acl());
    }

    private static String unreadable(Path path) {
        return LineStream.line(Map.of("unreadable", path.toString()));
    }
}
