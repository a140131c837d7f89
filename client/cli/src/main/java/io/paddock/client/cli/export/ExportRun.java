package io.paddock.client.cli.export;

import io.paddock.client.Children;
import io.paddock.client.Client;
import io.paddock.client.NodeAcl;
import io.paddock.client.NodeData;
import io.paddock.client.RefusedException;
import io.paddock.client.cli.command.CommandFailure;
import io.paddock.client.cli.export.ExportedNode.Edition;
import io.paddock.client.cli.output.Progress;
import io.paddock.client.cli.subtree.Size;
import io.paddock.client.cli.subtree.Step;
import io.paddock.client.cli.subtree.Walk;
import io.paddock.client.compound.RequestWindow;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;

/**
 * One export: reads a subtree, many znodes ahead, and gives each away. What an earlier export has and is still so it only compares.
 *
 * <p>Owned by the thread that exports.
 */
public final class ExportRun {

    private final Client client;
    private final String root;
    private final EarlierExport earlier;
    private final Progress progress;
    private long nodes;
    private long bytes;
    private long reused;
    private long masked;
    private long refused;

    public ExportRun(Client client, String root, Progress progress) {
        this(client, root, null, progress);
    }

    /** @param earlier null for none */
    ExportRun(Client client, String root, EarlierExport earlier, Progress progress) {
        this.client = client;
        this.root = root;
        this.earlier = earlier;
        this.progress = progress;
    }

    public void walk(Receiver receiver) throws CommandFailure, InterruptedException {
        Walk<Content> walk = Walk.of(client, this::read, earlier == null ? Walk.DataUse.ALL : Walk.DataUse.SOME);
        try {
            walk.showing(progress).run(root, new Walk.Visitor<>() {
                @Override
                public boolean visit(Step step, Content content) throws InterruptedException {
                    if (client.chroot().isEmpty() && step.path().equals("/zookeeper") && step.parent() != null) {
                        return false; // The server's own.
                    }
                    take(walk.window(), step.path(), content, receiver);
                    return true;
                }

                @Override
                public void refused(Step step, RefusedException failure) {
                    refused++;
                    receiver.onRefused(relative(step.path()), failure);
                }
            });
        } finally {
            progress.end();
        }
    }

    private void take(RequestWindow window, String path, Content content, Receiver receiver)
            throws InterruptedException {
        try {
            String relative = relative(path);
            ExportedNode node = content.isRead() ? null : earlier.take(relative, content.edition());
            if (node != null) {
                node = node.withNumbersOf(content.children.stat()); // Children do not change the edition.
                reused++;
            } else {
                node = exported(
                        relative,
                        content.isRead()
                                ? content
                                : client.blocking().await(readAll(window, path, content.children, null)));
            }
            if (!receiver.take(node)) {
                return;
            }
            nodes++;
            bytes += node.dataLength();
            masked += node.isMasked() ? 1 : 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ExportedNode exported(String relative, Content content) {
        return ExportedNode.of(relative, content.data(), content.acl());
    }

    private String relative(String path) {
        return root.equals("/") ? path : path.equals(root) ? "/" : path.substring(root.length());
    }

    private CompletableFuture<Content> read(RequestWindow window, String path, Children children, NodeData data) {
        boolean known = earlier != null && earlier.seemsToHold(relative(path), Edition.of(children.stat()));
        return known
                ? CompletableFuture.completedFuture(Content.unread(children))
                : readAll(window, path, children, data);
    }

    /** @param known null unless the data is already read */
    private static CompletableFuture<Content> readAll(
            RequestWindow window, String path, Children children, NodeData known) {
        CompletableFuture<NodeData> data =
                known == null ? window.data(path, children.stat()) : CompletableFuture.completedFuture(known);
        return data.thenCombine(window.acl(path), (read, acl) -> new Content(children, read, acl));
    }

    String summary() {
        return nodes + (nodes == 1 ? " znode" : " znodes") + " with " + Size.of(bytes)
                + (reused > 0 ? " (" + reused + " from before)" : "")
                + (refused > 0 ? " (" + refused + " cannot be read)" : "");
    }

    long nodes() {
        return nodes;
    }

    long bytes() {
        return bytes;
    }

    long reused() {
        return reused;
    }

    long masked() {
        return masked;
    }

    long refused() {
        return refused;
    }

    /** What is read of a znode; data and list are null if an earlier export seems to have them. */
    private record Content(Children children, NodeData data, NodeAcl acl) {

        static Content unread(Children children) {
            return new Content(children, null, null);
        }

        boolean isRead() {
            return data != null;
        }

        Edition edition() {
            return Edition.of(children.stat());
        }
    }

    /** Takes one znode after the other. */
    public interface Receiver {
        /** Returns false if the znode is left out. */
        boolean take(ExportedNode node) throws IOException;

        /** The walk skips this znode and its descendants. The path is relative. */
        void onRefused(String path, RefusedException failure);
    }
}
