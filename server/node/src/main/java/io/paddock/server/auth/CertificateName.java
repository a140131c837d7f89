package io.paddock.server.auth;

import io.paddock.server.config.AlternativeNameConfig;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;

/**
 * Derives a client's ID in the {@code x509} scheme from its certificate.
 *
 * @param alternative the subject alternative name to use; null to use the subject
 */
public record CertificateName(AlternativeNameConfig alternative) {

    /** Returns the ID, or null if the certificate has no matching name or several, so that the client cannot be identified. */
    public String of(X509Certificate certificate) {
        if (alternative == null) {
            return certificate.getSubjectX500Principal().getName();
        }
        Set<String> names = new LinkedHashSet<>();
        try {
            Collection<List<?>> all = certificate.getSubjectAlternativeNames();
            for (List<?> name : all == null ? List.<List<?>>of() : all) {
                if ((Integer) name.get(0) == alternative.kind()
                        && name.get(1) instanceof String text
                        && alternative.chosen().matcher(text).find()) {
                    names.add(text);
                }
            }
        } catch (CertificateParsingException unreadable) {
            return null;
        }
        return names.size() == 1 ? part(names.iterator().next()) : null;
    }

    private String part(String name) {
        Matcher part = alternative.part().matcher(name);
        String found = part.find() ? part.group(alternative.group()) : null;
        return found == null || found.isEmpty() ? null : found;
    }
}
