package io.paddock.server.config;

import io.paddock.server.config.keys.Keys;
import io.paddock.server.config.parse.Settings;

/**
 * The settings for SASL authentication between servers (quorum protocol, section 4.8; operations, section 6).
 *
 * @param logsIn true if this server authenticates on its outgoing connections
 * @param insists true if this server refuses servers that do not authenticate
 * @param ownSection the JAAS section for outgoing connections
 * @param othersSection the JAAS section for incoming connections
 * @param servicePrincipal the Kerberos principal of the other servers; {@code _HOST} stands for each server's host
 * @param officialHosts true if principals use the canonical host names from DNS instead of the configured names
 * @param fipsMode true if DIGEST-MD5 is forbidden
 */
public record PeerSaslConfig(
        boolean logsIn,
        boolean insists,
        String ownSection,
        String othersSection,
        String servicePrincipal,
        boolean officialHosts,
        boolean fipsMode) {

    /** Returns null if SASL between servers is disabled. */
    static PeerSaslConfig read(Settings settings) {
        PeerSaslConfig config = new PeerSaslConfig(
                settings.flag(Keys.QUORUM_LEARNER_SASL),
                settings.flag(Keys.QUORUM_SERVER_SASL),
                settings.text(Keys.QUORUM_LEARNER_SECTION),
                settings.text(Keys.QUORUM_SERVER_SECTION),
                settings.text(Keys.QUORUM_PRINCIPAL),
                settings.flag(Keys.OFFICIAL_HOSTS),
                settings.flag(Keys.FIPS_MODE));
        return settings.flag(Keys.QUORUM_SASL) ? config : null;
    }
}
