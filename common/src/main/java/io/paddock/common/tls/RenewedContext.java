package io.paddock.common.tls;

import io.paddock.common.tls.TlsContext.Managers;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/**
 * The {@code SSLContext} for one key store and one trust store. Thread-safe.
 *
 * <p>A resumed session skips the check of the peer's certificate, which may have expired or been revoked since. Java treats the
 * session timeout only as a hint for its tickets, and issues a fresh ticket at each resumption. The {@code SSLContext}, which holds
 * the ticket keys and the session cache, is therefore replaced after {@link #RESUMABLE}. An engine keeps the context that created
 * it, so a connection that stays open cannot obtain a ticket for the next context.
 */
final class RenewedContext {

    /**
     * How long sessions can be resumed. Together with the 30 s that a handshake may take, this stays below the documented limit of 5
     * minutes.
     */
    private static final Duration RESUMABLE = Duration.ofMinutes(4);

    /**
     * An {@code SSLContext} with its key and trust managers, which is used until it is replaced. {@code managers} is null if the context
     * comes from {@code context.supplier.class}.
     */
    record Generation(SSLContext context, Managers managers) {}

    /** Null without a key store. */
    private final OwnKeys keys;

    private final LongSupplier nanoTime;

    /** This field and the next are guarded by {@code this}. */
    private Generation generation;

    private long createdNanos;

    private RenewedContext(OwnKeys keys, Generation first, LongSupplier nanoTime) {
        this.keys = keys;
        this.generation = first;
        this.nanoTime = nanoTime;
        createdNanos = nanoTime.getAsLong();
    }

    /** Returns the context of {@code context.supplier.class}, which is never replaced. */
    static RenewedContext supplied(TlsSettings settings) throws TlsProblem {
        return new RenewedContext(null, new Generation(SuppliedContext.create(settings, RESUMABLE), null), () -> 0);
    }

    /** Creates a context that presents the keys from the store. Both are null to present no certificate. */
    static RenewedContext of(StoreFile store, OwnKeys keys, TrustManager trust, LongSupplier nanoTime)
            throws TlsProblem {
        try {
            return new RenewedContext(keys, generation(keys, trust), nanoTime);
        } catch (GeneralSecurityException e) {
            if (store == null) {
                throw new IllegalStateException("This JVM cannot create a TLS context", e);
            }
            throw new TlsProblem(
                    store.prefix() + "location",
                    "Cannot use the private key: " + e.getMessage(),
                    "a key type that this JVM supports");
        }
    }

    private static Generation generation(OwnKeys keys, TrustManager trust) throws GeneralSecurityException {
        KeyManagerFactory keyManagers = keys == null ? null : keys.keyManagers(RESUMABLE);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keyManagers == null ? null : keyManagers.getKeyManagers(), new TrustManager[] {trust}, null);
        context.getServerSessionContext().setSessionTimeout((int) RESUMABLE.toSeconds());
        context.getClientSessionContext().setSessionTimeout((int) RESUMABLE.toSeconds());
        return new Generation(context, new Managers(keyManagers, trust));
    }

    synchronized Generation current() {
        long now = nanoTime.getAsLong();
        if (generation.managers() != null && now - createdNanos >= RESUMABLE.toNanos()) {
            try {
                generation = generation(keys, generation.managers().trust());
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("Cannot renew the TLS context", e);
            }
            createdNanos = now;
        }
        return generation;
    }

    /** Returns the certificates that this context currently presents. */
    List<X509Certificate> certificates() {
        return keys == null
                ? List.of()
                : keys.presented(RESUMABLE).stream()
                        .map(OwnKeys.Entry::certificate)
                        .toList();
    }
}
