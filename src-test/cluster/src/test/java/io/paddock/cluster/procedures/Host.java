package io.paddock.cluster.procedures;

import io.paddock.testsupport.FreePorts;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A machine with a directory, ports, an installed product and a configuration. A change takes effect at the next start. Owned by the test's thread. */
final class Host {

    /** A host has the same ports in all procedures, because prepared data may record addresses. */
    private static final Map<Integer, List<Integer>> PORTS = new HashMap<>();

    final int number;
    final Path directory;
    final Map<String, String> settings = new LinkedHashMap<>();

    /** The {@code server.N} lines; none for a standalone server. */
    Map<String, String> members = Map.of();

    Installation product;
    long id;
    boolean observer;
    int heapMegabytes = 256;

    private final List<Integer> ports;
    private ServerProcess process;
    private boolean started;

    Host(int number, Path directory, Installation product) {
        this.number = number;
        this.directory = directory;
        this.product = product;
        this.id = number;
        this.ports = PORTS.computeIfAbsent(number, _ -> FreePorts.some(3));
    }

    Path dataDir() {
        return directory.resolve("data");
    }

    DataDirectory files() {
        return new DataDirectory(dataDir().resolve("version-2"));
    }

    /** The value of this host's {@code server.N} line. */
    String address() {
        return "127.0.0.1:" + ports.get(1) + ":" + ports.get(2) + (observer ? ":observer" : "");
    }

    /** Writes {@code myid}, and returns a stopped server with the present configuration. */
    ServerProcess configure() throws IOException {
        ServerSetup setup = ServerSetup.of(product, directory)
                .jvm("-Xmx" + heapMegabytes + "m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-ea:io.paddock...")
                .config("tickTime", "500")
                .config("initLimit", "40")
                .config("syncLimit", "20")
                .config("maxSessionTimeout", "30000")
                .config("preAllocSize", "1024")
                .myid(id);
        settings.forEach(setup::config);
        members.forEach(setup::config);
        ServerProcess server = setup.prepared();
        server.usePort(ports.get(0));
        return server;
    }

    /** The server of the latest {@link #start}. */
    ServerProcess server() {
        return process;
    }

    void start() throws IOException {
        if (started) {
            throw new IllegalStateException(this + " was not stopped");
        }
        process = configure();
        process.begin();
        started = true;
    }

    /** Waits until the server has exited after a signal. */
    void awaitStop() throws IOException {
        process.awaitExit();
        started = false;
    }

    /** Whether the server should run. A server that has exited by itself still counts as started, so that its procedure fails. */
    boolean isStarted() {
        return started;
    }

    boolean isRunning() {
        return process != null && process.isAlive();
    }

    @Override
    public String toString() {
        return "host " + number + " (" + product.name() + ")";
    }
}
