import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/**
 * Writes through ZooKeeper's own client in one session, and exits with 1 if the session ends or an acknowledged write is lost.
 *
 * <p>Write N creates the child N of the client's path, and sets the path's data to N on the condition that its version is N - 1. So a lost write
 * fails the next one, and a server has all writes if it has the children 1 to N.
 *
 * <pre>
 * CheckingClient write PATH SERVERS             answers each line of input after one more write, and ends after the line "stop"
 * CheckingClient verify PATH COUNT SERVER...    checks that each server has the first COUNT writes, and prints the lowest number of writes
 * </pre>
 */
public final class CheckingClient {

    private static final int SESSION_MS = 30_000;
    private static final long INTERVAL_MS = 300;
    private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(3);

    private CheckingClient() {}

    public static void main(String[] args) {
        try {
            if (args[0].equals("write")) {
                write(args[1], args[2]);
            } else {
                verify(args[1], Integer.parseInt(args[2]), List.of(args).subList(3, args.length));
            }
            System.exit(0);
        } catch (Exception e) {
            e.printStackTrace();
            System.out.println("failed: " + e);
            System.exit(1);
        }
    }

    private static void write(String path, String servers) throws Exception {
        ZooKeeper client = new ZooKeeper(servers, SESSION_MS, event -> {});
        String ephemeral = path + "-session";
        create(client, path, CreateMode.PERSISTENT);
        create(client, ephemeral, CreateMode.EPHEMERAL);
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        long longestNanos = 0;
        for (int number = 1; ; number++) {
            boolean asked = input.ready();
            long start = System.nanoTime();
            writeOnce(client, path, number);
            longestNanos = Math.max(longestNanos, System.nanoTime() - start);
            if (asked) {
                Stat stat = retry(() -> client.exists(ephemeral, false));
                require(stat != null && stat.getEphemeralOwner() == client.getSessionId(), "the ephemeral znode is gone");
                boolean last = "stop".equals(input.readLine());
                if (last) {
                    client.close();
                }
                System.out.println("ok " + number + " " + TimeUnit.NANOSECONDS.toMillis(longestNanos));
                longestNanos = 0;
                if (last) {
                    return;
                }
            }
            Thread.sleep(INTERVAL_MS); // Sets the rate.
        }
    }

    private static void create(ZooKeeper client, String path, CreateMode mode) throws Exception {
        try {
            retry(() -> client.create(path, new byte[0], OPEN_ACL_UNSAFE, mode));
        } catch (KeeperException.NodeExistsException byLostAttempt) {
            // A path that another client has used fails the first write.
        }
    }

    private static void writeOnce(ZooKeeper client, String path, int number) throws Exception {
        byte[] data = Integer.toString(number).getBytes(UTF_8);
        List<Op> write = List.of(
                Op.setData(path, data, number - 1),
                Op.create(path + "/" + number, data, OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
        int[] attempts = {0};
        try {
            retry(() -> {
                attempts[0]++;
                return client.multi(write);
            });
        } catch (KeeperException.BadVersionException e) {
            int version = retry(() -> client.exists(path, false)).getVersion();
            require(attempts[0] > 1 && version == number, (number - 1) + " writes were acknowledged, but the version is " + version);
        }
    }

    private static void verify(String path, int count, List<String> servers) throws Exception {
        int lowest = Integer.MAX_VALUE;
        for (String server : servers) {
            ZooKeeper client = new ZooKeeper(server, SESSION_MS, event -> {});
            Set<String> children = new HashSet<>(retry(() -> {
                client.sync(path);
                return client.getChildren(path, false);
            }));
            for (int number = 1; number <= Math.max(count, children.size()); number++) {
                require(children.contains(Integer.toString(number)), server + " lacks write " + number + " of " + count);
            }
            String last = Integer.toString(count);
            byte[] data = retry(() -> client.getData(path + "/" + last, false, null));
            require(new String(data, UTF_8).equals(last), server + " has wrong data for write " + last);
            lowest = Math.min(lowest, children.size());
            client.close();
        }
        System.out.println("ok " + lowest);
    }

    /** Repeats a request after a lost connection, and while the tree is full (APIError). An expired session ends the client. */
    static <T> T retry(Callable<T> request) throws Exception {
        long start = System.nanoTime();
        while (true) {
            try {
                return request.call();
            } catch (KeeperException.ConnectionLossException | KeeperException.APIErrorException e) {
                require(System.nanoTime() - start < PATIENCE_NANOS, "a request has failed for 3 minutes with " + e.code());
                Thread.sleep(INTERVAL_MS);
            }
        }
    }

    private static void require(boolean condition, String failure) {
        if (!condition) {
            throw new IllegalStateException(failure);
        }
    }
}
