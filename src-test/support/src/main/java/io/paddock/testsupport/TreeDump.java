package io.paddock.testsupport;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.ErrorCode;
import io.paddock.common.wire.WireInput;
import java.io.EOFException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;

/** Reads and compares all that a client can see of a tree. A dump maps each path to its znode. No client may write meanwhile. */
public final class TreeDump {

    /** The requests for these znodes must fit into the socket's buffers, because the responses are read afterwards. */
    private static final int ZNODES_IN_FLIGHT = 100;

    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(90);

    /** The data has one character for each byte. It is null for a znode without data. */
    public record Znode(String data, NodeStat stat, List<AclEntry> acl) {

        public byte[] bytes() {
            return data == null ? null : data.getBytes(ISO_8859_1);
        }
    }

    private TreeDump() {}

    /** Reads the whole tree after a sync. Starts again if the connection fails, as it does during an election. */
    public static Map<String, Znode> of(ServerProcess server) throws IOException {
        long deadline = System.nanoTime() + CONNECT_LIMIT.toNanos();
        while (true) {
            try (RawClient client = RawClient.open(server.address())) {
                if (client.connect(Requests.connectNew(RawClient.TIMEOUT_MS)) == null) {
                    throw new EOFException(server.connectString() + " grants no session");
                }
                client.send(Op.SYNC, Requests.path("/"));
                receive(client, "/");
                Map<String, Znode> dump = of(client, "/");
                client.send(Op.CLOSE_SESSION, Requests.EMPTY);
                client.receive();
                return dump;
            } catch (IOException e) {
                if (!server.isAlive() || System.nanoTime() - deadline > 0) {
                    throw e;
                }
                System.out.println("Reading the tree of " + server.connectString() + " again after " + e);
                LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
            }
        }
    }

    /** Reads a subtree, in which the client must be allowed to read every znode. The dump is empty if the root does not exist. */
    public static Map<String, Znode> of(RawClient client, String root) throws IOException {
        Map<String, Znode> dump = new TreeMap<>();
        if (client.call(Op.EXISTS, Requests.read(root, false)).err() == ErrorCode.NO_NODE.code()) {
            return dump;
        }
        List<String> paths = new ArrayList<>(List.of(root));
        int requested = 0;
        for (int i = 0; i < paths.size(); i++) {
            while (requested < Math.min(paths.size(), i + ZNODES_IN_FLIGHT)) {
                String next = paths.get(requested++);
                client.send(Op.GET_DATA, Requests.read(next, false));
                client.send(Op.GET_ACL, Requests.path(next));
                client.send(Op.GET_CHILDREN, Requests.read(next, false));
            }
            String path = paths.get(i);
            WireInput node = receive(client, path);
            byte[] data = node.buffer();
            List<AclEntry> acl = receive(client, path).vector(AclEntry::read);
            dump.put(path, new Znode(data == null ? null : new String(data, ISO_8859_1), NodeStat.read(node), acl));
            for (String child : receive(client, path).vector(WireInput::string)) {
                paths.add(path.equals("/") ? "/" + child : path + "/" + child);
            }
        }
        return dump;
    }

    private static WireInput receive(RawClient client, String path) throws IOException {
        Reply reply = client.receiveReply();
        if (reply == null || reply.err() == ErrorCode.CONNECTION_LOSS.code()) {
            throw new EOFException("the connection was lost during a read of " + path);
        }
        assertThat(reply.err()).as("the error of a read of %s", path).isZero();
        return reply.in();
    }

    /** Returns a line for each znode that differs. The line starts with the path and a colon. */
    public static List<String> difference(Map<String, Znode> one, Map<String, Znode> other) {
        Set<String> paths = new TreeSet<>(one.keySet());
        paths.addAll(other.keySet());
        return paths.stream()
                .filter(path -> !Objects.equals(one.get(path), other.get(path)))
                .map(path -> path + ": " + one.get(path) + " and " + other.get(path))
                .toList();
    }
}
