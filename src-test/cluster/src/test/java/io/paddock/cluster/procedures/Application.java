package io.paddock.cluster.procedures;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.ErrorCode;
import io.paddock.testsupport.Eventually;
import io.paddock.testsupport.Op;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.Requests;
import io.paddock.testsupport.TreeDump;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The clients of the servers. The same calls create the same znodes below {@code /app} on both products, also if a write has to be repeated. So the
 * products' results can be compared.
 */
final class Application {

    private static final String ROOT = "/app";
    private static final String BUSY_ZNODE = "/n";
    private static final int LARGE_ZNODE_BYTES = 128 << 10;
    private static final int UPDATES_IN_FLIGHT = 500;

    private Application() {}

    @FunctionalInterface
    private interface Work {
        void run(RawClient client) throws IOException;
    }

    /** Creates a znode through the first host, and returns when all hosts show it. */
    static void write(String name, List<Host> hosts) {
        String path = ROOT + "/" + name;
        inSession(hosts.get(0), client -> {
            create(client, ROOT, new byte[0]);
            create(client, path, name.getBytes(UTF_8));
        });
        for (Host host : hosts.subList(1, hosts.size())) {
            inSession(host, client -> {
                client.ok(Op.SYNC, Requests.path(path));
                client.ok(Op.EXISTS, Requests.read(path, false));
            });
        }
    }

    /** Adds znodes until the large ones hold this much data. */
    static void growTree(Host host, int megabytes) {
        inSession(host, client -> {
            for (int i = 0; i < (megabytes << 20) / LARGE_ZNODE_BYTES; i++) {
                create(client, ROOT + "/large-" + i, new byte[LARGE_ZNODE_BYTES]);
            }
        });
    }

    /** Logs about this many small transactions, which change nothing that is compared. */
    static void update(Host host, int count) {
        byte[] request = Requests.frame(1, Op.SET_DATA, Requests.setData(BUSY_ZNODE, new byte[0], -1));
        inSession(host, client -> {
            create(client, BUSY_ZNODE, new byte[0]);
            for (int left = count; left > 0; left -= UPDATES_IN_FLIGHT) {
                int batch = Math.min(left, UPDATES_IN_FLIGHT);
                client.sendAll(Collections.nCopies(batch, request));
                for (int i = 0; i < batch; i++) {
                    assertThat(client.receiveReply()).matches(reply -> reply.err() == 0);
                }
            }
        });
    }

    /** Returns a line for each znode, with its path, a hash of its data, and its ACL. */
    static Set<String> read(Host host) {
        Set<String> lines = new TreeSet<>();
        inSession(host, client -> {
            client.ok(Op.SYNC, Requests.path(ROOT));
            lines.clear();
            TreeDump.of(client, ROOT)
                    .forEach((path, znode) -> lines.add("%s %08x %s"
                            .formatted(path, String.valueOf(znode.data()).hashCode(), znode.acl())));
        });
        return lines;
    }

    private static void create(RawClient client, String path, byte[] data) throws IOException {
        assertThat(client.call(Op.CREATE, Requests.create(path, data, 0)).err())
                .as("the error of creating %s", path)
                .isIn(0, ErrorCode.NODE_EXISTS.code());
    }

    /** Repeats the work after a failure, because an election may interrupt it. */
    private static void inSession(Host host, Work work) {
        Eventually.eventually(Operator.LIMIT, () -> {
            try (RawClient client = RawClient.session(host.server().port())) {
                assertThat(client.session()).as("a session on %s", host).isNotNull();
                work.run(client);
                client.send(Op.CLOSE_SESSION, Requests.EMPTY);
                client.receive();
            }
        });
    }
}
