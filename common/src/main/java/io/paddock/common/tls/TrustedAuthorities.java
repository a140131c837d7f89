package io.paddock.common.tls;

import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.Security;
import java.security.cert.CertPathBuilder;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.PKIXRevocationChecker;
import java.security.cert.PKIXRevocationChecker.Option;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CertSelector;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Collectors;
import javax.net.ssl.CertPathTrustManagerParameters;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;

/** Creates Java's trust manager, which validates certificate chains and checks their revocation. */
final class TrustedAuthorities {

    private TrustedAuthorities() {}

    /** Loads the trust store of the settings for one direction. */
    static X509ExtendedTrustManager load(TlsSettings settings) throws TlsProblem {
        StoreFile store = settings.trustStore();
        try {
            return (X509ExtendedTrustManager) trustManagers(settings, store == null ? null : store.openTrusted())[0];
        } catch (GeneralSecurityException e) {
            throw new TlsProblem(
                    (store == null ? settings.prefix() + "trustStore." : store.prefix()) + "location",
                    "Cannot load the trusted certificates: " + e.getMessage(),
                    "a store with at least one CA certificate");
        }
    }

    /** @param trusted null to use the platform's trusted CAs */
    private static TrustManager[] trustManagers(TlsSettings settings, Set<TrustAnchor> trusted)
            throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        if (trusted != null) {
            factory.init(new CertPathTrustManagerParameters(pkixParameters(settings, trusted)));
            return factory.getTrustManagers();
        }
        factory.init((KeyStore) null);
        TrustManager[] platform = factory.getTrustManagers();
        return settings.revocationLists() ? trustManagers(settings, anchors(platform)) : platform;
    }

    private static Set<TrustAnchor> anchors(TrustManager[] platform) {
        return Arrays.stream(((X509TrustManager) platform[0]).getAcceptedIssuers())
                .map(authority -> new TrustAnchor(authority, null))
                .collect(Collectors.toSet());
    }

    private static PKIXBuilderParameters pkixParameters(TlsSettings settings, Set<TrustAnchor> trusted)
            throws GeneralSecurityException {
        PKIXBuilderParameters parameters = new PKIXBuilderParameters(trusted, new X509CertSelector());
        parameters.setRevocationEnabled(settings.revocationLists());
        if (settings.revocationLists()) {
            // Use a separate checker, because the JDK's revocation settings apply to the whole process.
            PKIXRevocationChecker checker =
                    (PKIXRevocationChecker) CertPathBuilder.getInstance("PKIX").getRevocationChecker();
            Set<Option> options = settings.revocationQuestions()
                    ? EnumSet.noneOf(Option.class)
                    : EnumSet.of(Option.PREFER_CRLS, Option.NO_FALLBACK);
            if (Boolean.parseBoolean(Security.getProperty("com.sun.security.onlyCheckRevocationOfEECert"))) {
                options.add(Option.ONLY_END_ENTITY);
            }
            checker.setOptions(options);
            parameters.addCertPathChecker(checker);
        }
        return parameters;
    }
}
