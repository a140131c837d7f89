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
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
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
    private volatile List<Channel> bound = new CopyOnWriteArrayList<>();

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
        Map<Endpoint, IOException> missing = new LinkedHashMap<>();
        int failedBinds = 0;
        for (int attempts = 0; !tryOpen(own, missing); attempts++) {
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
    }

    /**
     * Returns false if these addresses are still wanted, and none of them could be bound. Attempts run one at a time, so that each knows all
     * sockets of this server.
     */
    private synchronized boolean tryOpen(List<Endpoint> own, Map<Endpoint, IOException> missing)
            throws InterruptedException {
        if (!own.equals(wanted)) {
            return true;
        }
        missing.clear();
        List<Channel> newSockets = new CopyOnWriteArrayList<>();
        try {
            for (Endpoint endpoint : options.quorumListenOnAllIps() ? Endpoint.onePerPort(own) : own) {
                try {
                    listenOn(endpoint, newSockets);
                } catch (IOException e) {
                    missing.put(endpoint, e);
                }
            }
        } catch (InterruptedException e) {
            closeAll(newSockets);
            throw e;
        }
        if (newSockets.isEmpty()) {
            return missing.isEmpty();
        }
        CountDownLatch replaced = new CountDownLatch(1);
        if (sockets.execute(() -> {
            replaceSockets(own, newSockets, missing);
            replaced.countDown();
        })) {
            replaced.await();
        }
        return true;
    }

    private void replaceSockets(List<Endpoint> own, List<Channel> newSockets, Map<Endpoint, IOException> missing) {
        if (closed) {
            closeAll(newSockets);
            return;
        }
        closeAll(bound.stream().filter(old -> !newSockets.contains(old)).toList());
        bound = newSockets;
        newSockets.forEach(ElectionListeners::logOpened);
        connector.remember(own); // Caches the DNS results for binding the quorum port later.
        missing.forEach((endpoint, cause) -> {
            LOG.warn("Continuing without election address {}; retrying every second: {}", endpoint, cause.getMessage());
            bindLater(endpoint, newSockets);
        });
    }

    /** Different hosts in the {@code server.N} line can mean the same address, so an open socket is used if there is one. */
    private void listenOn(Endpoint endpoint, List<Channel> newSockets) throws IOException, InterruptedException {
        InetSocketAddress address = addressOf(endpoint);
        if (Sockets.listenerFor(address, newSockets).isEmpty()) {
            Optional<Channel> open = Sockets.listenerFor(address, bound);
            newSockets.add(open.isPresent() ? open.get() : bindInPlaceOfOldSockets(endpoint, address));
        }
    }

    /** A wildcard address can be bound only after the other sockets on its port have closed. They reopen if the bind fails. */
    private Channel bindInPlaceOfOldSockets(Endpoint endpoint, InetSocketAddress address)
            throws IOException, InterruptedException {
        List<InetSocketAddress> displaced = new ArrayList<>();
        for (Channel old : List.copyOf(bound)) {
            if (old.localAddress() instanceof InetSocketAddress at && Sockets.covers(address, at)) {
                displaced.add(at);
                bound.remove(old);
                old.close().await();
                CountDownLatch released = new CountDownLatch(1);
                sockets.afterNextLook(
                        released::countDown); // Java releases a closed port only when the loop polls again.
                released.await();
            }
        }
        try {
            return bind(endpoint, address);
        } catch (IOException e) {
            for (InetSocketAddress at : displaced) {
                bound.add(bind(new Endpoint(at.getHostString(), at.getPort()), at));
            }
            throw e;
        }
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
        return binding.channel();
    }

    private static void logOpened(Channel channel) {
        LOG.info("Election port {} is open", channel.localAddress());
    }

    private void bindLater(Endpoint endpoint, List<Channel> socketList) {
        if (isWanted(socketList)) {
            var _ = sockets.loop().schedule(() -> bindAgain(endpoint, socketList), RETRY_MS, TimeUnit.MILLISECONDS);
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
        if (!isWanted(socketList) || Sockets.listenerFor(address, bound).isPresent()) {
            return;
        }
        Sockets.bind(acceptor.get(), address, cause -> bindLater(endpoint, socketList), channel -> {
            if (isWanted(socketList)) {
                bound.add(channel);
                logOpened(channel);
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
            var _ = channel.close();
        }
    }
}
