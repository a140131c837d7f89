package io.paddock.server.tls;

import io.netty.channel.ChannelHandler;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.paddock.common.tls.FileState;
import io.paddock.common.tls.PeerCheck;
import io.paddock.common.tls.TlsContext;
import io.paddock.common.tls.TlsProblem;
import io.paddock.common.tls.TlsSettings;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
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
 * <p>If the stores cannot be loaded at the start, every TLS connection is refused until they can. It never falls back
 * to plaintext.
 */
public final class LiveTls {

    private static final Logger LOG = LoggerFactory.getLogger(LiveTls.class);

    /** What a certificate may have left without a warning: enough for those who renew by hand. */
    private static final Duration WARNING = Duration.ofDays(30);

    /** Also when very many come at once. Who says nothing at all is closed sooner, by the port that it came to. */
    private static final long HANDSHAKE_MS_MAX = 30_000;

    /** Of those who calculate, at least, where they wait for answers of others most of the time. */
    private static final int ASKING_THREADS = 8;

    /** To read a store takes much longer than to look whether it has changed. */
    private static final int LOOKS_BETWEEN_TRIES = 30;

    private final String whom;
    private final TlsSettings settings;
    /** Null for the checks that the settings name. */
    private final PeerCheck members;

    /** Calculates handshakes. What waits for it is bounded by the number of connections. */
    private final Executor calculator;

    private final HandshakeQueue queue;

    /** Null until the stores could be loaded for the first time. Written by the thread of {@link Renewal}, read by all. */
    private volatile TlsContext context;

    /** Why {@link #context} is null; written like it. */
    private volatile String unusable;

    private final boolean wantsNative;
    /** Of {@link #context}, and written like it; null while Java's engine encrypts. */
    private volatile NativeEngines nativeEngines;

    private List<FileState> inForce;
    /** At the last look, if that was not what is in force. */
    private List<FileState> changed;

    private String complaint;
    /** Looks until files that could not be used are tried again, unless they change before. */
    private int pause;

    private LiveTls(String whom, TlsSettings settings, PeerCheck members, boolean wantsNative) {
        this.wantsNative = wantsNative;
        this.whom = whom;
        this.settings = settings;
        this.members = members;
        // A name service or an authority may be asked about certificates, and be slow.
        boolean asking = members != null || settings.asksOthers();
        int cores = Runtime.getRuntime().availableProcessors();
        int threads = asking ? Math.max(ASKING_THREADS, 2 * cores) : Math.max(1, cores / 2);
        calculator = calculator("paddock-tls-" + whom, threads);
        queue = new HandshakeQueue(calculator, threads);
        List<FileState> files = FileState.of(settings.files());
        try {
            if (settings.keyStore() == null && settings.supplierClass() == null) {
                unusable = settings.prefix() + "keyStore.location is not set";
                LOG.error(
                        "TLS for {}: all TLS connections are refused: {}. Set it and restart the server",
                        whom,
                        unusable);
                return;
            }
            use(load());
            inForce = files;
            LOG.info("TLS for {}: {}", whom, description());
        } catch (TlsProblem problem) {
            complain(problem.getMessage());
        }
    }

    /** Reads the stores. */
    public static LiveTls forClients(TlsSettings settings) {
        return new LiveTls("clients", settings, null, false);
    }

    /** As {@link #forClients}, with the native engine if that can do what the settings say. */
    public static LiveTls nativeForClients(TlsSettings settings) {
        return new LiveTls("clients", settings, null, true);
    }

    /** Reads the stores. */
    public static LiveTls forOperators(TlsSettings settings) {
        return new LiveTls("operators", settings, null, false);
    }

    /** Reads the stores. */
    public static LiveTls forScrapers(TlsSettings settings) {
        return new LiveTls("metrics", settings, null, false);
    }

    /**
     * Reads the stores.
     *
     * @param members which of those who show a certificate are servers of this ensemble
     */
    public static LiveTls forServers(TlsSettings settings, PeerCheck members) {
        return new LiveTls("servers", settings, members, false);
    }

    private static Executor calculator(String name, int threads) {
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
                    whom,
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

    /** Encrypts as a server, a connection from there. */
    public ChannelHandler serverHandler(InetSocketAddress client) {
        String refusal = refusal();
        if (refusal != null) {
            return new RefusingHandler(refusal);
        }
        NativeEngines engines = nativeEngines;
        SSLEngine engine = engines == null ? context.serverEngine(client) : engines.serverEngine(client);
        SslHandler handler = new AcceptingHandler(engine, queue, engines != null);
        if (settings.supplierClass() != null) {
            // A supplied context cannot be replaced to limit resumption, so its sessions are never resumed.
            handler.handshakeFuture().addListener(done -> engine.getSession().invalidate());
        }
        return timed(handler);
    }

    /** Encrypts as a client of that host. Requires that {@link #refusal} is null. */
    public SslHandler clientHandler(String host, int port) {
        return timed(new SslHandler(context.clientEngine(host, port), calculator));
    }

    private static SslHandler timed(SslHandler handler) {
        handler.setHandshakeTimeoutMillis(HANDSHAKE_MS_MAX);
        return handler;
    }

    /** For blocking sockets, with the certificates that are current now. Null while the stores cannot be loaded. */
    public SSLContext sslContext() {
        return context == null ? null : context.sslContext();
    }

    /** See {@link TlsContext#trustsClient}. False while the stores cannot be loaded. */
    public boolean trustsClient(X509Certificate[] chain, String address) {
        return context != null && context.trustsClient(chain, address);
    }

    /** Days until the first certificate of ours expires, below 0 if one has or none can be loaded; null if a class supplies them. */
    public Long daysLeft() {
        if (context == null) {
            return settings.supplierClass() == null ? Long.valueOf(-1) : null;
        }
        return context.ownCertificates().stream()
                .map(LiveTls::left)
                .min(Comparator.naturalOrder())
                .map(left -> Math.floorDiv(left.toSeconds(), Duration.ofDays(1).toSeconds()))
                .orElse(null);
    }

    private static Duration left(X509Certificate certificate) {
        return Duration.between(Instant.now(), certificate.getNotAfter().toInstant());
    }

    /** Takes up files that have changed and are at rest, if they can be used. If not, what is in force stays. */
    void refresh() {
        List<FileState> now = FileState.of(settings.files());
        if (now.equals(inForce) || (settings.keyStore() == null && settings.supplierClass() == null)) {
            changed = null;
            complaint = null;
        } else if (!now.equals(changed)) {
            changed = now; // Somebody may be in the middle of writing them.
            pause = 0;
        } else if (pause-- == 0) {
            pause = LOOKS_BETWEEN_TRIES;
            takeUp(now);
        }
    }

    private void takeUp(List<FileState> now) {
        String problem;
        try {
            TlsContext next = load();
            problem = context != null && areValid(context) && !areValid(next)
                    ? "the certificate in " + settings.keyStore().location() + " is not valid today"
                    : null;
            if (problem == null) {
                use(next);
                inForce = now;
                LOG.info("TLS for {}: reloaded the stores for new connections: {}", whom, description());
                warnOfExpiry();
            }
        } catch (TlsProblem e) {
            problem = e.getMessage();
        }
        complain(problem);
    }

    /** Logs a problem once; null for none. */
    private void complain(String problem) {
        boolean isNew = problem != null && !problem.equals(complaint);
        if (isNew && context == null) {
            unusable = problem;
            LOG.error(
                    "TLS for {}: all TLS connections are refused: {}. Corrected files are loaded without a restart",
                    whom,
                    problem);
        } else if (isNew) {
            LOG.error("TLS for {}: cannot load the changed stores, keeping the previous ones: {}", whom, problem);
        }
        complaint = problem;
    }

    private static boolean areValid(TlsContext context) {
        try {
            for (X509Certificate certificate : context.ownCertificates()) {
                certificate.checkValidity();
            }
            return true;
        } catch (CertificateException tooOldOrTooNew) {
            return false;
        }
    }

    void warnOfExpiry() {
        if (context == null) {
            return;
        }
        for (X509Certificate certificate : context.ownCertificates()) {
            Duration left = left(certificate);
            Path store = settings.keyStore().location();
            if (left.isNegative()) {
                LOG.error(
                        "TLS for {}: the certificate in {} expired on {}, so peers reject it. Replace the file; it is reloaded without a restart",
                        whom,
                        store,
                        day(certificate));
            } else if (certificate.getNotBefore().toInstant().isAfter(Instant.now())) {
                LOG.error(
                        "TLS for {}: the certificate in {} is not valid before {}. Correct the clock of this machine, or replace the certificate",
                        whom,
                        store,
                        certificate.getNotBefore().toInstant());
            } else if (left.compareTo(WARNING) < 0) {
                LOG.warn(
                        "TLS for {}: the certificate in {} expires on {}, in {} days. Replace the file; it is reloaded without a restart",
                        whom,
                        store,
                        day(certificate),
                        left.toDays());
            }
        }
    }
}
