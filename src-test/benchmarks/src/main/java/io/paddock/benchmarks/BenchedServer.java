package io.paddock.benchmarks;

import io.paddock.benchmarks.load.Frames;
import io.paddock.testsupport.FreePorts;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.network.Network;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A server process that is being measured: what it costs, and when it first serves. Both servers get the same
 * configuration, Java and heap. Paddock is started by its script, as its users do, so with the options that the script gives
 * Java; that takes some tens of milliseconds, which count. Apache's process is started without its script, which would add
 * nothing but the port for JMX. Owned by the workload, which closes it; its directory goes with it.
 */
public final class BenchedServer implements AutoCloseable {

    private static final long START_NANOS_MAX = TimeUnit.MINUTES.toNanos(15);
    private static final long ASK_AGAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /** Short: a starting server may leave a connection without an answer, and that wait would count as its start. */
    private static final int ANSWER_MS_MAX = 100;

    private static final Pattern PAUSE = Pattern.compile("Pause .* (\\d+[.,]\\d+)ms");

    /** INFO to the console, as both are shipped; without a file Apache's logging library would write every DEBUG. */
    private static final String LOGGING = """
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

    private final Contender contender;
    private final Path directory;
    private final Options options;
    private final Map<String, String> config = new LinkedHashMap<>();
    private final Map<String, String> environment = new LinkedHashMap<>();
    private final int port;
    private final Thread reaper = new Thread(this::end, "benchmark-reaper");
    private Network network = Network.LOOPBACK;
    private Process process;
    private long launchedNanos;
    private int sid;

    /** A server in an empty directory of its own, not started. */
    public BenchedServer(Contender contender, Options options) throws IOException {
        this.contender = contender;
        this.options = options;
        Files.createDirectories(options.directory());
        directory =
                Files.createTempDirectory(options.directory(), contender.name().toLowerCase() + "-");
        port = FreePorts.one();
        config.put("tickTime", "2000");
        config.put("initLimit", "10");
        config.put("syncLimit", "5");
        config.put("maxClientCnxns", "0");
        config.put("dataDir", directory.resolve("data").toString());
        config.put("clientPort", Integer.toString(port));
        config.put("clientPortAddress", "127.0.0.1");
        config.put("admin.enableServer", "false");
        Files.createDirectories(dataDirectory());
    }

    void becomeMember(int number) throws IOException {
        sid = number;
        Files.writeString(dataDirectory().resolveSibling("myid"), sid + "\n");
    }

    /** Runs this member at its place in the network. Only {@link #host} reaches it then. */
    void placeIn(Network place) {
        network = place;
        config.put("clientPortAddress", host());
    }

    String host() {
        return network.clientHost(sid);
    }

    int sid() {
        return sid;
    }

    /** A line of {@code zoo.cfg}. */
    public BenchedServer config(String key, String value) {
        config.put(key, value);
        return this;
    }

    BenchedServer environment(String name, String value) {
        environment.put(name, value);
        return this;
    }

    /** Where snapshots and logs are. */
    public Path dataDirectory() {
        return Path.of(config.get("dataDir")).resolve("version-2");
    }

    /** With its configuration. */
    public Path directory() {
        return directory;
    }

    public int port() {
        return port;
    }

    public String address() {
        return host() + ":" + port;
    }

    boolean isAlive() {
        return process.isAlive();
    }

    public long pid() {
        return process.pid();
    }

    /** Starts the process and returns when it serves. */
    public BenchedServer start() throws IOException {
        launch();
        awaitServed();
        return this;
    }

    /** Writes {@code zoo.cfg} and the logging configuration into {@link #directory}. */
    public void writeConfig() throws IOException {
        StringJoiner lines = new StringJoiner("\n", "", "\n");
        config.forEach((key, value) -> lines.add(key + "=" + value));
        Files.writeString(directory.resolve("zoo.cfg"), lines.toString());
        if (contender == Contender.APACHE) {
            Files.writeString(directory.resolve("logback.xml"), LOGGING);
        }
    }

    public void launch() throws IOException {
        writeConfig();
        Path file = directory.resolve("zoo.cfg");
        List<String> jvm = new ArrayList<>();
        jvm.add("-Xmx" + options.heap());
        jvm.add("-XX:-UseDynamicNumberOfCompilerThreads"); // ThreadTimes cannot count a thread that has exited.
        jvm.addAll(options.jvm());
        if (contender == Contender.OTHER) {
            jvm.addAll(options.otherJvm());
        }
        jvm.add("-Xlog:gc:file=" + directory.resolve("gc.log"));
        ProcessBuilder builder = switch (contender) {
            case APACHE -> apache(jvm, Installation.SERVER_CLASS, List.of(file.toString()));
            case PADDOCK, OTHER -> paddock(jvm, file);
        };
        builder.command().addAll(0, List.of(network.command(sid)));
        SlowDisk.give(builder, options);
        builder.environment().putAll(environment);
        Runtime.getRuntime().addShutdownHook(reaper);
        launchedNanos = System.nanoTime();
        process = builder.directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("server.out").toFile())
                .start();
    }

    /**
     * Returns a call of one of this product's tools.
     *
     * @param name a script of Paddock, or a main class of ZooKeeper
     */
    public ProcessBuilder tool(String name, List<String> arguments) {
        return contender == Contender.APACHE
                ? apache(List.of(), name, arguments)
                : PaddockScript.script(contender, options, directory, name, arguments.toArray(String[]::new));
    }

    private ProcessBuilder apache(List<String> jvm, String mainClass, List<String> arguments) {
        List<String> command = new ArrayList<>();
        command.add(options.javaHome().resolve("bin/java").toString());
        command.addAll(jvm);
        command.add("-Dlogback.configurationFile=" + directory.resolve("logback.xml"));
        command.add("-Dzookeeper.log.dir=" + directory);
        command.add("-cp");
        command.add(Baseline.installation().classPathArgument());
        command.add(mainClass);
        command.addAll(arguments);
        return new ProcessBuilder(command);
    }

    /** The script ends by becoming Java, so the process is the server's. */
    private ProcessBuilder paddock(List<String> jvm, Path config) {
        return PaddockScript.command(contender, options, directory, "start-foreground", config, String.join(" ", jvm));
    }

    /** Asks until a session is opened and a read is answered. Answers the time from the launch, in nanoseconds. */
    public long awaitServed() throws IOException {
        long askedNanos = System.nanoTime();
        while (!isServing()) {
            long waitedNanos = System.nanoTime() - askedNanos;
            if (!process.isAlive() || waitedNanos > START_NANOS_MAX) {
                throw new IOException(
                        contender + " does not serve:\n" + Files.readString(directory.resolve("server.out")));
            }
            LockSupport.parkNanos(Math.max(ASK_AGAIN_NANOS, waitedNanos / 200)); // Polling must not slow a long start.
        }
        return System.nanoTime() - launchedNanos;
    }

    private boolean isServing() {
        try (Socket socket = new Socket()) {
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(ANSWER_MS_MAX);
            socket.connect(new InetSocketAddress(host(), port), ANSWER_MS_MAX);
            DataInputStream in = new DataInputStream(socket.getInputStream());
            socket.getOutputStream().write(Frames.connect(ANSWER_MS_MAX));
            in.readNBytes(in.readInt());
            socket.getOutputStream().write(Frames.getData("/zookeeper"));
            return in.readNBytes(in.readInt()).length > 0;
        } catch (IOException notYet) {
            return false;
        }
    }

    /** CPU time of the process so far. */
    long cpuNanos() {
        return process.info().totalCpuDuration().orElse(Duration.ZERO).toNanos();
    }

    /** How long the garbage collector has stopped the process so far. */
    double pausedMillis() throws IOException {
        return PAUSE.matcher(Files.readString(directory.resolve("gc.log")))
                .results()
                .mapToDouble(pause -> Double.parseDouble(pause.group(1).replace(',', '.')))
                .sum();
    }

    boolean leads() throws IOException {
        return word("srvr").contains("Mode: leader");
    }

    /** The answer to a four-letter word. */
    String word(String word) throws IOException {
        return word(word, Duration.ZERO);
    }

    /** The same with a timeout, unless that is zero. */
    String word(String word, Duration timeout) throws IOException {
        try (Socket socket = new Socket(host(), port)) {
            socket.setSoTimeout((int) timeout.toMillis());
            socket.getOutputStream().write(word.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        }
    }

    /** Memory of the process that is in the machine, in bytes; NaN where the system does not tell. */
    public double residentBytes() throws IOException {
        Path status = Path.of("/proc", Long.toString(pid()), "status");
        if (!Files.exists(status)) {
            return Double.NaN;
        }
        try (Stream<String> lines = Files.lines(status)) {
            return lines.filter(line -> line.startsWith("VmRSS:"))
                    .mapToDouble(line -> 1024 * Double.parseDouble(line.replaceAll("\\D", "")))
                    .findFirst()
                    .orElse(Double.NaN);
        }
    }

    /** Collects the garbage and sums what is left on the heap, in bytes. */
    public long liveHeapBytes() throws IOException {
        String histogram = jcmd("GC.class_histogram"); // It runs a full collection first.
        String total = histogram.substring(histogram.lastIndexOf("Total"));
        return Long.parseLong(total.trim().split("\\s+")[2]);
    }

    String jcmd(String command) throws IOException {
        Process jcmd = new ProcessBuilder(
                        options.javaHome().resolve("bin/jcmd").toString(), Long.toString(pid()), command)
                .redirectErrorStream(true)
                .start();
        return new String(jcmd.getInputStream().readAllBytes());
    }

    private void end() {
        process.destroyForcibly();
    }

    /** Sends a signal such as {@code STOP} or {@code CONT}. */
    void signal(String name) throws IOException {
        Process kill = new ProcessBuilder("kill", "-" + name, Long.toString(pid())).start();
        if (kill.onExit().join().exitValue() != 0) {
            throw new IOException("Cannot send SIG" + name + " to process " + pid());
        }
    }

    /** Sends SIGTERM and waits for the exit. The server may be launched again. */
    public void stop() {
        process.destroy();
        process.onExit().join();
        kill();
    }

    /** It may be launched again. */
    public void kill() {
        if (process != null) {
            end();
            process.onExit().join();
            Runtime.getRuntime().removeShutdownHook(reaper);
        }
    }

    /** Kills the process, since nothing of it is needed any more, and removes its directory. */
    @Override
    public void close() throws IOException {
        kill();
        Directories.remove(directory);
    }
}
