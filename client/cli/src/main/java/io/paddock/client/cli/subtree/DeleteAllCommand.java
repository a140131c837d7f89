package io.paddock.client.cli.subtree;

import io.paddock.client.Client;
import io.paddock.client.ClientException;
import io.paddock.client.RefusedException;
import io.paddock.client.cli.command.Command;
import io.paddock.client.cli.command.CommandFailure;
import io.paddock.client.cli.command.CommandSpec;
import io.paddock.client.cli.command.ErrorTexts;
import io.paddock.client.cli.command.Invocation;
import io.paddock.common.ErrorCode;

/**
 * {@code deleteall}: deletes a subtree while it lists it, children first, in transactions of many deletions each. What a transaction has deleted
 * stays deleted when a later one fails (specification, cli 7.1).
 */
public final class DeleteAllCommand implements Command {

    private static final int BATCH = 1000;
    private static final int BATCH_BYTES = 128 << 10;

    /** With {@code -b}, only the default {@code jute.maxbuffer} ends a transaction early. */
    private static final int EXPLICIT_BATCH_BYTES = 1_048_000;

    /** Bounds the attempts against an application that keeps creating znodes. */
    private static final int PASSES_MAX = 10;

    private static final CommandSpec SPEC = CommandSpec.of(
                    "deleteall", "path [-b batch size]", "Deletes a znode and everything below it.")
            .value("b", "Deletions per transaction; default 1000; 0 deletes one by one")
            .examples("deleteall /app", "deleteall /big -b 5000")
            .needs(1);

    @Override
    public CommandSpec spec() {
        return SPEC;
    }

    @Override
    public void run(Invocation in) throws CommandFailure, InterruptedException {
        int batch = batch(in.value("b"));
        String path = in.path();
        for (int pass = 1; ; pass++) {
            Deletions deletions =
                    new Deletions(in.client(), batch, in.value("b") == null ? BATCH_BYTES : EXPLICIT_BATCH_BYTES);
            ClientException readFailure = deleteOnce(in.client(), path, deletions);
            ClientException failure = deletions.failure() == null ? readFailure : deletions.failure();
            if (failure == null || (pass > 1 && failure instanceof RefusedException.NoNode)) {
                return;
            }
            boolean temporary = failure.error() == ErrorCode.CONNECTION_LOSS || failure.error() == ErrorCode.NOT_EMPTY;
            if (temporary && deletions.deleted() > 0 && pass < PASSES_MAX) {
                continue;
            }
            if (deletions.failure() == null) {
                throw failure;
            }
            // ZooKeeper's shell prints the same line, but exits with 0.
            throw new CommandFailure(
                    "Failed to delete some node(s) in the subtree!", "First error: " + ErrorTexts.text(failure));
        }
    }

    /** Returns the failure of a read that ended the walk, or null. */
    private static ClientException deleteOnce(Client client, String root, Deletions deletions)
            throws CommandFailure, InterruptedException {
        PostOrderWalk walk = new PostOrderWalk(client, false, new PostOrderWalk.Visitor() {
            @Override
            public void visit(PostOrderWalk.Node node, String path) throws InterruptedException {
                deletions.add(path);
            }

            @Override
            public void refused(String path, RefusedException failure) {
                throw failure;
            }

            @Override
            public boolean isDone() {
                return deletions.isDisconnected();
            }
        });
        ClientException readFailure = null;
        try {
            walk.run(root);
            deletions.flush();
        } catch (ClientException e) {
            readFailure = e;
        }
        deletions.await();
        return readFailure;
    }

    private static int batch(String value) throws CommandFailure {
        try {
            return value == null ? BATCH : Integer.parseInt(value);
        } catch (NumberFormatException e) {
            throw new CommandFailure(
                    "-b argument must be an int value",
                    "Give the number of deletions per transaction, such as -b 500.");
        }
    }
}
