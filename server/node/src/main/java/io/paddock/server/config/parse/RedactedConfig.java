package io.paddock.server.config.parse;

import java.util.ArrayList;
import java.util.List;

/** Redacts a configuration file before it is shown to operators. Hides the values of secret keys, even in lines that are commented out. */
public final class RedactedConfig {

    private static final String COMMENT_SIGNS = "(?m)^[ \t\f]*[#!][#! \t\f]*";

    private RedactedConfig() {}

    /**
     * Returns the text with {@value Setting#HIDDEN} in place of each secret.
     *
     * @param text the content of a properties file
     */
    public static String of(String text) {
        List<Setting> secrets = new ArrayList<>(secretsOf(text));
        secrets.addAll(secretsOf(text.replaceAll(COMMENT_SIGNS, "")));
        if (secrets.isEmpty()) {
            return text;
        }
        String[] lines = text.split("\r\n|\r|\n", -1);
        secrets.forEach(secret -> hide(lines, secret));
        return String.join("\n", lines);
    }

    private static List<Setting> secretsOf(String text) {
        return PropertyLines.parse(text, "", new ArrayList<>()).stream()
                .filter(entry -> Setting.isSecret(entry.key()))
                .toList();
    }

    /** Hides the value of one entry, and clears its continuation lines. */
    private static void hide(String[] lines, Setting secret) {
        int line = secret.line() - 1;
        boolean continued = lines[line].stripTrailing().endsWith("\\");
        String sign = lines[line].matches(COMMENT_SIGNS + ".*") ? "#" : "";
        lines[line] = sign + secret.key() + "=" + Setting.HIDDEN;
        while (continued && ++line < lines.length) {
            continued = lines[line].stripTrailing().endsWith("\\");
            lines[line] = "";
        }
    }
}
