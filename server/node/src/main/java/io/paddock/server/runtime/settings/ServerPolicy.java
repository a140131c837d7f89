package io.paddock.server.runtime.settings;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.paddock.common.AuthId;
import io.paddock.common.Path;
import io.paddock.server.access.AccessRules;
import io.paddock.server.access.AuthOptions;
import io.paddock.server.access.AuthPackets;
import io.paddock.server.admin.policy.PolicySource;
import io.paddock.server.admin.policy.PolicyView;
import io.paddock.server.buffers.JvmMemory;
import io.paddock.server.config.AccessConfig;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.metrics.LogLimiter;
import io.paddock.server.metrics.Metric;
import io.paddock.server.metrics.Metrics;
import io.paddock.server.policy.Action;
import io.paddock.server.policy.Grants;
import io.paddock.server.policy.Policy;
import io.paddock.server.policy.PolicyGuard;
import io.paddock.server.policy.Subject;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The access policy of a running server, which restricts the networks and subtrees that clients may use. This class reloads the policy
 * file, and counts and logs refusals. It gives each event loop a guard ({@link PolicyGuard}), which checks that loop's requests. Without a
 * file, it allows everything and starts no thread. Thread-safe.
 */
public final class ServerPolicy implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ServerPolicy.class);

    private static final long REPEAT_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final int LOGGED_CHARS_MAX = 500;

    private final AccessConfig config;
    /** This field and the next two are null without a policy. */
    private final PolicyFile file;

    private final ScheduledExecutorService reloads;
    /** The guard for checks outside a session. Guarded by its own monitor. */
    private final PolicyGuard shared;

    private final long guardBytes;
    private final Map<Object, PolicyGuard> byLoop = new ConcurrentHashMap<>();
    private final LongAdder requests = new LongAdder();
    private final LongAdder events = new LongAdder();
    private final LongAdder connections = new LongAdder();
    private final LogLimiter warnings = new LogLimiter(10, "", 32);
    /**
     * The time of the last warning. In audit mode, the policy reports violations without refusing them, so every request may be reported.
     * This field lets a repeated report skip the lock of {@link #warnings}. Written by any event loop.
     */
    private volatile long warnedNanos = System.nanoTime() - REPEAT_NANOS;

    /** Throws {@link InvalidPolicy} if the file cannot be used. */
    public ServerPolicy(ServerConfig server, AccessRules schemes) {
        config = server.access();
        int loops = CoreSettings.ioThreads(server);
        guardBytes = JvmMemory.budget(loops).accessObservationBytes() / (loops + 1);
        file = config.policyFile() == null ? null : new PolicyFile(config.policyFile(), schemes);
        shared = file == null ? null : newGuard();
        reloads = file == null
                ? null
                : Executors.newSingleThreadScheduledExecutor(new DefaultThreadFactory("paddock-access-policy", true));
    }

    /** Starts the reloads. If they fail unexpectedly, the server must stop, because it would silently keep revoked grants. */
    public void start(Metrics metrics, Consumer<Throwable> onFailure) {
        if (file == null) {
            return;
        }
        metrics.gauge(Metric.ACCESS_POLICY_ENFORCED, () -> policy().isEnforced() ? 1L : 0L);
        metrics.gauge(Metric.ACCESS_POLICY_RELOAD_FAILED, () -> file.state().error() == null ? 0L : 1L);
        metrics.gauge(Metric.ACCESS_POLICY_REQUESTS_REFUSED, requests::sum);
        metrics.gauge(Metric.ACCESS_POLICY_EVENTS_WITHHELD, events::sum);
        metrics.gauge(Metric.ACCESS_POLICY_CONNECTIONS_REFUSED, connections::sum);
        Runnable refresh = () -> {
            try {
                file.refresh();
            } catch (RuntimeException | Error e) {
                onFailure.accept(e);
            }
        };
        var _ = reloads.scheduleWithFixedDelay(refresh, 1, 1, TimeUnit.SECONDS);
    }

    private Policy policy() {
        return file.state().policy();
    }

    private PolicyGuard newGuard() {
        return new PolicyGuard(this::policy, new AuthPackets(config.options()), guardBytes, this::onRefused);
    }

    /** Returns the guard of an event loop, which is the same instance on every call, or null without a policy. */
    public PolicyGuard guardOf(Object loop) {
        return file == null ? null : byLoop.computeIfAbsent(loop, first -> newGuard());
    }

    public static List<AuthId> identitiesOf(InetSocketAddress client) {
        return List.of(new AuthId("ip", client.getAddress().getHostAddress().split("%", -1)[0]));
    }

    /**
     * Returns true if the policy allows connections from this address, or only audits them. The address is null if the client has already
     * disconnected.
     */
    public boolean admits(InetSocketAddress client) {
        if (file == null || client == null || policy().admits(identitiesOf(client))) {
            return true;
        }
        synchronized (shared) {
            return shared.checkNetwork(identitiesOf(client));
        }
    }

    /** Checks a command that concerns the whole tree. */
    public boolean allows(Action action, List<AuthId> identities, boolean isConsole) {
        if (file == null) {
            return true;
        }
        synchronized (shared) {
            return shared.check(shared.subject(null, identities, isConsole), action, Path.ROOT);
        }
    }

    /** Returns true if the policy lets this caller {@linkplain Action#OPERATE operate} only with a grant that not everyone has. */
    public boolean selectsOperators(List<AuthId> identities) {
        if (file == null) {
            return false;
        }
        Policy policy = policy();
        return policy.isEnforcedFor(identities) && !policy.grantsOf(List.of()).allows(Action.OPERATE, Path.ROOT);
    }

    /** Returns the grants that restrict a client with these identities now. A check against them records nothing. */
    public Grants enforcedGrants(List<AuthId> identities) {
        if (file == null) {
            return Grants.ALL;
        }
        synchronized (shared) {
            return shared.subject(null, identities).enforced();
        }
    }

    /** Returns true if a response to this address must omit znode names. The request still succeeds, so it does not count as a refusal. */
    public boolean hidesNamesFrom(InetSocketAddress client) {
        if (file == null || policy().grantsOf(identitiesOf(client)).allows(Action.LIST_PATHS, Path.ROOT)) {
            return false;
        }
        synchronized (shared) {
            shared.onFiltered(shared.subject(null, identitiesOf(client)), Action.LIST_PATHS);
        }
        return policy().isEnforced();
    }

    public Stream<AuthId> grantees() {
        return file == null ? Stream.empty() : policy().rules().stream().map(Policy.Rule::identity);
    }

    /** Returns null without a policy. */
    public PolicyView view(PolicySource source) {
        if (file == null) {
            return null;
        }
        PolicyFile.State state = file.state();
        return new PolicyView(
                state.policy(),
                superUsers(),
                config.policyFile().toString(),
                state.error(),
                state.modeChangedMs(),
                state.changedMs(),
                () -> {
                    List<PolicyGuard.Report> reports = new ArrayList<>(source.reports());
                    if (reports.size() < byLoop.size()) {
                        throw new IllegalStateException("the server is not serving clients");
                    }
                    synchronized (shared) {
                        reports.add(shared.report());
                    }
                    Map<Long, Subject> audited = source.auditedSessions();
                    if (!audited.isEmpty()) {
                        reports.add(
                                PolicyGuard.reportEphemerals(audited, source.ephemerals(), guardBytes * byLoop.size()));
                    }
                    return reports;
                },
                source);
    }

    private List<AuthId> superUsers() {
        AuthOptions options = config.options();
        return Stream.concat(
                        Stream.of(
                                new AuthId("digest", options.superDigest()),
                                new AuthId("x509", options.x509SuperUser())),
                        options.saslSuperUsers().stream().map(user -> new AuthId("sasl", user)))
                .filter(user -> user.id() != null)
                .toList();
    }

    private void onRefused(Subject client, Action action, Path path, boolean firstOfItsKind) {
        if (action == Action.EVENT) {
            events.increment();
        } else if (action != Action.RESTORE_WATCH) {
            (action == Action.CONNECT ? connections : requests).increment();
            long nowNanos = System.nanoTime();
            if (firstOfItsKind || nowNanos - warnedNanos >= REPEAT_NANOS) {
                warnedNanos = nowNanos;
                warnings.warn(
                        LOG,
                        client.names(),
                        () -> warning(client.names(), client.isEnforced(action), action, path),
                        nowNanos);
            }
        }
    }

    private String warning(List<String> identities, boolean enforced, Action action, Path path) {
        String what = (action == Action.CONNECT ? "a connection" : action.text() + " on " + printable(path)) + " for "
                + printable(identities);
        return "The access policy " + (enforced ? "refused " : "would refuse ") + what
                + ". To allow it, add a " + (action == Action.CONNECT ? "network" : "grant") + " to "
                + config.policyFile();
    }

    private static String printable(Object fromClient) {
        String text = fromClient.toString();
        return text.substring(0, Math.min(text.length(), LOGGED_CHARS_MAX)).replaceAll("[\\p{C}\\v]", "?");
    }

    @Override
    public void close() {
        if (reloads != null) {
            reloads.shutdown();
        }
    }
}
