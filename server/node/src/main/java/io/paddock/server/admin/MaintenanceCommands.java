package io.paddock.server.admin;

import io.paddock.server.admin.Maintenance.ReloadReport;
import io.paddock.server.json.Jackson;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * Validates the parameters of the AdminServer's {@link Maintenance} commands, and builds the fields of their responses. The parameter and
 * field names of {@code shed_connections} match those of ZooKeeper's command. Thread-safe.
 */
public final class MaintenanceCommands {

    private static final String SERVER_ID = "server_id";
    private static final String PERCENTAGE = "percentage";
    private static final String DRY_RUN = "dry_run";

    /** A command with valid parameters. */
    public interface Call {
        /** Returns the fields of the response. Waits until the command has finished. */
        Map<String, Object> run(Maintenance server) throws InterruptedException, MaintenanceFailure;
    }

    private MaintenanceCommands() {}

    /**
     * Parses a command. Throws {@link IllegalArgumentException} with a message for the caller if a parameter is invalid.
     *
     * @param query the parameters in the URL
     * @param body empty, or a JSON object with further parameters
     */
    public static Call parse(String command, Map<String, List<String>> query, byte[] body) {
        Map<String, List<String>> parameters = new LinkedHashMap<>();
        query.forEach((name, values) -> parameters.put(name, new ArrayList<>(values)));
        readBody(body, parameters);
        Call call = switch (command) {
            case "transfer_leadership" -> transfer(removeNumber(parameters, SERVER_ID, Long.MAX_VALUE));
            case "shed_connections" ->
                shed((int) removeNumber(parameters, PERCENTAGE, 100)
                        .orElseThrow(() -> new IllegalArgumentException("Missing required parameter: " + PERCENTAGE)));
            case "drain" -> MaintenanceCommands::drain;
            case "undrain" -> MaintenanceCommands::undrain;
            case "reload" -> reload(removeFlag(parameters, DRY_RUN));
            default -> throw new IllegalStateException(command + " is not a maintenance command");
        };
        // A misspelled server_id must not send the leadership to an arbitrary server.
        if (!parameters.isEmpty()) {
            throw new IllegalArgumentException("Unknown parameter \""
                    + parameters.keySet().iterator().next() + "\"; transfer_leadership takes " + SERVER_ID
                    + ", shed_connections takes " + PERCENTAGE + ", reload takes " + DRY_RUN
                    + ", and drain and undrain take none");
        }
        return call;
    }

    private static void readBody(byte[] body, Map<String, List<String>> parameters) {
        try (JsonParser json = Jackson.parser(body, 0, body.length)) {
            JsonToken first = json.nextToken();
            if (first == null) {
                return;
            }
            while (first == JsonToken.START_OBJECT && json.nextToken() == JsonToken.PROPERTY_NAME) {
                String name = json.currentName();
                json.nextToken();
                parameters.computeIfAbsent(name, _ -> new ArrayList<>()).add(json.getString());
                json.skipChildren();
            }
            if (first != JsonToken.START_OBJECT || json.nextToken() != null) {
                throw new IOException("not one object");
            }
        } catch (IOException | JacksonException malformed) {
            throw new IllegalArgumentException(
                    "Invalid JSON in the request body; send one object such as {\"percentage\": 25}, or no body",
                    malformed);
        }
    }

    private static OptionalLong removeNumber(Map<String, List<String>> parameters, String name, long max) {
        List<String> values = parameters.remove(name);
        if (values == null) {
            return OptionalLong.empty();
        } else if (values.size() != 1) {
            throw new IllegalArgumentException(
                    "The parameter " + name + " is given " + values.size() + " times; give it once");
        }
        long value;
        try {
            value = Long.parseLong(values.get(0));
        } catch (NumberFormatException notANumber) {
            value = -1;
        }
        if (value < 0 || value > max) {
            throw new IllegalArgumentException(
                    "Invalid " + name + " \"" + values.get(0) + "\"; expected a whole number "
                            + (max == Long.MAX_VALUE ? "of 0 or more" : "between 0 and " + max));
        }
        return OptionalLong.of(value);
    }

    private static boolean removeFlag(Map<String, List<String>> parameters, String name) {
        List<String> values = parameters.remove(name);
        if (values != null && !values.equals(List.of("true")) && !values.equals(List.of("false"))) {
            throw new IllegalArgumentException("Invalid " + name + " " + values + "; expected true or false, once");
        }
        return List.of("true").equals(values);
    }

    private static Call reload(boolean dryRun) {
        return server -> {
            ReloadReport report = server.reload(dryRun);
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put(DRY_RUN, dryRun);
            fields.put(
                    "changes",
                    report.changes().stream().map(MaintenanceCommands::fields).toList());
            fields.put("needs_restart", report.needsRestart());
            fields.put("warnings", report.warnings());
            return fields;
        };
    }

    private static Map<String, Object> fields(ReloadReport.Change change) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("key", change.key());
        fields.put("from", change.from());
        fields.put("to", change.to());
        fields.put("origin", change.origin());
        fields.put("replaces_jmx", change.replacesJmx());
        return fields;
    }

    private static Call transfer(OptionalLong successor) {
        return server -> Map.of("leader_id", server.transferLeadership(successor));
    }

    private static Call shed(int percent) {
        return server -> {
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("connections_shed", server.shed(percent));
            fields.put("percentage_requested", percent);
            return fields;
        };
    }

    private static Map<String, Object> drain(Maintenance server) throws InterruptedException, MaintenanceFailure {
        Maintenance.Drained drained = server.drain();
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("drained", true);
        fields.put("connections_closed", drained.connectionsClosed());
        fields.put("warning", drained.transferFailure());
        return fields;
    }

    private static Map<String, Object> undrain(Maintenance server) throws MaintenanceFailure {
        server.undrain();
        return Map.of("drained", false);
    }
}
