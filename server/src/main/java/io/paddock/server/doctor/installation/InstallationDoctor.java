package io.paddock.server.doctor.installation;

import io.paddock.server.config.ConfigResult;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.config.ServerConfigReader;
import io.paddock.server.doctor.report.Check;
import io.paddock.server.doctor.report.Report;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;

/** Runs all checks on the files of one server. */
public final class InstallationDoctor {

    static final String READABLE = "Run zkDoctor.sh as the server's user, and make the file readable for that user.";

    private InstallationDoctor() {}

    /**
     * Checks the installation that a {@code zoo.cfg} describes.
     *
     * @param envDirectory holds {@code java.env} and {@code zookeeper-env.sh}; null if the environment has their variables already
     */
    public static Report check(Path file, Path envDirectory, Map<String, String> environment) throws IOException {
        Report report = new Report(file.toString());
        ServerJvm jvm = ServerJvm.read(envDirectory, environment, report);
        Properties properties = jvm.properties();
        ConfigResult result = ServerConfigReader.read(file, properties);
        result.problems().forEach(problem -> ConfigProblems.report(problem, file, report));
        if (!(result instanceof ConfigResult.Accepted accepted)) {
            report.skip(
                    Check.CONFIG,
                    file,
                    "Paddock refuses this configuration, so authentication, certificates, data and the other servers were not checked.",
                    "Fix the blockers and run zkDoctor.sh again.");
            return report;
        }
        ServerConfig config = accepted.config();
        report.describe(
                config.ensemble() == null
                        ? "A standalone server."
                        : "Server " + config.serverId() + " of an ensemble with "
                                + config.ensemble().ensemble().voters().size() + " voters.");
        try (URLClassLoader loader = jvm.classLoader()) {
            AuthenticationCheck.run(config, properties, loader, report);
        }
        StoreCheck.run(config, report);
        PeerVersionCheck.run(config, report);
        DataSize size = new DataCheck(config, report).run();
        if (size != null) {
            SpaceCheck.run(config, size, jvm.heapBytes(), report);
        }
        ChangedDefaults.report(config, properties, report);
        return report;
    }
}
