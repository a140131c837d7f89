package io.paddock.server.admin.console;

import io.paddock.common.Acl;
import io.paddock.common.CreateMode;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.Stat;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.Create;
import io.paddock.common.protocol.Delete;
import io.paddock.common.protocol.Exists;
import io.paddock.common.protocol.Multi;
import io.paddock.common.protocol.MultiResult;
import io.paddock.common.protocol.ServerReply.MultiReply;
import io.paddock.common.protocol.ServerReply.StatReply;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** Advances the sequence counter of a znode after an import. No request sets a counter, so a transaction creates and deletes a child once per step. */
final class SequenceCounter {

    private static final int TRANSACTION_BYTES = 128 << 10;

    /** A create and a delete in a multi, without their paths. */
    private static final int STEP_BYTES = 80;

    private SequenceCounter() {}

    /** Takes as many of the steps as fit into one transaction, and returns the new counter. With 0 steps it only reads. */
    static CompletableFuture<Map<String, Object>> advance(Requests tree, Path parent, int steps, int requestBytesMax) {
        CompletableFuture<?> advanced = steps > 0
                ? createAndDelete(tree, parent, steps, requestBytesMax)
                : CompletableFuture.completedFuture(null);
        return advanced.thenCompose(done -> tree.ask(new Exists(parent, false))).thenApply(reply -> {
            // cversion counts creations and deletions, and numChildren is their difference.
            Stat stat = ((StatReply) reply).stat();
            return Map.of("counter", Integer.toUnsignedLong(stat.cversion() + stat.numChildren()) / 2);
        });
    }

    private static CompletableFuture<Void> createAndDelete(Requests tree, Path parent, int steps, int requestBytesMax) {
        Path scratch = parent.child("import-" + UUID.randomUUID().toString().substring(0, 8));
        int stepsMax = Math.max(1, Math.min(TRANSACTION_BYTES, requestBytesMax) / (STEP_BYTES + 2 * scratch.length()));
        List<ClientRequest> changes = new ArrayList<>();
        for (int i = 0; i < Math.min(steps, stepsMax); i++) {
            changes.add(new Create(OpCode.CREATE, scratch, null, Acl.OPEN, CreateMode.PERSISTENT));
            changes.add(new Delete(scratch, -1));
        }
        return tree.ask(new Multi(changes)).thenAccept(reply -> {
            for (MultiResult result : ((MultiReply) reply).results()) {
                if (result.err() != 0) {
                    throw Refusal.of(ErrorCode.of(result.err()));
                }
            }
        });
    }
}
