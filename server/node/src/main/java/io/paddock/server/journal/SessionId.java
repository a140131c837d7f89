package io.paddock.server.journal;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Session ids as text. */
public final class SessionId {

    private static final Pattern HEX = Pattern.compile("(?:0[xX])?([0-9a-fA-F]{1,16})");

    /**
     * Some client libraries log the id as a decimal long. A hexadecimal id has at most 16 digits, and a real id in decimal usually has
     * more, so the two forms are rarely confused.
     */
    private static final Pattern DECIMAL = Pattern.compile("-[0-9]{1,19}|[0-9]{17,19}");

    private SessionId() {}

    public static String text(long id) {
        return "0x" + Long.toHexString(id);
    }

    /** Accepts hexadecimal digits with or without {@code 0x}, and decimal numbers that are negative or have more than 16 digits. */
    public static long parse(String text) {
        Matcher hex = HEX.matcher(text);
        long id = 0;
        try {
            if (hex.matches()) {
                id = Long.parseUnsignedLong(hex.group(1), 16);
            } else if (DECIMAL.matcher(text).matches()) {
                id = Long.parseLong(text);
            }
        } catch (NumberFormatException tooLarge) {
            throw invalid(text);
        }
        if (id == 0) {
            throw invalid(text);
        }
        return id;
    }

    private static IllegalArgumentException invalid(String text) {
        String shown = text.length() > 40 ? text.substring(0, 40) + "..." : text;
        return new IllegalArgumentException(
                "\"" + shown + "\" is not a session id; expected a hexadecimal number such as 0x100000a2b3c0001");
    }
}
