package io.paddock.server.doctor.installation;

import io.paddock.client.cli.output.Progress;
import io.paddock.server.config.ConfigResult;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.config.ServerConfigReader;
import io.paddock.server.config.parse.Problem;
import io.paddock.server.config.parse.Setting;
import io.paddock.server.doctor.checks.IndispensableVoters;
import io.paddock.server.doctor.report.Check;
import io.paddock.server.doctor.report.Report;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/** Runs all checks of {@code paddock doctor} on the files of one server. */
public final class InstallationDoctor {

    /** The name of the report's figure for the server's {@code jute.maxbuffer}. */
    public static final String MAX_BUFFER_FIGURE = "maxBufferBytes";

    static final String READABLE = "Run paddock doctor as the server's user, and make the file readable for that user.";

    private InstallationDoctor() {}

    /**
     * Checks the installation that a {@code zoo.cfg} describes.
     *
     * @param directory holds {@code java.env}, {@code zookeeper-env.sh} and {@code logback.xml}
     * @param sourced true if the script has already sourced the two environment files, so that the environment contains their variables
     */
    public static Report check(
            Path file, Path directory, boolean sourced, Map<String, String> environment, Progress progress)
            throws IOException, InterruptedException {
        Report report = new Report(file.toString());
        ServerJvm jvm = ServerJvm.read(directory, sourced, environment, report);
        Properties properties = jvm.properties();
        ConfigResult result = ServerConfigReader.read(file, properties);
        result.problems().forEach(problem -> ConfigProblems.report(problem, file, report));
        boolean trusted = RootTrust.allows(jvm, report);
        JvmCheck.run(jvm, trusted, report);
        UnreadFiles.report(directory, jvm, report);
        boolean audits = result instanceof ConfigResult.Accepted valid
                && valid.config().audit().enabled();
        LoggingCheck.run(directory, jvm, audits, report);
        if (!(result instanceof ConfigResult.Accepted accepted)) {
            report.skip(
                    Check.CONFIG,
                    file,
                    "Paddock refuses this configuration, so ports, authentication, certificates, data and the other servers were not checked.",
                    "Fix the blockers and run paddock doctor again.");
            return report;
        }
        ServerConfig config = accepted.config();
        report.describe(
                config.ensemble() == null
                        ? "A standalone server."
                        : "Server " + config.serverId() + " of an ensemble with "
                                + config.ensemble().ensemble().voters().size() + " voters.");
        checkPortable(config, jvm, properties, trusted, report);
        StoreCheck.checkNames(config, report);
        // Without groups, the parser has already warned about too few voters.
        if (config.ensemble() != null && !config.ensemble().ensemble().groups().isEmpty()) {
            IndispensableVoters.report(config.ensemble().ensemble(), report);
        }
        OwnServer own = OwnServer.find(file, config, PeerVersionCheck.run(config, properties, report));
        PortCheck.run(accepted.ports(), own != OwnServer.STOPPED, report);
        JvmFileCheck.run(jvm, config, report);
        if (own != OwnServer.PADDOCK) { // A running server may use start-foreground, which needs neither file.
            ScriptFileCheck.run(jvm, config, report);
        }
        DataSize size = new DataCheck(config, own != OwnServer.STOPPED, report, progress).run();
        PurgeScriptCheck.run(config, size, report);
        SpaceCheck.run(config, size, jvm.heapBytes(), report);
        ChangedDefaults.report(config, properties, report);
        return report;
    }

    /**
     * Runs the checks that hold for a configuration that was copied from another server. They leave out the ports, the data, the scripts
     * and the advice on the ensemble's layout.
     *
     * @param file a {@code zoo.cfg}, with any environment files beside it
     * @param overrides take precedence over the file
     */
    public static Report checkCopy(Path file, List<Setting> overrides, Map<String, String> environment)
            throws IOException, InterruptedException {
        Report report = new Report(file.toString());
        ServerJvm jvm = ServerJvm.read(file.getParent(), false, environment, report);
        Properties properties = jvm.properties();
        ConfigResult result = ServerConfigReader.read(file, overrides, properties);
        result.problems().stream()
                .filter(problem ->
                        problem.severity() != Problem.Severity.INFO && problem.kind() != Problem.Kind.VOTER_COUNT)
                .forEach(problem -> ConfigProblems.report(problem, file, report));
        if (result instanceof ConfigResult.Accepted accepted) {
            checkPortable(accepted.config(), jvm, properties, RootTrust.allows(jvm, report), report);
            SpaceCheck.checkRequests(accepted.config(), 0, jvm.heapBytes(), report);
        } else {
            report.skip(
                    Check.CONFIG,
                    file,
                    "Paddock refuses this configuration, so authentication, certificates and host names were not checked.",
                    "Fix the blockers first.");
        }
        return report;
    }

    private static void checkPortable(
            ServerConfig config, ServerJvm jvm, Properties properties, boolean trusted, Report report)
            throws IOException, InterruptedException {
        try (URLClassLoader loader = jvm.classLoader()) {
            AuthenticationCheck.run(config, properties, trusted, loader, report);
        }
        StoreCheck.checkExpiry(config, report);
        HostNameCheck.run(config, report);
    }
}
