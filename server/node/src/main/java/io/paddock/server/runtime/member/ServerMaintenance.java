package io.paddock.server.runtime.member;

import io.paddock.server.admin.Maintenance;
import io.paddock.server.admin.Maintenance.ReloadReport;
import io.paddock.server.admin.MaintenanceFailure;
import io.paddock.server.admin.Mode;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.runtime.clients.ClientService;
import io.paddock.server.runtime.logging.LogReload;
import io.paddock.server.runtime.threads.ReplicaThread;
import io.paddock.server.serving.Handover;
import io.paddock.server.serving.MaintenanceTask;
import io.paddock.server.zab.LeaderTransfer;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transfers the leadership and closes client connections gradually, for an operator's command or before a stop. Each operation is a
 * {@link MaintenanceTask}, which runs on the calling thread. A reload goes to {@link ConfigReload}. Any thread may call this class.
 */
public final class ServerMaintenance implements Maintenance {

    private static final Logger LOG = LoggerFactory.getLogger(ServerMaintenance.class);

    private static final String TRANSFER_FAILED = "Leadership transfer failed: ";

    private final ServerConfig config;
    private final ReplicaThread replicaThread;
    private final ClientService clients;
    private final RunMode runMode;
    private final ConfigReload reload;

    /** The commands whose leadership transfer is in progress. Accessed only by the replica thread. */
    private final List<Command> handingOver = new ArrayList<>();

    /** Call before the replica thread starts. */
    public ServerMaintenance(ServerParts parts, RunMode runMode, LogReload logs) {
        this.reload = new ConfigReload(parts, runMode.member(), logs);
        this.config = parts.config();
        this.replicaThread = parts.replicaThread();
        this.clients = parts.clients();
        this.runMode = runMode;
        replicaThread.afterStep(() -> handingOver.removeIf(Command::tryEndHandover));
    }

    /**
     * Transfers the leadership and closes client connections before a stop. If that fails, the stop still continues and closes the
     * remaining connections.
     */
    public void beforeStop() throws InterruptedException {
        Mode mode = runMode.mode();
        boolean inQuorum = mode == Mode.LEADER || mode == Mode.FOLLOWER || mode == Mode.OBSERVER;
        boolean keepsConnections =
                config.ensemble() != null && config.ensemble().keepConnections();
        try {
            new Command().run(task -> task.stop(inQuorum, mode == Mode.LEADER, keepsConnections, nowMs()));
        } catch (MaintenanceFailure failure) {
            LOG.warn(failure.getMessage());
        }
    }

    @Override
    public long transferLeadership(OptionalLong successor) throws InterruptedException, MaintenanceFailure {
        if (config.ensemble() == null) {
            LOG.warn(TRANSFER_FAILED + "this server is standalone");
            throw new MaintenanceFailure(TRANSFER_FAILED + "this server is standalone");
        }
        long requested = successor.orElse(LeaderTransfer.ANY);
        Handover.Result result =
                new Command().run(task -> task.transfer(requested, nowMs())).handover();
        if (result.failure() != null) {
            throw new MaintenanceFailure(TRANSFER_FAILED + result.failure());
        }
        return result.leader();
    }

    @Override
    public Drained drain() throws InterruptedException, MaintenanceFailure {
        LOG.info("Draining: this server refuses client sessions until the undrain command or a restart");
        MaintenanceTask done = new Command().run(task -> task.drain(runMode.mode() == Mode.LEADER, nowMs()));
        String failure = done.handover().failure();
        return new Drained(done.closed(), failure == null ? null : TRANSFER_FAILED + failure);
    }

    @Override
    public void undrain() throws MaintenanceFailure {
        if (clients.drainState().tryUndrain()) {
            LOG.info("The drain has ended: this server accepts client sessions again");
        } else if (clients.drainState().isStopping()) {
            throw new MaintenanceFailure("This server is stopping");
        }
    }

    @Override
    public int shed(int percent) throws InterruptedException, MaintenanceFailure {
        return new Command().run(task -> task.shed(percent, nowMs())).closed();
    }

    @Override
    public ReloadReport reload(boolean dryRun) throws MaintenanceFailure {
        return reload.run(dryRun);
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /** One task, and the results that other threads send to it. */
    private final class Command implements MaintenanceTask.Host {

        private final MaintenanceTask task = new MaintenanceTask(config.serverId(), clients.drainState(), this);
        private final BlockingQueue<Runnable> results = new LinkedBlockingQueue<>();

        /** Accessed only by the replica thread. */
        private Handover handover;

        MaintenanceTask run(Consumer<MaintenanceTask> start) throws InterruptedException, MaintenanceFailure {
            start.accept(task);
            while (!task.isDone()) {
                Runnable result = results.poll(task.deadlineMs() - nowMs(), TimeUnit.MILLISECONDS);
                if (result == null) {
                    task.onTime(nowMs());
                } else {
                    result.run();
                }
            }
            if (task.closeFailure() != null) {
                throw new MaintenanceFailure(task.closeFailure());
            }
            return task;
        }

        @Override
        public void startHandover(Handover started) {
            replicaThread.post(() -> {
                handover = started;
                handover.start(replicaThread.replica(), nowMs());
                handingOver.add(this);
            });
        }

        boolean tryEndHandover() {
            Handover.Result result = handover.afterStep(replicaThread.replica().role(), nowMs());
            return result != null && results.add(() -> task.onHandoverEnded(result, nowMs()));
        }

        @Override
        public void reportHandover(Handover.Result result, boolean stopping) {
            if (result.failure() == null) {
                LOG.info("Leadership transfer finished: server {} is the leader", result.leader());
                return;
            }
            LOG.warn(TRANSFER_FAILED + result.failure());
            if (stopping) {
                LOG.info("Stopping without a leadership transfer");
            }
        }

        @Override
        public void stopListening() {
            clients.unbind();
        }

        @Override
        public int connections() {
            return clients.port().connections();
        }

        @Override
        public void closeConnections(String reason, int percent, long windowMs) {
            var _ = clients.closeGradually(reason, percent, windowMs)
                    .thenAccept(closed -> results.add(() -> {
                        LOG.info("Closed {} client connections ({})", closed, reason);
                        task.onClosed(closed);
                    }));
        }
    }
}
