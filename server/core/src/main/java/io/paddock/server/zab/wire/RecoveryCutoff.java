package io.paddock.server.zab.wire;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The data loss that an operator has accepted with {@code paddock recover}: the writes after {@code zxid}, up to {@code timeMs}. It is
 * written as a comment in a member list, which ZooKeeper skips.
 *
 * @param zxid the last zxid on the server where the command ran
 * @param timeMs when the command ran
 */
public record RecoveryCutoff(long zxid, long timeMs) {

    private static final Pattern COMMENT = Pattern.compile("(?m)^#cutoff ([0-9a-f]{1,16}) ([0-9]{1,18})$");

    /** Returns null if the text has no such comment. */
    public static RecoveryCutoff find(String text) {
        Matcher comment = COMMENT.matcher(text);
        return comment.find()
                ? new RecoveryCutoff(Long.parseUnsignedLong(comment.group(1), 16), Long.parseLong(comment.group(2)))
                : null;
    }

    /** Reads the result of {@link #text}. Returns null for null or any other text. */
    public static RecoveryCutoff parse(String text) {
        return text == null ? null : find("#cutoff " + text);
    }

    public String text() {
        return Long.toHexString(zxid) + " " + timeMs;
    }

    public String toComment() {
        return "#cutoff " + text() + "\n";
    }
}
