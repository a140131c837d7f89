package io.paddock.server.command.local;

import io.paddock.server.doctor.installation.JvmArguments;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Runs the main class of a short-lived tool, such as the status check of {@code zkServer.sh}. It first sets the system properties from the
 * server's {@code @argfiles} and {@code -XX:VMOptionsFile} files. The tool's JVM must not read those files itself, because their other
 * flags may allocate a server-sized heap or bind the server's ports.
 */
public final class OptionsFilesMain {

    private OptionsFilesMain() {}

    /** The arguments are a main class and its arguments. {@code PADDOCK_JAVA_OPTIONS} holds the flags that name the files. */
    public static void main(String[] arguments) throws ReflectiveOperationException {
        List<String> flags = JvmArguments.splitQuoted(System.getenv().getOrDefault("PADDOCK_JAVA_OPTIONS", ""));
        Map<String, String> properties = new HashMap<>();
        for (String flag : JvmArguments.expandFiles(flags, new ArrayList<>())) {
            if (flag.startsWith("-D")) {
                String[] parts = flag.substring(2).split("=", 2);
                properties.put(parts[0], parts.length == 2 ? parts[1] : "");
            }
        }
        properties.forEach(System.getProperties()::putIfAbsent); // CLIENT_JVMFLAGS takes precedence.
        Object rest = Arrays.copyOfRange(arguments, 1, arguments.length);
        Class.forName(arguments[0]).getMethod("main", String[].class).invoke(null, rest);
    }
}
