package io.paddock.common.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.KeyStoreBuilderParameters;

/**
 * The private keys of a key store. Selects the certificates to present. Immutable.
 *
 * <p>Java's PKIX key manager chooses by key usage, server name and validity, but only among keys of one type. It would present an expired EC
 * certificate although a valid RSA certificate is available. This class therefore filters out expired certificates first.
 *
 * @param entries the keys in the order of the store; not empty
 */
record OwnKeys(List<Entry> entries) {

    /** A private key and its chain, which begins with the key's own certificate. */
    record Entry(PrivateKey key, List<X509Certificate> chain) {

        X509Certificate certificate() {
            return chain.get(0);
        }

        @Override
        public String toString() {
            return certificate().getSubjectX500Principal().getName(); // Never print the private key.
        }
    }

    /** A key store requires a password even if it exists only in memory. */
    private static final char[] IN_MEMORY = {'-'};

    /**
     * Returns the entries to present during the period that starts now. These are the entries that are valid for the whole period or, if
     * there are none, the entries that are valid for part of it. If no entry is valid, returns all entries.
     */
    List<Entry> presented(Duration period) {
        Instant now = Instant.now();
        List<Entry> throughout = valid(now, now.plus(period));
        List<Entry> valid = throughout.isEmpty() ? valid(now.plus(period), now) : throughout;
        return valid.isEmpty() ? entries : valid;
    }

    private List<Entry> valid(Instant beginsBy, Instant lastsUntil) {
        return entries.stream()
                .filter(entry -> !entry.certificate().getNotBefore().toInstant().isAfter(beginsBy)
                        && !entry.certificate().getNotAfter().toInstant().isBefore(lastsUntil))
                .toList();
    }

    /** Returns key managers for the {@link #presented} entries. */
    KeyManagerFactory keyManagers(Duration period) throws GeneralSecurityException {
        List<Entry> presented = presented(period);
        if (presented.size() == 1) {
            // There is nothing to choose, and PKIX would decode the key again for each handshake.
            KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            factory.init(storeOf(presented.get(0)), IN_MEMORY);
            return factory;
        }
        // A separate store for each key preserves the order, so the first of equally suitable keys wins, as in
        // ZooKeeper.
        List<KeyStore.Builder> stores = new ArrayList<>();
        for (Entry entry : presented) {
            stores.add(KeyStore.Builder.newInstance(storeOf(entry), new KeyStore.PasswordProtection(IN_MEMORY)));
        }
        KeyManagerFactory factory = KeyManagerFactory.getInstance("PKIX");
        factory.init(new KeyStoreBuilderParameters(stores));
        return factory;
    }

    /**
     * Returns an in-memory store with one key. Uses JKS, because PKCS12 spends milliseconds deriving a key from the password on each access.
     */
    private static KeyStore storeOf(Entry entry) throws GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("JKS");
        try {
            store.load(null, null);
        } catch (IOException e) {
            throw new KeyStoreException(e);
        }
        store.setKeyEntry("own", entry.key(), IN_MEMORY, entry.chain().toArray(X509Certificate[]::new));
        return store;
    }
}
