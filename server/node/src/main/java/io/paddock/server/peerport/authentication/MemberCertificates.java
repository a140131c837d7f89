package io.paddock.server.peerport.authentication;

import io.paddock.common.tls.CertificateNames;
import io.paddock.common.tls.PeerCheck;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.Peer;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Accepts a server only if its certificate is for a host in the member list. So a client cannot pose as a server, even if the same CA
 * signed its certificate (hazard H39). The member list may have a host's name while the certificate has its IP address, or the other way
 * round. Thread-safe.
 */
public final class MemberCertificates implements PeerCheck {

    /** The hosts of the members. {@code unnamed} has the ids of the members that have a wildcard address instead of a host. */
    private record MemberHosts(Set<String> hosts, Set<Long> unnamed) {}

    private volatile MemberHosts memberHosts;
    private final boolean reverseNames;

    /** @param reverseNames also accept a certificate for the name that a reverse DNS lookup of a member's address returns */
    public MemberCertificates(Ensemble ensemble, boolean reverseNames) {
        this.reverseNames = reverseNames;
        set(ensemble, ensemble);
    }

    /** Updates the member list. Certificates of both the current and the proposed members are accepted. */
    public void set(Ensemble current, Ensemble proposed) {
        MemberHosts next = new MemberHosts(new LinkedHashSet<>(), new TreeSet<>());
        for (Ensemble ensemble : List.of(current, proposed)) {
            for (Peer peer : ensemble.peers()) {
                for (Peer.Address at : peer.addresses()) {
                    if (at.isWildcard()) {
                        next.unnamed().add(peer.sid());
                    } else {
                        next.hosts().add(at.host());
                    }
                }
            }
        }
        memberHosts = next;
    }

    @Override
    public void check(X509Certificate certificate, String host) throws CertificateException {
        CertificateNames names = CertificateNames.of(certificate);
        MemberHosts now = memberHosts;
        if (now.hosts().stream().noneMatch(names::include)
                && now.hosts().stream().noneMatch(member -> isFor(names, member))) {
            throw new CertificateException("it is for " + names + ", and the member list has "
                    + (now.hosts().isEmpty() ? "no host" : String.join(", ", now.hosts()))
                    + now.unnamed().stream()
                            .map(sid -> "; server." + sid + " has a wildcard address instead of a host name")
                            .collect(Collectors.joining()));
        }
    }

    private boolean isFor(CertificateNames names, String member) {
        try {
            for (InetAddress address : InetAddress.getAllByName(member)) {
                if (names.include(address.getHostAddress())
                        || (reverseNames && names.include(address.getCanonicalHostName()))) {
                    return true;
                }
            }
        } catch (UnknownHostException e) {
            // A host that does not resolve has no address or reverse name to match.
        }
        return false;
    }
}
