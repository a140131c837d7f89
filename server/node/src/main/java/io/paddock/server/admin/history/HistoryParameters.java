package io.paddock.server.admin.history;

import io.paddock.common.Path;
import io.paddock.common.TimeText;
import io.paddock.server.storage.history.HistoryQuery;
import io.paddock.server.storage.history.Operation;
import io.paddock.server.storage.history.Position;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Reads the parameters of a history search. Every method throws {@link IllegalArgumentException} with a message for the user. */
public final class HistoryParameters {

    public static final int DEFAULT_LIMIT = 100;

    private static final List<String> NAMES =
            List.of("path", "recursive", "since", "until", "zone", "session", "op", "routine", "limit", "before");

    private static final String ZXID = "a zxid, such as 0x100000007";

    private HistoryParameters() {}

    public static HistoryQuery parse(Map<String, List<String>> parameters) {
        for (String name : parameters.keySet()) {
            if (!NAMES.contains(name)) {
                throw new IllegalArgumentException(
                        "Unknown parameter '" + name + "'; expected " + String.join(", ", NAMES));
            }
        }
        String operations =
                Arrays.stream(Operation.values()).map(Operation::text).collect(Collectors.joining(", "));
        return new HistoryQuery(
                path(parameters),
                read(parameters, "recursive", false, HistoryParameters::bool, "true or false"),
                time(parameters, "since", Long.MIN_VALUE),
                time(parameters, "until", Long.MAX_VALUE),
                read(parameters, "session", null, HistoryParameters::id, "a session id, such as 0x1000a2b3c0001"),
                read(parameters, "op", EnumSet.allOf(Operation.class), HistoryParameters::operations, operations),
                read(parameters, "routine", true, HistoryParameters::bool, "true or false"),
                read(parameters, "before", Position.END, HistoryParameters::position, ZXID),
                read(parameters, "limit", DEFAULT_LIMIT, Integer::valueOf, "1 to " + HistoryQuery.LIMIT_MAX));
    }

    /** Returns the required parameter {@code path}. */
    public static Path path(Map<String, List<String>> parameters) {
        Path path = required("path", read(parameters, "path", null, Path::of, "a path"));
        if (!path.isValid()) {
            throw new IllegalArgumentException("The path '" + path + "' is invalid: " + path.problem());
        }
        return path;
    }

    /** Returns the required parameter {@code before} of an export. */
    public static long beforeZxid(Map<String, List<String>> parameters) {
        return required("before", read(parameters, "before", null, HistoryParameters::zxid, ZXID));
    }

    private static <T> T required(String name, T value) {
        if (value == null) {
            throw new IllegalArgumentException("The parameter " + name + " is required");
        }
        return value;
    }

    private static <T> T read(
            Map<String, List<String>> parameters, String name, T absent, Function<String, T> parser, String expected) {
        List<String> values = parameters.getOrDefault(name, List.of());
        if (values.size() > 1) {
            throw new IllegalArgumentException("The parameter " + name + " is given more than once");
        }
        try {
            return values.isEmpty() ? absent : parser.apply(values.get(0));
        } catch (IllegalArgumentException | DateTimeException invalid) {
            throw new IllegalArgumentException(name + " is '" + values.get(0) + "'; expected " + expected, invalid);
        }
    }

    /** Parses a time. Without the parameter {@code zone}, a plain number always means ms since 1970. */
    private static long time(Map<String, List<String>> parameters, String name, long absent) {
        String text = read(parameters, name, null, String::strip, "a time");
        if (text == null || (text.matches("[-+]?[0-9]+") && !parameters.containsKey("zone"))) {
            return read(parameters, name, absent, Long::valueOf, "milliseconds since 1970");
        }
        ZoneId zone = read(parameters, "zone", ZoneId.systemDefault(), ZoneId::of, "a zone, such as Europe/Berlin");
        return TimeText.parse(name, text, ZonedDateTime.now(zone), false);
    }

    private static boolean bool(String text) {
        if (!text.equals("true") && !text.equals("false")) {
            throw new IllegalArgumentException();
        }
        return text.equals("true");
    }

    /** Parses hex as unsigned, because the session ids of servers with an id above 127 have the highest bit set. */
    private static long id(String text) {
        return text.startsWith("0x") ? Long.parseUnsignedLong(text.substring(2), 16) : Long.parseLong(text);
    }

    private static long zxid(String text) {
        long zxid = id(text);
        if (zxid < 0) {
            throw new IllegalArgumentException();
        }
        return zxid;
    }

    private static Position position(String text) {
        int dot = text.indexOf('.');
        return dot < 0
                ? new Position(zxid(text), 0)
                : new Position(zxid(text.substring(0, dot)), Integer.parseInt(text.substring(dot + 1)));
    }

    private static Set<Operation> operations(String text) {
        Set<Operation> operations = EnumSet.noneOf(Operation.class);
        for (String name : text.split(",", -1)) {
            operations.add(Arrays.stream(Operation.values())
                    .filter(operation -> operation.text().equalsIgnoreCase(name.strip()))
                    .findFirst()
                    .orElseThrow(IllegalArgumentException::new));
        }
        return operations;
    }
}
