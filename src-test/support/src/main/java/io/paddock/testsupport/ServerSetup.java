package io.paddock.testsupport;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/**
 * How a server is to be started: which release, in which directory, with which configuration. Owned by the test that
 * builds it. The defaults are those of the sample configuration, on a free loopback port, with every four-letter word.
 */
public final class ServerSetup {

    /** INFO to the console, as in Apache's distribution; without a file its logging library would write every DEBUG. */
    private static final String LOGGING_AS_SHIPPED = """
            <configuration>
              <appender name="CONSOLE" class="ch.qos.logback.core.ConsoleAppender">
                <encoder>
                  <pattern>%d{ISO8601} [myid:%X{myid}] - %-5p [%t:%C{1}@%L] - %m%n</pattern>
                </encoder>
              </appender>
              <root level="INFO">
                <appender-ref ref="CONSOLE"/>
              </root>
            </configuration>
            """;

    /** Most servers of tests live for seconds: code that is compiled soon is worth more than code that is compiled well. */
    private static final List<String> QUICK = List.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");

    private final Installation installation;
    private final Path directory;
    private final Map<String, String> config = new LinkedHashMap<>();
    private final Map<String, String> properties = new LinkedHashMap<>();
    private final List<String> jvmArguments = new ArrayList<>(QUICK);
    private final List<String> wrapper = new ArrayList<>();
    /** Null for none. */
    private String dynamicFile;

    private boolean keepsConfiguration;

    private ServerSetup(Installation installation, Path directory) {
        this.installation = installation;
        this.directory = directory;
        config.put("tickTime", "2000");
        config.put("initLimit", "10");
        config.put("syncLimit", "5");
        config.put("maxClientCnxns", "0");
        config.put("dataDir", directory.resolve("data").toString());
        config.put("clientPortAddress", "127.0.0.1");
        config.put("admin.enableServer", "false");
        config.put("4lw.commands.whitelist", "*");
        if (installation.isPaddock()) {
            jvmArguments.add("-ea");
        }
    }

    /** A server of this release that keeps everything it writes below this directory. */
    public static ServerSetup of(Installation installation, Path directory) {
        return new ServerSetup(installation, directory);
    }

    /** A line of {@code zoo.cfg}. */
    public ServerSetup config(String key, String value) {
        config.put(key, value);
        return this;
    }

    /** A system property, as {@code -D}. */
    public ServerSetup property(String key, String value) {
        properties.put(key, value);
        return this;
    }

    /** Replaces the arguments of the virtual machine (heap and collector). */
    public ServerSetup jvm(String... arguments) {
        jvmArguments.clear();
        jvmArguments.addAll(List.of(arguments));
        return this;
    }

    /** For one of many servers that live for seconds: a small heap, and code that is compiled soon rather than well. */
    public ServerSetup shortLived() {
        return jvm("-Xmx96m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-ea:io.paddock...");
    }

    /** Enables the AdminServer. With port 0, the log names the port. */
    public ServerSetup adminServer(int port) {
        return config("admin.enableServer", "true").config("admin.serverPort", Integer.toString(port));
    }

    /** Configures the {@link SuperUser}. */
    public ServerSetup superUser() {
        return config(SuperUser.KEY, SuperUser.DIGEST);
    }

    /** Lets every client change the members, by turning off all ACL checks. */
    public ServerSetup reconfigurable() {
        return config("reconfigEnabled", "true").config("skipACL", "yes");
    }

    /** The members stand in a file of this name beside the configuration, and not in it. */
    public ServerSetup dynamicFile(String name) {
        dynamicFile = name;
        return this;
    }

    /** A new ensemble begins with the first quorum, and does not wait for its other members. */
    public ServerSetup beginsWithAQuorum() {
        return property("paddock.newEnsembleWaitMs", "0");
    }

    /** A later start takes the configuration as the server has left it. */
    public ServerSetup keepConfiguration() {
        keepsConfiguration = true;
        return this;
    }

    /** A command in front of the server's command line, for example {@code taskset -c 0}; nothing for none. */
    public ServerSetup wrappedIn(String... command) {
        wrapper.clear();
        wrapper.addAll(List.of(command));
        return this;
    }

    /** Writes {@code myid} into the data directory now. */
    public ServerSetup myid(long sid) throws IOException {
        Files.writeString(Files.createDirectories(dataDir()).resolve("myid"), sid + "\n");
        return this;
    }

    /** Makes the server the only voter of an ensemble, with the ID 1. */
    public ServerSetup soleVoter() throws IOException {
        return config("standaloneEnabled", "false")
                .config("server.1", "127.0.0.1:" + FreePorts.one() + ":" + FreePorts.one())
                .myid(1);
    }

    public Path dataDir() {
        return Path.of(config.get("dataDir"));
    }

    String clientHost() {
        return config.get("clientPortAddress");
    }

    /** Starts the server and returns when it serves. */
    public ServerProcess start() throws IOException {
        ServerProcess server = prepared();
        server.start();
        return server;
    }

    /** A server that was not started yet. */
    public ServerProcess prepared() {
        return new ServerProcess(this);
    }

    Installation installation() {
        return installation;
    }

    Path directory() {
        return directory;
    }

    List<String> commandLine(int port) throws IOException {
        return commandLine(configuration(port));
    }

    /** The doctor for this server's files, with the server's privileges and properties. */
    ProcessBuilder doctor(int port) throws IOException {
        List<String> command = new ArrayList<>(wrapper);
        command.add(Program.JAVA.toString());
        command.addAll(QUICK);
        command.addAll(ClassArchives.ofServer(installation));
        command.add(ClassArchives.COMPILE_LESS);
        command.add("-Dslf4j.provider=io.paddock.client.cli.NoLog");
        command.add("-Dpaddock.exitCodeOffset=10");
        command.addAll(
                List.of("-cp", installation.classPathArgument(), "io.paddock.server.command.PaddockMain", "doctor"));
        command.add(configuration(port).toString());
        StringJoiner flags = new StringJoiner("' '", "'", "'");
        jvmArguments.forEach(flags::add);
        properties.forEach((key, value) -> flags.add("-D" + key + "=" + value));
        ProcessBuilder doctor = new ProcessBuilder(command).directory(directory.toFile());
        doctor.environment().put("SERVER__JAVA_OPTIONS", flags.toString());
        return doctor;
    }

    private Path configuration(int port) throws IOException {
        Files.createDirectories(directory);
        Path file = directory.resolve("zoo.cfg");
        if (!keepsConfiguration || !Files.exists(file)) {
            write(file, port);
        }
        return file;
    }

    private void write(Path file, int port) throws IOException {
        StringJoiner lines = new StringJoiner("\n", "", "\n");
        StringJoiner members = new StringJoiner("\n", "", "\n");
        config.forEach((key, value) -> {
            boolean apart = dynamicFile != null && key.startsWith("server.");
            (apart ? members : lines).add(key + "=" + value);
        });
        lines.add("clientPort=" + port);
        if (dynamicFile != null) {
            Path apart = Files.writeString(directory.resolve(dynamicFile), members.toString());
            lines.add("dynamicConfigFile=" + apart);
        }
        Files.writeString(file, lines.toString());
    }

    private List<String> commandLine(Path file) throws IOException {
        List<String> command = new ArrayList<>(wrapper);
        command.add(Program.JAVA.toString());
        command.addAll(NativeAccess.optionsFor(installation));
        command.addAll(jvmArguments);
        if (jvmArguments.contains(
                "-XX:TieredStopAtLevel=1")) { // It lives for seconds; benchmarks choose for themselves.
            command.addAll(ClassArchives.ofServer(installation));
            command.add(ClassArchives.COMPILE_LESS);
            if (config.containsKey("server.2")) {
                command.add("-Dpaddock.leaderSilenceMs=4000"); // A busy machine stops a process for more than a second.
            }
        }
        command.add("-Dzookeeper.log.dir=" + directory);
        if (!installation.isPaddock()) {
            Files.writeString(directory.resolve("logback.xml"), LOGGING_AS_SHIPPED);
            command.add("-Dlogback.configurationFile=" + directory.resolve("logback.xml"));
        }
        properties.forEach((key, value) -> command.add("-D" + key + "=" + value));
        command.add("-cp");
        command.add(installation.classPathArgument());
        command.add(Installation.SERVER_CLASS);
        command.add(file.toString());
        return command;
    }
}
