package io.paddock.server.admin.console.members;

import io.netty.util.NetUtil;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.paddock.common.net.FourLetterExchange;
import io.paddock.server.admin.FourLetterWords;
import io.paddock.server.admin.MemberView;
import io.paddock.server.admin.Mode;
import io.paddock.server.admin.Word;
import io.paddock.server.admin.console.members.AskedServer.Route;
import io.paddock.server.admin.verdict.Parallel;
import io.paddock.server.admin.verdict.PolicyComparison;
import io.paddock.server.admin.verdict.Survey;
import io.paddock.server.admin.verdict.SurveyedServer;
import io.paddock.server.admin.verdict.Verdict;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.Peer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * Computes the ensemble's health {@link Verdict} for the web console. It is the verdict that {@code paddock status} prints, but based on
 * queries from this server. Owned by the AdminServer's event loop. A dedicated thread runs each {@link Survey}, and only when a page
 * requests the verdict.
 */
public final class EnsembleHealth {

    /** The result of a survey is cached for this long. */
    private static final long CACHE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final int RESPONSE_BYTES_MAX = 1 << 20;
    private static final int IDLE_SECONDS = 10;

    private final ServerConfig config;
    private final MemberView member;
    private final FourLetterWords fourLetterCommands;
    private final Supplier<InetSocketAddress> clientAddress;
    private final Supplier<SSLContext> tls;
    private final StatusQueries queries = new StatusQueries();
    private final Executor thread = new ThreadPoolExecutor(
            0,
            1,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            new DefaultThreadFactory("paddock-admin-verdict", true));

    /** The latest survey, or null before the first request. At most one survey is in flight. */
    private CompletableFuture<Map<String, Object>> latest;

    /** The time at which the last survey finished. Written by the survey's thread. */
    private volatile long finishedNanos;

    /**
     * @param fourLetterCommands runs four-letter commands on this server, without a connection or a client certificate
     * @param clientAddress supplies the address of a client port of this server, or null while none is open
     * @param tls the TLS context of this server's secure client port; null if it has none
     */
    public EnsembleHealth(
            ServerConfig config,
            MemberView member,
            FourLetterWords fourLetterCommands,
            Supplier<InetSocketAddress> clientAddress,
            Supplier<SSLContext> tls) {
        this.config = config;
        this.member = member;
        this.fourLetterCommands = fourLetterCommands;
        this.clientAddress = clientAddress;
        this.tls = tls;
    }

    /** Returns the fields for the page. The result completes on any thread. */
    public CompletableFuture<Map<String, Object>> verdict() {
        if (latest == null || (latest.isDone() && System.nanoTime() - finishedNanos > CACHE_NANOS)) {
            latest = CompletableFuture.supplyAsync(this::survey, thread);
        }
        return latest;
    }

    private Map<String, Object> survey() {
        try {
            Ensemble own = config.ensemble() == null ? null : member.members();
            List<AskedServer> servers = queryAll(own);
            Ensemble ensemble = own == null ? null : leaderMembership(servers, own);
            if (ensemble != null) {
                servers = membersOf(ensemble, servers);
            }
            Verdict verdict = Verdict.of(new Survey<>(servers, ensemble, queries).rows(), ensemble);
            return Map.of(
                    "time", System.currentTimeMillis(),
                    "state", verdict.state().text(),
                    "summary", verdict.summary(),
                    "problems",
                            verdict.problems().stream()
                                    .map(PolicyComparison::withoutFingerprints)
                                    .toList(),
                    "remarks",
                            servers.stream()
                                    .flatMap(server -> server.remarks().stream())
                                    .toList());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CompletionException(e);
        } finally {
            finishedNanos = System.nanoTime();
        }
    }

    /** Queries this server and the members in its configuration. That configuration, {@code own}, is null on a standalone server. */
    private List<AskedServer> queryAll(Ensemble own) throws InterruptedException {
        List<Long> ids = new ArrayList<>(List.of(ownId()));
        if (own != null) {
            own.peers().stream().map(Peer::sid).filter(id -> id != ownId()).forEach(ids::add);
        }
        // Each server may have two ports, and gets two commands.
        return Parallel.map(
                ids,
                queries.timeout().multipliedBy(4),
                id -> queries.query(id, id == ownId() ? List.of(ownRoute(own)) : routes(own.peer(id), own)),
                (id, failure) -> AskedServer.failed(id, id == ownId() ? ownRoute(own) : null, failure));
    }

    /**
     * Returns the leader's member list if it is known, and otherwise this server's list. The quorum is defined by the leader's member list.
     * This server's list may differ during a rolling change, or after a missed reconfiguration.
     */
    private static Ensemble leaderMembership(List<AskedServer> servers, Ensemble own) {
        return servers.stream()
                .filter(server -> server.report().mode() == Mode.LEADER)
                .map(server -> server.peer().members())
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(own);
    }

    /**
     * Returns the servers that the verdict covers. A former member is included if it still has a leader, because it may belong to a second
     * ensemble.
     */
    private List<AskedServer> membersOf(Ensemble ensemble, List<AskedServer> queried) {
        List<AskedServer> servers = new ArrayList<>(queried);
        servers.removeIf(server -> ensemble.peer(server.id()) == null
                && server.id() != ownId()
                && !server.report().hasLeader());
        ensemble.peers().stream()
                .filter(peer -> queried.stream().noneMatch(server -> server.id() == peer.sid()))
                .forEach(peer -> servers.add(AskedServer.notQueried(peer.sid(), List.of())));
        servers.sort(Comparator.comparingLong(AskedServer::id));
        return servers;
    }

    private long ownId() {
        return config.ensemble() == null ? SurveyedServer.UNKNOWN_ID : config.serverId();
    }

    /** Returns the route to this server. It opens no connection; the address is used only in the verdict's advice. */
    private Route ownRoute(Ensemble own) {
        InetSocketAddress bound = clientAddress.get();
        Peer self = own == null ? null : own.peer(ownId());
        String host = self == null || self.hasWildcard()
                ? "localhost"
                : self.addresses().get(0).host();
        String address = bound == null
                ? host
                : NetUtil.toSocketAddressString(
                        bound.getAddress().isAnyLocalAddress() ? host : bound.getHostString(), bound.getPort());
        return new Route(address, command -> {
            try {
                return fourLetterCommands.answer(Word.valueOf(command.toUpperCase(Locale.ROOT)), 0);
            } catch (IllegalStateException busy) {
                throw new IOException("The server is too busy to report its state.", busy);
            }
        });
    }

    private List<Route> routes(Peer peer, Ensemble ensemble) throws IOException {
        String name = peer.addresses().get(0).host();
        if (new InetSocketAddress(name, 0).isUnresolved()) {
            throw new UnknownHostException("DNS lookup of " + name + " failed.");
        }
        return new StatusPorts(config.listen())
                .of(peer, ensemble).stream().map(this::route).toList();
    }

    private Route route(StatusPorts.Port port) {
        String host = port.address().getHostString();
        int number = port.address().getPort();
        SSLContext context = port.tls() && tls != null ? tls.get() : null;
        return new Route(
                NetUtil.toSocketAddressString(host, number),
                command ->
                        FourLetterExchange.run(host, number, command, queries.timeout(), context, RESPONSE_BYTES_MAX));
    }
}
