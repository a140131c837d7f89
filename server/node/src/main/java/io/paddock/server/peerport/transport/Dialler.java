package io.paddock.server.peerport.transport;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.ConnectTimeoutException;
import io.netty.util.concurrent.ScheduledFuture;
import io.paddock.server.peerport.names.Endpoint;
import io.paddock.server.peerport.names.MemberNames;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.event.Level;

/**
 * Connects to a peer that may have several addresses: all are tried at once, and the first that answers is taken. Owned by the event loop.
 */
public final class Dialler {

    /** Told on the loop, exactly once unless the attempt is cancelled. */
    public interface Outcome {
        /** @param channel connected; reads nothing until it is told to */
        void connected(Channel channel);

        void failed(String why);
    }

    /** What has to be said on a new connection before it is of use. */
    public interface Opening {
        /** @param host of the other end, as the configuration writes it */
        void begin(Channel channel, String host, Opened opened);
    }

    /** Told on the loop, exactly one of them, once. */
    public interface Opened {
        void ready();

        void failed(String why);
    }

    /** Nothing is said: whoever gets the connection begins. */
    public static final Opening AT_ONCE = (channel, host, opened) -> opened.ready();

    /** One attempt to reach a peer. */
    public final class Attempt {
        private final int timeoutMs;
        private final Opening opening;
        private final Outcome outcome;
        private final List<ChannelFuture> connecting = new ArrayList<>();
        private final Set<String> failures = new LinkedHashSet<>();
        private ScheduledFuture<?> timer;
        private boolean answered;
        /** Names that are looked up, and addresses that have not answered. */
        private int pending;

        /** The first that has answered, until it is open. */
        private Channel connected;

        private boolean done;
        private boolean refused;
        private boolean tlsFailed;

        private Attempt(int timeoutMs, Opening opening, Outcome outcome) {
            this.timeoutMs = timeoutMs;
            this.opening = opening;
            this.outcome = outcome;
            timer = failAfter(timeoutMs);
        }

        private ScheduledFuture<?> failAfter(int ms) {
            return sockets.loop().schedule(() -> fail("no answer within " + ms + " ms"), ms, TimeUnit.MILLISECONDS);
        }

        /** Whether an address has taken the connection, and only TLS or a login is left to do. */
        public boolean isAnswered() {
            return answered;
        }

        /** Whether the attempt has failed, and nobody listened at its last address. */
        public boolean wasRefused() {
            return refused;
        }

        /** The log level of a failed attempt: a server that is down is routine, but a failed handshake needs an operator. */
        public Level level() {
            return tlsFailed ? Level.WARN : Level.INFO;
        }

        /** A short time to connect is no limit for these: they take several round trips more. */
        private void onAnswered() {
            if (!answered && !done && timeoutMs < PeerPortOptions.CNX_TIMEOUT_MS) {
                timer.cancel(false);
                timer = failAfter(PeerPortOptions.CNX_TIMEOUT_MS);
            }
            answered = true;
        }

        /** Gives up without a word. */
        public void cancel() {
            if (!done) {
                end();
            }
        }

        private void start(Collection<Endpoint> endpoints) {
            pending = endpoints.size();
            for (Endpoint endpoint : endpoints) {
                InetAddress literal = endpoint.literal();
                if (literal != null) {
                    connect(endpoint, new InetSocketAddress(literal, endpoint.port()));
                } else {
                    names.lookUp(endpoint.host(), found -> connectAll(endpoint, found), this::failOne);
                }
            }
            if (endpoints.isEmpty()) {
                fail("no address is known");
            }
        }

        private void connectAll(Endpoint endpoint, InetAddress[] addresses) {
            pending += addresses.length - 1;
            for (InetAddress address : addresses) {
                connect(endpoint, new InetSocketAddress(address, endpoint.port()));
            }
        }

        private void connect(Endpoint endpoint, InetSocketAddress address) {
            if (done || connected != null) {
                return;
            }
            ChannelFuture future = bootstrap
                    .clone()
                    .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, timeoutMs)
                    .connect(address);
            if (future.cause() != null) {
                // Without a free descriptor its channel is none: it cannot be closed, and tells listeners on a thread
                // of Netty's.
                failOne(address, future.cause());
                return;
            }
            connecting.add(future);
            future.addListener(result -> {
                if (!result.isSuccess()) {
                    failOne(address, result.cause());
                    return;
                }
                onAnswered();
                if (done || connected != null) {
                    future.channel().close();
                } else if (sockets.tls() == null || !sockets.tls().dials()) {
                    open(future, endpoint.host());
                } else {
                    sockets.tls()
                            .dialled(
                                    future.channel(),
                                    endpoint.host(),
                                    endpoint.port(),
                                    () -> open(future, endpoint.host()),
                                    why -> {
                                        tlsFailed = true;
                                        failOne(address + " failed the TLS handshake: " + why);
                                    });
                }
            });
        }

        private void open(ChannelFuture future, String host) {
            Channel channel = future.channel();
            if (done || connected != null) {
                channel.close();
                return;
            }
            connecting.remove(future);
            connected = channel;
            connecting.forEach(other -> other.channel().close());
            connecting.clear();
            opening.begin(channel, host, new Opened() {
                @Override
                public void ready() {
                    if (!done) {
                        connected = null;
                        end();
                        outcome.connected(channel);
                    }
                }

                @Override
                public void failed(String why) {
                    fail(why);
                }
            });
        }

        private void failOne(InetSocketAddress address, Throwable cause) {
            if (cause instanceof ConnectTimeoutException) {
                failOne(address + " does not answer");
            } else if (cause instanceof ConnectException
                    && String.valueOf(cause.getMessage()).contains("refused")) {
                refused = pending == 1 && connected == null;
                failOne(address + " refuses connections");
            } else {
                failOne(Sockets.reason(cause));
            }
        }

        private void failOne(String why) {
            failures.add(why);
            if (--pending == 0 && connected == null) {
                fail(String.join("; ", failures));
            }
        }

        private void fail(String why) {
            if (!done) {
                end();
                outcome.failed(why);
            }
        }

        private void end() {
            done = true;
            timer.cancel(false);
            connecting.forEach(future -> future.channel().close());
            if (connected != null) {
                connected.close();
            }
        }
    }

    private final Sockets sockets;
    private final Bootstrap bootstrap;
    private final MemberNames names;

    /** @param bootstrap as {@link Sockets#dialler} */
    public Dialler(Sockets sockets, Bootstrap bootstrap, MemberNames names) {
        this.sockets = sockets;
        this.bootstrap = bootstrap;
        this.names = names;
    }

    /** The outcome is told later, never from within this call. */
    public Attempt dial(List<Endpoint> endpoints, int timeoutMs, Opening opening, Outcome outcome) {
        Attempt attempt = new Attempt(timeoutMs, opening, outcome);
        sockets.execute(() -> {
            if (!attempt.done) {
                attempt.start(new LinkedHashSet<>(endpoints));
            }
        });
        return attempt;
    }

    /** Finds the address on which this server listens for one of its own endpoints. Reports on the loop. */
    public void bindAddress(
            Endpoint endpoint, boolean wildcard, Consumer<InetSocketAddress> found, Consumer<String> failed) {
        if (wildcard || endpoint.literal() != null) {
            found.accept(new InetSocketAddress(wildcard ? null : endpoint.literal(), endpoint.port()));
        } else {
            names.lookUp(endpoint.host(), all -> found.accept(new InetSocketAddress(all[0], endpoint.port())), failed);
        }
    }

    /** Looks these names up for nobody, so that they are known if the name service is gone when they are needed. */
    public void remember(List<Endpoint> endpoints) {
        for (Endpoint endpoint : endpoints) {
            if (endpoint.literal() == null) {
                names.lookUp(endpoint.host(), found -> {}, why -> {});
            }
        }
    }
}
