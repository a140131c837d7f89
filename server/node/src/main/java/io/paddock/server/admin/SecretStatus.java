package io.paddock.server.admin;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A server's session secrets, as reported by the four-letter command {@code peer}. A session secret is a key from
 * {@code sessionSecretFile}, from which the server derives session passwords. The response names each secret by its fingerprint. The name
 * {@code computed} means ZooKeeper's method, which computes a password from the session id alone.
 *
 * @param issued the secret that the server uses for new sessions; null if the server uses none of its secrets for new sessions
 * @param accepted the accepted secrets, sorted, including the issued secret
 * @param sessions null if the server is not serving, or is too busy
 */
public record SecretStatus(String issued, List<String> accepted, Sessions sessions) {

    /**
     * The numbers of global and local sessions. A session is protected if its password was derived from a secret when it was created. The
     * local counts cover only the reporting server.
     */
    public record Sessions(long globalProtected, long global, long localProtected, long local) {}

    private static final String NONE = "none";
    private static final Pattern SECRETS =
            Pattern.compile("(?m)^Session secret: issues (\\w{1,64}), accepts ([\\w ]{1,1024})$");
    private static final Pattern SESSIONS = Pattern.compile(
            "(?m)^Sessions begun with a secret: (\\d{1,10}) of (\\d{1,10}) global, (\\d{1,10}) of (\\d{1,10}) local$");

    /** Returns null if the server reports no secret. */
    public static SecretStatus parse(String peerResponse) {
        Matcher secrets = SECRETS.matcher(peerResponse);
        Matcher counts = SESSIONS.matcher(peerResponse);
        if (!secrets.find()) {
            return null;
        }
        return new SecretStatus(
                secrets.group(1).equals(NONE) ? null : secrets.group(1),
                List.of(secrets.group(2).split(" ")),
                counts.find()
                        ? new Sessions(
                                Long.parseLong(counts.group(1)),
                                Long.parseLong(counts.group(2)),
                                Long.parseLong(counts.group(3)),
                                Long.parseLong(counts.group(4)))
                        : null);
    }

    /** Describes the secrets. The text is the same on all servers with equivalent secret files. */
    public String secrets() {
        return "issues " + (issued == null ? NONE : issued) + ", accepts " + String.join(" ", accepted);
    }

    String lines() {
        String first = "Session secret: " + secrets() + "\n";
        return sessions == null
                ? first
                : first + "Sessions begun with a secret: " + sessions.globalProtected + " of " + sessions.global
                        + " global, " + sessions.localProtected + " of " + sessions.local + " local\n";
    }
}
