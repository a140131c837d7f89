package io.paddock.server.peerport;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.paddock.server.config.BindFailure;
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
 * The sockets of the election port. One of them is enough to take part: a member has several addresses so that it can do without a network. The others are
 * tried for as long as they are wanted.
 *
 * <p>Owned by the event loop, but for {@link #open} and the first {@link #want}.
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
    private final OwnName ownName;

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
        this.ownName = new OwnName(options.sid(), InetAddress::getByName, RETRY_MS);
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
            for (int retries = 0; own.equals(wanted) && !tryBind(where, fresh, missing); retries++) {
                giveUpOrWait(missing, retries);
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
                fresh.add(bind(endpoint, addressOf(endpoint, where.size() == 1)));
            } catch (IOException e) {
                missing.put(endpoint, e);
            }
        }
        return !fresh.isEmpty() || where.isEmpty();
    }

    private InetSocketAddress addressOf(Endpoint endpoint, boolean isOnly)
            throws UnknownHostException, InterruptedException {
        if (options.quorumListenOnAllIps()) {
            return new InetSocketAddress(endpoint.port());
        }
        return isOnly
                ? ownName.await(endpoint)
                : new InetSocketAddress(InetAddress.getByName(endpoint.host()), endpoint.port());
    }

    private void giveUpOrWait(Map<Endpoint, IOException> missing, int retries)
            throws IOException, InterruptedException {
        IOException first = missing.values().iterator().next();
        boolean nameless = missing.values().stream().anyMatch(UnknownHostException.class::isInstance);
        int retriesMax = options.electionPortBindRetry();
        if (!nameless && retriesMax > 0 && retries >= retriesMax) {
            throw first;
        }
        if (!nameless || retries % NAMES_TOLD_EVERY == 0) {
            LOG.warn("Retrying the election port in 1 s: {}", first.getMessage());
        }
        TimeUnit.MILLISECONDS.sleep(RETRY_MS);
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
        if (options.quorumListenOnAllIps()) {
            bindAgain(endpoint, new InetSocketAddress(endpoint.port()), beside);
        } else {
            dialler.lookUp(
                    endpoint,
                    found -> bindAgain(endpoint, new InetSocketAddress(found[0], endpoint.port()), beside),
                    why -> bindLater(endpoint, beside));
        }
    }

    private void bindAgain(Endpoint endpoint, InetSocketAddress address, List<Channel> beside) {
        if (!isWanted(beside)) {
            return;
        }
        ChannelFuture binding = acceptor.get().bind(address);
        if (binding.cause() != null) { // Without a free descriptor it would tell its listeners on a thread of Netty's.
            bindLater(endpoint, beside);
            return;
        }
        binding.addListener(done -> {
            if (!done.isSuccess()) {
                bindLater(endpoint, beside);
            } else if (isWanted(beside)) {
                bound.add(announced(binding.channel()));
            } else {
                closeAll(List.of(binding.channel()));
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
