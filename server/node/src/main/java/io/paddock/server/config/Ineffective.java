package io.paddock.server.config;

import io.paddock.server.config.keys.Key;
import io.paddock.server.config.keys.Keys;
import io.paddock.server.config.parse.Problem.Severity;
import io.paddock.server.config.parse.Setting;
import io.paddock.server.config.parse.Settings;

/**
 * Tells of keys that are known and change nothing, in the file or with {@code -D}: some tune what only the original has,
 * some only say something about others. One line for each that was set to something else than its default.
 */
final class Ineffective {

    private static final String NOTHING_THERE = "This setting has no effect in Paddock";

    private Ineffective() {}

    static void report(Settings settings, ServerConfig config) {
        for (Key key : Keys.all()) {
            if (key.meaning() != null && (config.ensemble() != null || !key.ensemble())) {
                inform(settings, key, NOTHING_THERE + ": in ZooKeeper it is " + key.meaning());
            }
        }
        if (config.limits().requestThrottle().requestsMax() <= 0) {
            inform(
                    settings,
                    Keys.THROTTLED_OP_WAIT,
                    "This setting has no effect without request_throttle_max_requests");
        }
        if (config.connectionThrottle().tokens() <= 0) {
            inform(settings, Keys.CONNECTION_FREEZE, "This setting has no effect without connection_throttle_tokens");
        }
    }

    private static void inform(Settings settings, Key key, String text) {
        Setting at = settings.find(key);
        if (at != null && !at.value().equalsIgnoreCase(key.fallback())) {
            settings.report(Severity.INFO, at, text, null);
        }
    }
}
