package io.paddock.server.peerport.election;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.paddock.server.config.BindFailure;
import io.paddock.server.peerport.names.Endpoint;
import io.paddock.server.peerport.transport.Dialler;
import io.paddock.server.peerport.transport.PeerPortOptions;
import io.paddock.server.peerport.transport.Sockets;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The listening sockets of the election port. One bound socket is enough to take part in elections, because a server has several addresses
 * in order to survive the loss of a network. Binding the other addresses is retried for as long as they are configured.
 *
 * <p>Owned by the event loop, except for {@link #open} and the first {@link #want}.
 */
final class ElectionListeners {

    /** Logs as {@link ElectionPort}, because operators' log patterns match that name. */
    private static final Logger LOG = LoggerFactory.getLogger(ElectionPort.class);

    private static final long RETRY_MS = 1_000;

    /** A host name that does not resolve is logged once per this many attempts. */
    private static final int ATTEMPTS_PER_DNS_WARNING = 60;

    private final PeerPortOptions options;
    private final Sockets sockets;
    private final Dialler connector;
    private final Supplier<ServerBootstrap> acceptor;

    /** The bound sockets. An address change replaces the list itself, which cancels the retries for the old list. */
    private List<Channel> bound = new ArrayList<>();

    /**
     * The addresses to listen on. When they change, a running {@link #open} stops retrying. Written by the event loop, or before the start.
     */
    private volatile List<Endpoint> wanted;

    private boolean closed;

    ElectionListeners(PeerPortOptions options, Sockets sockets, Dialler connector, Supplier<ServerBootstrap> acceptor) {
        this.options = options;
        this.sockets = sockets;
        this.connector = connector;
        this.acceptor = acceptor;
    }

    /** Sets the addresses to listen on. Call before each {@link #open}, in the order of the changes. */
    void want(List<Endpoint> own) {
        wanted = own;
    }

    /**
     * Binds these addresses and closes the previous sockets, unless {@link #want} has set other addresses meanwhile.
     *
     * <p>Blocks until one address is bound, so the event loop must not call this. A port that is in use is retried as often as the
     * options allow. A host name that does not resolve is retried without limit.
     */
    void open(List<Endpoint> own) throws IOException, InterruptedException {
        List<Endpoint> endpoints = options.quorumListenOnAllIps() ? Endpoint.onePerPort(own) : own;
        List<Channel> newSockets = new ArrayList<>();
        Map<Endpoint, IOException> missing = new LinkedHashMap<>();
        try {
            int failedBinds = 0;
            for (int attempts = 0; own.equals(wanted) && !tryBind(endpoints, newSockets, missing); attempts++) {
                Endpoint unknown = unknownHost(missing);
                if (unknown == null) {
                    giveUpOrWarn(missing.values().iterator().next(), failedBinds++);
                } else if (attempts % ATTEMPTS_PER_DNS_WARNING == 0) {
                    LOG.warn(
                            "DNS lookup failed: the host {} of this server is unknown, so it cannot listen on {}; retrying every second. Correct server.{} or the DNS record.",
                            unknown.host(),
                            unknown,
                            options.sid());
                }
                TimeUnit.MILLISECONDS.sleep(RETRY_MS);
            }
        } catch (InterruptedException e) {
            closeAll(newSockets);
            throw e;
        }
        sockets.execute(() -> {
            if (closed || newSockets.isEmpty() || !own.equals(wanted)) {
                closeAll(newSockets);
                return;
            }
            closeAll(bound);
            bound = newSockets;
            connector.remember(own); // Caches the DNS results for binding the quorum port later.
            missing.forEach((endpoint, cause) -> {
                LOG.warn(
                        "Continuing without election address {}; retrying every second: {}",
                        endpoint,
                        cause.getMessage());
                bindLater(endpoint, newSockets);
            });
        });
    }

    /** Returns true if at least one endpoint was bound, or if there are no endpoints. */
    private boolean tryBind(List<Endpoint> endpoints, List<Channel> newSockets, Map<Endpoint, IOException> missing)
            throws InterruptedException {
        missing.clear();
        for (Endpoint endpoint : endpoints) {
            try {
                newSockets.add(bind(endpoint, addressOf(endpoint)));
            } catch (IOException e) {
                missing.put(endpoint, e);
            }
        }
        return !newSockets.isEmpty() || endpoints.isEmpty();
    }

    private InetSocketAddress addressOf(Endpoint endpoint) throws UnknownHostException {
        return options.quorumListenOnAllIps()
                ? new InetSocketAddress(endpoint.port())
                : new InetSocketAddress(InetAddress.getByName(endpoint.host()), endpoint.port());
    }

    /** Returns an endpoint whose name does not resolve, or null. DNS may start later than the server, so such a name is retried without limit. */
    private static Endpoint unknownHost(Map<Endpoint, IOException> missing) {
        return missing.keySet().stream()
                .filter(endpoint -> missing.get(endpoint) instanceof UnknownHostException)
                .findFirst()
                .orElse(null);
    }

    private void giveUpOrWarn(IOException failure, int retries) throws IOException {
        int retriesMax = options.electionPortBindRetry();
        if (retriesMax > 0 && retries >= retriesMax) {
            throw failure;
        }
        LOG.warn("Retrying the election port in 1 s: {}", failure.getMessage());
    }

    private Channel bind(Endpoint endpoint, InetSocketAddress address) throws IOException, InterruptedException {
        ChannelFuture binding = acceptor.get().bind(address).await();
        if (!binding.isSuccess()) {
            String key = "server." + options.sid() + ", or the myid file if that process is server " + options.sid();
            throw new IOException(
                    "Cannot bind the election port " + endpoint + ": "
                            + BindFailure.explain(
                                    address, binding.cause(), key, BindFailure.changeServerLine(options.sid())),
                    binding.cause());
        }
        return logOpened(binding.channel());
    }

    private static Channel logOpened(Channel channel) {
        LOG.info("Election port {} is open", channel.localAddress());
        return channel;
    }

    private void bindLater(Endpoint endpoint, List<Channel> socketList) {
        if (isWanted(socketList)) {
            var unused =
                    sockets.loop().schedule(() -> bindAgain(endpoint, socketList), RETRY_MS, TimeUnit.MILLISECONDS);
        }
    }

    private void bindAgain(Endpoint endpoint, List<Channel> socketList) {
        connector.bindAddress(
                endpoint,
                options.quorumListenOnAllIps(),
                address -> bindAgain(endpoint, address, socketList),
                cause -> bindLater(endpoint, socketList));
    }

    private void bindAgain(Endpoint endpoint, InetSocketAddress address, List<Channel> socketList) {
        if (!isWanted(socketList)) {
            return;
        }
        Sockets.bind(acceptor.get(), address, cause -> bindLater(endpoint, socketList), channel -> {
            if (isWanted(socketList)) {
                bound.add(logOpened(channel));
            } else {
                closeAll(List.of(channel));
            }
        });
    }

    @SuppressWarnings("ReferenceEquality") // Each address change creates a new list.
    private boolean isWanted(List<Channel> socketList) {
        return !closed && bound == socketList;
    }

    boolean isAt(InetAddress address) {
        return bound.stream()
                .anyMatch(channel ->
                        channel.localAddress() instanceof InetSocketAddress own && address.equals(own.getAddress()));
    }

    void close() {
        closed = true;
        closeAll(bound);
    }

    private static void closeAll(List<Channel> channels) {
        for (Channel channel : channels) {
            var unused = channel.close();
        }
    }
}
