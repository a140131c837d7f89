package io.paddock.server.admin;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The word {@code envi}: the machine and the JVM. */
public final class EnvironmentText {

    private static final List<String> SYSTEM_PROPERTIES = List.of(
            "java.version",
            "java.vendor",
            "java.home",
            "java.class.path",
            "java.library.path",
            "java.io.tmpdir",
            "java.compiler",
            "os.name",
            "os.arch",
            "os.version",
            "user.name",
            "user.home",
            "user.dir");

    private EnvironmentText() {}

    static String envi() {
        StringBuilder text = new StringBuilder("Environment:\n");
        values().forEach((key, value) ->
                text.append(key).append('=').append(value).append('\n'));
        return text.toString();
    }

    /** In the order in which they are shown. */
    public static Map<String, String> values() {
        Map<String, String> values = new LinkedHashMap<>();
        values.put("zookeeper.version", Version.full());
        values.put("host.name", hostName());
        for (String name : SYSTEM_PROPERTIES) {
            values.put(name, System.getProperty(name, "<NA>"));
        }
        Runtime runtime = Runtime.getRuntime();
        values.put("os.memory.free", megabytes(runtime.freeMemory()));
        values.put("os.memory.max", megabytes(runtime.maxMemory()));
        values.put("os.memory.total", megabytes(runtime.totalMemory()));
        return values;
    }

    private static String hostName() {
        try {
            return InetAddress.getLocalHost().getCanonicalHostName();
        } catch (UnknownHostException nameless) {
            return "<NA>";
        }
    }

    private static String megabytes(long bytes) {
        return bytes / (1024 * 1024) + "MB";
    }
}
