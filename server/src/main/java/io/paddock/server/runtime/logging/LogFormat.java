package io.paddock.server.runtime.logging;

/** The format of the server's log, as {@code ZOO_LOG_FORMAT} chooses it. This class works without Logback. */
public enum LogFormat {
    /** The patterns of {@code logback.xml}. */
    TEXT,
    JSON,
    INVALID;

    /** The scripts pass the variable as a property, because {@code zookeeper-env.sh} may set it without exporting it. */
    public static String setting() {
        String value = System.getProperty("paddock.log.format", System.getenv("ZOO_LOG_FORMAT"));
        return value == null ? "" : value;
    }

    /** Call this before the first use of the log. For JSON it keeps Logback from printing its own status as text. */
    public static LogFormat prepare() {
        String value = setting();
        if (value.isEmpty() || value.equalsIgnoreCase("text")) {
            return TEXT;
        } else if (!value.equalsIgnoreCase("json")) {
            return INVALID;
        }
        System.getProperties()
                .putIfAbsent("logback.statusListenerClass", "ch.qos.logback.core.status.NopStatusListener");
        System.getProperties().putIfAbsent("logback.debug", "false");
        return JSON;
    }
}
