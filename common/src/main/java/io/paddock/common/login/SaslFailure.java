package io.paddock.common.login;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ietf.jgss.GSSException;

/**
 * Produces a short explanation of a failed authentication, for use in a log or error message. SASL and Kerberos exceptions hide the reason
 * in nested causes.
 */
public final class SaslFailure {

    private static final int NAME_LENGTH_MAX = 80;
    private static final int REASON_MAX = 300;

    /** The JDK exports neither a type nor a code for this error of the KDC. */
    private static final String UNKNOWN_SERVER = "Server not found in Kerberos database";

    private static final Pattern KERBEROS_REASON = Pattern.compile("\\(Mechanism level: (.*)\\)$");

    private SaslFailure() {}

    /** Returns the reason for the failure, followed by advice if there is any. */
    public static String reason(Throwable failure) {
        Throwable deepest = failure;
        while (deepest.getCause() != null && !(deepest instanceof GSSException)) {
            deepest = deepest.getCause(); // The causes of a GSSException only add encoding details.
        }
        String reason = deepest.getMessage() == null ? deepest.toString() : deepest.getMessage();
        Matcher kerberos = KERBEROS_REASON.matcher(reason);
        return sanitize(kerberos.find() ? kerberos.group(1) : reason, REASON_MAX) + hint(reason);
    }

    /** True if the KDC does not know the server's principal. */
    public static boolean isUnknownServer(Throwable failure) {
        return reason(failure).contains(UNKNOWN_SERVER);
    }

    private static String hint(String reason) {
        if (reason.contains("Clock skew")) {
            return ": the clocks of the two machines differ by more than Kerberos allows; synchronize them with NTP";
        } else if (reason.contains(UNKNOWN_SERVER)) {
            return ": the KDC does not know the server's principal; check its name and host";
        } else if (reason.contains("Failed to find any Kerberos tgt")) {
            return ": there is no Kerberos ticket; run kinit or use a keytab (useKeyTab=true)";
        } else if (reason.contains("GSSHeader did not find") || reason.contains("Defective Token ID")) {
            return ": this side uses Kerberos (GSSAPI) and the other side does not; give both sides the same mechanism";
        }
        return "";
    }

    /** Returns a name from the remote side, quoted and sanitized for a log line. */
    public static String shown(String name) {
        return "'" + sanitize(name, NAME_LENGTH_MAX) + "'";
    }

    /** Truncates the text and replaces control characters. Some reasons quote the remote side, which may have sent anything. */
    private static String sanitize(String text, int max) {
        StringBuilder shown = new StringBuilder();
        text.codePoints()
                .limit(max)
                .map(c -> Character.isISOControl(c) || Character.getType(c) == Character.FORMAT ? '?' : c)
                .forEach(shown::appendCodePoint);
        return shown.append(text.length() > max ? "..." : "").toString();
    }
}
