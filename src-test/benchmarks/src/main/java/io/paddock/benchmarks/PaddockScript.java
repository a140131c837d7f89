package io.paddock.benchmarks;

import io.paddock.testsupport.Installation;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Calls of Paddock's scripts. */
final class PaddockScript {

    static final String OTHER = "paddock.other";

    private PaddockScript() {}

    /**
     * A call, without anything of the environment that would change what the script does.
     *
     * @param directory for the server's logs
     * @param serverJvmFlags for Java, behind the script's own
     */
    static ProcessBuilder command(
            Contender build, Options options, Path directory, String action, Path config, String serverJvmFlags) {
        ProcessBuilder builder = script(build, options, directory, "zkServer.sh", action, config.toString());
        builder.environment().put("SERVER_JVMFLAGS", serverJvmFlags);
        return builder;
    }

    static ProcessBuilder script(Contender build, Options options, Path directory, String script, String... arguments) {
        List<String> command = new ArrayList<>(List.of(arguments));
        command.add(0, home(build).resolve("bin").resolve(script).toString());
        ProcessBuilder builder = new ProcessBuilder(command);
        Map<String, String> environment = builder.environment();
        environment.keySet().removeIf(name -> name.startsWith("ZOO") || name.startsWith("ZK_") || name.contains("JMX"));
        environment.keySet().removeIf(name -> name.endsWith("JVMFLAGS") || name.equals("CLASSPATH"));
        environment.put("JAVA_HOME", options.javaHome().toString());
        environment.put("ZOO_LOG_DIR", directory.toString());
        return builder;
    }

    /** What the build has made, or the unpacked archive that a property names. */
    private static Path home(Contender build) {
        String property = build == Contender.OTHER ? OTHER : "paddock.home";
        return Installation.repository().resolve(System.getProperty(property, "server/target/paddock"));
    }
}
