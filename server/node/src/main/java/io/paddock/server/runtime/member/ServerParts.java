package io.paddock.server.runtime.member;

import io.paddock.server.config.ServerConfig;
import io.paddock.server.config.Tunable;
import io.paddock.server.config.Tuning;
import io.paddock.server.flow.MemoryBudget;
import io.paddock.server.metrics.Metrics;
import io.paddock.server.peerport.transport.PeerLoop;
import io.paddock.server.runtime.clients.ClientService;
import io.paddock.server.runtime.history.Database;
import io.paddock.server.runtime.journal.SessionJournal;
import io.paddock.server.runtime.machine.Machine;
import io.paddock.server.runtime.settings.CoreSettings;
import io.paddock.server.runtime.settings.ServerTls;
import io.paddock.server.runtime.threads.FailureHandler;
import io.paddock.server.runtime.threads.ReplicaThread;
import io.paddock.server.txn.PrepareOptions;
import java.util.function.UnaryOperator;

/**
 * The components that standalone servers and ensemble members have in common.
 *
 * @param peerLoop the event loop for the connections to other servers; null on a standalone server
 * @param onFailure called after a fatal error
 */
public record ServerParts(
        ServerConfig config,
        MemoryBudget memory,
        Machine machine,
        ServerTls tls,
        ReplicaThread replicaThread,
        PeerLoop peerLoop,
        Database database,
        ClientService clients,
        SessionJournal journal,
        Metrics metrics,
        FailureHandler onFailure) {

    PrepareOptions prepareOptions() {
        return CoreSettings.prepare(config, memory)
                .withQuotaSwitch(() -> clients.tuning().flag(Tunable.ENFORCE_QUOTA));
    }

    /** Changes the running server's settings, for JMX or a reload, and returns the previous ones. Any thread may call this. */
    public Tuning retune(UnaryOperator<Tuning> change) {
        synchronized (clients) {
            Tuning before = clients.tuning();
            Tuning next = change.apply(before);
            clients.tune(next);
            database.logThread().limitBatches(next.int32(Tunable.BATCH_SIZE));
            return before;
        }
    }
}
