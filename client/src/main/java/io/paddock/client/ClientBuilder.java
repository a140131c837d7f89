package io.paddock.client;

import io.paddock.client.session.SessionClient;
import io.paddock.client.transport.ChannelSetup;
import io.paddock.client.transport.ClientLoop;
import io.paddock.client.transport.SharedLoop;
import io.paddock.client.transport.TlsSetup;
import io.paddock.common.Acl;
import io.paddock.common.tls.TlsProblem;
import io.paddock.common.tls.TlsSettings;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What a {@link Client} is to be like. Everything but the connect string has a default. Owned by the thread that fills it.
 *
 * <p>The connect string is {@code host:port,host:port/chroot}; the port defaults to 2181, an IPv6 address stands in
 * brackets, the chroot may be missing. Servers are tried in random order, and their names are resolved at each attempt.
 */
public final class ClientBuilder {

    /** What servers take by default, {@code jute.maxbuffer} (specification, client protocol 1.4). */
    private static final int SERVER_REQUEST_BYTES_MAX = 0xfffff;

    private final ConnectString connectString;
    private Duration sessionTimeout = Duration.ofSeconds(30);
    private Duration connectionWait;
    private boolean readOnlyAllowed;
    private boolean renewed;
    private Executor callbackExecutor;
    private final List<Supplier<SessionListener>> listeners = new ArrayList<>();
    private final List<RequestListener> requestListeners = new ArrayList<>();
    private final List<Credential> credentials = new ArrayList<>();
    private SessionInfo resumed;
    private int outstandingMax = 65_536;
    private int requestBytesMax = SERVER_REQUEST_BYTES_MAX;
    private int replyBytesMax = 16 << 20;
    private ClientLoop loop;
    private boolean shortLived;
    /** Null unless the caller has chosen one. */
    private ChannelSetup channelSetup;

    private SaslLogin sasl;
    private boolean followsMembers;
    private Function<String, List<Acl>> defaultAcl;
    private RetryPolicy retryPolicy;
    private boolean writesTracked = true;

    /** An identity to show to every server: see {@link Client#addAuth}. */
    public record Credential(String scheme, byte[] auth) {}

    ClientBuilder(String connectString) {
        this.connectString = ConnectString.parse(connectString);
    }

    /**
     * The servers of the connect string are where it begins: the client goes on with those that the members of the ensemble say, as they
     * come, go and move, and comes back to the first ones only if it reaches none of these. Changes nothing where a member's line does
     * not say where clients connect, or with {@link #tls} where TLS is.
     */
    public ClientBuilder followMembers() {
        followsMembers = true;
        return this;
    }

    /**
     * How long the session shall outlive silence, default 30 s. The server may grant more or less; from it come all other
     * times (specification, client protocol 6.3).
     */
    public ClientBuilder sessionTimeout(Duration timeout) {
        sessionTimeout = requirePositive(timeout, "session timeout");
        return this;
    }

    /** How long a request waits for a connection before it fails; default: the session timeout. */
    public ClientBuilder connectionWait(Duration limit) {
        connectionWait = requirePositive(limit, "connection wait");
        return this;
    }

    /** Repeats the requests that are safe to repeat; by default none is. The policy's deadline replaces {@link #connectionWait}. */
    public ClientBuilder retry(RetryPolicy policy) {
        retryPolicy = Objects.requireNonNull(policy);
        return this;
    }

    /** Allows servers that have lost their quorum, while no other is found. */
    public ClientBuilder allowReadOnly() {
        readOnlyAllowed = true;
        return this;
    }

    /**
     * Opens a new session when one expires, instead of ending there. The state {@link SessionState#EXPIRED} is told in
     * between; ephemeral znodes and one-shot watches of the old session are gone, persistent watches are set again.
     */
    public ClientBuilder renewSession() {
        renewed = true;
        return this;
    }

    /**
     * Where callbacks run; default: a pool of daemon threads that all clients share, four or one per processor, and
     * more while callbacks block. The client gives it one task at a time, so
     * callbacks of one client never overlap, whatever the executor. {@code Runnable::run} runs them on the I/O
     * thread, which they must then not hold up.
     */
    public ClientBuilder callbackExecutor(Executor executor) {
        callbackExecutor = Objects.requireNonNull(executor);
        return this;
    }

    /** Told of the session from the first connection on. */
    public ClientBuilder listener(SessionListener listener) {
        Objects.requireNonNull(listener);
        return listenerPerClient(() -> listener);
    }

    /** Like {@link #listener}, but each {@link #open} takes a new listener. Use this for listeners that keep the state of one client. */
    public ClientBuilder listenerPerClient(Supplier<SessionListener> factory) {
        listeners.add(Objects.requireNonNull(factory));
        return this;
    }

    /** Sees every request, for metrics and traces. */
    public ClientBuilder requestListener(RequestListener listener) {
        requestListeners.add(Objects.requireNonNull(listener));
        return this;
    }

    /** An identity from the first request on. */
    public ClientBuilder auth(String scheme, byte[] auth) {
        credentials.add(new Credential(Objects.requireNonNull(scheme), auth.clone()));
        return this;
    }

    /** {@code auth("digest", "user:password")}. */
    public ClientBuilder auth(String scheme, String auth) {
        return auth(scheme, auth.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Logs in by SASL on every connection, before any request. If a server refuses that the client ends in {@link
     * SessionState#AUTH_FAILED}, and what it was asked for fails with the reason.
     */
    public ClientBuilder sasl(SaslLogin login) {
        sasl = Objects.requireNonNull(login);
        return this;
    }

    /**
     * Sets the ACL of every znode that this client creates without {@link NewNode#acl(List)}: directly, in a transaction, in a
     * recipe, or as a recipe's missing parent. Without a default ACL such znodes get {@link Acl#OPEN}, and any client can change
     * them. Existing znodes keep their ACLs.
     *
     * @throws IllegalArgumentException if the list is empty
     */
    public ClientBuilder defaultAcl(List<Acl> acl) {
        List<Acl> copy = List.copyOf(acl);
        if (copy.isEmpty()) {
            throw new IllegalArgumentException("The default ACL is empty; it needs at least one entry");
        }
        return defaultAcl(path -> copy);
    }

    /**
     * Like {@link #defaultAcl(List)}, with an ACL that depends on the path. The function gets the path without the chroot, and
     * for a sequential znode without the number. It must be thread-safe and must not block. If it throws, or returns null or an
     * empty list, the request is not sent and fails with {@link DidNotHappenException}, {@code INVALID_ACL}.
     */
    public ClientBuilder defaultAcl(Function<String, List<Acl>> aclOfPath) {
        defaultAcl = Objects.requireNonNull(aclOfPath);
        return this;
    }

    /** Takes over the session of another client, whose connection then ends. */
    public ClientBuilder resume(SessionInfo session) {
        resumed = Objects.requireNonNull(session);
        return this;
    }

    /**
     * How many requests may wait for their answers, default 65536. One more fails at once with {@link
     * DidNotHappenException}.
     */
    public ClientBuilder outstandingMax(int requests) {
        outstandingMax = requirePositive(requests, "outstandingMax");
        return this;
    }

    /**
     * The largest request to send, in bytes of its frame, path and headers included; default 1048575, which is what servers
     * take by default ({@code jute.maxbuffer}). A larger one fails at once with {@link DidNotHappenException}, {@code
     * MARSHALLING_ERROR}: a server would say nothing and end the connection, and with it all that is under way.
     */
    public ClientBuilder requestBytesMax(int bytes) {
        requestBytesMax = requirePositive(bytes, "requestBytesMax");
        return this;
    }

    /**
     * The largest reply to accept, default 16 MiB. A longer one is read over, and only its request fails, with {@code
     * MARSHALLING_ERROR}.
     */
    public ClientBuilder replyBytesMax(int bytes) {
        replyBytesMax = requirePositive(bytes, "replyBytesMax");
        return this;
    }

    /** The I/O thread to use; default: one that all clients of the process share. */
    public ClientBuilder loop(ClientLoop ioLoop) {
        loop = Objects.requireNonNull(ioLoop);
        return this;
    }

    /**
     * Whether the client asks after a reconnect what became of its unanswered writes; default: true. Each then gets its real result, or is sent
     * again. With false, and always with ZooKeeper, such a write fails at once with {@link MayHaveHappenedException}.
     */
    public ClientBuilder trackWrites(boolean whether) {
        writesTracked = whether;
        return this;
    }

    /**
     * For a process that asks a few things and ends: the client spares it the start of Netty, and takes three threads of its own
     * instead of the shared one. Without effect beside {@link #tls}, {@link #channelSetup}, {@link #allowReadOnly} or {@link #loop}.
     */
    public ClientBuilder shortLived() {
        shortLived = true;
        return this;
    }

    /**
     * Speaks TLS with every server. Without this call, the system properties decide, as in ZooKeeper's client: if
     * {@code zookeeper.client.secure} is true, the client uses TLS with the stores in {@code zookeeper.ssl.*}.
     *
     * @throws TlsProblem if a store cannot be used; the message says which, and what to do
     */
    public ClientBuilder tls(Tls tls) throws TlsProblem {
        return channelSetup(new TlsSetup(tls.context()));
    }

    /**
     * What stands between the socket and the protocol. {@link ChannelSetup#PLAIN} selects plain TCP despite {@code zookeeper.client.secure}.
     * After any other setup, that property still adds TLS, unless the setup has added Netty's {@code SslHandler}.
     */
    public ClientBuilder channelSetup(ChannelSetup setup) {
        channelSetup = Objects.requireNonNull(setup);
        return this;
    }

    /**
     * A client that begins to connect now.
     *
     * @throws UncheckedIOException if the system properties ask for {@linkplain #tls TLS}, but are unusable; the cause is a {@link TlsProblem}
     */
    public Client open() {
        ChannelSetup setup = chosenSetup();
        List<SessionListener> all = new ArrayList<>();
        for (Supplier<SessionListener> factory : listeners) {
            all.add(factory.get());
        }
        if (!followsMembers) {
            return SessionClient.open(options(all, setup));
        }
        MemberFollower follower = new MemberFollower(setup != ChannelSetup.PLAIN);
        all.add(follower);
        SessionClient client = SessionClient.begin(options(all, setup));
        return follower.follow(client, client::followMembers);
    }

    private ChannelSetup chosenSetup() {
        if (channelSetup == ChannelSetup.PLAIN || channelSetup instanceof TlsSetup) {
            return channelSetup;
        }
        ChannelSetup given = Objects.requireNonNullElse(channelSetup, ChannelSetup.PLAIN);
        Properties system = System.getProperties();
        try {
            return TlsSettings.isSecureClient(system)
                    ? new TlsSetup(Tls.ofProperties(system).context()).after(given)
                    : given;
        } catch (TlsProblem problem) {
            throw new UncheckedIOException(problem.getMessage(), problem);
        }
    }

    private ClientOptions options(List<SessionListener> told, ChannelSetup setup) {
        return new ClientOptions(
                connectString,
                sessionTimeout,
                connectionWait == null ? sessionTimeout : connectionWait,
                readOnlyAllowed,
                renewed,
                callbackExecutor,
                List.copyOf(told),
                List.copyOf(credentials),
                resumed,
                outstandingMax,
                requestBytesMax,
                replyBytesMax,
                chosenLoop(setup),
                setup,
                sasl,
                List.copyOf(requestListeners),
                defaultAcl,
                retryPolicy,
                writesTracked);
    }

    /** Null for the shared one. */
    private ClientLoop chosenLoop(ChannelSetup setup) {
        boolean needsNetty = readOnlyAllowed || setup != ChannelSetup.PLAIN;
        if (loop != null && loop.isLight() && needsNetty) {
            throw new IllegalArgumentException("TLS and read-only servers need a loop from ClientLoop.open(), not from"
                    + " ClientLoop.openLight()");
        }
        return loop == null && shortLived && !needsNetty ? SharedLoop.openSingleUse() : loop;
    }

    static Duration requirePositive(Duration value, String what) {
        if (value.isNegative() || value.isZero() || value.toMillis() > Integer.MAX_VALUE) {
            throw new IllegalArgumentException(
                    "Invalid " + what + " " + value + ": it must be positive and at most " + Integer.MAX_VALUE + " ms");
        }
        return value;
    }

    private static int requirePositive(int value, String what) {
        if (value <= 0) {
            throw new IllegalArgumentException("Invalid " + what + " " + value + ": it must be positive");
        }
        return value;
    }
}
