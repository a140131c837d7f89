package io.paddock.server.zab;

import io.paddock.common.Zxid;
import io.paddock.server.txn.WriteRequest;
import io.paddock.server.zab.history.History;
import io.paddock.server.zab.peer.ClientSide;
import io.paddock.server.zab.peer.Configuration;
import io.paddock.server.zab.peer.EnsembleEffects;
import io.paddock.server.zab.peer.MissingTxnRange;
import io.paddock.server.zab.wire.Proposal;
import io.paddock.server.zab.wire.QuorumPacket;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Writes down what a role asks for, what it commits, and what it tells the clients' side, a line each. */
public final class Recorder implements EnsembleEffects, ClientSide {

    final List<String> asked = new ArrayList<>();
    private final Supplier<History> history;

    public Recorder(Supplier<History> history) {
        this.history = history;
    }

    private void add(String line) {
        addCommitted();
        asked.add(line);
    }

    private void addCommitted() {
        for (Proposal next = history.get().takeUnapplied();
                next != null;
                next = history.get().takeUnapplied()) {
            asked.add("commit " + hex(next.zxid()));
        }
    }

    /** What was asked since the last call. */
    public List<String> take() {
        addCommitted();
        List<String> taken = List.copyOf(asked);
        asked.clear();
        return taken;
    }

    private static String hex(long zxid) {
        return zxid < 0 ? String.valueOf(zxid) : Zxid.epoch(zxid) + "." + Zxid.counter(zxid);
    }

    @Override
    public void configured(Configuration configuration) {
        add("members " + configuration.current().voters()
                + (configuration.changes()
                        ? ", proposed " + configuration.lastSeen().voters()
                        : ""));
    }

    @Override
    public void append(Proposal proposal) {
        add("append " + hex(proposal.zxid()));
    }

    @Override
    public void dial(long sid) {
        add("dial " + sid);
    }

    @Override
    public void send(long link, QuorumPacket packet) {
        add(link + " " + packet.type() + " " + hex(packet.zxid()));
    }

    @Override
    public void sendSnapshot(long link, long label) {
        add(link + " SNAP " + hex(label));
    }

    @Override
    public void sendLackOrSnapshot(long link, MissingTxnRange lack, long label) {
        add(link + " LOG from " + hex(lack.logged().get(0).first()) + " or SNAP " + hex(label));
    }

    @Override
    public void unlink(long link, String why) {
        add("unlink " + link);
    }

    @Override
    public void catchUp(long link) {
        add("catch up with " + link);
    }

    @Override
    public void truncate(long zxid) {
        add("truncate " + hex(zxid));
    }

    @Override
    public void persistEpochs(long acceptedEpoch, long currentEpoch) {
        add("epochs " + acceptedEpoch + " " + currentEpoch);
    }

    @Override
    public void saveSnapshot(long link, long zxid) {
        add("save " + hex(zxid));
    }

    @Override
    public void onRequested(long link, QuorumPacket packet) {
        add("requested over " + link + ": " + packet.type());
    }

    @Override
    public void onAnswered(QuorumPacket packet) {
        add("answered " + packet.type());
    }

    @Override
    public void onSynced(WriteRequest.Origin origin) {
        add("synced " + origin);
    }
}
