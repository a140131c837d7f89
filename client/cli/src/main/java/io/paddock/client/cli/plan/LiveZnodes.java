package io.paddock.client.cli.plan;

import io.paddock.client.Client;
import io.paddock.client.RefusedException;
import io.paddock.client.cli.command.CommandFailure;
import io.paddock.client.cli.export.ExportRun;
import io.paddock.client.cli.export.ExportedNode;
import io.paddock.client.cli.output.Progress;
import io.paddock.client.compound.RequestWindow;
import io.paddock.common.ErrorCode;
import io.paddock.common.Stat;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Reads one side of a {@link Plan} from a server. Owned by the command's thread. */
final class LiveZnodes {

    private static final int BATCH = 256;
    private static final int PENDING_BYTES_MAX = 2 << 20;

    private record Lookup(String relative, CompletableFuture<Optional<Stat>> stat) {}

    private record Read(String relative, int bytes, CompletableFuture<ExportedNode> node) {}

    private final Client client;
    private final String root;
    private final Progress progress;

    /** The top of the latest subtree that does not exist, or null. */
    private String missing;

    LiveZnodes(Client client, String root, Progress progress) {
        this.client = client;
        this.root = root;
        this.progress = progress;
    }

    /** Makes the next reads see all earlier writes. A server that refuses, such as a read-only one, cannot do better. */
    static void sync(Client client, String path) throws InterruptedException {
        try {
            client.blocking().sync(path);
        } catch (RefusedException refused) {
            // The versions still guard each write.
        }
    }

    /** Reads the whole subtree, as an export does. Returns false if its top does not exist. */
    boolean walk(Consumer<ExportedNode> to) throws CommandFailure, InterruptedException {
        sync(client, root);
        progress.beginZnodes(
                "Reading " + root, () -> client.getAllChildrenNumber(root).thenApply(descendants -> descendants + 1L));
        try {
            new ExportRun(client, root, progress).walk(new ExportRun.Receiver() {
                @Override
                public boolean take(ExportedNode node) {
                    to.accept(node);
                    return true;
                }

                @Override
                public void onRefused(String relative, RefusedException failure) {
                    if (!failure.is(ErrorCode.NO_AUTH)) {
                        throw failure;
                    }
                    to.accept(Plan.unreadable(relative));
                }
            });
            return true;
        } catch (RefusedException.NoNode e) {
            return false;
        }
    }

    /** Reads only the znodes that have the chosen relative paths of the other side. The rest of the subtree may be far larger. */
    void lookUp(SortedZnodes other, Predicate<String> chosen, Consumer<ExportedNode> to) throws InterruptedException {
        sync(client, root);
        progress.begin("Reading " + root, other.size());
        try (RequestWindow window = new RequestWindow(client)) {
            List<Lookup> batch = new ArrayList<>();
            SortedZnodes.Reader reader = other.read();
            for (ExportedNode node = reader.next(); node != null; node = reader.next()) {
                if (!node.ephemeral() && chosen.test(node.path()) && !Plan.contains(missing, node.path())) {
                    batch.add(new Lookup(node.path(), window.stat(Plan.join(root, node.path()))));
                }
                if (batch.size() == BATCH) {
                    read(window, batch, to);
                }
                progress.advance(1);
            }
            read(window, batch, to);
        }
    }

    private void read(RequestWindow window, List<Lookup> batch, Consumer<ExportedNode> to) throws InterruptedException {
        Deque<Read> pending = new ArrayDeque<>();
        long pendingBytes = 0;
        for (Lookup lookup : batch) {
            try {
                Stat stat = client.blocking().await(lookup.stat).orElse(null);
                if (stat != null) {
                    pending.add(new Read(lookup.relative, stat.dataLength(), read(window, lookup.relative, stat)));
                    pendingBytes += stat.dataLength();
                } else if (!Plan.contains(missing, lookup.relative)) {
                    missing = lookup.relative;
                }
            } catch (RefusedException.NoAuth e) {
                to.accept(Plan.unreadable(lookup.relative));
            }
            while (pendingBytes > PENDING_BYTES_MAX) {
                pendingBytes -= finish(pending.remove(), to);
            }
        }
        while (!pending.isEmpty()) {
            finish(pending.remove(), to);
        }
        batch.clear();
    }

    private CompletableFuture<ExportedNode> read(RequestWindow window, String relative, Stat stat) {
        String path = Plan.join(root, relative);
        return window.data(path, stat)
                .thenCombine(window.acl(path), (data, acl) -> ExportedNode.of(relative, data, acl));
    }

    /** Returns the bytes that are no longer pending. */
    private int finish(Read read, Consumer<ExportedNode> to) throws InterruptedException {
        try {
            to.accept(client.blocking().await(read.node));
        } catch (RefusedException.NoAuth e) {
            to.accept(Plan.unreadable(read.relative));
        } catch (RefusedException.NoNode e) {
            // The znode was deleted after its stat was read.
        }
        return read.bytes;
    }
}
