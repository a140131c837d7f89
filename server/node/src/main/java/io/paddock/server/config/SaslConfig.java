package io.paddock.server.config;

import io.paddock.server.config.keys.Keys;
import io.paddock.server.config.parse.Settings;

/**
 * The settings for SASL authentication (operations, sections 3.4 and 6). The JAAS file itself is read when the server
 * starts.
 *
 * @param configured true if a JAAS file is set
 * @param section the JAAS section for clients
 * @param schemeOn true if ACLs can use the {@code sasl} scheme
 * @param required true if the operator clearly intends clients to authenticate: the section is set, or the scheme is enforced
 * @param superPassword the password of the DIGEST-MD5 user {@code super}, or null
 * @param keepsFailed true if a client that fails to authenticate stays connected, unauthenticated
 * @param principalRules the {@code auth_to_local} rules, which map Kerberos principals to IDs
 * @param withHost true if the ID of a Kerberos principal includes the host
 * @param withRealm true if the ID of a Kerberos principal includes the realm
 * @param needsKerberos true if the server must not start without a Kerberos configuration
 * @param renewalPauseMsMin the minimum time between two attempts to renew a ticket
 * @param fipsMode true if DIGEST-MD5 is forbidden
 * @param peers the settings for authentication between servers; null if that is off
 */
public record SaslConfig(
        boolean configured,
        String section,
        boolean schemeOn,
        boolean required,
        String superPassword,
        boolean keepsFailed,
        String principalRules,
        boolean withHost,
        boolean withRealm,
        boolean needsKerberos,
        long renewalPauseMsMin,
        boolean fipsMode,
        PeerSaslConfig peers) {

    private static final String PROVIDER = ".SASLAuthenticationProvider";

    static SaslConfig read(Settings settings, AccessConfig access) {
        boolean scheme = access.providers().values().stream().anyMatch(name -> name.endsWith(PROVIDER));
        return new SaslConfig(
                settings.isSet(Keys.JAAS_FILE),
                settings.text(Keys.SASL_SECTION),
                scheme,
                settings.isSet(Keys.SASL_SECTION) || access.requiredSchemes().contains("sasl"),
                settings.text(Keys.SASL_SUPER_PASSWORD),
                settings.flag(Keys.SASL_KEEPS_FAILED),
                settings.text(Keys.PRINCIPAL_RULES),
                !settings.isExactly(Keys.PRINCIPAL_WITHOUT_HOST, "true"),
                !settings.isExactly(Keys.PRINCIPAL_WITHOUT_REALM, "true"),
                settings.flag(Keys.NEEDS_KERBEROS),
                settings.int64(Keys.TICKET_PAUSE),
                settings.flag(Keys.FIPS_MODE),
                PeerSaslConfig.read(settings));
    }

    /** Omits the password. */
    @Override
    public String toString() {
        return "SaslConfig[configured=" + configured + ", section=" + section + ", schemeOn=" + schemeOn + ", required="
                + required + "]";
    }
}
