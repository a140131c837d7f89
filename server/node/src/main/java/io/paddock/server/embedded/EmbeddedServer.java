package io.paddock.server.embedded;

import io.paddock.common.NettyVersions;
import io.paddock.server.admin.Mode;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.runtime.FatalHandler;
import io.paddock.server.runtime.PaddockServer;
import io.paddock.server.runtime.machine.Machine;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A server that runs in this process, standalone or as a member of an ensemble:
 *
 * <pre>{@code
 * Configuration configuration = new Configuration().dataDir(Path.of("data")).clientPort(0);
 * try (EmbeddedServer server = EmbeddedServer.start(configuration)) {
 *     connect(server.connectString());
 * }
 * }</pre>
 *
 * <p>Its loggers are named after its classes, all below {@code io.paddock.server}. Any thread may call it.
 */
public final class EmbeddedServer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(EmbeddedServer.class);

    private final PaddockServer server;
    private final AtomicReference<Throwable> failure;
    /** A monitor that is notified whenever the mode changes or the server fails. */
    private final Object changes;

    private boolean closed;

    private EmbeddedServer(PaddockServer server, AtomicReference<Throwable> failure, Object changes) {
        this.changes = changes;
        this.server = server;
        this.failure = failure;
    }

    /**
     * Starts a server that tells the log if it cannot go on. Returns when its port is open; a server that is alone serves by then, a
     * member serves when it has found the others: see {@link #awaitServing}.
     *
     * @throws InvalidConfiguration if there is something wrong with the configuration
     * @throws IOException if a port cannot be had. Data that cannot be used are told by an exception of the storage room. Nothing is left
     *     running then
     */
    public static EmbeddedServer start(Configuration configuration) throws IOException {
        return start(configuration, (thread, cause) -> {});
    }

    /**
     * The same, and somebody is told if the server cannot go on, after a failure of its disk for example. It acknowledges nothing any more by
     * then. Who is told may {@link #close} it, by another thread, and start another one.
     */
    public static EmbeddedServer start(Configuration configuration, FatalHandler onFailure) throws IOException {
        return start(configuration, onFailure, Machine.real());
    }

    /** The same on another disk, by another clock or over other wires: for tests. */
    public static EmbeddedServer start(Configuration configuration, FatalHandler onFailure, Machine machine)
            throws IOException {
        try {
            return start(configuration.read(), onFailure, machine);
        } catch (LinkageError e) {
            NettyVersions netty = new NettyVersions(EmbeddedServer.class.getClassLoader());
            if (!netty.has("4.1")) {
                throw e;
            }
            String cure = "The server needs Netty 4.2: import io.netty:netty-bom 4.2, or use paddock-testing-shaded";
            throw new IllegalStateException(netty.explain(e, cure), e);
        }
    }

    private static EmbeddedServer start(ServerConfig config, FatalHandler onFailure, Machine machine)
            throws IOException {
        AtomicReference<Throwable> failure = new AtomicReference<>();
        Object changes = new Object();
        PaddockServer server = new PaddockServer(
                config,
                (thread, cause) -> {
                    failure.set(cause);
                    signal(changes);
                    LOG.error("Fatal error in thread {}; the embedded server stops: {}", thread, cause.getMessage());
                    onFailure.fatal(thread, cause);
                },
                machine);
        server.onModeChanged(() -> signal(changes));
        server.start();
        return new EmbeddedServer(server, failure, changes);
    }

    /** Returns when clients are served. Throws {@link TimeoutException} if they are not after that time. */
    public void awaitServing(Duration limit) throws TimeoutException {
        long startNanos = System.nanoTime();
        boolean interrupted = false;
        try {
            synchronized (changes) {
                while (!isServing()) {
                    long leftNanos = limit.toNanos() - (System.nanoTime() - startNanos);
                    if (failure() != null) {
                        throw new IllegalStateException(
                                "The server has failed: " + failure().getMessage(), failure());
                    } else if (leftNanos < 0) {
                        throw new TimeoutException("The server is not serving after " + limit.toMillis()
                                + " ms. A server in an ensemble needs a quorum: check that a majority of the voters are"
                                + " running and reachable");
                    }
                    try {
                        TimeUnit.NANOSECONDS.timedWait(changes, leftNanos);
                    } catch (InterruptedException e) {
                        interrupted = true;
                    }
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static void signal(Object monitor) {
        synchronized (monitor) {
            monitor.notifyAll();
        }
    }

    /** Whether clients are served now. */
    public boolean isServing() {
        Mode mode = server.mode();
        return failure() == null && mode != Mode.NOT_SERVING && mode != Mode.READ_ONLY;
    }

    /** What a client is told to connect, as {@code host:port}. Throws {@link IllegalStateException} without a {@code clientPort}. */
    public String connectString() {
        return text(clientAddress(), "clientPort");
    }

    /** The same for clients that speak TLS: the {@code secureClientPort}. */
    public String secureConnectString() {
        return text(server.parts().clients().secureAddress(), "secureClientPort");
    }

    /** Where clients connect; null if no {@code clientPort} is configured. */
    public InetSocketAddress clientAddress() {
        return server.clientAddress();
    }

    private static String text(InetSocketAddress address, String key) {
        if (address == null) {
            throw new IllegalStateException("The configuration of this server has no " + key);
        }
        InetAddress host = address.getAddress();
        String name = (host.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : host).getHostAddress();
        return (name.indexOf(':') < 0 ? name : "[" + name + "]") + ":" + address.getPort();
    }

    /** Why it cannot go on; null while it can. */
    public Throwable failure() {
        return failure.get();
    }

    /** The server itself, for tests that reach into it. No part of it is promised. */
    public PaddockServer server() {
        return server;
    }

    /**
     * Ends it: nothing new is taken, what was taken is made durable and answered, then its connections, ports, files and threads end. Sessions
     * stay on disk. Does nothing the second time.
     */
    @Override
    public void close() {
        end(server::stop);
    }

    /** As {@link #close}, but what is under way is neither made durable nor answered: for tests. */
    public void kill() {
        end(server::halt);
    }

    private interface Ending {
        void run() throws InterruptedException;
    }

    private synchronized void end(Ending ending) {
        if (closed) {
            return;
        }
        closed = true;
        boolean interrupted = Thread.interrupted(); // Its end has to be waited for.
        try {
            ending.run();
        } catch (InterruptedException e) {
            interrupted = true;
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
