package io.paddock.benchmarks.floor;

import io.paddock.common.OpCode;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.access.AccessRules;
import io.paddock.server.access.AuthOptions;
import io.paddock.server.storage.FileDisk;
import io.paddock.server.storage.snapshot.SnapshotOptions;
import io.paddock.server.storage.snapshot.SnapshotWriter;
import io.paddock.server.tree.Tree;
import io.paddock.server.tree.TreeCapture;
import io.paddock.server.txn.Apply;
import io.paddock.server.txn.LoggedTxn;
import io.paddock.server.txn.MemberChanges;
import io.paddock.server.txn.Prepare;
import io.paddock.server.txn.PrepareOptions;
import io.paddock.server.txn.ProposedTree;
import io.paddock.server.txn.WriteRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/**
 * Uses only Paddock's tree and transaction code. The leader prepares each setData and create, with the version and the
 * digest that ZooKeeper's log requires, and all servers apply the transaction. There are no sessions, watches or
 * metrics, and no response has a real stat.
 *
 * <p>Owned by the event loop.
 */
final class Transactions implements State {
    private static final long SESSION = 1;

    private final Tree tree = new Tree(0);
    private final Prepare prepare = new Prepare(
            tree,
            new ProposedTree(tree),
            new AccessRules(AuthOptions.DEFAULT),
            id -> true,
            MemberChanges.NONE,
            PrepareOptions.DEFAULT,
            excess -> {});
    private final Apply apply = new Apply(tree, change -> {});
    private final WireOutput encoded = new WireOutput();

    /** Decided here, so they need not be decoded. */
    private final ArrayDeque<List<LoggedTxn>> outstanding = new ArrayDeque<>();

    private final SnapshotWriter writer;
    private final Executor snapshots = Executors.newSingleThreadExecutor();
    private CompletableFuture<Void> snapshot = CompletableFuture.completedFuture(null);
    private long zxid;

    Transactions(Path folder) {
        writer = new SnapshotWriter(new FileDisk(), folder, SnapshotOptions.DEFAULTS);
    }

    @Override
    public byte[] decide(byte[] writes) {
        List<WriteRequest> requests = requests(writes);
        List<LoggedTxn> txns = new ArrayList<>(requests.size());
        long timeMs = System.currentTimeMillis();
        encoded.clear();
        for (WriteRequest request : requests) {
            LoggedTxn txn = prepare.prepare(request, ++zxid, timeMs);
            txns.add(txn);
            encoded.buffer(txn.encode());
        }
        outstanding.add(txns);
        return encoded.toByteArray();
    }

    private static List<WriteRequest> requests(byte[] writes) {
        List<WriteRequest> requests = new ArrayList<>();
        for (WireInput frames = new WireInput(writes); frames.remaining() > 0; ) {
            int length = frames.int32();
            WireInput frame = new WireInput(writes, frames.position(), frames.position() + length);
            frames.skip(length);
            int xid = frame.int32();
            OpCode type = OpCode.of(frame.int32());
            if (type == OpCode.SET_DATA || type == OpCode.CREATE) {
                requests.add(new WriteRequest(null, SESSION, xid, type, ClientRequest.read(type, frame), List.of()));
            }
        }
        return requests;
    }

    @Override
    public void store(byte[] decided) {
        boolean leads = !outstanding.isEmpty();
        List<LoggedTxn> txns = leads ? outstanding.remove() : decode(decided);
        for (LoggedTxn txn : txns) {
            apply.apply(txn);
            if (txn.zxid() % SNAPSHOT_WRITES == 0 && snapshot.isDone()) {
                snapshot.join(); // Throws if it has failed.
                TreeCapture image = tree.capture();
                snapshot = CompletableFuture.runAsync(() -> write(image), snapshots);
            }
        }
        if (leads) {
            prepare.applied(tree.lastZxid());
        }
    }

    private static List<LoggedTxn> decode(byte[] decided) {
        List<LoggedTxn> txns = new ArrayList<>();
        for (WireInput in = new WireInput(decided); in.remaining() > 0; ) {
            txns.add(LoggedTxn.decode(in.buffer()));
        }
        return txns;
    }

    private void write(TreeCapture image) {
        try (image) {
            writer.write(image);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
