package io.paddock.server.tls;

import io.netty.channel.ChannelHandler;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.paddock.common.tls.FileState;
import io.paddock.common.tls.PeerCheck;
import io.paddock.common.tls.TlsContext;
import io.paddock.common.tls.TlsContext.OwnCertificate;
import io.paddock.common.tls.TlsProblem;
import io.paddock.common.tls.TlsSettings;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The TLS context for one kind of connection, with the certificates that were last loaded successfully. Any thread may
 * use it. Only {@link Renewal} changes it.
 *
 * <p>If the stores (the key store and the trust store) cannot be loaded at the start, every TLS connection is refused until they can be
 * loaded. The server never falls back to plaintext.
 */
public final class LiveTls {

    private static final Logger LOG = LoggerFactory.getLogger(LiveTls.class);

    /** A certificate that expires within this time causes a warning. That leaves enough time for a manual renewal. */
    private static final Duration EXPIRY_WARNING = Duration.ofDays(30);

    /**
     * The handshake timeout, long enough for a large burst of connections. A peer that sends nothing at all is disconnected sooner, by the
     * idle timeout of the port.
     */
    private static final long HANDSHAKE_MS_MAX = 30_000;

    /** The minimum number of handshake threads if they mostly wait for DNS or revocation checks. */
    private static final int BLOCKING_THREADS_MIN = 8;

    /** After a failed load, this many checks pass before the next attempt. Loading a store costs much more than checking it for changes. */
    private static final int CHECKS_BETWEEN_RETRIES = 30;

    private final String peerKind;
    private final TlsSettings settings;
    /** The certificate check for members of the ensemble; null to use the checks from the settings. */
    private final PeerCheck members;

    /** Runs the handshake steps. The number of connections bounds its queue. */
    private final Executor handshakeThreads;

    private final HandshakeQueue queue;

    /** Null until the stores have been loaded for the first time. Written by the thread of {@link Renewal}, read by any thread. */
    private volatile TlsContext context;

    /** The reason why {@link #context} is null. Written by the thread of {@link Renewal}. */
    private volatile String unusable;

    private final boolean wantsNative;
    /** The native engines for {@link #context}, written by the thread of {@link Renewal}. Null while the JDK engine is in use. */
    private volatile NativeEngines nativeEngines;

    private List<FileState> loaded;
    /** The state of the files at the last check, if it differed from the loaded state. */
    private List<FileState> changed;

    private String lastProblem;
    /** The number of checks until unusable files are loaded again, unless they change first. */
    private int checksUntilRetry;

    private LiveTls(String peerKind, TlsSettings settings, PeerCheck members, boolean wantsNative) {
        this.wantsNative = wantsNative;
        this.peerKind = peerKind;
        this.settings = settings;
        this.members = members;
        // Checking a certificate may need DNS or a CA's revocation service, and either can be slow.
        boolean mayBlock = members != null || settings.asksOthers();
        int cores = Runtime.getRuntime().availableProcessors();
        int threads = mayBlock ? Math.max(BLOCKING_THREADS_MIN, 2 * cores) : Math.max(1, cores / 2);
        handshakeThreads = newPool("paddock-tls-" + peerKind, threads);
        queue = new HandshakeQueue(handshakeThreads, threads);
        List<FileState> files = FileState.of(settings.files());
        try {
            if (missingKey() != null) {
                unusable = settings.prefix() + missingKey() + " is not set";
                LOG.error(
                        "TLS for {}: all TLS connections are refused: {}. Set it and restart the server",
                        peerKind,
                        unusable);
                return;
            }
            use(load());
            loaded = files;
            LOG.info("TLS for {}: {}", peerKind, description());
        } catch (TlsProblem problem) {
            logProblem(problem.getMessage());
        }
    }

    /** Returns the key without which no connection is possible, or null. Among servers, the member list restricts the certificates. */
    private String missingKey() {
        if (settings.keyStore() == null && settings.supplierClass() == null) {
            return "keyStore.location";
        }
        boolean needsCertificate = settings.clientCertificate() == TlsSettings.ClientCertificate.NEED;
        return members == null && needsCertificate && settings.lacksClientAuthorities() ? "trustStore.location" : null;
    }

    /** Loads the stores for client connections. */
    public static LiveTls forClients(TlsSettings settings) {
        return new LiveTls("clients", settings.incoming(), null, false);
    }

    /** Like {@link #forClients}, but uses the native engine if it supports the settings. */
    public static LiveTls nativeForClients(TlsSettings settings) {
        return new LiveTls("clients", settings.incoming(), null, true);
    }

    /** Loads the stores with which the console connects to the client ports of other servers. */
    public static LiveTls forConsole(TlsSettings settings) {
        return new LiveTls("console", settings.outgoing(), null, false);
    }

    /** Loads the stores for the AdminServer. */
    public static LiveTls forOperators(TlsSettings settings) {
        return new LiveTls("operators", settings, null, false);
    }

    /** Loads the stores for the metrics port. */
    public static LiveTls forScrapers(TlsSettings settings) {
        return new LiveTls("metrics", settings, null, false);
    }

    /**
     * Loads the stores for connections between servers.
     *
     * @param members decides whether a certificate belongs to a server of this ensemble
     */
    public static LiveTls forServers(TlsSettings settings, PeerCheck members) {
        return new LiveTls("servers", settings, members, false);
    }

    private static Executor newPool(String name, int threads) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                threads,
                threads,
                10,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                new DefaultThreadFactory(name, true));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    private TlsContext load() throws TlsProblem {
        return members == null ? TlsContext.load(settings) : TlsContext.load(settings, members);
    }

    private void use(TlsContext next) {
        try {
            nativeEngines = wantsNative ? NativeEngines.like(next) : null;
        } catch (SSLException cannot) {
            nativeEngines = null;
            LOG.warn(
                    "TLS for {}: cannot use the engine of ssl.sslProvider, using the JDK engine instead: {}",
                    peerKind,
                    cannot.getMessage());
        }
        context = next;
    }

    private String description() {
        List<X509Certificate> own = context.ownCertificates();
        if (own.isEmpty()) {
            return "a context supplied by " + settings.supplierClass();
        }
        X509Certificate first = own.get(0);
        return first.getSubjectX500Principal().getName() + " from "
                + settings.keyStore().location() + ", valid until " + day(first) + "; "
                + String.join(", ", settings.protocols()) + (nativeEngines == null ? "" : "; native engine");
    }

    private static String day(X509Certificate certificate) {
        return certificate
                .getNotAfter()
                .toInstant()
                .atZone(ZoneOffset.UTC)
                .toLocalDate()
                .toString();
    }

    /** Returns why no TLS connection can be made, or null. Once it is null it stays null. */
    public String refusal() {
        return context == null ? "this server cannot load its TLS settings: " + unusable : null;
    }

    /** Returns the TLS handler for an incoming connection from this address. */
    public ChannelHandler serverHandler(InetSocketAddress client) {
        String refusal = refusal();
        if (refusal != null) {
            return new RefusingHandler(refusal);
        }
        NativeEngines engines = nativeEngines;
        SSLEngine engine = engines == null ? context.serverEngine(client) : engines.serverEngine(client);
        SslHandler handler = new AcceptingHandler(engine, queue, engines != null);
        if (settings.supplierClass() != null) {
            // Paddock limits how long TLS sessions can be resumed by replacing the context. That is impossible with a
            // context from a supplier class, so its sessions are never resumed.
            handler.handshakeFuture().addListener(done -> engine.getSession().invalidate());
        }
        return timed(handler);
    }

    /** Returns the TLS handler for an outgoing connection to this host. Requires that {@link #refusal} is null. */
    public SslHandler clientHandler(String host, int port) {
        return timed(new SslHandler(context.clientEngine(host, port), handshakeThreads));
    }

    private static SslHandler timed(SslHandler handler) {
        handler.setHandshakeTimeoutMillis(HANDSHAKE_MS_MAX);
        return handler;
    }

    /** Returns a context for outgoing blocking sockets, with the current certificates. Null while the stores cannot be loaded. */
    public SSLContext sslContext() {
        return context == null ? null : context.sslContext();
    }

    /** See {@link TlsContext#trustsClient}. False while the stores cannot be loaded. */
    public boolean trustsClient(X509Certificate[] chain, String address) {
        return context != null && context.trustsClient(chain, address);
    }

    /**
     * Returns the days until the first of this server's certificates expires. Negative if one has expired or none can be loaded. Null
     * if a supplier class provides the context.
     */
    public Long daysLeft() {
        if (context == null) {
            return settings.supplierClass() == null ? Long.valueOf(-1) : null;
        }
        return context.allOwnCertificates().stream()
                .map(own -> left(own.certificate()))
                .min(Comparator.naturalOrder())
                .map(left -> Math.floorDiv(left.toSeconds(), Duration.ofDays(1).toSeconds()))
                .orElse(null);
    }

    private static Duration left(X509Certificate certificate) {
        return Duration.between(Instant.now(), certificate.getNotAfter().toInstant());
    }

    /**
     * Reloads the stores after a change. Waits until two calls in a row see the same file attributes. If the new files are unusable, the
     * current context stays in use.
     */
    void refresh() {
        List<FileState> now = FileState.of(settings.files());
        if (now.equals(loaded) || missingKey() != null) {
            changed = null;
            lastProblem = null;
        } else if (!now.equals(changed)) {
            changed = now; // A write to the files may still be in progress.
            checksUntilRetry = 0;
        } else if (checksUntilRetry-- == 0) {
            checksUntilRetry = CHECKS_BETWEEN_RETRIES;
            reload(now);
        }
    }

    private void reload(List<FileState> now) {
        String problem;
        try {
            TlsContext next = load();
            problem = context == null ? null : newlyInvalid(next);
            if (problem == null) {
                use(next);
                loaded = now;
                LOG.info("TLS for {}: reloaded the stores for new connections: {}", peerKind, description());
                warnOfExpiry();
            }
        } catch (TlsProblem e) {
            problem = e.getMessage();
        }
        logProblem(problem);
    }

    /** Logs a problem unless it was the last one logged. Null means that there is no problem. */
    private void logProblem(String problem) {
        boolean isNew = problem != null && !problem.equals(lastProblem);
        if (isNew && context == null) {
            unusable = problem;
            LOG.error(
                    "TLS for {}: all TLS connections are refused: {}. Corrected files are loaded without a restart",
                    peerKind,
                    problem);
        } else if (isNew) {
            LOG.error("TLS for {}: cannot load the changed stores, keeping the previous ones: {}", peerKind, problem);
        }
        lastProblem = problem;
    }

    /** Returns a message if the next context would replace a store's valid certificates with an invalid one, and otherwise null. */
    private String newlyInvalid(TlsContext next) {
        List<Path> alreadyInvalid = invalidStores(context);
        return invalidStores(next).stream()
                .filter(store -> !alreadyInvalid.contains(store))
                .map(store -> "the certificate in " + store + " is not valid today")
                .findFirst()
                .orElse(null);
    }

    private static List<Path> invalidStores(TlsContext context) {
        List<Path> stores = new ArrayList<>();
        for (OwnCertificate own : context.allOwnCertificates()) {
            try {
                own.certificate().checkValidity();
            } catch (CertificateException tooOldOrTooNew) {
                stores.add(own.store());
            }
        }
        return stores;
    }

    void warnOfExpiry() {
        if (context == null) {
            return;
        }
        for (OwnCertificate own : context.allOwnCertificates()) {
            X509Certificate certificate = own.certificate();
            Duration left = left(certificate);
            Path store = own.store();
            if (left.isNegative()) {
                LOG.error(
                        "TLS for {}: the certificate in {} expired on {}, so peers reject it. Replace the file; it is reloaded without a restart",
                        peerKind,
                        store,
                        day(certificate));
            } else if (certificate.getNotBefore().toInstant().isAfter(Instant.now())) {
                LOG.error(
                        "TLS for {}: the certificate in {} is not valid before {}. Correct the clock of this machine, or replace the certificate",
                        peerKind,
                        store,
                        certificate.getNotBefore().toInstant());
            } else if (left.compareTo(EXPIRY_WARNING) < 0) {
                LOG.warn(
                        "TLS for {}: the certificate in {} expires on {}, in {} days. Replace the file; it is reloaded without a restart",
                        peerKind,
                        store,
                        day(certificate),
                        left.toDays());
            }
        }
    }
}
