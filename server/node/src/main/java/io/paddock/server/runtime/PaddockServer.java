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
import io.paddock.server.runtime.logging.LogReload;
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
import io.paddock.server.runtime.settings.GeneratedSecret;
import io.paddock.server.runtime.settings.ServerPolicy;
import io.paddock.server.runtime.settings.ServerTls;
import io.paddock.server.runtime.threads.ReplicaThread;
import io.paddock.server.runtime.threads.TreeReadWriteLock;
import io.paddock.server.storage.Disk;
import io.paddock.server.storage.recovery.RecoveredState;
import io.paddock.server.storage.start.StartData;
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
    /** Written only by the first thread that fails. */
    private final Counters failureCounters;

    private final AuditLog audit;
    private final ServerHealth health;
    private final HealthPorts healthPorts;
    private final long startedNanos = System.nanoTime();

    // The components, in the order in which start() creates them. Each is null until then.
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
    private boolean generatesSessionSecret;
    private LogReload logs = LogReload.NONE;

    /** @param onFatal called after a fatal error, when the server has already stopped acknowledging writes */
    public PaddockServer(ServerConfig config, FatalHandler onFatal) {
        this(config, onFatal, Machine.real());
    }

    /**
     * @param disk stores the logs and snapshots; the data directories and their lock file are still created on the real file system, unless
     *     {@link Disk#isPrivate} is true
     */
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
        metrics.gauge(Metric.AUDIT_LOG_DELAY_MS, audit::delayMs);
        metrics.gauge(Metric.UPTIME, this::uptimeMs);
        this.health = new ServerHealth(config.metrics(), metrics);
        this.healthPorts = new HealthPorts(config, health);
    }

    /**
     * Loads the database and starts serving. A failed start leaves nothing running.
     *
     * <p>Throws the {@code storage} package's exceptions for an unusable directory or database, {@link UnavailableScheme} or
     * {@link AuthSetupFailure} for an unusable authentication setup, and {@link IOException} if a port cannot be bound.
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
        StartData data = database.load();
        RecoveredState recovered = data.state();
        if (generatesSessionSecret) {
            GeneratedSecret.createIfNew(config, recovered.lastZxid());
        }
        access = access.withPasswords(GeneratedSecret.passwords(
                config, access.passwords(), recovered.tree().protectedSessions()));
        MemoryBudget memory = JvmMemory.budget(CoreSettings.ioThreads(config));
        TreeReadWriteLock treeLock = new TreeReadWriteLock();
        Counters replicaCounters = metrics.newCounters();
        peerLoop = RunMode.peerLoop(config);
        int tickMs = config.sessions().tickMs();
        long tickIntervalMs = ReplicaDriver.tickIntervalMs(tickMs, peerLoop != null);
        replicaThread = new ReplicaThread(
                tickMs, tickIntervalMs, machine.clock(), treeLock, replicaCounters, this::fail, peerLoop);
        database.prepare(recovered, replicaThread, this::fail);
        journal = new SessionJournal(config, machine, replicaThread, metrics);
        journal.start();
        clients = new ClientService(
                config,
                memory,
                access,
                policy,
                tls,
                replicaThread,
                treeLock,
                journal,
                audit::isBehind,
                metrics,
                machine,
                this::fail);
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
        runMode = RunMode.of(parts, data, access.rules(), reports);
        spaceLog.onLoaded(runMode.replica().space(), memory.heapBytes());
        runMode.onRoleChanged(onModeChanged);
        maintenance = new ServerMaintenance(parts, runMode, logs);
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

    /** Returns the address of the client port, or null if none is configured or the server has not started. */
    public InetSocketAddress clientAddress() {
        return clients == null ? null : clients.address();
    }

    /** See {@link Monitoring#consoleUrl}. Call after the start. */
    CompletableFuture<String> consoleUrl() {
        return monitoring.consoleUrl();
    }

    /** Returns the mode in which this server currently serves clients. */
    public Mode mode() {
        return monitoring == null ? Mode.NOT_SERVING : monitoring.mode();
    }

    /** Sets an action that the replica thread runs whenever {@link #mode} may have changed. Call before the start. */
    public void onModeChanged(Runnable action) {
        onModeChanged = action;
    }

    /** Lets a new standalone server generate a session secret. An embedded server does not. Call before the start. */
    public void generateSessionSecretIfNew() {
        generatesSessionSecret = true;
    }

    /** Lets a reload change the log levels of this process. Call before the start. */
    void reloadLogsWith(LogReload reload) {
        logs = reload;
    }

    /** Returns the server's components, for tests. Null before the start. */
    public ServerParts parts() {
        return parts;
    }

    /**
     * Stops the server gracefully. A server in a quorum first transfers its leadership and closes its client connections gradually. It
     * then stops accepting requests, makes the accepted writes durable, responds to them, and closes everything.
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
            shutDown();
        }
    }

    /** Stops the server without completing or responding to the requests in flight. Data that is already on disk is kept. */
    public void halt() throws InterruptedException {
        failed.set(true);
        shutDown();
    }

    /** Stops all components. The ports for health checks close last, so that probes can see that the server is stopping. */
    private void shutDown() throws InterruptedException {
        health.onEnding();
        try {
            stopComponents();
        } finally {
            healthPorts.close();
        }
    }

    /** Stops the components that exist. After a failed start, some are null. */
    private void stopComponents() throws InterruptedException {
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
            stopReplica();
        }
        if (runMode != null) {
            runMode.leave();
        }
        if (clients != null) {
            clients.close(); // Committed writes have been responded to, so do not wait for the disk.
        }
        if (runMode != null) {
            runMode.stop();
        } else if (peerLoop != null) {
            peerLoop.close();
        }
        if (journal != null) {
            journal.stop(); // Must precede database.stop(), which unlocks the directory.
        }
        if (database != null) {
            database.stop(() -> failed.get() || replicaThread == null ? null : replicaThread.captureAfterStop());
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

    private void stopReplica() throws InterruptedException {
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
        boolean interrupted = Thread.interrupted(); // Clear the flag, so that this thread can wait for the stop.
        try {
            shutDown();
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
