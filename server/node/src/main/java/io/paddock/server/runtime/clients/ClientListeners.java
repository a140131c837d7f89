package io.paddock.server.runtime.clients;

import io.paddock.server.clientport.ClientPort;
import io.paddock.server.clientport.ClientTls;
import io.paddock.server.config.BindFailure;
import io.paddock.server.config.ListenConfig;
import io.paddock.server.runtime.settings.ServerTls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The listening sockets for clients, plaintext and TLS. A reconfiguration changes both addresses or neither, because one socket may take
 * over the port number of the other. Established connections stay open when their listening socket closes.
 *
 * <p>Synchronized, because start, stop and reconfigurations run on different threads. A change blocks until the event loops have bound or
 * closed the sockets.
 */
public final class ClientListeners {

    /** Logs as {@link ClientService}, because operators' log patterns match that name. */
    private static final Logger LOG = LoggerFactory.getLogger(ClientService.class);

    /** The pause between bind attempts. Java releases a closed port only after its event loop has polled again. */
    private static final int REBIND_MS = 50;

    private static final int REBINDS = 20;

    private static final class Listener {
        private final String name;
        private final String key;
        private final ClientTls tls;
        /** The requested address; null if this listener should be closed. */
        private InetSocketAddress wanted;
        /** The bound address; null while this listener is closed. Read by any thread. */
        private volatile InetSocketAddress bound;

        Listener(String name, String key, ClientTls tls, InetSocketAddress wanted) {
            this.name = name;
            this.key = key;
            this.tls = tls;
            this.wanted = wanted;
        }
    }

    /** A change of a listener's address. A null address means that the listener is closed. */
    private record AddressChange(Listener listener, InetSocketAddress from, InetSocketAddress to) {}

    private final Listener plain;
    private final Listener secure;
    /** Null before {@link #open} and after {@link #close}. */
    private ClientPort port;

    ClientListeners(ListenConfig config, ServerTls tls) {
        plain = new Listener("port", "clientPort", tls.clientPort(), config.clientAddress());
        secure = new Listener("secure port", "secureClientPort", tls.secureClientPort(), config.secureAddress());
    }

    synchronized void open(ClientPort loops) throws IOException {
        port = loops;
        for (Listener listener : List.of(secure, plain)) {
            if (listener.wanted != null) {
                try {
                    listener.bound = port.bind(listener.wanted, listener.tls);
                } catch (IOException e) {
                    throw new IOException(
                            "Cannot bind the client port " + listener.wanted + ": "
                                    + explain(listener, listener.wanted, e),
                            e);
                }
                LOG.info(
                        "binding to {} {}",
                        listener.name,
                        listener.wanted); // Logged after the bind: scripts connect when they see this line.
            }
        }
        if (plain.wanted == null) {
            LOG.info("clientPort is not set");
        }
    }

    private static String explain(Listener listener, InetSocketAddress address, IOException cause) {
        String line = " (or the client address in this server's server.N line)";
        return BindFailure.explain(
                address, cause, listener.key + line, BindFailure.changeAddress(listener.key + "Address" + line));
    }

    /** Changes the addresses. Each function maps the currently requested address to the new one. Null means that the port is closed. */
    public synchronized void change(
            UnaryOperator<InetSocketAddress> changePlain, UnaryOperator<InetSocketAddress> changeSecure) {
        InetSocketAddress nextPlain = changePlain.apply(plain.wanted);
        InetSocketAddress nextSecure = changeSecure.apply(secure.wanted);
        if (nextSecure != null && secure.tls == null) {
            LOG.error(
                    "Cannot open the secure client port {} of the new ensemble configuration: this server was started without a key store."
                            + " Its ports stay as they are. Set ssl.keyStore.location and ssl.trustStore.location, and restart it",
                    nextSecure);
            return;
        }
        List<AddressChange> moves = new ArrayList<>(List.of(
                new AddressChange(secure, secure.bound, nextSecure), new AddressChange(plain, plain.bound, nextPlain)));
        moves.removeIf(move -> Objects.equals(move.to, move.listener.wanted));
        if (port == null || tryAll(moves)) {
            moves.forEach(move -> move.listener.wanted = move.to);
        }
    }

    private boolean tryAll(List<AddressChange> moves) {
        List<AddressChange> conflicting =
                moves.stream().filter(move -> conflicts(move.from, moves)).toList();
        conflicting.forEach(move -> port.unbind(move.from));
        List<AddressChange> completed = new ArrayList<>();
        for (AddressChange move : moves) {
            try {
                completed.add(new AddressChange(move.listener, move.from, bind(move.listener, move.to)));
            } catch (IOException e) {
                completed.forEach(undone -> unbind(undone.to));
                conflicting.forEach(this::reopen);
                LOG.error(
                        "Cannot bind the client port {} of the new ensemble configuration: {}. Clients still connect to {}",
                        move.to,
                        explain(move.listener, move.to, e),
                        plain.bound == null ? secure.bound : plain.bound);
                return false;
            }
        }
        moves.stream().filter(move -> !conflicting.contains(move)).forEach(move -> unbind(move.from));
        completed.forEach(move -> move.listener.bound = move.to);
        for (AddressChange move : moves) {
            LOG.info(
                    "{} {} {}",
                    move.to == null ? "closing" : "binding to",
                    move.listener.name,
                    move.to == null ? move.from : move.to);
        }
        return true;
    }

    /** Returns true if the old address must be unbound first, because a new address has the same port and may conflict with it. */
    private static boolean conflicts(InetSocketAddress old, List<AddressChange> moves) {
        return old != null && moves.stream().anyMatch(move -> move.to != null && move.to.getPort() == old.getPort());
    }

    private void reopen(AddressChange move) {
        try {
            bind(move.listener, move.from);
        } catch (IOException e) {
            move.listener.bound = null;
            move.listener.wanted = null;
            LOG.error(
                    "Cannot reopen the client port {}: {}. Free the port and restart this server",
                    move.from,
                    e.getMessage());
        }
    }

    private InetSocketAddress bind(Listener listener, InetSocketAddress address) throws IOException {
        if (address != null && address.isUnresolved()) {
            throw new IOException("DNS lookup of " + address.getHostString() + " failed");
        }
        for (int tries = 1; ; tries++) {
            try {
                return address == null ? null : port.bind(address, listener.tls);
            } catch (IOException e) {
                if (tries == REBINDS) {
                    throw e;
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(REBIND_MS));
            }
        }
    }

    private void unbind(InetSocketAddress address) {
        if (address != null) {
            port.unbind(address);
        }
    }

    InetSocketAddress address() {
        return plain.bound;
    }

    InetSocketAddress secureAddress() {
        return secure.bound;
    }

    /** Closes the sockets permanently. Later changes open no port. */
    synchronized void close() {
        if (port != null) {
            port.unbind();
            port = null;
        }
    }
}
