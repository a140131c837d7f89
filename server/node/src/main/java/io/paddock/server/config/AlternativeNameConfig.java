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
 * @param chosen selects one of the names of that type
 * @param part extracts the ID from that name
 * @param group the capturing group of {@code part}; 0 for the whole match
 */
public record AlternativeNameConfig(int kind, Pattern chosen, Pattern part, int group) {

    private static final String SUBJECT = "SDN";
    private static final String ALTERNATIVE = "SAN";
    private static final int KIND_MAX = 8;

    /**
     * Returns null if the subject identifies a client. With TLS, an invalid setting prevents the start: clients may share a subject,
     * so falling back to it would give them each other's permissions.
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
        } catch (PatternSyntaxException wrong) {
            settings.report(
                    used ? Problem.Severity.INVALID : Problem.Severity.WARN,
                    settings.find(key),
                    "This is not a valid regular expression: " + wrong.getDescription(),
                    "a pattern such as .*");
            return Pattern.compile(key.fallback());
        }
    }
}
