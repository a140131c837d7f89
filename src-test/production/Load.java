import io.paddock.client.AccessList;
import io.paddock.client.Client;
import io.paddock.client.ClientBuilder;
import io.paddock.client.ClientException;
import io.paddock.client.NewNode;
import io.paddock.client.SaslLogin;
import io.paddock.client.SessionState;
import io.paddock.client.Tls;
import io.paddock.client.recipes.Lock;
import io.paddock.common.Acl;
import io.paddock.common.tls.TlsProblem;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * One client for each server. The clients contend for one lock, write JSON and binary values, and record the outcomes
 * for load.py. Each instance is owned by its own thread.
 *
 * <p>A client that loses its server takes its session to any other. When its own server is back, the client closes
 * that session and opens a new one there, so that every server has traffic again.
 *
 * <p>Arguments: the connect string, the subtree, its ACL in the shell's form, and the file for the records.
 */
final class Load implements Runnable {
    private static final int HOLD_MS = 300;
    private static final int POLL_MS = 50;

    private final String ownServer;
    private final String allServers;
    private final String subtree;
    private final String acl;
    private final PrintStream records;

    /** Also read by the shutdown hook. */
    private volatile Session session;

    /** A client that first connects to its assigned server. */
    private final class Session {
        final Client client;

        /** Written by the client's callback thread. */
        volatile boolean hasMoved;

        Session() throws TlsProblem {
            client = builder().open();
        }

        void allowMoves() {
            client.addListener(this::onState);
            onState(client.state());
        }

        private void onState(SessionState state) {
            if (state == SessionState.CONNECTING && !hasMoved) {
                hasMoved = true;
                client.updateServers(allServers);
            }
        }
    }

    private Load(String ownServer, String[] args, PrintStream records) {
        this.ownServer = ownServer;
        this.allServers = args[0];
        this.subtree = args[1];
        this.acl = args[2];
        this.records = records;
    }

    public static void main(String[] args) throws IOException, TlsProblem {
        PrintStream records = new PrintStream(new FileOutputStream(args[3], true), true, StandardCharsets.UTF_8);
        Thread.setDefaultUncaughtExceptionHandler((thread, error) -> {
            error.printStackTrace();
            Runtime.getRuntime().halt(1);
        });
        List<Load> loads = new ArrayList<>();
        for (String server : args[0].split(",")) {
            Load load = new Load(server, args, records);
            load.session = load.new Session();
            load.record("started");
            loads.add(load);
        }
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            records.close();
            loads.forEach(load -> load.session.client.close());
        }));
        loads.forEach(load -> new Thread(load, load.ownServer).start());
    }

    private ClientBuilder builder() throws TlsProblem {
        AccessList entries = AccessList.empty();
        for (String entry : acl.split(",")) {
            String[] fields = entry.split(":");
            entries = entries.id(fields[0], fields[1], Acl.ALL);
        }
        ClientBuilder builder =
                Client.builder(ownServer).sessionTimeout(Duration.ofSeconds(30)).defaultAcl(entries.toList());
        if (Boolean.getBoolean("zookeeper.client.secure")) {
            builder.tls(Tls.ofProperties(System.getProperties()));
        }
        if (System.getProperty("java.security.auth.login.config") != null) {
            builder.sasl(SaslLogin.jaas("Client"));
        }
        return builder;
    }

    @Override
    public void run() {
        try {
            use(session);
            Session returning = null;
            for (long round = 0; !records.checkError(); round++) {
                boolean succeeded = work(round);
                if (session.client.isEnded()) {
                    record("lost", session.client.state());
                    use(new Session());
                } else if (succeeded
                        && returning != null
                        && returning.client.state().isConnected()) {
                    session.client.close();
                    use(returning);
                    returning = null;
                } else if (session.hasMoved && (returning == null || returning.client.isEnded())) {
                    returning = new Session();
                }
                Thread.sleep(HOLD_MS);
            }
        } catch (InterruptedException | TlsProblem e) {
            throw new IllegalStateException(e);
        }
    }

    private void use(Session next) throws InterruptedException {
        session = next;
        try {
            next.client.blocking().awaitConnected(Duration.ofSeconds(5));
        } catch (ClientException e) {
            record("failed", e);
        }
        next.allowMoves();
    }

    private boolean work(long round) throws InterruptedException {
        String directory = subtree + "/values/" + ownServer.substring(0, ownServer.indexOf('.'));
        // Both values change only far from their start.
        String json = "{\"routes\":[" + "{\"weight\":1},".repeat(40) + "{}],\"round\":" + round + "}";
        byte[] binary = new byte[512];
        new Random(0).nextBytes(binary);
        ByteBuffer.wrap(binary).putLong(400, round);
        try {
            hold(subtree + "/locks/ledger");
            write(directory + "/json", json.getBytes(StandardCharsets.UTF_8), round);
            write(directory + "/binary", binary, round);
            return true;
        } catch (ClientException e) {
            record("failed", e);
            return false;
        }
    }

    private void hold(String path) throws InterruptedException {
        try (Lock.Held held = new Lock(session.client, path).acquire()) {
            long fromNs = System.nanoTime();
            long untilNs = fromNs;
            for (int ms = 0; ms < HOLD_MS; ms += POLL_MS) {
                Thread.sleep(POLL_MS);
                long nowNs = System.nanoTime();
                untilNs = held.isHeld() ? nowNs : untilNs;
            }
            record("held", fromNs, untilNs, path, held.token());
        }
    }

    private void write(String path, byte[] value, long round) throws InterruptedException {
        session.client
                .blocking()
                .createOrSet(NewNode.persistent(path).data(value).withParents());
        record("wrote", path, round);
    }

    private void record(String kind, Object... details) {
        StringBuilder line = new StringBuilder(System.nanoTime() + "\t" + ownServer + "\t" + kind);
        for (Object detail : details) {
            line.append('\t').append(detail.toString().replaceAll("\\s", " "));
        }
        records.println(line);
    }
}
