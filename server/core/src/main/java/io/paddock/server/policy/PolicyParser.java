package io.paddock.server.policy;

import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import io.paddock.common.Path;
import io.paddock.server.access.AccessRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Reads the text of a policy file. Each call of {@link #parse} uses its own instance.
 *
 * <pre>
 * mode enforce                       # or audit
 * network 10.0.0.0/8 127.0.0.1       # optional
 * grant /kafka ip:10.0.1.0/24 cdrwa
 * grant /solr "x509:CN=solr,O=My Shop" r
 * audit x509:CN=next                 # optional: only observe this client
 * end
 * </pre>
 *
 * The line {@code end} shows that the file is complete. Inside quotes, a doubled quote is a literal quote. A backslash has no special meaning,
 * because the subjects of certificates contain backslashes.
 */
public final class PolicyParser {
    private static final String LETTERS = "cdrwa";
    private static final int[] BITS = {Acl.CREATE, Acl.DELETE, Acl.READ, Acl.WRITE, Acl.ADMIN};
    private static final Pattern END = Pattern.compile("(?i)\\h*+end(\\h++(#.*)?)?");
    private static final Pattern DIGEST = Pattern.compile("[^:]*:[A-Za-z0-9+/]{22,}={0,2}");
    private static final Pattern PATH_PATTERN = Pattern.compile("[*?,]|\\[[^\\[]*]|\\{[^{]*}");
    /**
     * Matches a {@code *} that was probably meant as a wildcard. It excludes {@code *.example.com}, which is the literal name in a wildcard
     * certificate.
     */
    private static final Pattern IDENTITY_PATTERN = Pattern.compile("\\*(?!\\.)");

    private static final int SHOWN_CHARS_MAX = 100;

    private final AccessRules schemes;
    private final List<AuthId> networks = new ArrayList<>();
    private final List<Policy.Rule> rules = new ArrayList<>();
    private final List<AuthId> audited = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private int loopbackLine;
    private String mode;
    private boolean ended;
    private int line;

    private PolicyParser(AccessRules schemes) {
        this.schemes = schemes;
    }

    /** Throws {@link InvalidPolicy} with the line and cause of the first mistake. */
    public static Policy parse(String text, AccessRules schemes) {
        PolicyParser parser = new PolicyParser(schemes);
        if (text.lines().noneMatch(PolicyParser::isEnd)) {
            parser.line = (int) Math.max(1, text.lines().count());
            throw parser.invalid("the file is empty or half-written; its last line must be \"end\"");
        }
        text.lines().forEachOrdered(parser::readLine);
        if (parser.loopbackLine > 0 && parser.networks.stream().noneMatch(each -> parser.contains(each, "::1"))) {
            parser.line = parser.loopbackLine;
            parser.warn("the networks have 127.0.0.1 but not ::1, so probes of localhost can fail; add ::1");
        }
        return new Policy(
                parser.mode.equals("enforce"), parser.networks, parser.rules, parser.audited, parser.warnings, schemes);
    }

    public static boolean isEnd(String line) {
        return END.matcher(line).matches();
    }

    /** Formats a path or an identity as one field of a line, in quotes if necessary. */
    public static String quote(String field) {
        return field.chars().anyMatch(c -> isSpace(c) || c == '"' || Character.getType(c) == Character.FORMAT)
                ? '"' + field.replace("\"", "\"\"") + '"'
                : field;
    }

    public static String letters(int permissions) {
        return IntStream.range(0, BITS.length)
                .filter(i -> (permissions & BITS[i]) != 0)
                .mapToObj(i -> LETTERS.substring(i, i + 1))
                .collect(Collectors.joining());
    }

    private void readLine(String text) {
        line++;
        List<String> fields = split(text);
        if (fields.isEmpty()) {
            return;
        }
        require(!ended, "only comments may follow \"end\"; move this line above it");
        List<String> values = fields.subList(1, fields.size());
        switch (fields.get(0).toLowerCase(Locale.ROOT)) {
            case "mode" -> {
                require(mode == null, "the mode is set twice; remove one of the lines");
                mode = String.join(" ", values).toLowerCase(Locale.ROOT);
                require(mode.equals("audit") || mode.equals("enforce"), mode, "is not a mode; use audit or enforce");
            }
            case "network" -> {
                require(!values.isEmpty(), "the network is missing; expected for example network 10.0.0.0/8");
                for (String value : values) {
                    AuthId network = network(value);
                    networks.add(network);
                    loopbackLine = contains(network, "127.0.0.1") ? line : loopbackLine;
                }
            }
            case "audit" -> {
                require(!values.isEmpty(), "the identity is missing; expected for example audit ip:10.0.0.5");
                values.forEach(value -> audited.add(identity(value)));
            }
            case "grant" -> {
                require(
                        values.size() == 3,
                        "expected grant PATH SCHEME:ID PERMISSIONS; put a value with spaces in double quotes");
                rules.add(new Policy.Rule(
                        line, prefix(values.get(0)), identity(values.get(1)), permissions(values.get(2))));
            }
            case "end" -> {
                require(values.isEmpty(), "only a comment may follow \"end\"");
                require(mode != null, "the mode is missing; add \"mode audit\" or \"mode enforce\" above this line");
                ended = true;
            }
            default ->
                throw invalid(redact(fields.get(0))
                        + " is not a keyword; expected mode, network, grant, audit or end, and then a space");
        }
    }

    private List<String> split(String text) {
        List<String> fields = new ArrayList<>();
        StringBuilder field = new StringBuilder();
        boolean quoted = false;
        for (int i = 0; i < text.length() && (quoted || !field.isEmpty() || text.charAt(i) != '#'); i++) {
            char c = text.charAt(i);
            if (quoted && text.startsWith("\"\"", i)) {
                field.append(text.charAt(i++));
            } else if (c == '"') {
                quoted = !quoted;
            } else if (c != '\t'
                    && (Character.isISOControl(c) || (!quoted && Character.getType(c) == Character.FORMAT))) {
                throw invalid("the line contains the invisible character U+%04X; remove it".formatted((int) c));
            } else if (c == '\ufffd') {
                throw invalid("the line has bytes that are not UTF-8; save the file as UTF-8");
            } else if (quoted || !isSpace(c)) {
                field.append(c);
            } else {
                fields.add(field.toString());
                field.setLength(0);
            }
        }
        require(!quoted, "the closing quote is missing");
        fields.add(field.toString());
        fields.removeIf(String::isEmpty);
        return fields;
    }

    /** Returns true for a tab or any Unicode space, because text that was copied from a web page can contain no-break spaces. */
    private static boolean isSpace(int c) {
        return c == '\t' || Character.isSpaceChar(c);
    }

    private Path prefix(String text) {
        Path path = Path.of(text.length() > 2 && text.endsWith("/") ? text.substring(0, text.length() - 1) : text);
        require(path.isValid(), text, "is not a znode path: " + path.problem());
        require(
                !path.toString().endsWith("*"),
                text,
                "ends with a wildcard; name the znode, because a grant covers its whole subtree");
        if (PATH_PATTERN.matcher(text).find()) {
            warn(redact(text)
                    + " matches only a znode with exactly this name; for several paths, write one grant each");
        }
        return path;
    }

    private boolean contains(AuthId network, String address) {
        return schemes.names(network, List.of(new AuthId("ip", address)));
    }

    private AuthId network(String text) {
        AuthId network = new AuthId("ip", text);
        require(schemes.isValid(network), text, "is not an IP address or a network such as 10.0.0.0/8");
        return network;
    }

    private AuthId identity(String text) {
        String[] parts = text.split(":", 2);
        require(
                parts.length == 2 && !parts[1].isEmpty(),
                text,
                "is not an identity; expected SCHEME:ID, such as ip:10.0.0.5");
        AuthId identity = parts[0].equals("ip") ? network(parts[1]) : new AuthId(parts[0], parts[1]);
        require(
                !parts[0].equals("digest") || DIGEST.matcher(parts[1]).matches(),
                "expected digest:USER:HASH, with the hash as in an ACL and not the password");
        require(
                schemes.isValid(identity),
                text,
                "is not valid in an ACL on this server; check the ID, and that the scheme is enabled");
        String mistake = schemes.mistakeIn(identity);
        if (mistake != null) {
            warn("the identity never matches, because " + mistake);
        } else if (IDENTITY_PATTERN.matcher(text).find()) {
            warn("* is not a wildcard in an identity; write one line for each identity");
        }
        return identity;
    }

    private int permissions(String text) {
        int permissions = 0;
        for (int i = 0; i < text.length(); i++) {
            int index = LETTERS.indexOf(Character.toLowerCase(text.charAt(i)));
            require(
                    index >= 0 && (permissions & BITS[index]) == 0,
                    text,
                    "is not a set of permissions; use letters of cdrwa, each at most once");
            permissions |= BITS[index];
        }
        return permissions;
    }

    /** Quotes a field for a message. Omits anything that could be a password or a hash, because any field may be a misplaced identity. */
    private static String redact(String field) {
        String start = field.substring(0, Math.min(field.length(), SHOWN_CHARS_MAX));
        return '"' + start.replaceFirst("(?s):.+", ":...").replaceFirst("[A-Za-z0-9+/]{22,}=+", "...") + '"';
    }

    private void require(boolean condition, String cause) {
        if (!condition) {
            throw invalid(cause);
        }
    }

    private void require(boolean condition, String field, String cause) {
        if (!condition) {
            throw invalid(redact(field) + " " + cause);
        }
    }

    /**
     * Warns about a line that grants less than its author intended. This is not an error, because a server that once started with the file
     * must be able to restart.
     */
    private void warn(String cause) {
        warnings.add("line " + line + ": " + cause);
    }

    private InvalidPolicy invalid(String cause) {
        return new InvalidPolicy("line " + line + ": " + cause);
    }
}
