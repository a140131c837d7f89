package io.paddock.common.tls;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;

/**
 * The hosts for which a certificate is valid (RFC 6125): its subject alternative names. The common name counts only if
 * the certificate has no DNS name. A wildcard matches only the whole first label.
 */
public final class CertificateNames {

    private static final int DNS_NAME = 2;
    private static final int ADDRESS = 7;

    /** Matches IPv4 and IPv6 addresses. A host name never contains a colon. */
    private static final Pattern ADDRESS_TEXT = Pattern.compile("[0-9.]+|.*:.*");

    private final List<String> names = new ArrayList<>();
    private final List<String> addresses = new ArrayList<>();

    private CertificateNames() {}

    public static CertificateNames of(X509Certificate certificate) {
        CertificateNames found = new CertificateNames();
        try {
            Collection<List<?>> alternatives = certificate.getSubjectAlternativeNames();
            for (List<?> name : alternatives == null ? List.<List<?>>of() : alternatives) {
                int kind = (Integer) name.get(0);
                if (kind == DNS_NAME) {
                    found.names.add((String) name.get(1));
                } else if (kind == ADDRESS) {
                    found.addresses.add((String) name.get(1));
                }
            }
            if (found.names.isEmpty()) {
                found.addCommonName(certificate.getSubjectX500Principal().getName());
            }
        } catch (CertificateParsingException | InvalidNameException e) {
            // A name that cannot be parsed matches no host.
        }
        return found;
    }

    private void addCommonName(String subject) throws InvalidNameException {
        for (Rdn part : new LdapName(subject).getRdns()) {
            if (part.getType().equalsIgnoreCase("CN")) {
                names.add(String.valueOf(part.getValue()));
            }
        }
    }

    /**
     * True if the certificate is valid for this host.
     *
     * @param host a host name or an IP address; no DNS lookup is made
     */
    public boolean include(String host) {
        if (!ADDRESS_TEXT.matcher(host).matches()) {
            return names.stream().anyMatch(name -> matches(name, host));
        }
        try {
            InetAddress address = InetAddress.getByName(host);
            for (String own : addresses) {
                if (InetAddress.getByName(own).equals(address)) {
                    return true;
                }
            }
        } catch (UnknownHostException e) {
            // An invalid IP address matches nothing.
        }
        return false;
    }

    private static boolean matches(String name, String host) {
        if (name.startsWith("*.")) {
            int dot = host.indexOf('.');
            return dot > 0 && host.substring(dot).equalsIgnoreCase(name.substring(1));
        }
        return name.equalsIgnoreCase(host);
    }

    @Override
    public String toString() {
        List<String> all = new ArrayList<>(names);
        all.addAll(addresses);
        return all.isEmpty() ? "no host" : String.join(", ", all);
    }
}
