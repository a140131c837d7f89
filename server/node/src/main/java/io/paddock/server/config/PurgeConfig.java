package io.paddock.server.config;

import io.paddock.server.config.keys.Keys;
import io.paddock.server.config.parse.Problem;
import io.paddock.server.config.parse.Setting;
import io.paddock.server.config.parse.Settings;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * When old snapshots and logs go. The original purges only when told; this server also purges what it has begun itself.
 *
 * @param retainSnapshots newest snapshots to keep, with the logs they need; at least 3
 * @param interval time between two purges, the first at start; zero turns purging off
 * @param asked whether the interval is set: then it holds for data of other servers, too
 */
public record PurgeConfig(int retainSnapshots, Duration interval, boolean asked) {

    public static final int RETAIN_MIN = 3;

    private static final Pattern FORM = Pattern.compile("([+-]?[0-9]{1,10})(ms|s|m|h|d|)");

    static PurgeConfig read(Settings settings) {
        int retain = settings.int32(Keys.PURGE_RETAIN);
        if (retain < RETAIN_MIN) {
            settings.warn(
                    Keys.PURGE_RETAIN,
                    "Invalid autopurge.snapRetainCount: " + retain + ". Defaulting to " + RETAIN_MIN,
                    RETAIN_MIN + " or more");
        }
        Setting at = settings.find(Keys.PURGE_INTERVAL);
        Duration interval = interval(settings.text(Keys.PURGE_INTERVAL));
        if (interval == null) {
            settings.refuse(
                    at,
                    "For input string: \"" + at.value() + "\"",
                    "a number of hours, or a number with its unit: ms, s, m, h or d, as in 30m");
            interval = Duration.ZERO;
        } else if (interval.isZero()) {
            settings.report(Problem.Severity.INFO, at, "Purge task is not scheduled.", null);
        }
        return new PurgeConfig(Math.max(RETAIN_MIN, retain), interval, at != null);
    }

    /** Hours unless there is a unit, which ZooKeeper knows from 3.10 on. Null if the text is neither. */
    private static Duration interval(String text) {
        Matcher form = FORM.matcher(text);
        if (!form.matches()) {
            return null;
        }
        long number = Math.max(0, Long.parseLong(form.group(1)));
        return switch (form.group(2)) {
            case "ms" -> Duration.ofMillis(number);
            case "s" -> Duration.ofSeconds(number);
            case "m" -> Duration.ofMinutes(number);
            case "d" -> Duration.ofDays(number);
            default -> Duration.ofHours(number);
        };
    }

    public boolean isOn() {
        return !interval.isZero();
    }

    /** For people: in hours, if it is some whole ones. */
    public String intervalText() {
        boolean wholeHours = interval.equals(Duration.ofHours(interval.toHours()));
        return wholeHours ? interval.toHours() + " hours" : interval.toMillis() / 1000.0 + " s";
    }
}
