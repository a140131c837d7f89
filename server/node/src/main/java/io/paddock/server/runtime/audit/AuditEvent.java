package io.paddock.server.runtime.audit;

import java.util.Locale;

/**
 * One line of the audit log. Every field except the operation and the result may be null, and is then omitted.
 *
 * @param user the names of all the client's identities, separated by commas; for the server's own actions, the user that runs the
 *     server
 * @param ip the client's address
 * @param nodeType the create mode in lower case
 */
record AuditEvent(
        Long session,
        String user,
        String ip,
        String operation,
        String node,
        String nodeType,
        String acl,
        AuditLog.Result result) {

    static final String SESSION_END = "ephemeralZNodeDeletionOnSessionCloseOrExpire";

    private static final int USUAL_CHARS = 192;

    /** The heap usage of an event without its variable texts. */
    private static final long FIXED_BYTES = 128;

    boolean isSessionEnd() {
        return operation.equals(SESSION_END);
    }

    /** Estimates the heap that the event keeps in use. Events share the texts that are not counted. */
    long heapBytes() {
        return FIXED_BYTES + (node == null ? 0 : node.length()) + (acl == null ? 0 : acl.length());
    }

    String line() {
        StringBuilder line = new StringBuilder(USUAL_CHARS);
        add(line, "session", session == null ? null : "0x" + Long.toHexString(session));
        add(line, "user", user);
        add(line, "ip", ip);
        add(line, "operation", operation);
        add(line, "znode", node);
        add(line, "znode_type", nodeType);
        add(line, "acl", acl);
        add(line, "result", result.name().toLowerCase(Locale.ROOT));
        return line.toString();
    }

    private static void add(StringBuilder line, String key, String value) {
        if (value != null && !value.isEmpty()) {
            line.append(line.isEmpty() ? "" : "\t").append(key).append('=');
            appendEscaped(line, value);
        }
    }

    /** Escapes control characters. Paths and ids come from clients, which must not be able to forge a line or a field. */
    private static void appendEscaped(StringBuilder line, String value) {
        int from = 0;
        for (int at = 0; at < value.length(); at++) {
            char c = value.charAt(at);
            if (Character.isISOControl(c) || c == '\u2028' || c == '\u2029') {
                line.append(value, from, at).append(String.format(Locale.ROOT, "\\u%04x", (int) c));
                from = at + 1;
            }
        }
        line.append(from == 0 ? value : value.substring(from));
    }
}
