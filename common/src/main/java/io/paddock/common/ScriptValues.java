package io.paddock.common;

import java.nio.charset.StandardCharsets;

/**
 * Named values that a Java program returns to a script in {@code bin}. The shell function {@code take_values} in {@code zkEnv.sh} reads the
 * values.
 *
 * <p>Each value is one line, {@code paddock:name=value}, in UTF-8. The prefix distinguishes the line from the JVM's own output. Backslashes
 * and line feeds are escaped as for {@code printf %b}, so the script never evaluates a value.
 */
public final class ScriptValues {

    private ScriptValues() {}

    /** Prints one value to standard output. */
    public static void print(String name, Object value) {
        String escaped = value.toString().replace("\\", "\\\\").replace("\n", "\\n");
        System.out.writeBytes(("paddock:" + name + "=" + escaped + "\n").getBytes(StandardCharsets.UTF_8));
        System.out.flush();
    }
}
