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
import io.paddock.common.protocol.RaiseVersions;
import io.paddock.common.protocol.ServerReply.MultiReply;
import io.paddock.common.protocol.ServerReply.StatReply;
import io.paddock.common.wire.MalformedRecord;
import io.paddock.common.wire.WireInput;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * Raises the data versions and sequence counters of imported znodes. A znode's sequence counter supplies the number of its next sequential
 * child.
 *
 * <p>{@link #raiseAll} uses Paddock's {@link RaiseVersions} request. {@link #advance} increments a counter by creating and deleting a
 * child, once per step. The web console calls {@link #advance} if the server refuses {@link RaiseVersions}, and to move a counter past the
 * numbers in the names of imported children.
 */
final class SequenceCounter {

    private static final int TRANSACTION_BYTES = 128 << 10;

    /** The size of a create and a delete in a multi, without their paths. */
    private static final int STEP_BYTES = 80;

    private static final String UNSUPPORTED = "The leader runs ZooKeeper.";

    private SequenceCounter() {}

    /** Performs as many of the steps as fit into one transaction, and returns the new counter. With 0 steps it only reads the counter. */
    static CompletableFuture<Map<String, Object>> advance(Requests tree, Path parent, int steps, int requestBytesMax) {
        CompletableFuture<?> advanced = steps > 0
                ? createAndDelete(tree, parent, steps, requestBytesMax)
                : CompletableFuture.completedFuture(null);
        return advanced.thenCompose(done -> tree.send(new Exists(parent, false)))
                .thenApply(reply -> Map.of("counter", RaiseVersions.nextSequenceOf(((StatReply) reply).stat())));
    }

    /**
     * Applies the {@link RaiseVersions} records in the body. Returns for each record the reason why it failed, or an empty string.
     * {@code unsupported} is true if the leader cannot raise numbers at all.
     */
    static CompletableFuture<Map<String, Object>> raiseAll(Requests tree, byte[] body) {
        List<RaiseVersions> requests = new ArrayList<>();
        WireInput in = new WireInput(body);
        try {
            while (in.remaining() > 0 && requests.size() < ImportBatch.ZNODES_MAX) {
                requests.add(RaiseVersions.read(in));
            }
        } catch (MalformedRecord malformed) {
            throw Refusal.bad("The request is malformed: " + malformed.getMessage() + ".");
        }
        if (in.remaining() > 0) {
            throw Refusal.tooLarge("A request is limited to " + ImportBatch.ZNODES_MAX + " znodes.");
        }
        return Requests.all(requests.stream()
                        .map(wanted -> raise(tree, wanted).exceptionally(SequenceCounter::reason))
                        .toList())
                .thenApply(reasons -> Map.of("reasons", reasons, "unsupported", reasons.contains(UNSUPPORTED)));
    }

    private static CompletableFuture<String> raise(Requests tree, RaiseVersions wanted) {
        return tree.send(new Exists(wanted.path(), false)).thenCompose(reply -> {
            Stat stat = ((StatReply) reply).stat();
            boolean tooLow = RaiseVersions.isAbove(wanted.dataVersion(), stat.version())
                    || RaiseVersions.isAbove(wanted.nextSequence(), RaiseVersions.nextSequenceOf(stat));
            return tooLow ? tree.send(wanted).thenApply(done -> "") : CompletableFuture.completedFuture("");
        });
    }

    private static String reason(Throwable failure) {
        Refusal refusal = Refusal.causeOf(failure);
        if (refusal.isSessionClosed()) {
            throw refusal;
        } else if (refusal.is(ErrorCode.UNIMPLEMENTED)) {
            return UNSUPPORTED;
        }
        return refusal.is(ErrorCode.NO_NODE)
                ? ""
                : refusal.getMessage(); // The import already reported the missing znode.
    }

    private static CompletableFuture<Void> createAndDelete(Requests tree, Path parent, int steps, int requestBytesMax) {
        Path scratch = parent.child("import-" + UUID.randomUUID().toString().substring(0, 8));
        int stepsMax = Math.max(1, Math.min(TRANSACTION_BYTES, requestBytesMax) / (STEP_BYTES + 2 * scratch.length()));
        List<ClientRequest> changes = new ArrayList<>();
        for (int i = 0; i < Math.min(steps, stepsMax); i++) {
            changes.add(new Create(OpCode.CREATE, scratch, null, Acl.OPEN, CreateMode.PERSISTENT));
            changes.add(new Delete(scratch, -1));
        }
        return tree.send(new Multi(changes)).thenAccept(reply -> {
            for (MultiResult result : ((MultiReply) reply).results()) {
                if (result.err() != 0) {
                    throw Refusal.of(ErrorCode.of(result.err()));
                }
            }
        });
    }
}
