package io.paddock.server.runtime.clients;

import io.netty.channel.Channel;
import io.paddock.server.admin.ActivityView;
import io.paddock.server.auth.ClientLogins;
import io.paddock.server.clientport.ClientPort;
import io.paddock.server.clientport.ClientPortOptions;
import io.paddock.server.clientport.WordPort;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.config.Tunable;
import io.paddock.server.config.Tuning;
import io.paddock.server.flow.MemoryBudget;
import io.paddock.server.metrics.Metric;
import io.paddock.server.metrics.Metrics;
import io.paddock.server.replica.Replica;
import io.paddock.server.replica.Submission;
import io.paddock.server.replica.stream.Applied;
import io.paddock.server.runtime.machine.Machine;
import io.paddock.server.runtime.settings.Access;
import io.paddock.server.runtime.settings.CoreSettings;
import io.paddock.server.runtime.settings.ServerTls;
import io.paddock.server.runtime.threads.FailureHandler;
import io.paddock.server.runtime.threads.ReplicaThread;
import io.paddock.server.runtime.threads.TreeGate;
import io.paddock.server.session.SessionShard;
import io.paddock.server.session.ShardOptions;
import io.paddock.server.session.Term;
import io.paddock.server.session.pipeline.ShardServices;
import io.paddock.server.tree.Tree;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves clients, in terms: one for a server that is alone, for a member one from joining a quorum until it closes all connections.
 * Between two terms clients are turned away, and operators are answered.
 *
 * <p>{@link #prepare} first. The port is opened and closed by who assembles the server, terms are of the replica
 * thread.
 */
public final class ClientService {

    private static final Logger LOG = LoggerFactory.getLogger(ClientService.class);

    /** No term: clients are not served. */
    private static final long NOBODY = 0;

    private final ServerConfig config;
    private final ClientListeners listeners;
    private final ReplicaThread replicaThread;
    private final TreeGate gate;
    private final Metrics metrics;
    private final Consumer<Channel> wires;
    private final FailureHandler onFailure;
    private final ClientPortOptions options;
    private final ClientLimits limits;
    private final Access access;
    private final ThreadClock clock;
    private final long hashSeed = new Random().nextLong();
    private final ClientLogins logins;
    private ClientPort port;
    private long term;

    /** Null between two terms. */
    private StreamCursors cursors;

    /** Null between two terms. */
    private TermGate termGate;

    /** Whose stream the last term has followed. */
    private Replica served;

    /** For the shards of the last term. */
    private volatile Supplier<ShardOptions> shardOptions;

    private volatile boolean open;

    /** Written by the replica thread. */
    private volatile boolean writableTerm;

    /** @param gate of the replica thread */
    public ClientService(
            ServerConfig config,
            MemoryBudget memory,
            Access access,
            ServerTls tls,
            ReplicaThread replicaThread,
            TreeGate gate,
            Metrics metrics,
            Machine machine,
            FailureHandler onFailure) {
        this.config = config;
        this.listeners = new ClientListeners(config.listen(), tls);
        this.replicaThread = replicaThread;
        this.gate = gate;
        this.metrics = metrics;
        this.wires = machine.clientWires();
        this.onFailure = onFailure;

        this.limits = new ClientLimits(config, memory, replicaThread::space, replicaThread::acceptsKeeperWrites);
        this.options = CoreSettings.clientPort(config)
                .withLimits(
                        limits.clientMemory(),
                        memory.inputBytes(),
                        () -> memory.largestRequestBytes(replicaThread.space().treeBytes()),
                        limits.requestRates());
        warnIfRequestsMayNotFit(memory);
        limits.register(metrics);
        this.access = access;
        this.clock = new ThreadClock(machine.clock());
        this.logins = access.logins();
        metrics.gauge(Metric.AUTH_FAILED_COUNT, access.failures()::getAsLong);
        metrics.gauge(Metric.AUTH_PROVIDER_ERRORS, access.providers()::errors);
    }

    private void warnIfRequestsMayNotFit(MemoryBudget memory) {
        int besideFullTree = memory.largestRequestBytes(memory.treeBytes());
        if (options.frameBytesMax() > besideFullTree) {
            LOG.warn(
                    "jute.maxbuffer is {}, but this server can hold requests of at most {} bytes, and of {} bytes beside a"
                            + " full tree. Longer requests fail with MarshallingError. Raise the heap (ZK_SERVER_HEAP) and"
                            + " any limit on direct memory, or lower jute.maxbuffer.",
                    options.frameBytesMax(),
                    memory.largestRequestBytes(0),
                    besideFullTree);
        }
    }

    /**
     * Makes the event loops.
     *
     * @param words answers the four-letter words, which come by the same port
     */
    public void prepare(WordPort words) {
        port = new ClientPort(
                options,
                () -> new LoopMeter(metrics.newCounters(), config.admin().slowRequestMs()),
                words,
                logins,
                access.providers(),
                ClientPort.touchIntervalMs(
                        config.sessions().tickMs(), config.sessions().timeoutMsMin()),
                wires,
                cause -> onFailure.failed("paddock-client-io", cause));
    }

    /**
     * Begins a term: connections from now on see what the replica applies. Replica thread, or before its start.
     *
     * @param readOnly there is no quorum: only for clients that are content with reading
     */
    public void serve(Replica replica, boolean readOnly) {
        term++;
        replicaThread.accept(term);
        Submission.Port submissions = replicaThread.portOf(term);
        Tree tree = replica.tree();
        Applied tail = replica.tail();
        long now = term;
        TermGate passage = new TermGate(gate, () -> replicaThread.accepts(now));
        StreamCursors ofTerm = new StreamCursors(tail, options.ioThreads());
        Supplier<ShardOptions> ofShards = limits.forTerm(readOnly);
        shardOptions = ofShards;
        cursors = ofTerm;
        termGate = passage;
        served = replica;
        port.serve(meter -> {
            LimitReports reports = new LimitReports(
                    ((LoopMeter) meter).counters(), config.limits().recordBytesMax(), limits.clientMemory());
            return new SessionShard(
                    new Term(tree, passage, submissions, tail, ofTerm.ofNextLoop()),
                    new ShardServices(access.rules(), access.authenticator(), clock, meter, reports, hashSeed),
                    ofShards.get());
        });
        writableTerm = !readOnly;
    }

    /** Ends the term: nothing that clients wait for will be answered. Replica thread. */
    public void stopServing() {
        writableTerm = false;
        replicaThread.accept(NOBODY);
        cursors = null;
        termGate = null;
        port.stopServing();
    }

    /**
     * Ends the term in order: what was applied is answered, and then the connections end. {@link #endTerm} has to come before the tree
     * changes in another way than by what was committed. Replica thread.
     */
    public void finishServing() {
        writableTerm = false;
        if (termGate != null) {
            termGate.endWith(served.tail());
        }
        cursors = null;
        termGate = null;
        port.finishServing();
    }

    /** Whether a term has begun and not ended. Replica thread. */
    public boolean hasTerm() {
        return termGate != null;
    }

    /** Whether a term that is not read-only is in progress. This stays true while connections are held. Any thread. */
    public boolean hasWritableTerm() {
        return writableTerm;
    }

    /** Nobody sees the tree any more, even who has not heard yet that the term is over. Replica thread. */
    public void endTerm() {
        replicaThread.accept(NOBODY);
    }

    /** The replica has extended the stream, by one link at most. Replica thread. */
    public void onApplied() {
        if (cursors == null) {
            port.onApplied();
        } else {
            Applied link = served.tail();
            port.onApplied(filter -> filter.matches(link));
            cursors.unlinkPassed();
        }
    }

    /** Lets connections come, if a port is configured. */
    public void listen() throws IOException {
        open = true;
        listeners.open(port);
    }

    /** Any thread. */
    public ClientListeners listeners() {
        return listeners;
    }

    /** Between {@link #listen} and {@link #unbind}, whether there is a term or not. Any thread. */
    public boolean isOpen() {
        return open;
    }

    /** Where clients connect; null if no port is configured. Any thread. */
    public InetSocketAddress address() {
        return listeners.address();
    }

    /** Where clients with TLS connect; null if no port is for them alone. Any thread. */
    public InetSocketAddress secureAddress() {
        return listeners.secureAddress();
    }

    /** Any thread. */
    public ClientPort port() {
        return port;
    }

    /** The estimated heap of connections and watches. Any thread. */
    public long clientStateBytes() {
        return limits.clientMemory().usedBytes();
    }

    /** What is in force. Any thread. */
    public Tuning tuning() {
        return limits.tuning();
    }

    /** Puts it in force, for later terms too. One thread at a time. */
    public void tune(Tuning next) {
        limits.use(next);
        port.tune(
                next.int32(Tunable.CONNECTIONS_PER_ADDRESS),
                ClientPort.touchIntervalMs(config.sessions().tickMs(), next.int32(Tunable.SESSION_TIMEOUT_MIN)),
                shard -> shard.tune(shardOptions.get()));
    }

    /** Who asked for what during the last minute. Any thread; nothing while there is no term. */
    public CompletableFuture<ActivityView> activity() {
        return port.ask(shard ->
                        ((LoopMeter) shard.services().meter()).activity().view(System.nanoTime()))
                .thenApply(ClientService::joined);
    }

    private static ActivityView joined(List<ActivityView> loops) {
        return new ActivityView(
                loops.stream().flatMap(loop -> loop.samples().stream()).toList(),
                loops.stream()
                        .flatMap(loop -> loop.slow().stream())
                        .sorted(Comparator.comparingLong(ActivityView.Slow::answeredMs)
                                .reversed())
                        .toList(),
                loops.stream().map(ActivityView::totals).reduce(ActivityView.Totals.NONE, ActivityView.Totals::plus));
    }

    /** A drained server closes each connection that asks for a session. It still answers four-letter commands. Any thread. */
    public void setDrained(boolean drained) {
        limits.setDrained(drained);
    }

    /** Any thread. */
    public boolean isDrained() {
        return limits.isDrained();
    }

    /**
     * Closes this percentage of the connections, each at a moment when it has nothing in flight. Any thread.
     *
     * @param reason the key in the metric
     * @return the number of closed connections
     */
    public CompletableFuture<Integer> closeGradually(String reason, int percent, long windowMs) {
        return port.closeGradually(
                percent,
                windowMs,
                (meter, closed) ->
                        ((LoopMeter) meter).counters().add(Metric.MAINTENANCE_CONNECTIONS_CLOSED, reason, closed));
    }

    /** No connection comes any more. Also if {@link #prepare} was never called. */
    public void unbind() {
        open = false;
        listeners.close();
    }

    /** Lets in what the request throttle holds back. */
    public void drain() throws InterruptedException {
        if (port != null && tuning().int32(Tunable.THROTTLE_REQUESTS) > 0) {
            port.drain(config.requestThrottle().shutdownMs());
        }
    }

    /** Answers what was committed, and ends the connections. */
    public void close() throws InterruptedException {
        if (port != null) {
            port.close();
        }
    }
}
