package io.paddock.benchmarks;

import static io.paddock.benchmarks.faultreport.Scenario.SHORT_SESSION_SECONDS;

import io.paddock.benchmarks.faultreport.Measure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.zookeeper.AsyncCallback.StatCallback;
import org.apache.zookeeper.KeeperException.Code;

/**
 * The live clients of one ensemble in the fault matrix, and what they notice. Each server starts with two writers, two readers that poll the
 * lock, and eight idle clients. The busy clients send in rounds. A write gap lasts from a round until the next successful write, so the time
 * between two rounds is not mistaken for an outage.
 *
 * <p>The row's thread, the timer and the clients' event threads share the state under this object's lock.
 */
final class FaultLoad implements AutoCloseable {

    static final String LOCK = "/lock";

    private static final Duration ROUND = Duration.ofMillis(500);
    private static final Duration QUICK_ROUND = Duration.ofMillis(50);
    private static final int QUICK_ROUNDS = 6;
    private static final Duration RETRY_DELAY = Duration.ofMillis(50);
    private static final byte[] DATA = new byte[100];
    private static final int BULK_WRITERS = 4;
    private static final int BULK_SESSION_SECONDS = 40;

    /** What an idle client notices depends on the age of its last ping. The groups spread the pings over their interval. */
    private static final int IDLE_GROUPS = 4;

    private static final Duration IDLE_GROUP_INTERVAL = Duration.ofMillis(700);

    private final List<BenchedServer> servers;
    private final List<BusyClient> busy = new ArrayList<>();
    private final LongestWait writeGap = new LongestWait();
    /** Accessed only by the row's thread. */
    private final List<FaultClient> idle = new ArrayList<>();

    /** They only create load, so the counts omit them. */
    private final List<FaultClient> bulkWriters = new ArrayList<>();

    private boolean bulkWritesStopped;
    private long bulkBytesWritten;
    private boolean closed;
    private long startNanos;
    private double lockSeconds = Measure.NEVER;

    FaultLoad(List<BenchedServer> servers) {
        this.servers = servers;
    }

    /** The lock must exist. */
    void connect() {
        connectBusyClients();
        sendRounds();
        for (int group = 0; group < IDLE_GROUPS; group++) {
            Waiting.sleep(IDLE_GROUP_INTERVAL);
            connectIdleClients(group % 2 == 0);
        }
    }

    private synchronized void connectBusyClients() {
        for (BenchedServer server : servers) {
            busy.add(new BusyClient(server, 10, Measure.WRITER_WAIT));
            busy.add(new BusyClient(server, 20, Measure.WRITER_WAIT));
            busy.add(new BusyClient(server, SHORT_SESSION_SECONDS, Measure.READER_WAIT));
            busy.add(new BusyClient(server, 15, Measure.READER_WAIT));
        }
        busy.forEach(each -> each.client.connect());
    }

    private void connectIdleClients(boolean withCurator) {
        for (BenchedServer server : servers) {
            for (int sessionSeconds : List.of(SHORT_SESSION_SECONDS, 10)) {
                FaultClient client = new FaultClient(server, servers, sessionSeconds);
                if (withCurator) {
                    client.connectWithCurator();
                } else {
                    client.connect();
                }
                idle.add(client);
            }
        }
    }

    private void sendRounds() {
        sendRound();
        after(ROUND, this::sendRounds);
    }

    /** Call right after a fault is injected. A short outage could otherwise fall between two rounds. */
    void probe() {
        for (int round = 0; round < QUICK_ROUNDS; round++) {
            after(QUICK_ROUND.multipliedBy(round), this::sendRound);
        }
    }

    /** Sends outside the lock, because the library runs the callback of a dead session under a lock of its own. */
    private void sendRound() {
        beginRound().forEach(BusyClient::send);
    }

    private synchronized List<BusyClient> beginRound() {
        writeGap.begin();
        List<BusyClient> ready =
                busy.stream().filter(each -> !each.wait.waiting).toList();
        ready.forEach(each -> each.wait.begin());
        return ready;
    }

    private synchronized void after(Duration delay, Runnable task) {
        if (!closed) {
            CompletableFuture.delayedExecutor(delay.toNanos(), TimeUnit.NANOSECONDS, Runnable::run)
                    .execute(task);
        }
    }

    /** Starts writers that take turns among these servers, and together keep this many writes in flight. */
    void startBulkWrites(List<BenchedServer> at, int writesInFlight, int writeBytes) {
        byte[] data = new byte[writeBytes];
        new Random(0).nextBytes(data); // Incompressible.
        for (int i = 0; i < Math.min(BULK_WRITERS, writesInFlight); i++) {
            FaultClient writer = new FaultClient(at.get(i % at.size()), servers, BULK_SESSION_SECONDS);
            writer.connect();
            bulkWriters.add(writer);
        }
        // A write that is queued before another writer's session exists would delay that session.
        Waiting.until(ROUND, () -> bulkWriters.stream().allMatch(FaultClient::isConnected));
        for (int i = 0; i < writesInFlight; i++) {
            sendBulkWrite(bulkWriters.get(i % BULK_WRITERS), data);
        }
    }

    private void sendBulkWrite(FaultClient writer, byte[] data) {
        StatCallback callback = (rc, path, context, stat) -> onBulkResult(writer, data, Code.get(rc));
        writer.session().setData(ObservedClient.PATH, data, -1, callback, null);
    }

    private synchronized void onBulkResult(FaultClient writer, byte[] data, Code code) {
        if (code == Code.OK) {
            bulkBytesWritten += data.length;
            writeGap.end();
        }
        if (!bulkWritesStopped) {
            after(code == Code.OK ? Duration.ZERO : RETRY_DELAY, () -> sendBulkWrite(writer, data));
        }
    }

    /** Returns the bytes that were written successfully. */
    synchronized long stopBulkWrites() {
        bulkWritesStopped = true;
        return bulkBytesWritten;
    }

    /** Forgets everything that has ended before. */
    synchronized void startMeasuring() {
        startNanos = System.nanoTime();
        writeGap.longestNanos = 0;
        busy.forEach(each -> each.wait.longestNanos = 0);
        allClients().forEach(FaultClient::startMeasuring);
    }

    synchronized boolean isLockFree() {
        return lockSeconds != Measure.NEVER;
    }

    /** Returns true if all clients are connected, and each busy client has sent a successful request after this time. */
    synchronized boolean allServedSince(long nanos) {
        return allClients().allMatch(FaultClient::isConnected)
                && busy.stream().allMatch(each -> each.lastSuccessSentNanos - nanos > 0);
    }

    /** A wait that has lasted for {@code stuck} and is not over counts as endless. */
    synchronized Map<Measure, Double> results(Duration stuck) {
        Map<Measure, Double> results = new EnumMap<>(Measure.class);
        results.put(Measure.WRITE_GAP, writeGap.seconds(stuck));
        busy.forEach(each -> results.merge(each.measure, each.wait.seconds(stuck), Math::max));
        results.put(Measure.LOCK, lockSeconds);
        results.put(Measure.BUSY_DISCONNECTED, count(client -> client.wasDisconnected() && !idle.contains(client)));
        results.put(Measure.IDLE_DISCONNECTED, count(client -> client.wasDisconnected() && idle.contains(client)));
        results.put(Measure.EXPIRED, count(client -> client.lostSession() && !client.usesCurator()));
        results.put(Measure.LOST, count(client -> client.lostSession() && client.usesCurator()));
        return results;
    }

    private double count(Predicate<FaultClient> filter) {
        return (double) allClients().filter(filter).count();
    }

    private Stream<FaultClient> allClients() {
        return Stream.concat(busy.stream().map(each -> each.client), idle.stream());
    }

    @Override
    public synchronized void close() {
        closed = true;
        allClients().forEach(FaultClient::close);
        bulkWriters.forEach(FaultClient::close);
    }

    private static final class LongestWait {
        private boolean waiting;
        private long sinceNanos;
        private long longestNanos;

        void begin() {
            if (!waiting) {
                waiting = true;
                sinceNanos = System.nanoTime();
            }
        }

        void end() {
            longestNanos = Math.max(longestNanos, currentNanos());
            waiting = false;
        }

        long currentNanos() {
            return waiting ? System.nanoTime() - sinceNanos : 0;
        }

        double seconds(Duration stuck) {
            return currentNanos() >= stuck.toNanos() ? Measure.NEVER : Math.max(longestNanos, currentNanos()) / 1e9;
        }
    }

    /** Has at most one request in flight, and repeats it until it succeeds. */
    private final class BusyClient {
        private final FaultClient client;
        private final Measure measure;
        private final LongestWait wait = new LongestWait();

        private long lastSuccessSentNanos = System.nanoTime();

        BusyClient(BenchedServer first, int sessionSeconds, Measure measure) {
            this.client = new FaultClient(first, servers, sessionSeconds);
            this.measure = measure;
        }

        void send() {
            long sentNanos = System.nanoTime();
            StatCallback callback = (rc, path, context, stat) -> onResult(Code.get(rc), sentNanos);
            if (measure == Measure.WRITER_WAIT) {
                client.session().setData(ObservedClient.PATH, DATA, -1, callback, null);
            } else {
                client.session().exists(LOCK, false, callback, null);
            }
        }

        private void onResult(Code code, long sentNanos) {
            boolean lockIsGone = code == Code.NONODE && measure == Measure.READER_WAIT;
            if (code != Code.OK && !lockIsGone) {
                after(RETRY_DELAY, this::send);
                return;
            }
            synchronized (FaultLoad.this) {
                wait.end();
                lastSuccessSentNanos = sentNanos;
                if (measure == Measure.WRITER_WAIT) {
                    writeGap.end();
                } else if (lockIsGone && !isLockFree()) {
                    lockSeconds = (System.nanoTime() - startNanos) / 1e9;
                }
            }
        }
    }
}
