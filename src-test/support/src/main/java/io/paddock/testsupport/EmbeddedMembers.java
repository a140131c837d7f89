package io.paddock.testsupport;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;

/**
 * The ports, data directories and settings of an ensemble that a test runs in its own process. For processes, use {@link TestEnsemble}. Owned by the
 * test.
 */
public final class EmbeddedMembers {

    private record Ports(int quorum, int election, int client, int admin) {}

    private final Path directory;
    private final Map<Long, Ports> ports = new TreeMap<>();
    private final Map<String, String> shared =
            new HashMap<>(Map.of("initLimit", "10", "syncLimit", "5", "admin.enableServer", "false"));

    public EmbeddedMembers(Path directory, long... voters) {
        this.directory = directory;
        for (long id : voters) {
            add(id, "participant");
        }
    }

    /** Adds a member on free loopback ports. Its server line names its client port. */
    public void add(long id, String role) {
        List<Integer> free = FreePorts.some(4);
        Ports own = new Ports(free.get(0), free.get(1), free.get(2), free.get(3));
        ports.put(id, own);
        set("server." + id, "127.0.0.1:" + own.quorum + ":" + own.election + ":" + role + ";" + address(id));
    }

    /** Sets a key for all members. */
    public EmbeddedMembers set(String key, String value) {
        shared.put(key, value);
        return this;
    }

    /** Creates the member's data directory with its {@code myid}, and returns the entries of its {@code zoo.cfg}. */
    public Properties prepare(long id) throws IOException {
        Path data = Files.createDirectories(directory.resolve("server" + id));
        Files.writeString(data.resolve("myid"), Long.toString(id));
        Properties entries = new Properties();
        shared.forEach(entries::setProperty);
        entries.setProperty("dataDir", data.toString());
        if (Boolean.parseBoolean(shared.get("admin.enableServer"))) {
            entries.setProperty("admin.serverPort", Integer.toString(adminPort(id)));
        }
        return entries;
    }

    /** Like {@link #prepare}, but writes the entries to a {@code zoo.cfg}, and returns that file. */
    public Path prepareFile(long id) throws IOException {
        Path file = Files.createDirectories(directory.resolve("conf" + id)).resolve("zoo.cfg");
        return Files.write(
                file, prepare(id).entrySet().stream().map(Object::toString).toList());
    }

    public int clientPort(long id) {
        return ports.get(id).client;
    }

    public int adminPort(long id) {
        return ports.get(id).admin;
    }

    public String address(long id) {
        return "127.0.0.1:" + clientPort(id);
    }
}
