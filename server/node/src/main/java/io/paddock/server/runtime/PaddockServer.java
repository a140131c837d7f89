package io.paddock.server.runtime;

import io.paddock.server.access.AuthPackets;
import io.paddock.server.admin.Mode;
import io.paddock.server.auth.AuthSetupFailure;
import io.paddock.server.buffers.JvmMemory;
import io.paddock.server.config.MetricsConfig;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.flow.MemoryBudget;
import io.paddock.server.metrics.Counters;
import io.paddock.server.metrics.Metric;
import io.paddock.server.metrics.Metrics;
import io.paddock.server.peerport.transport.PeerLoop;
import io.paddock.server.replica.ReplicaDriver;
import io.paddock.server.runtime.audit.AuditLog;
import io.paddock.server.runtime.audit.AuditTrail;
import io.paddock.server.runtime.clients.ClientService;
import io.paddock.server.runtime.history.Database;
import io.paddock.server.runtime.journal.SessionJournal;
import io.paddock.server.runtime.machine.Machine;
import io.paddock.server.runtime.member.RunMode;
import io.paddock.server.runtime.member.ServerMaintenance;
import io.paddock.server.runtime.member.ServerParts;
import io.paddock.server.runtime.monitoring.HealthPorts;
import io.paddock.server.runtime.monitoring.LargestSubtrees;
import io.paddock.server.runtime.monitoring.Monitoring;
import io.paddock.server.runtime.monitoring.ReplicaReports;
import io.paddock.server.runtime.monitoring.ServerHealth;
import io.paddock.server.runtime.monitoring.SpaceLog;
import io.paddock.server.runtime.settings.Access;
import io.paddock.server.runtime.settings.CoreSettings;
import io.paddock.server.runtime.settings.ServerPolicy;
import io.paddock.server.runtime.settings.ServerTls;
import io.paddock.server.runtime.threads.ReplicaThread;
import io.paddock.server.runtime.threads.TreeReadWriteLock;
import io.paddock.server.storage.Disk;
import io.paddock.server.storage.recovery.RecoveredState;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A running server, standalone or in an ensemble. It can be embedded: it writes nothing to the terminal and never exits
 * the process, and one process can run several servers.
 *
 * <p>The thread that assembles the server calls {@link #start} and {@link #stop}, each once.
 */
public final class PaddockServer {

    private final ServerConfig config;
    private final FatalHandler onFatal;
    private final Machine machine;
    private final AtomicBoolean failed = new AtomicBoolean();
    private final Metrics metrics;
    /** Of the thread that fails first. */
    private final Counters failureCounters;

    private final AuditLog audit;
    private final ServerHealth health;
    private final HealthPorts healthPorts;
    private final long startedNanos = System.nanoTime();

    // What there is of it, in the order in which it comes when the server starts.
    private Access access;
    private ServerPolicy policy;
    private ServerTls tls;
    private Database database;
    private PeerLoop peerLoop;
    private ReplicaThread replicaThread;
    private SessionJournal journal;
    private ClientService clients;
    private ServerParts parts;
    private RunMode runMode;
    private ServerMaintenance maintenance;
    private Monitoring monitoring;

    private Runnable onModeChanged = () -> {};

    /** @param onFatal told when the server cannot go on; the server has stopped acknowledging by then */
    public PaddockServer(ServerConfig config, FatalHandler onFatal) {
        this(config, onFatal, Machine.real());
    }

    /** @param disk where logs and snapshots are; directories and their lock are always those of the machine */
    public PaddockServer(ServerConfig config, FatalHandler onFatal, Disk disk) {
        this(config, onFatal, Machine.with(disk));
    }

    public PaddockServer(ServerConfig config, FatalHandler onFatal, Machine machine) {
        this.config = config;
        this.onFatal = onFatal;
        this.machine = machine;
        this.metrics = new Metrics(config.metrics().provider() == MetricsConfig.Provider.PROMETHEUS
                || config.metrics().hasMetricsPort());
        this.failureCounters = metrics.newCounters();
        this.audit = new AuditLog(config.audit().enabled());
        metrics.gauge(Metric.UPTIME, this::uptimeMs);
        this.health = new ServerHealth(config.metrics(), metrics);
        this.healthPorts = new HealthPorts(config, health);
    }

    /**
     * Loads the database and serves. Throws what the storage room says about a directory or a database that cannot be
     * used, {@link UnavailableScheme}, {@link AuthSetupFailure}, and {@link IOException} if a port cannot be bound; then nothing is left running.
     */
    public void start() throws IOException {
        try {
            healthPorts.openMetricsPort();
            assemble();
            healthPorts.openProviderPorts(tls.metricsPort());
            clients.listen();
            health.onStarted(parts, runMode, () -> machine.clock().nowMs(System.nanoTime()));
            InetSocketAddress shown = clientAddress() == null ? clients.secureAddress() : clientAddress();
            if (shown != null) {
                runMode.onListening(shown.getPort(), uptimeMs());
            }
            monitoring.start();
            audit.server("serverStart", AuditLog.Result.SUCCESS);
        } catch (IOException | RuntimeException | Error e) {
            audit.server("serverStart", AuditLog.Result.FAILURE);
            abandon();
            throw e;
        }
    }

    private void assemble() throws IOException {
        access = Access.of(config.access(), config.sasl());
        if (!access.missingSchemes().isEmpty()) {
            throw new UnavailableScheme(access.missingSchemes().get(0));
        }
        policy = new ServerPolicy(config, access.rules());
        policy.start(metrics, cause -> fail("paddock-access-policy", cause));
        tls = new ServerTls(config, metrics);
        database = new Database(config, machine.disk(), metrics);
        RecoveredState recovered = database.load();
        MemoryBudget memory = JvmMemory.budget(CoreSettings.ioThreads(config));
        TreeReadWriteLock gate = new TreeReadWriteLock();
        Counters replicaCounters = metrics.newCounters();
        peerLoop = RunMode.peerLoop(config);
        int tickMs = config.sessions().tickMs();
        long tickIntervalMs = ReplicaDriver.tickIntervalMs(tickMs, peerLoop != null);
        replicaThread =
                new ReplicaThread(tickMs, tickIntervalMs, machine.clock(), gate, replicaCounters, this::fail, peerLoop);
        database.prepare(recovered, replicaThread, this::fail);
        journal = new SessionJournal(config, machine, replicaThread, tickIntervalMs, metrics);
        journal.start();
        clients = new ClientService(
                config, memory, access, policy, tls, replicaThread, gate, journal, metrics, machine, this::fail);
        parts = new ServerParts(
                config, memory, machine, tls, replicaThread, peerLoop, database, clients, journal, metrics, this::fail);
        LargestSubtrees subtrees = new LargestSubtrees(replicaThread, memory);
        SpaceLog spaceLog =
                SpaceLog.watch(replicaThread, subtrees, config.limits().space().error());
        AuditTrail trail = new AuditTrail(
                audit,
                new AuthPackets(config.access().options())::nameWithoutSecret,
                access.providers().schemes());
        ReplicaReports reports = new ReplicaReports(replicaCounters, trail, spaceLog, journal);
        runMode = RunMode.of(parts, recovered, access.rules(), reports);
        spaceLog.onLoaded(runMode.replica().space(), memory.heapBytes());
        runMode.onRoleChanged(onModeChanged);
        maintenance = new ServerMaintenance(parts, runMode);
        monitoring = new Monitoring(parts, runMode, maintenance, access, subtrees, healthPorts);
        clients.prepare(monitoring.words());
        runMode.enter();
        database.start();
        replicaThread.start(runMode.replica(), database.logThread()::append, () -> {
            reports.afterStep(replicaThread.replica().tree());
            database.onApplied(replicaThread.replica().tree().lastZxid());
            clients.periods().onApplied();
        });
    }

    /** Where clients connect; null if no port is configured, and before the start. */
    public InetSocketAddress clientAddress() {
        return clients == null ? null : clients.address();
    }

    /** After the start: see {@link Monitoring#consoleUrl}. */
    CompletableFuture<String> consoleUrl() {
        return monitoring.consoleUrl();
    }

    /** What this server is to its clients now. */
    public Mode mode() {
        return monitoring == null ? Mode.NOT_SERVING : monitoring.mode();
    }

    /** Sets an action that the replica thread runs whenever {@link #mode} may have changed. Call before the start. */
    public void onModeChanged(Runnable action) {
        onModeChanged = action;
    }

    /** What it is made of, for tests that reach into it; null before the start. */
    public ServerParts parts() {
        return parts;
    }

    /**
     * Ends the server in order. A server in a quorum first passes on its leadership and closes its client connections gradually. Then nothing new is
     * taken, what was taken is made durable and answered, and all closes.
     */
    public void stop() throws InterruptedException {
        audit.server("serverStop", AuditLog.Result.INVOKED);
        health.onStopping();
        try {
            if (maintenance != null && clients.isOpen() && !failed.get()) {
                database.awaitCompleteFiles(failed::get);
                maintenance.beforeStop();
            }
        } finally {
            end();
        }
    }

    /** Ends the server without waiting for anything that is under way: nobody is told of it. What the disk has, it keeps. */
    public void halt() throws InterruptedException {
        failed.set(true);
        end();
    }

    /** The health ports close last, so that probes see the server stop. */
    private void end() throws InterruptedException {
        health.onEnding();
        try {
            endParts();
        } finally {
            healthPorts.close();
        }
    }

    /** Whatever there is of it. */
    private void endParts() throws InterruptedException {
        if (policy != null) {
            policy.close();
        }
        if (tls != null) {
            tls.close();
        }
        if (clients != null) {
            clients.unbind();
            database.snapshotSchedule().onAgreementLost();
        }
        if (monitoring != null) {
            monitoring.closePorts();
        }
        if (replicaThread != null) {
            endReplica();
        }
        if (runMode != null) {
            runMode.leave();
        }
        if (clients != null) {
            clients.close(); // All that was committed is answered: clients need not wait for the files.
        }
        if (runMode != null) {
            runMode.stop();
        } else if (peerLoop != null) {
            peerLoop.close();
        }
        if (journal != null) {
            journal.stop(); // The database still holds the lock on the directory.
        }
        if (database != null) {
            database.stop();
        }
        if (monitoring != null) {
            monitoring.stop();
        }
        if (replicaThread != null) {
            replicaThread.awaitEnd();
        }
        if (access != null) {
            access.providers().stop();
        }
    }

    private void endReplica() throws InterruptedException {
        if (failed.get()) {
            replicaThread.abandon();
            return;
        }
        if (clients != null) {
            clients.drain();
        }
        replicaThread.stop();
    }

    private void abandon() {
        boolean interrupted = Thread.interrupted(); // That may be why it did not start; its end has to be waited for.
        try {
            end();
        } catch (InterruptedException e) {
            interrupted = true;
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void fail(String thread, Throwable cause) {
        if (failed.compareAndSet(false, true)) {
            health.onFailed();
            failureCounters.increment(Metric.UNRECOVERABLE_ERROR_COUNT);
            onFatal.fatal(thread, cause);
        }
    }

    private long uptimeMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startedNanos);
    }
}
