package io.paddock.client.cli.export;

import io.paddock.client.Children;
import io.paddock.client.Client;
import io.paddock.client.NodeAcl;
import io.paddock.client.NodeData;
import io.paddock.client.RefusedException;
import io.paddock.client.cli.command.CommandFailure;
import io.paddock.client.cli.command.ErrorTexts;
import io.paddock.client.cli.export.ExportedNode.Edition;
import io.paddock.client.cli.output.Output;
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
final class ExportRun {

    private static final int SHOWN_MAX = 20;

    private final Client client;
    private final Output output;
    private final String root;
    private final EarlierExport earlier;
    private final Progress progress;
    private long nodes;
    private long bytes;
    private long reused;
    private long masked;
    private long refused;

    /** @param earlier null for none */
    ExportRun(Client client, Output output, String root, EarlierExport earlier, Progress progress) {
        this.client = client;
        this.output = output;
        this.root = root;
        this.earlier = earlier;
        this.progress = progress;
    }

    void walk(Receiver receiver) throws CommandFailure, InterruptedException {
        Walk<Content> walk = Walk.of(client, this::read, earlier == null ? Walk.DataUse.ALL : Walk.DataUse.SOME);
        try {
            walk.showing(progress).run(root, new Walk.Visitor<>() {
                @Override
                public boolean visit(Step step, Content content) throws InterruptedException {
                    if (step.path().equals("/zookeeper") && step.parent() != null) {
                        return false; // The server's own.
                    }
                    take(walk.window(), step.path(), content, receiver);
                    return true;
                }

                @Override
                public void refused(Step step, RefusedException failure) {
                    refused++;
                    tell(ErrorTexts.text(failure));
                }
            });
        } finally {
            progress.end();
        }
        if (masked > 0) {
            output.error("ACLs with masked password hashes: " + masked
                    + ". An import skips these znodes; run addauth as a user with admin permission, and export again.");
        }
    }

    private void tell(String why) {
        if (refused <= SHOWN_MAX) {
            output.error(why);
        } else if (refused == SHOWN_MAX + 1) {
            output.error("...");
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
            receiver.take(node);
            nodes++;
            bytes += node.data() == null ? 0 : node.data().length;
            masked += node.isMasked() ? 1 : 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ExportedNode exported(String relative, Content content) {
        NodeData data = content.data();
        Edition edition = Edition.of(data.stat(), content.acl().stat());
        return new ExportedNode(
                        relative,
                        data.data(),
                        content.acl().acl(),
                        edition,
                        data.stat().ephemeralOwner() != 0)
                .withNumbersOf(data.stat());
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
    @FunctionalInterface
    interface Receiver {
        void take(ExportedNode node) throws IOException;
    }
}
