package io.paddock.server.tls;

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
 * The TLS of one kind of connections, with the certificates that are in force: those that could last be read. Any thread may
 * ask; {@link Renewal} alone changes it.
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

    /** Written by the thread of {@link Renewal}, read by all. */
    private volatile TlsContext context;

    private final boolean wantsNative;
    /** Of {@link #context}, and written like it; null while Java's engine encrypts. */
    private volatile NativeEngines nativeEngines;

    private List<FileState> inForce;
    /** At the last look, if that was not what is in force. */
    private List<FileState> changed;

    private String complaint;
    /** Looks until files that could not be used are tried again, unless they change before. */
    private int pause;

    private LiveTls(String whom, TlsSettings settings, PeerCheck members, boolean wantsNative) throws TlsProblem {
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
        inForce = FileState.of(settings.files());
        use(load());
        LOG.info("TLS for {}: {}", whom, description());
    }

    /** Reads the stores. */
    public static LiveTls forClients(TlsSettings settings) throws TlsProblem {
        return new LiveTls("clients", settings, null, false);
    }

    /** As {@link #forClients}, with the native engine if that can do what the settings say. */
    public static LiveTls nativeForClients(TlsSettings settings) throws TlsProblem {
        return new LiveTls("clients", settings, null, true);
    }

    /** Reads the stores. */
    public static LiveTls forOperators(TlsSettings settings) throws TlsProblem {
        return new LiveTls("operators", settings, null, false);
    }

    /**
     * Reads the stores.
     *
     * @param members which of those who show a certificate are servers of this ensemble
     */
    public static LiveTls forServers(TlsSettings settings, PeerCheck members) throws TlsProblem {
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
        context = next;
        try {
            nativeEngines = wantsNative ? NativeEngines.like(next) : null;
        } catch (SSLException cannot) {
            nativeEngines = null;
            LOG.warn(
                    "TLS for {}: Java's engine encrypts, and not that of ssl.sslProvider: {}",
                    whom,
                    cannot.getMessage());
        }
    }

    private String description() {
        List<X509Certificate> own = context.ownCertificates();
        if (own.isEmpty()) {
            return "a context of " + settings.supplierClass();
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

    /** Encrypts as a server, a connection from there. */
    public SslHandler serverHandler(InetSocketAddress client) {
        NativeEngines engines = nativeEngines;
        SSLEngine engine = engines == null ? context.serverEngine(client) : engines.serverEngine(client);
        return timed(new AcceptingHandler(engine, queue, engines != null));
    }

    /** Encrypts as a client of that host. */
    public SslHandler clientHandler(String host, int port) {
        return timed(new SslHandler(context.clientEngine(host, port), calculator));
    }

    private static SslHandler timed(SslHandler handler) {
        handler.setHandshakeTimeoutMillis(HANDSHAKE_MS_MAX);
        return handler;
    }

    /** For blocking sockets, with the certificates that are current now. */
    public SSLContext sslContext() {
        return context.sslContext();
    }

    /** See {@link TlsContext#trustsClient}. */
    public boolean trustsClient(X509Certificate[] chain, String address) {
        return context.trustsClient(chain, address);
    }

    /** Days until the first certificate of ours expires, below 0 if one has; null if there is none. */
    public Long daysLeft() {
        return context.ownCertificates().stream()
                .map(LiveTls::left)
                .min(Comparator.naturalOrder())
                .map(Duration::toDays)
                .orElse(null);
    }

    private static Duration left(X509Certificate certificate) {
        return Duration.between(Instant.now(), certificate.getNotAfter().toInstant());
    }

    /** Takes up files that have changed and are at rest, if they can be used. If not, what is in force stays. */
    void refresh() {
        if (nativeEngines != null) {
            nativeEngines.expireTickets(System.nanoTime());
        }
        List<FileState> now = FileState.of(settings.files());
        if (now.equals(inForce)) {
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
            problem = areValid(context) && !areValid(next)
                    ? "the certificate in " + settings.keyStore().location() + " is not valid today"
                    : null;
            if (problem == null) {
                use(next);
                inForce = now;
                LOG.info("TLS for {}: new files are in force for new connections: {}", whom, description());
                warnOfExpiry();
            }
        } catch (TlsProblem unusable) {
            problem = unusable.getMessage();
        }
        if (problem != null && !problem.equals(complaint)) {
            LOG.error("TLS for {}: the new files cannot be used, and what was in force stays: {}", whom, problem);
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
        for (X509Certificate certificate : context.ownCertificates()) {
            Duration left = left(certificate);
            Path store = settings.keyStore().location();
            if (left.isNegative()) {
                LOG.error(
                        "TLS for {}: the certificate in {} has expired on {}, and is trusted by nobody. Put a new one there:"
                                + " it is taken up without a restart",
                        whom,
                        store,
                        day(certificate));
            } else if (certificate.getNotBefore().toInstant().isAfter(Instant.now())) {
                LOG.error(
                        "TLS for {}: the certificate in {} is not valid before {}. Set the clock of this machine, or put another one there",
                        whom,
                        store,
                        certificate.getNotBefore().toInstant());
            } else if (left.compareTo(WARNING) < 0) {
                LOG.warn(
                        "TLS for {}: the certificate in {} expires on {}, in {} days. Put a new one there: it is taken up"
                                + " without a restart",
                        whom,
                        store,
                        day(certificate),
                        left.toDays());
            }
        }
    }
}
