package io.paddock.server.config;

import io.paddock.server.config.keys.Keys;
import io.paddock.server.config.parse.Settings;

/**
 * How others log in by SASL (operations, sections 3.4 and 6). The JAAS file itself is read when the server starts.
 *
 * @param configured a JAAS file is named
 * @param section of that file, for clients
 * @param schemeOn permissions of scheme {@code sasl} mean something
 * @param required clients are surely meant to log in: the section is named, or the scheme is enforced
 * @param superPassword of the user {@code super} of DIGEST-MD5, or null
 * @param keepsFailed clients that fail go on, unauthenticated
 * @param principalRules {@code auth_to_local}
 * @param withHost the id of a Kerberos principal keeps its host
 * @param withRealm it keeps its realm
 * @param needsKerberos the start fails if this machine has no Kerberos configuration
 * @param renewalPauseMsMin between two attempts to renew a ticket
 * @param peers how servers log in to each other; null if they do not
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
                !settings.text(Keys.PRINCIPAL_WITHOUT_HOST).equals("true"),
                !settings.text(Keys.PRINCIPAL_WITHOUT_REALM).equals("true"),
                settings.flag(Keys.NEEDS_KERBEROS),
                settings.int64(Keys.TICKET_PAUSE),
                PeerSaslConfig.read(settings));
    }

    /** Without the password. */
    @Override
    public String toString() {
        return "SaslConfig[configured=" + configured + ", section=" + section + ", schemeOn=" + schemeOn + ", required="
                + required + "]";
    }
}
