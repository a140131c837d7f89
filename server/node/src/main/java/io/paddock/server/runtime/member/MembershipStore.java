package io.paddock.server.runtime.member;

import io.paddock.server.config.EnsembleConfig;
import io.paddock.server.config.members.MemberFiles;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.EnsembleText;
import io.paddock.server.ensemble.Peer;
import io.paddock.server.zab.peer.Configuration;
import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the current members of the ensemble, writes them to the files that the next start reads, and reports them to operators.
 *
 * <p>A leader that runs ZooKeeper may distribute its own {@code server.N} line with the host 0.0.0.0.
 * This server then keeps the host that it knew for that member, because it needs the host to connect and to check certificates.
 *
 * <p>Changed by the replica thread.
 */
final class MembershipStore {

    private static final Logger LOG = LoggerFactory.getLogger(MembershipStore.class);

    /** Null if there is no configuration file. */
    private final MemberFiles files;

    private Runnable lastProposal = () -> {};

    private volatile Ensemble current;
    private volatile Ensemble proposed;

    MembershipStore(EnsembleConfig config) {
        this.files = config.files();
        this.current = config.ensemble();
        this.proposed = config.proposed();
    }

    /** Returns the active members. Any thread may call this. */
    Ensemble current() {
        return current;
    }

    /** Returns the hosts of the current and the proposed members. Any thread may call this. */
    Collection<String> hosts() {
        Set<String> hosts = new LinkedHashSet<>(current.hosts());
        hosts.addAll(proposed.hosts());
        return hosts;
    }

    /** Returns the proposed members, or the same as {@link #current} if none are proposed. Any thread may call this. */
    Ensemble proposed() {
        return proposed;
    }

    /**
     * Records a change of the current or the proposed members. While the server is serving, the log thread writes the file of proposed
     * members, so that a stalled disk does not block the replica thread and its heartbeats. The file is still on disk before the reconfig
     * transaction, because the replica thread passes that transaction to the log thread only later.
     */
    void remember(Configuration members, boolean serves, Executor logThread) {
        Ensemble nextCurrent = members.current().withHostsOf(current).withHostsOf(proposed);
        Ensemble nextProposed = members.lastSeen().withHostsOf(proposed).withHostsOf(current);
        boolean activated = !nextCurrent.equals(current);
        if (activated) {
            LOG.info("Members of the ensemble: {}", nextCurrent);
            warnOfWildcards(members.current(), nextCurrent);
        }
        if (files != null) {
            lastProposal.run();
            if (members.changes() && !nextProposed.equals(proposed)) {
                lastProposal = new ProposalWrite(nextProposed);
                if (serves && !activated) {
                    logThread.execute(lastProposal);
                } else {
                    lastProposal.run();
                }
            }
            try {
                if (activated) {
                    files.activate(nextCurrent, current);
                }
                if (!members.changes()) {
                    files.propose(null);
                }
            } catch (IOException e) {
                logFailure(e);
            }
        }
        current = nextCurrent;
        proposed = nextProposed;
    }

    /** Writes the file of proposed members once, on the first thread that needs it on disk. */
    private final class ProposalWrite implements Runnable {
        private final Ensemble members;
        private boolean done;

        ProposalWrite(Ensemble members) {
            this.members = members;
        }

        @Override
        public synchronized void run() {
            if (!done) {
                done = true;
                try {
                    files.propose(members);
                } catch (IOException e) {
                    logFailure(e);
                }
            }
        }
    }

    private static void logFailure(IOException e) {
        LOG.error(
                "Cannot write the dynamic configuration file: {}. Make the configuration directory writable. Otherwise this server restarts with the old members and learns the new ones from the other servers",
                e.toString());
    }

    private static void warnOfWildcards(Ensemble agreed, Ensemble used) {
        for (Peer peer : agreed.peers()) {
            if (peer.hasWildcard() && agreed.peers().size() > 1) {
                LOG.warn(
                        "The dynamic configuration has a wildcard address for server {}, which other hosts cannot connect to."
                                + " This server uses server.{}={}. Set the host name with reconfig",
                        peer.sid(),
                        peer.sid(),
                        EnsembleText.line(used.peer(peer.sid())));
            }
        }
    }
}
