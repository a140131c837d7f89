package io.paddock.server.runtime.member;

import io.paddock.common.Zxid;
import io.paddock.server.admin.Mode;
import io.paddock.server.replica.Replica;
import io.paddock.server.replica.context.Beginning;
import io.paddock.server.replica.context.ReplicaListener;
import io.paddock.server.runtime.settings.CoreSettings;
import io.paddock.server.storage.HeapBudget;
import io.paddock.server.tree.AclRules;
import io.paddock.server.tree.Tree;
import io.paddock.server.txn.WriteResults;
import io.paddock.server.zab.wire.Proposal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A standalone server, which serves clients from its start until it stops. */
final class Standalone implements RunMode {

    private static final Logger LOG = LoggerFactory.getLogger(Standalone.class);

    private final ServerParts parts;
    private final AclRules acls;
    private final ReplicaListener listener;
    private final Replica replica;
    private final Restoration restoration;
    private final String loaded;

    Standalone(ServerParts parts, Tree tree, AclRules acls, ReplicaListener listener, Beginning beginning) {
        this.parts = parts;
        this.acls = acls;
        this.listener = listener;
        this.loaded = tree.size() + " znodes, " + tree.sessions().size() + " sessions, last zxid "
                + Zxid.toHex(tree.lastZxid());
        this.replica = newReplica(tree, beginning);
        this.restoration = new StandaloneRestoration(parts, this::restoredReplica);
    }

    private Replica restoredReplica(Tree restoredTree) {
        WriteResults results = new WriteResults(HeapBudget.SHARES.writeResultBytes(), restoredTree.lastZxid());
        return newReplica(
                restoredTree, RunMode.beginning(parts.machine().clock(), restoredTree.newestTimeMs(), results));
    }

    private void append(Proposal proposal) {
        parts.database().logBudget().onAccepted(proposal.bytes());
        parts.replicaThread().driver().append(proposal);
    }

    private Replica newReplica(Tree tree, Beginning beginning) {
        return Replica.standalone(
                tree,
                acls,
                parts.prepareOptions(),
                CoreSettings.replica(parts.config(), parts.clients().passwords()),
                this::append,
                listener,
                beginning);
    }

    @Override
    public Replica replica() {
        return replica;
    }

    @Override
    public Restoration restoration() {
        return restoration;
    }

    @Override
    public void enter() {
        parts.clients().periods().start(replica);
        parts.database().snapshotSchedule().onAgreed();
    }

    @Override
    public void onListening(int clientPort, long startMs) {
        new ReadyLines(parts.config()).logStandalone();
        LOG.info("Serving on port {}: {}, {} ms after the start", clientPort, loaded, startMs);
    }

    @Override
    public void leave() {}

    @Override
    public void stop() {}

    @Override
    public Mode mode() {
        return Mode.STANDALONE;
    }

    @Override
    public String whyNotServing() {
        return "";
    }
}
