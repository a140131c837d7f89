package io.paddock.client.cli.subtree;

import io.paddock.client.ClientException;
import io.paddock.client.MayHaveHappenedException;
import io.paddock.client.RefusedException;
import io.paddock.client.cli.command.Command;
import io.paddock.client.cli.command.CommandFailure;
import io.paddock.client.cli.command.CommandSpec;
import io.paddock.client.cli.command.ErrorTexts;
import io.paddock.client.cli.command.Invocation;
import io.paddock.client.cli.output.Progress;
import io.paddock.client.compound.SubtreeDelete;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/**
 * {@code deleteall}: deletes a subtree while listing it, children first, with many deletions per transaction. If a transaction fails, the
 * earlier transactions are not undone (specification, cli 7.1).
 */
public final class DeleteAllCommand implements Command {

    private static final int BATCH = 1000;

    /**
     * The size limit of a transaction if the user sets the batch size with {@code -b}. It is just below the default {@code jute.maxbuffer}.
     */
    private static final int EXPLICIT_BATCH_BYTES = 1_048_000;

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
        if (SubtreeDelete.isPermanent(in.client(), path)) {
            throw new CommandFailure(
                    "Failed to delete " + path + ": servers never delete this znode. Nothing was deleted.",
                    "Run deleteall for each child that you want to delete.");
        }
        // SubtreeDelete does not report a missing znode as an error, so check for it here.
        if (in.blocking().exists(path).isEmpty()) {
            throw RefusedException.of(ErrorCode.NO_NODE.code(), OpCode.GET_CHILDREN2, path);
        }
        AtomicLong deleted = new AtomicLong();
        CompletableFuture<Void> deletion = in.value("b") == null
                ? SubtreeDelete.start(in.client(), path, deleted::addAndGet)
                : SubtreeDelete.inBatches(in.client(), path, batch, EXPLICIT_BATCH_BYTES, deleted::addAndGet);
        try {
            Progress progress = in.progress(
                    () -> in.client().getAllChildrenNumber(path).thenApply(left -> deleted.get() + left + 1));
            progress.until(deletion, deleted::get);
            in.blocking().await(deletion);
        } catch (ClientException e) {
            ClientException first = e.getCause() instanceof ClientException cause ? cause : e;
            if (e instanceof MayHaveHappenedException) {
                in.output().error("A part of " + path + " may already be deleted.");
            }
            if (first.operation().kind() == OpCode.Kind.READ) {
                throw first;
            }
            // ZooKeeper's shell prints the same line, but exits with 0.
            throw new CommandFailure(
                    "Failed to delete some node(s) in the subtree!", "First error: " + ErrorTexts.text(first));
        } finally {
            deletion.cancel(false); // After Ctrl-C, the deletion must not continue in the background.
        }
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
