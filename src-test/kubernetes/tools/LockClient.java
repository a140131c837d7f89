import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/**
 * Three sessions compete for a lock while a quorum is lost and recovered. Each holder writes a znode that is named after its fencing token. The program
 * exits with 1 if two sessions hold the lock, or if a token does not rise.
 *
 * <p>The argument is the connect string. Each line of input is answered with "ok", the number of acknowledged writes, and the number of lost writes:
 *
 * <pre>
 * hold               takes another lock, and keeps it in a session that only a recovery ends in time
 * recovered          requires that this session has ended. Writes between the last "verify" and the recovery may be lost.
 * verify SERVER...   waits for more writes, and requires all other writes on each server
 * </pre>
 */
public final class LockClient {

    private static final int SESSION_MS = 30_000;
    private static final int LONG_SESSION_MS = 3_600_000;
    private static final long HOLD_MS = 100;
    private static final long PATIENCE_MINUTES = 4;
    private static final byte[] EMPTY = new byte[0];

    private final String servers;
    private final AtomicInteger holders = new AtomicInteger();

    // Guarded by this.
    private final List<Long> written = new ArrayList<>();
    private long lastToken;

    // Owned by the main thread.
    private final Set<Long> mayBeLost = new HashSet<>();
    private final Set<Long> lost = new HashSet<>();
    private int verified;
    private byte[] longPassword;
    private long longSessionId;
    private long longToken;

    private LockClient(String servers) {
        this.servers = servers;
    }

    public static void main(String[] args) throws Exception {
        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> {
            failure.printStackTrace();
            System.out.println("failed: " + failure);
            System.exit(1);
        });
        LockClient client = new LockClient(args[0]);
        for (int i = 0; i < 3; i++) {
            new Thread(client::compete).start();
        }
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            List<String> words = List.of(line.split(" "));
            switch (words.get(0)) {
                case "hold" -> client.hold();
                case "recovered" -> client.requireRecovery();
                case "verify" -> client.verify(words.subList(1, words.size()));
                default -> throw new IllegalArgumentException(line);
            }
            System.out.println("ok " + client.verified + " " + client.lost.size());
        }
        System.exit(0);
    }

    private void compete() {
        while (true) {
            try (ZooKeeper client = new ZooKeeper(servers, SESSION_MS, event -> {})) {
                while (true) {
                    try {
                        lockOnce(client);
                    } catch (KeeperException.ConnectionLossException | KeeperException.NodeExistsException e) {
                        // The next attempt finds out who has the lock.
                    }
                    Thread.sleep(HOLD_MS); // Sets the rate.
                }
            } catch (KeeperException.SessionExpiredException e) {
                // Continues in a new session.
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        }
    }

    private void lockOnce(ZooKeeper client) throws Exception {
        client.sync("/");
        Stat stat = client.exists("/lock", false);
        if (stat == null) {
            stat = new Stat();
            client.create("/lock", EMPTY, OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL, stat);
            long token = stat.getCzxid();
            require(holders.incrementAndGet() == 1, "two sessions hold the lock");
            synchronized (this) {
                require(token > lastToken, "the token " + token + " follows " + lastToken);
                lastToken = token;
            }
            Thread.sleep(HOLD_MS);
            holders.decrementAndGet();
            client.create("/" + token, EMPTY, OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            synchronized (this) {
                written.add(token);
                notifyAll();
            }
        }
        if (stat.getEphemeralOwner() == client.getSessionId()) {
            client.delete("/lock", -1);
        }
    }

    private void hold() throws Exception {
        ZooKeeper longSession = connect(servers, LONG_SESSION_MS);
        require(longSession.getSessionTimeout() == LONG_SESSION_MS, "maxSessionTimeout is too low");
        longSessionId = longSession.getSessionId();
        longPassword = longSession.getSessionPasswd();
        Stat stat = new Stat();
        longSession.create("/held", EMPTY, OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL, stat);
        longToken = stat.getCzxid();
    }

    private void requireRecovery() throws Exception {
        List<Long> tokens = awaitWrites();
        CompletableFuture<KeeperState> state = new CompletableFuture<>();
        new ZooKeeper(servers, SESSION_MS, event -> {
            if (event.getState() != KeeperState.Disconnected) {
                state.complete(event.getState());
            }
        }, longSessionId, longPassword);
        require(state.get(PATIENCE_MINUTES, TimeUnit.MINUTES) == KeeperState.Expired, "a lock holder's session has survived");
        // A recovery skips at least 4,096 epochs.
        long firstNewToken = longToken + (4_000L << 32);
        require(tokens.get(tokens.size() - 1) > firstNewToken, "the recovery has skipped no epochs");
        tokens.stream().skip(verified).filter(token -> token < firstNewToken).forEach(mayBeLost::add);
    }

    private void verify(List<String> addresses) throws Exception {
        List<Long> tokens = awaitWrites();
        for (String address : addresses) {
            try (ZooKeeper client = connect(address, SESSION_MS)) {
                Set<String> children = new HashSet<>(CheckingClient.retry(() -> {
                    client.sync("/");
                    return client.getChildren("/", false);
                }));
                for (long token : tokens) {
                    if (!children.contains(Long.toString(token))) {
                        require(mayBeLost.contains(token), address + " lacks the write with the token " + token);
                        lost.add(token);
                    }
                }
            }
        }
        verified = tokens.size();
    }

    private synchronized List<Long> awaitWrites() throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(PATIENCE_MINUTES);
        for (int wanted = written.size() + 10; written.size() < wanted; ) {
            require(end - System.nanoTime() > 0, "no session gets the lock");
            TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
        }
        return List.copyOf(written);
    }

    /** The client gives a session up if it cannot connect within the timeout, and a server may need longer to start. */
    private static ZooKeeper connect(String address, int sessionMs) throws Exception {
        for (int attempt = 1; ; attempt++) {
            ZooKeeper client = new ZooKeeper(address, sessionMs, event -> {});
            try {
                CheckingClient.retry(() -> client.exists("/", false));
                return client;
            } catch (KeeperException.SessionExpiredException e) {
                require(attempt < 5, address + " does not serve");
            }
        }
    }

    private static void require(boolean condition, String failure) {
        if (!condition) {
            throw new IllegalStateException(failure);
        }
    }
}
