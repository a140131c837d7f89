package io.paddock.server.admin.history;

import io.paddock.common.AuthId;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.Security;
import java.util.Base64;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Replaces the password hash of a digest id with {@code x}, as {@code getAcl} does for a client without admin permission. */
final class PasswordHashes {

    /** Matches Base64 after a colon, unless a label such as {@code md5:} precedes it. JSON writers may escape a slash or an equals sign. */
    private static final Pattern CANDIDATE =
            Pattern.compile(":(?<!(?<![\\w:-])(?i:sha-?\\d{1,3}|md5|base64|checksum|etag|uuid):)"
                    + "((?:[A-Za-z0-9+/]|\\\\/){22,86}+(?:=|\\\\u003[dD]){0,2}+)(?=([A-Za-z0-9+])?)");

    /** Matches the Base64 form, with its padding and zero bits, of MD5, SHA-1, and SHA-2 and SHA-3 with 224, 256, 384 or 512 bits. */
    private static final Pattern HASH =
            Pattern.compile("([^=]{21}|[^=]{37}|[^=]{85})[AQgw]==|([^=]{26}|[^=]{42})[AEIMQUYcgkosw048]=|[^=]{64}");

    private static final Set<String> ALGORITHMS = Security.getAlgorithms("MessageDigest");

    private PasswordHashes() {}

    /** Returns {@code scheme:id}. */
    static String mask(AuthId identity) {
        String id = String.valueOf(identity.id());
        if (!"digest".equals(identity.scheme())) {
            return identity.scheme() + ":" + mask(id);
        }
        int colon = id.indexOf(':');
        if (colon < 0) {
            return "digest:x"; // The id is invalid. It may be a bare hash or a password.
        }
        // A credential without a colon may be a password, and the server uses all of it as the user name.
        String user = id.substring(0, colon);
        return "digest:" + (isHashOf(user, id.substring(colon + 1)) ? "(name hidden)" : user) + ":x";
    }

    /** Tries every algorithm, because the transaction log does not record which digest algorithm the server used. */
    private static boolean isHashOf(String text, String hash) {
        for (String algorithm : ALGORITHMS) {
            try {
                byte[] digest = MessageDigest.getInstance(algorithm).digest(text.getBytes(StandardCharsets.UTF_8));
                if (Base64.getEncoder().encodeToString(digest).equals(hash)) {
                    return true;
                }
            } catch (NoSuchAlgorithmException removed) {
                // The algorithm's security provider was removed. Another algorithm may still match.
            }
        }
        return false;
    }

    /** Masks everything that looks like the hash of a digest id. Applications store such ids in znodes. */
    static String mask(String text) {
        return CANDIDATE
                .matcher(text)
                .replaceAll(found -> isHash(found) ? ":x" : Matcher.quoteReplacement(found.group()));
    }

    private static boolean isHash(MatchResult candidate) {
        String hash =
                candidate.group(1).replace("\\/", "/").replace("\\u003d", "=").replace("\\u003D", "=");
        // A URL, a path or a hex number can have the same form. A hash has about 40 % upper-case and 40 % lower-case
        // letters.
        boolean doubtful = !hash.endsWith("=") || hash.startsWith("//") || candidate.group(2) != null;
        int rarerCase = Math.min(
                hash.replaceAll("[^A-Z]", "").length(),
                hash.replaceAll("[^a-z]", "").length());
        return HASH.matcher(hash).matches() && (!doubtful || rarerCase >= hash.length() / 7);
    }
}
