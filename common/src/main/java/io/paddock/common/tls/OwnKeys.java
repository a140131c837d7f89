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
 * The private keys of a key store, and the choice of the certificates to present. Immutable.
 *
 * <p>Java's PKIX key manager chooses by key usage, server name and validity, but only among keys of one type: it presents an
 * expired EC certificate although a valid RSA certificate would do. Expired certificates are therefore left out beforehand.
 *
 * @param entries in the order of the store; not empty
 */
record OwnKeys(List<Entry> entries) {

    /** A private key and its chain, which begins with the key's own certificate. */
    record Entry(PrivateKey key, List<X509Certificate> chain) {

        X509Certificate certificate() {
            return chain.get(0);
        }

        @Override
        public String toString() {
            return certificate().getSubjectX500Principal().getName(); // Never the key.
        }
    }

    /** A key store demands a password even if it exists only in memory. */
    private static final char[] IN_MEMORY = {'-'};

    /** The certificates to present from now until the period ends: the valid ones, or all if none is valid. */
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

    /** Key managers for {@link #presented}. */
    KeyManagerFactory keyManagers(Duration period) throws GeneralSecurityException {
        List<Entry> presented = presented(period);
        if (presented.size() == 1) {
            // There is nothing to choose, and PKIX would decode the key again for each handshake.
            KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            factory.init(storeOf(presented.get(0)), IN_MEMORY);
            return factory;
        }
        // One store for each key keeps the order, so among equals the first wins, as in ZooKeeper.
        List<KeyStore.Builder> stores = new ArrayList<>();
        for (Entry entry : presented) {
            stores.add(KeyStore.Builder.newInstance(storeOf(entry), new KeyStore.PasswordProtection(IN_MEMORY)));
        }
        KeyManagerFactory factory = KeyManagerFactory.getInstance("PKIX");
        factory.init(new KeyStoreBuilderParameters(stores));
        return factory;
    }

    /** JKS, because PKCS12 spends milliseconds on deriving a key from the password at each access. */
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
