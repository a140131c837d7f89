package io.paddock.server.runtime.logging;

/** The format of the server's log, as {@code ZOO_LOG_FORMAT} chooses it. This class works without Logback. */
public enum LogFormat {
    /** Text lines, formatted by the patterns in {@code logback.xml}. */
    TEXT,
    JSON,
    INVALID;

    /**
     * Returns the value of {@code ZOO_LOG_FORMAT}. The scripts pass that variable as a system property, because {@code zookeeper-env.sh}
     * may set it without exporting it.
     */
    public static String setting() {
        String value = System.getProperty("paddock.log.format", System.getenv("ZOO_LOG_FORMAT"));
        return value == null ? "" : value;
    }

    private static LogFormat of(String setting) {
        if (setting.isEmpty() || setting.equalsIgnoreCase("text")) {
            return TEXT;
        }
        return setting.equalsIgnoreCase("json") ? JSON : INVALID;
    }

    /** Returns why the server does not start with this setting, or null if it starts. */
    public static String refusal(String setting, boolean hasLogback) {
        return switch (of(setting)) {
            case TEXT -> null;
            case JSON ->
                hasLogback
                        ? null
                        : "ZOO_LOG_FORMAT=json needs Logback. Unset it, and configure JSON in your logging library";
            case INVALID -> "ZOO_LOG_FORMAT is \"" + setting + "\"; expected text or json";
        };
    }

    /** Call this before the first use of the log. For JSON it keeps Logback from printing its own status as text. */
    public static LogFormat prepare() {
        LogFormat format = of(setting());
        if (format != JSON) {
            return format;
        }
        System.getProperties()
                .putIfAbsent("logback.statusListenerClass", "ch.qos.logback.core.status.NopStatusListener");
        System.getProperties().putIfAbsent("logback.debug", "false");
        return JSON;
    }
}
