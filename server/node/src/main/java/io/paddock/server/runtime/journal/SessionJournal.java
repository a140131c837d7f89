package io.paddock.server.runtime.journal;

import io.paddock.common.Path;
import io.paddock.server.access.AuthPackets;
import io.paddock.server.clientport.ClientPort;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.journal.Ephemerals;
import io.paddock.server.journal.Excerpt;
import io.paddock.server.journal.Journal;
import io.paddock.server.journal.JournalEvent;
import io.paddock.server.journal.JournalFiles;
import io.paddock.server.journal.ServerEvent.LeaderLost;
import io.paddock.server.journal.ServerEvent.Paused;
import io.paddock.server.journal.ServerEvent.Serving;
import io.paddock.server.journal.ServerEvent.Started;
import io.paddock.server.journal.ServerEvent.Stopped;
import io.paddock.server.journal.SessionEvent.EndRequested;
import io.paddock.server.journal.SessionEvent.Ended;
import io.paddock.server.journal.SessionEvent.Expired;
import io.paddock.server.metrics.LogLimiter;
import io.paddock.server.metrics.Metric;
import io.paddock.server.metrics.Metrics;
import io.paddock.server.runtime.machine.Machine;
import io.paddock.server.runtime.machine.ServerClock;
import io.paddock.server.runtime.threads.ReplicaThread;
import io.paddock.server.session.connection.SessionListener;
import io.paddock.server.space.DiskLevel;
import io.paddock.server.txn.Change;
import io.paddock.server.txn.TxnHeader;
import io.paddock.server.zab.Discovering;
import io.paddock.server.zab.EnsembleRole;
import io.paddock.server.zab.Establishing;
import io.paddock.server.zab.Following;
import io.paddock.server.zab.Leading;
import io.paddock.server.zab.Looking;
import io.paddock.server.zab.Observing;
import io.paddock.server.zab.Restoring;
import io.paddock.server.zab.Synchronizing;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The session journal of a running server: files that record the connects, disconnects and expiries of sessions, so that operators can find
 * out what happened to a session. The replica thread calls the methods that begin with {@code on}. The comments of the other methods name
 * their threads.
 */
public final class SessionJournal {

    /** The maximum number of ephemeral paths that are recorded for one session. */
    public static final int PATHS_MAX = 20;

    private static final Logger LOG = LoggerFactory.getLogger(SessionJournal.class);

    /**
     * The free space that the journal requires. This check protects the disk until the server's regular monitoring of disk space has its
     * first measurement.
     */
    private static final long FREE_BYTES_MIN = 4 << 20;

    private final ServerClock clock;
    private final ClientNames names;
    private final long pauseMsMin;
    private final long loopTickMs;
    private final LongAdder dropped = new LongAdder();
    private final LogLimiter dropWarnings = new LogLimiter();

    /** This field and the next are null if the journal is disabled. */
    private final Journal journal;

    private final JournalThread thread;

    /** True while the server is serving. Otherwise it may be catching up, and applying transactions long after their commit. */
    private boolean serving;

    /** Creates the journal. Call only while this process holds the lock on the data directory. */
    public SessionJournal(ServerConfig config, Machine machine, ReplicaThread replica, Metrics metrics) {
        int tickMs = config.sessions().tickMs();
        this.clock = machine.clock();
        this.names = new ClientNames(new AuthPackets(config.access().options()));
        this.pauseMsMin = Math.max(100, Math.min(500, tickMs / 2));
        this.loopTickMs = ClientPort.touchIntervalMs(tickMs, config.sessions().timeoutMsMin());
        this.serving = config.ensemble() == null;
        metrics.gauge(Metric.SESSION_JOURNAL_EVENTS_DROPPED, dropped::sum);
        JournalFiles files = new JournalFiles(
                config.storage().dataDir(), config.limits().clients().journalBytes());
        if (files.bytesMax() == 0 || machine.disk().isPrivate()) {
            this.journal = null;
            this.thread = null;
            return;
        }
        this.journal = new Journal(files, () -> hasSpace(files, replica), System::nanoTime, this::reportLoss);
        this.thread = new JournalThread(journal, clock, pauseMsMin);
        replica.afterTick(() -> recordIfStalled(replica.driver().tickDelayMs()));
    }

    /** When a disk is almost full, the remaining space is reserved for the transaction log. */
    private static boolean hasSpace(JournalFiles files, ReplicaThread replica) {
        return replica.space().own().disk() == DiskLevel.NORMAL
                && files.dataDir().toFile().getUsableSpace() >= FREE_BYTES_MIN;
    }

    private void reportLoss(long events, String reason) {
        dropped.add(events);
        dropWarnings.warn(
                LOG,
                "The session journal dropped " + events + " events: " + reason
                        + ". Clients are not affected, but paddock session may show gaps.");
    }

    /** Called by the thread that assembles the server, before the replica thread starts. */
    public void start() {
        record(new Started(clock.wallMs()));
        if (serving) {
            record(new Serving(clock.wallMs(), "standalone server"));
        }
        if (thread != null) {
            thread.start();
        }
    }

    /** Called by the thread that stops the server, after the client connections are closed. */
    public void stop() throws InterruptedException {
        record(new Stopped(clock.wallMs()));
        if (thread != null) {
            thread.stop();
        }
    }

    /** Returns a listener for the connections of one event loop. Any thread may call this. */
    public SessionListener newShardListener() {
        return journal == null
                ? SessionListener.NONE
                : new ConnectionRecorder(journal, names, clock, new StallDetector(loopTickMs));
    }

    /** Any thread may call this. */
    public ClientNames names() {
        return names;
    }

    /** Any thread may call this. */
    public boolean isEnabled() {
        return journal != null;
    }

    /** Searches the journal files. Blocks on the disk; any thread may call this. */
    public Excerpt search(Set<Long> sessions) {
        return journal == null ? Excerpt.EMPTY : journal.search(sessions);
    }

    /** Any thread may call this. */
    public static Ephemerals ephemerals(int count, List<Path> samplePaths) {
        return new Ephemerals(
                count, samplePaths.stream().map(ClientNames::shorten).toList());
    }

    /** Any thread may call this. */
    public void recordEndRequest(long sessionId, String operator) {
        record(new EndRequested(clock.wallMs(), sessionId, operator));
    }

    public void onTransition(EnsembleRole to) {
        switch (to) {
            case Leading _ -> record(new Serving(clock.wallMs(), "leader"));
            case Following role -> record(new Serving(clock.wallMs(), "follower of server " + role.leaderSid()));
            case Observing role -> record(new Serving(clock.wallMs(), "observer of server " + role.leaderSid()));
            case Looking looking -> onNotServing(looking.why());
            case Discovering _, Synchronizing _, Restoring _, Establishing _ -> onNotServing(to.toString());
        }
        serving = to.serves();
    }

    private void onNotServing(String reason) {
        if (serving) {
            record(new LeaderLost(clock.wallMs(), ClientNames.shorten(reason)));
        }
    }

    public void onExpired(long sessionId, int timeoutMs) {
        record(new Expired(clock.wallMs(), sessionId, timeoutMs));
    }

    /**
     * Records the end of a session. Both Paddock and ZooKeeper give a closeSession transaction the cxid 0 unless the client requested the
     * close.
     */
    public void onEnded(TxnHeader close, List<Change> deleted) {
        if (close.sessionId() != 0) {
            List<Path> samplePaths =
                    deleted.stream().limit(PATHS_MAX).map(Change::path).toList();
            record(new Ended(
                    serving ? clock.wallMs() : close.timeMs(),
                    close.sessionId(),
                    close.zxid(),
                    close.cxid() != 0,
                    ephemerals(deleted.size(), samplePaths)));
        }
    }

    private void record(JournalEvent event) {
        if (journal != null) {
            journal.record(event);
        }
    }

    /** Call on the thread whose periodic task was late by that time. */
    private void recordIfStalled(long lateMs) {
        if (lateMs >= pauseMsMin) {
            record(new Paused(clock.wallMs(), lateMs, Thread.currentThread().getName(), 0));
        }
    }

    /** Records a pause if the periodic task of a thread runs late. Owned by that thread. */
    private final class StallDetector implements Runnable {
        private final long intervalMs;
        private boolean hasRun;
        private long lastNanos;

        StallDetector(long intervalMs) {
            this.intervalMs = intervalMs;
        }

        @Override
        public void run() {
            long nowNanos = System.nanoTime();
            if (hasRun) {
                recordIfStalled(TimeUnit.NANOSECONDS.toMillis(nowNanos - lastNanos) - intervalMs);
            }
            hasRun = true;
            lastNanos = nowNanos;
        }
    }
}
