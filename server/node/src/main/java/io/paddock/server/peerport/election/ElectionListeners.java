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
 * The listening sockets of the election port. One bound socket is enough to take part in elections, because a server
 * has several addresses in order to survive the loss of a network. The other addresses are retried for as long as they
 * are configured.
 *
 * <p>Owned by the event loop, except for {@link #open} and the first {@link #want}.
 */
final class ElectionListeners {

    /** Operators' patterns know the lines by this name. */
    private static final Logger LOG = LoggerFactory.getLogger(ElectionPort.class);

    private static final long RETRY_MS = 1_000;

    /** Attempts from one line about unknown names to the next. */
    private static final int NAMES_TOLD_EVERY = 60;

    private final PeerPortOptions options;
    private final Sockets sockets;
    private final Dialler dialler;
    private final Supplier<ServerBootstrap> acceptor;

    /** Replaced, not changed, when this server moves: what was begun for another list is given up. */
    private List<Channel> bound = new ArrayList<>();

    /** Where this server is to be. Whoever is still opening another place gives up. Written by the loop, and before the start. */
    private volatile List<Endpoint> wanted;

    private boolean closed;

    ElectionListeners(PeerPortOptions options, Sockets sockets, Dialler dialler, Supplier<ServerBootstrap> acceptor) {
        this.options = options;
        this.sockets = sockets;
        this.dialler = dialler;
        this.acceptor = acceptor;
    }

    /** To be called before each {@link #open}, in the order of the changes. */
    void want(List<Endpoint> own) {
        wanted = own;
    }

    /**
     * Listens there, and no longer where it has, unless another place is wanted by then. Waits until one address is had, so it is not for the loop: for ports that are in use as long as the options
     * say, for a name that is not known yet for ever.
     */
    void open(List<Endpoint> own) throws IOException, InterruptedException {
        List<Endpoint> where = options.quorumListenOnAllIps() ? Endpoint.onePerPort(own) : own;
        List<Channel> fresh = new ArrayList<>();
        Map<Endpoint, IOException> missing = new LinkedHashMap<>();
        try {
            int failedBinds = 0;
            for (int attempts = 0; own.equals(wanted) && !tryBind(where, fresh, missing); attempts++) {
                Endpoint unknown = unknownHost(missing);
                if (unknown == null) {
                    giveUpOrWarn(missing.values().iterator().next(), failedBinds++);
                } else if (attempts % NAMES_TOLD_EVERY == 0) {
                    LOG.warn(
                            "DNS lookup failed: the host {} of this server is unknown, so it cannot listen on {}; retrying every second. Correct server.{} or the DNS record.",
                            unknown.host(),
                            unknown,
                            options.sid());
                }
                TimeUnit.MILLISECONDS.sleep(RETRY_MS);
            }
        } catch (InterruptedException e) {
            closeAll(fresh);
            throw e;
        }
        sockets.execute(() -> {
            if (closed || fresh.isEmpty() || !own.equals(wanted)) {
                closeAll(fresh);
                return;
            }
            closeAll(bound);
            bound = fresh;
            dialler.remember(own); // For the quorum port, which only a leader binds.
            missing.forEach((endpoint, why) -> {
                LOG.warn(
                        "Continuing without election address {}; retrying every second: {}",
                        endpoint,
                        why.getMessage());
                bindLater(endpoint, fresh);
            });
        });
    }

    /** True if some are bound, or none is wanted. */
    private boolean tryBind(List<Endpoint> where, List<Channel> fresh, Map<Endpoint, IOException> missing)
            throws InterruptedException {
        missing.clear();
        for (Endpoint endpoint : where) {
            try {
                fresh.add(bind(endpoint, addressOf(endpoint)));
            } catch (IOException e) {
                missing.put(endpoint, e);
            }
        }
        return !fresh.isEmpty() || where.isEmpty();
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
        return announced(binding.channel());
    }

    private static Channel announced(Channel channel) {
        LOG.info("Election port {} is open", channel.localAddress());
        return channel;
    }

    private void bindLater(Endpoint endpoint, List<Channel> beside) {
        if (isWanted(beside)) {
            var unused = sockets.loop().schedule(() -> bindAgain(endpoint, beside), RETRY_MS, TimeUnit.MILLISECONDS);
        }
    }

    private void bindAgain(Endpoint endpoint, List<Channel> beside) {
        dialler.bindAddress(
                endpoint,
                options.quorumListenOnAllIps(),
                address -> bindAgain(endpoint, address, beside),
                why -> bindLater(endpoint, beside));
    }

    private void bindAgain(Endpoint endpoint, InetSocketAddress address, List<Channel> beside) {
        if (!isWanted(beside)) {
            return;
        }
        Sockets.bind(acceptor.get(), address, cause -> bindLater(endpoint, beside), channel -> {
            if (isWanted(beside)) {
                bound.add(announced(channel));
            } else {
                closeAll(List.of(channel));
            }
        });
    }

    @SuppressWarnings("ReferenceEquality") // The list stands for one place of this server.
    private boolean isWanted(List<Channel> beside) {
        return !closed && bound == beside;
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
