package io.paddock.server.config;

import io.paddock.server.config.keys.Key;
import io.paddock.server.config.keys.Keys;
import io.paddock.server.config.parse.Problem;
import io.paddock.server.config.parse.Settings;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * Selects the subject alternative name that identifies a client.
 *
 * @param kind the type of the name (RFC 5280, GeneralName): 1 for an email address, 2 for a DNS name, 6 for a URI
 * @param chosen the pattern that selects one of the certificate's names of that type
 * @param part the pattern that extracts the client's ID from the selected name
 * @param group the capturing group of {@code part}; 0 for the whole match
 */
public record AlternativeNameConfig(int kind, Pattern chosen, Pattern part, int group) {

    private static final String SUBJECT = "SDN";
    private static final String ALTERNATIVE = "SAN";
    private static final int KIND_MAX = 8;

    /**
     * Reads the settings. Returns null if clients are identified by the certificate's subject instead. If clients use TLS, an invalid
     * setting prevents the start. Falling back to the subject would be unsafe, because clients that share a subject would get each other's
     * permissions.
     */
    static AlternativeNameConfig read(Settings settings, boolean clientTls) {
        Problem.Severity severity = clientTls ? Problem.Severity.INVALID : Problem.Severity.WARN;
        String type = settings.text(Keys.CERTIFICATE_ID);
        int kind = settings.int32(Keys.CERTIFICATE_NAME_KIND);
        boolean used = type.equalsIgnoreCase(ALTERNATIVE);
        Pattern chosen = pattern(settings, Keys.CERTIFICATE_NAME_CHOSEN, used && clientTls);
        Pattern part = pattern(settings, Keys.CERTIFICATE_NAME_PART, used && clientTls);
        int group = settings.int32(Keys.CERTIFICATE_NAME_GROUP);
        if (!used) {
            if (!type.equalsIgnoreCase(SUBJECT)) {
                settings.report(
                        severity,
                        settings.find(Keys.CERTIFICATE_ID),
                        "Unknown client certificate ID type " + type,
                        SUBJECT + " for the subject, or " + ALTERNATIVE + " for an alternative name");
            }
            return null;
        }
        if (kind < 0 || kind > KIND_MAX) {
            settings.report(
                    severity,
                    settings.find(Keys.CERTIFICATE_ID),
                    "The type of the subject alternative name is missing or invalid",
                    Keys.CERTIFICATE_NAME_KIND.name() + "=1 for an email address, 2 for a DNS name, 6 for a URI");
        }
        if (group < 0 || group > part.matcher("").groupCount()) {
            settings.report(
                    severity,
                    settings.find(Keys.CERTIFICATE_NAME_GROUP),
                    Keys.CERTIFICATE_NAME_PART.name() + " has no group " + group,
                    "0 for the whole match, or the number of a capturing group");
        }
        return new AlternativeNameConfig(kind, chosen, part, group);
    }

    private static Pattern pattern(Settings settings, Key key, boolean used) {
        try {
            return Pattern.compile(settings.text(key));
        } catch (PatternSyntaxException invalid) {
            settings.report(
                    used ? Problem.Severity.INVALID : Problem.Severity.WARN,
                    settings.find(key),
                    "This is not a valid regular expression: " + invalid.getDescription(),
                    "a pattern such as .*");
            return Pattern.compile(key.fallback());
        }
    }
}
