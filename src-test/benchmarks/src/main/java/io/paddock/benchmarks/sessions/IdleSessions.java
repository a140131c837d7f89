package io.paddock.benchmarks.sessions;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.paddock.testsupport.Installation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;

/**
 * Idle sessions of each library and timeout, which run until this JVM exits. Each session owns an ephemeral znode, so an expiry shows even if the
 * client has not reconnected yet. Owned by the ensemble's thread; Curator's threads add to {@link #reportedLost}.
 */
final class IdleSessions {
    enum Library {
        JAVA,
        CURATOR,
        KAZOO,
        C
    }

    static final List<Integer> TIMEOUTS_MS = List.of(4_000, 6_000, 8_000, 10_000, 12_000, 14_000, 16_000, 18_000);
    static final int TIMEOUT_MS_MAX = TIMEOUTS_MS.get(TIMEOUTS_MS.size() - 1);

    /** Sessions per library and timeout. */
    static final int GROUP_SIZE = Integer.getInteger("sessions", 10);

    private final Set<String> reportedLost = ConcurrentHashMap.newKeySet();
    private final String servers;
    private final Process python;

    IdleSessions(String servers) throws Exception {
        this.servers = servers;
        Path script = Installation.repository().resolve("src-test/benchmarks/src/main/python/idle_sessions.py");
        // Another python3 on the PATH would not see Debian's packages.
        python = new ProcessBuilder("/usr/bin/python3", script.toString(), servers)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        for (int index = 0; index < GROUP_SIZE; index++) {
            for (int timeoutMs : TIMEOUTS_MS) {
                for (Library library : Library.values()) {
                    open(library, timeoutMs, name(library, timeoutMs, index));
                }
            }
            Thread.sleep(
                    TIMEOUT_MS_MAX / 3 / GROUP_SIZE); // Spreads the pings, so that a fault hits sessions of all ages.
        }
    }

    private void open(Library library, int timeoutMs, String name) throws Exception {
        String path = "/" + name;
        switch (library) {
            case JAVA ->
                new ZooKeeper(servers, timeoutMs, event -> {})
                        .create(path, null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            case CURATOR -> {
                CuratorFramework curator =
                        CuratorFrameworkFactory.newClient(servers, timeoutMs, timeoutMs, new RetryOneTime(100));
                curator.getConnectionStateListenable().addListener((client, state) -> {
                    if (state == ConnectionState.LOST) {
                        reportedLost.add(name);
                    }
                });
                curator.start();
                curator.create().withMode(CreateMode.EPHEMERAL).forPath(path);
            }
            case KAZOO, C -> {
                python.outputWriter(UTF_8)
                        .append(library + " " + timeoutMs + " " + path + "\n")
                        .flush();
                if (!path.equals(python.inputReader(UTF_8).readLine())) {
                    throw new IOException("Cannot open the session " + name);
                }
            }
        }
    }

    /** Returns the number of lost sessions for each timeout. */
    int[] lost(Library library, List<String> childrenOfRoot) {
        return TIMEOUTS_MS.stream()
                .mapToInt(timeoutMs -> (int) IntStream.range(0, GROUP_SIZE)
                        .mapToObj(index -> name(library, timeoutMs, index))
                        .filter(name -> reportedLost.contains(name) || !childrenOfRoot.contains(name))
                        .count())
                .toArray();
    }

    private static String name(Library library, int timeoutMs, int index) {
        return library + "-" + timeoutMs + "-" + index;
    }
}
