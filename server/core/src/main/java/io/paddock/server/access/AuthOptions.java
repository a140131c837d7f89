package io.paddock.server.access;

import java.util.List;

/**
 * How this server authenticates and authorizes (operations, section 3.4). The schemes {@code world} and {@code ip} are
 * always on.
 *
 * @param skipAcl every permission check passes
 * @param digestEnabled scheme {@code digest} is on
 * @param digestAlg name of its hash, as Java's security providers know it
 * @param superDigest {@code super:<hash>} of the super user by digest, or null
 * @param saslEnabled scheme {@code sasl} is on
 * @param saslSuperUsers authorization ids that make a super user
 * @param letAnySaslUserDoX an id in ACLs that every SASL user matches, or null
 * @param x509Enabled scheme {@code x509} is on
 * @param x509Subjects its ids are subjects of certificates; else alternative names, which may be any text
 * @param x509SuperUser id of it that makes a super user, or null
 * @param ensembleEnabled scheme {@code ensemble} is on
 * @param ensembleNames names that it accepts; empty: all
 * @param enforcedSchemes one of these must have authenticated a client before its first request; empty: none needed
 */
public record AuthOptions(
        boolean skipAcl,
        boolean digestEnabled,
        String digestAlg,
        String superDigest,
        boolean saslEnabled,
        List<String> saslSuperUsers,
        String letAnySaslUserDoX,
        boolean x509Enabled,
        boolean x509Subjects,
        String x509SuperUser,
        boolean ensembleEnabled,
        List<String> ensembleNames,
        List<String> enforcedSchemes) {

    /** What a server without any setting does. */
    public static final AuthOptions DEFAULT = new AuthOptions(
            false, true, "SHA1", null, false, List.of(), null, false, true, null, false, List.of(), List.of());

    public AuthOptions {
        saslSuperUsers = List.copyOf(saslSuperUsers);
        ensembleNames = List.copyOf(ensembleNames);
        enforcedSchemes = List.copyOf(enforcedSchemes);
    }

    @Override
    public String toString() {
        return "AuthOptions[skipAcl=" + skipAcl + ", digest=" + (digestEnabled ? digestAlg : "off") + ", superDigest="
                + (superDigest == null ? "none" : "set") + ", sasl=" + saslEnabled + ", x509=" + x509Enabled
                + ", ensemble=" + ensembleEnabled + ", enforced=" + enforcedSchemes + "]";
    }
}
