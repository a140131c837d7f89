package io.paddock.server.peerport.quorum;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.util.concurrent.ScheduledFuture;
import io.paddock.server.config.BindFailure;
import io.paddock.server.peerport.names.Endpoint;
import io.paddock.server.peerport.transport.Dialler;
import io.paddock.server.peerport.transport.KnownMembers;
import io.paddock.server.peerport.transport.PeerPortOptions;
import io.paddock.server.peerport.transport.RejectedConnectionLog;
import io.paddock.server.peerport.transport.Sockets;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The sockets that learners come to: closed, or ready, or open. One that is ready is bound and accepts nobody: who dials it
 * waits, and is served at once if it opens, and is refused if it closes. Owned by the event loop.
 */
final class Listening {

    private static final Logger LOG = LoggerFactory.getLogger(Listening.class);

    /**
     * An election that ends later is in no hurry. Learners of Apache's that have dialled the wrong server must not wait there
     * for long instead of looking further.
     */
    private static final int READY_MS_MAX = 1_000;

    private static final int REBIND_MS = 100;

    private static final int REBIND_MS_LATER = 1_000;
    /** After so many tries it is an error. */
    private static final int REBINDS_QUIET = 20;

    private enum State {
        CLOSED,
        READY,
        OPEN
    }

    private final PeerPortOptions options;
    private final KnownMembers members;
    private final Sockets sockets;
    private final Dialler dialler;
    private final Consumer<Channel> accepted;
    private final RejectedConnectionLog complaints;

    private final List<Channel> bound = new ArrayList<>();
    /** What is to be done later, for as long as it is not closed. */
    private final List<ScheduledFuture<?>> later = new ArrayList<>();

    private State state = State.CLOSED;

    /** What is bound, unless it is closed. */
    private LearnerPort port = LearnerPort.OF_LEADER;

    private List<Endpoint> endpoints = List.of();

    /** Counts bindings, so that one that comes too late is recognized. */
    private long opening;

    /** @param accepted told of each new connection */
    Listening(
            PeerPortOptions options,
            KnownMembers members,
            Sockets sockets,
            Dialler dialler,
            Consumer<Channel> accepted,
            RejectedConnectionLog complaints) {
        this.complaints = complaints;
        this.options = options;
        this.members = members;
        this.sockets = sockets;
        this.dialler = dialler;
        this.accepted = accepted;
    }

    /** Does nothing unless it is closed. */
    void prepare() {
        if (state == State.CLOSED) {
            bindAll(LearnerPort.OF_LEADER, State.READY);
            schedule(this::closeIfUnused, READY_MS_MAX);
        }
    }

    /** It has to be closed before it is opened as another kind of port. */
    void open(LearnerPort wanted) {
        if (state == State.CLOSED) {
            bindAll(wanted, State.OPEN);
        } else if (state == State.READY) {
            state = State.OPEN;
            bound.forEach(this::accept);
        }
    }

    /** Moves an open port if a reconfiguration has changed this server's address. Its connections stay. A port that does not accept yet is closed. */
    void followOwnAddress() {
        if (!endpoints.equals(ownEndpoints()) && close()) {
            open(port);
        }
    }

    /** True if it was open. */
    boolean close() {
        boolean wasOpen = state == State.OPEN;
        state = State.CLOSED;
        later.forEach(task -> task.cancel(false));
        later.clear();
        bound.forEach(Channel::close);
        bound.clear();
        return wasOpen;
    }

    private void closeIfUnused() {
        if (state == State.READY) {
            close();
        }
    }

    private void bindAll(LearnerPort kind, State wanted) {
        port = kind;
        state = wanted;
        opening++;
        endpoints = ownEndpoints();
        endpoints.forEach(endpoint -> bind(endpoint, 1, opening));
    }

    private List<Endpoint> ownEndpoints() {
        List<Endpoint> own = port.where().apply(members.own());
        return options.quorumListenOnAllIps() ? Endpoint.onePerPort(own) : own;
    }

    /** @param began the opening that this belongs to */
    private void bind(Endpoint endpoint, int tries, long began) {
        dialler.bindAddress(
                endpoint,
                options.quorumListenOnAllIps(),
                address -> bind(endpoint, address, tries, began),
                why -> onBindFailed(endpoint, tries, began, why));
    }

    private void bind(Endpoint endpoint, InetSocketAddress address, int tries, long began) {
        if (!isWanted(began) || Sockets.listenerFor(address, bound).isPresent()) {
            return; // Two hosts in the server.N line can mean the same address.
        }
        ServerBootstrap acceptor = sockets.acceptor(accepted, complaints).option(ChannelOption.AUTO_READ, false);
        Sockets.bind(
                acceptor, address, cause -> onBindFailed(endpoint, tries, began, explain(address, cause)), channel -> {
                    if (isWanted(began)) {
                        bound.add(channel);
                        if (state == State.OPEN) {
                            accept(channel);
                        }
                    } else {
                        channel.close();
                    }
                });
    }

    private String explain(InetSocketAddress address, Throwable cause) {
        return BindFailure.explain(
                address, cause, port.key().apply(members.own()), BindFailure.changeServerLine(options.sid()));
    }

    private void accept(Channel channel) {
        channel.config().setAutoRead(true);
        LOG.info("{} {} is open", port.name(), channel.localAddress());
    }

    private void onBindFailed(Endpoint endpoint, int tries, long began, String why) {
        if (!isWanted(began)) {
            return; // The port was closed meanwhile, and perhaps another opening binds it.
        }
        if (tries == REBINDS_QUIET) {
            LOG.error(
                    "Cannot bind the {} {}: {}. Until then no server can follow this one{}.",
                    port,
                    endpoint,
                    why,
                    bound.isEmpty() ? "" : " on that address");
        }
        schedule(() -> bind(endpoint, tries + 1, began), tries < REBINDS_QUIET ? REBIND_MS : REBIND_MS_LATER);
    }

    private boolean isWanted(long began) {
        return state != State.CLOSED && opening == began;
    }

    private void schedule(Runnable task, int ms) {
        later.removeIf(ScheduledFuture::isDone);
        later.add(sockets.loop().schedule(task, ms, TimeUnit.MILLISECONDS));
    }
}
