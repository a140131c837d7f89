package io.paddock.server.runtime.member;

import io.paddock.server.admin.Maintenance;
import io.paddock.server.admin.MaintenanceFailure;
import io.paddock.server.admin.Mode;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.runtime.clients.ClientService;
import io.paddock.server.runtime.threads.ReplicaThread;
import io.paddock.server.zab.LeaderTransfer;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Moves the leadership and clients away from this server, for an operator's command or before a stop. Any thread. */
public final class ServerMaintenance implements Maintenance {

    private static final Logger LOG = LoggerFactory.getLogger(ServerMaintenance.class);

    /** The time between two closed connections, unless that would exceed the window. */
    private static final long SPACING_MS = 2;

    /** Keeps a stop well below the 10 s after which Docker kills a container. */
    private static final long STOP_WINDOW_MS_MAX = 2_000;

    private static final long COMMAND_WINDOW_MS_MAX = 10_000;

    /** After the window, the last connection may still wait for its responses and for its client. */
    private static final long AFTER_WINDOW_MS = 2_000;

    private final ServerConfig config;
    private final ReplicaThread replicaThread;
    private final ClientService clients;
    private final RunMode runMode;

    /** Guarded by this. */
    private boolean stopping;

    public ServerMaintenance(ServerParts parts, RunMode runMode) {
        this.config = parts.config();
        this.replicaThread = parts.replicaThread();
        this.clients = parts.clients();
        this.runMode = runMode;
    }

    /** Prepares the stop of a server in a quorum. Whatever fails here, the stop continues and closes the remaining connections. */
    public void beforeStop() throws InterruptedException {
        Mode mode = runMode.mode();
        boolean inQuorum = mode == Mode.LEADER || mode == Mode.FOLLOWER || mode == Mode.OBSERVER;
        if (!inQuorum || !config.ensemble().keepConnections()) {
            return;
        }
        synchronized (this) {
            stopping = true;
            clients.setDrained(true);
        }
        try {
            if (mode == Mode.LEADER && handover().canLeaveAfterTransfer()) {
                transferLeadership(OptionalLong.empty());
            }
        } catch (MaintenanceFailure failure) {
            LOG.info("Stopping without a leadership transfer");
        }
        clients.unbind();
        try {
            close("stop", 100, STOP_WINDOW_MS_MAX);
        } catch (MaintenanceFailure failure) {
            LOG.warn(failure.getMessage());
        }
    }

    @Override
    public long transferLeadership(OptionalLong successor) throws InterruptedException, MaintenanceFailure {
        try {
            if (config.ensemble() == null) {
                throw new MaintenanceFailure("this server is standalone");
            }
            long leader = handover().transferTo(successor.orElse(LeaderTransfer.ANY));
            LOG.info("Leadership transfer finished: server {} is the leader", leader);
            return leader;
        } catch (MaintenanceFailure reason) {
            String message = "Leadership transfer failed: " + reason.getMessage();
            LOG.warn(message);
            throw new MaintenanceFailure(message);
        }
    }

    private Handover handover() {
        return new Handover(replicaThread, config.serverId());
    }

    @Override
    public Drained drain() throws InterruptedException, MaintenanceFailure {
        LOG.info("Draining: this server refuses client sessions until the undrain command or a restart");
        clients.setDrained(true);
        String transferFailure = null;
        if (runMode.mode() == Mode.LEADER) {
            try {
                transferLeadership(OptionalLong.empty());
            } catch (MaintenanceFailure failure) {
                transferFailure = failure.getMessage();
            }
        }
        return new Drained(close("drain", 100, COMMAND_WINDOW_MS_MAX), transferFailure);
    }

    @Override
    public synchronized void undrain() throws MaintenanceFailure {
        if (stopping) {
            throw new MaintenanceFailure("This server is stopping");
        } else if (clients.isDrained()) {
            clients.setDrained(false);
            LOG.info("The drain has ended: this server accepts client sessions again");
        }
    }

    @Override
    public int shed(int percent) throws InterruptedException, MaintenanceFailure {
        return close("shed", percent, COMMAND_WINDOW_MS_MAX);
    }

    private int close(String reason, int percent, long windowMsMax) throws InterruptedException, MaintenanceFailure {
        long windowMs = Math.min(windowMsMax, SPACING_MS * clients.port().connections() * percent / 100);
        long limitMs = windowMs + AFTER_WINDOW_MS;
        try {
            int closed = clients.closeGradually(reason, percent, windowMs).get(limitMs, TimeUnit.MILLISECONDS);
            LOG.info("Closed {} client connections ({})", closed, reason);
            return closed;
        } catch (ExecutionException | TimeoutException late) {
            throw new MaintenanceFailure(
                    "Client connections are still closing after " + limitMs + " ms, because the server is overloaded");
        }
    }
}
