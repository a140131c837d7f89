package io.paddock.server.admin.http;

import io.paddock.server.admin.Activity;
import io.paddock.server.admin.ActivityView;
import io.paddock.server.admin.ActivityView.Measure;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Builds the response fields of the {@code activity} command. */
public final class ActivityFields {

    private static final int GROUPS_MAX = 20;

    private ActivityFields() {}

    /**
     * Returns the response fields.
     *
     * @param parameters the query parameters; {@code by} names the measure by which clients and paths are ranked
     */
    @SuppressWarnings("MixedMutabilityReturnType") // Callers only read the result.
    public static Map<String, Object> of(ActivityView view, Map<String, List<String>> parameters) {
        String by = parameters.getOrDefault("by", List.of("requests")).get(0);
        Measure measure = measure(by);
        if (measure == null) {
            return Map.of("error", "The parameter by must be requests, bytes or time, got " + by);
        }
        Activity activity = new Activity(view);
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("by", by);
        fields.put(
                "clients",
                activity.clients(measure, GROUPS_MAX).stream()
                        .map(group -> group("address", group))
                        .toList());
        fields.put(
                "paths",
                activity.paths(measure, GROUPS_MAX).stream()
                        .map(ActivityFields::path)
                        .toList());
        fields.put(
                "slow_requests", view.slow().stream().map(ActivityFields::slow).toList());
        fields.put(
                "no_auth_requests",
                view.denied().stream().map(ActivityFields::request).toList());
        return fields;
    }

    private static Measure measure(String name) {
        for (Measure measure : Measure.values()) {
            if (measure.name().toLowerCase(Locale.ROOT).equals(name)) {
                return measure;
            }
        }
        return null;
    }

    private static Map<String, Object> path(Activity.Group group) {
        Map<String, Object> fields = group("path", group);
        fields.put("with_descendants", group.below());
        return fields;
    }

    private static Map<String, Object> group(String kind, Activity.Group group) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put(kind, group.name());
        fields.put("share", rounded(group.share()));
        fields.put("requests_per_second", rounded(group.requests()));
        fields.put("bytes_per_second", rounded(group.bytes()));
        fields.put("ms_per_second", rounded(group.ms()));
        fields.put("sessions", group.sessions());
        return fields;
    }

    private static double rounded(double value) {
        return Math.round(value * 1_000) / 1_000.0;
    }

    private static Map<String, Object> slow(ActivityView.Slow slow) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("time", slow.answeredMs());
        fields.put("ms", slow.ms());
        fields.put("bytes", slow.bytes());
        fields.putAll(request(slow.asked()));
        return fields;
    }

    private static Map<String, Object> request(ActivityView.RequestSummary request) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("operation", String.valueOf(request.type()));
        fields.put("path", request.path() == null ? null : request.path().toString());
        fields.put("below_path", request.isShortened());
        fields.put("address", request.client().getAddress().getHostAddress());
        fields.put("session_id", request.session());
        return fields;
    }
}
