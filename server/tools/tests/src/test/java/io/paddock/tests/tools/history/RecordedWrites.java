package io.paddock.tests.tools.history;

import static io.paddock.testsupport.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.AclEntry;
import io.paddock.testsupport.NodeStat;
import io.paddock.testsupport.Op;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.Reply;
import io.paddock.testsupport.Requests;
import io.paddock.testsupport.Requests.Part;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * Makes random writes below {@code /app}, and records those that a server has acknowledged. It knows nothing about logs: the server decides which
 * writes succeed, and its responses have the zxids.
 */
final class RecordedWrites {

    /** A committed change. The user is null if the server made it, and the value is null if the change has none. */
    record Change(long zxid, long session, String user, String op, String path, String value, String cause) {}

    private static final int EPHEMERAL = 1;
    private static final int CONTAINER = 4;
    private static final int TTL = 5;
    private static final int NO_NODE = -101;
    private static final int SHORT_TIMEOUT_MS = 3_000;

    private record Writer(RawClient client, String user) {}

    private record Write(int type, Requests.Body body, String op, String path, String value, boolean ephemeral) {}

    final List<Change> changes = new ArrayList<>();

    private final Random random;
    private final Map<String, Long> owners = new HashMap<>();
    private int serial;

    RecordedWrites(long seed) {
        this.random = new Random(seed);
    }

    /** Opens a session at each port, writes through all of them, and closes them. */
    void round(List<Integer> ports, int writes) throws IOException {
        List<Writer> writers = new ArrayList<>();
        for (int port : ports) {
            writers.add(connect(port, RawClient.TIMEOUT_MS));
        }
        if (changes.isEmpty()) {
            send(writers.get(0), List.of(create("/app", 0)));
        }
        for (int i = 0; i < writes; i++) {
            List<Write> batch = new ArrayList<>();
            for (int parts = random.nextInt(4) == 0 ? 2 + random.nextInt(2) : 1; parts > 0; parts--) {
                batch.add(randomWrite());
            }
            send(writers.get(random.nextInt(writers.size())), random.nextInt(12) == 0 ? List.of(setAcl()) : batch);
        }
        for (Writer writer : writers) {
            try (RawClient client = writer.client) {
                endSession(writer, client.call(Op.CLOSE_SESSION, Requests.EMPTY).zxid(), "session_closed");
            }
        }
    }

    /** Lets the server delete an ephemeral, a TTL znode and a container. Each has its own parent, whose stat then has the zxid. */
    void expire(int port) throws IOException {
        String base = "/app/auto" + ++serial;
        Writer writer = connect(port, RawClient.TIMEOUT_MS);
        send(writer, List.of(create(base + "e", 0), create(base + "t", 0), create(base + "c", 0)));
        Requests.Body ttl = Requests.createTtl(base + "t/x", new byte[0], AclEntry.OPEN, TTL, 1);
        send(writer, List.of(new Write(Op.CREATE_TTL, ttl, "create", base + "t/x", "", false)));
        Requests.Body container = Requests.create(base + "c/x", new byte[0], CONTAINER);
        send(writer, List.of(new Write(Op.CREATE_CONTAINER, container, "create", base + "c/x", "", false)));
        send(writer, List.of(create(base + "c/x/y", 0), delete(base + "c/x/y")));
        Writer vanishing = connect(port, SHORT_TIMEOUT_MS);
        send(vanishing, List.of(create(base + "e/x", EPHEMERAL)));
        vanishing.client.close();
        try (RawClient client = writer.client) {
            endSession(vanishing, awaitDeletion(client, base + "e"), "session_expired");
            changes.add(new Change(awaitDeletion(client, base + "t"), 0, null, "delete", base + "t/x", null, "ttl"));
            changes.add(
                    new Change(awaitDeletion(client, base + "c"), 0, null, "delete", base + "c/x", null, "container"));
            client.call(Op.CLOSE_SESSION, Requests.EMPTY);
        }
    }

    private static long awaitDeletion(RawClient client, String parent) throws IOException {
        eventually(Duration.ofMinutes(1), () -> {
            assertThat(client.call(Op.EXISTS, Requests.read(parent + "/x", false))
                            .err())
                    .isEqualTo(NO_NODE);
        });
        return NodeStat.read(
                        client.call(Op.EXISTS, Requests.read(parent, false)).in())
                .pzxid();
    }

    private Writer connect(int port, int timeoutMs) throws IOException {
        RawClient client = RawClient.session(port, timeoutMs);
        String user = "user" + ++serial;
        client.send(Requests.frame(-4, Op.AUTH, Requests.auth("digest", (user + ":secret").getBytes(UTF_8))));
        assertThat(client.receiveReply().err()).isZero();
        return new Writer(client, user);
    }

    private void send(Writer writer, List<Write> writes) throws IOException {
        boolean multi = writes.size() > 1;
        List<Part> parts =
                writes.stream().map(write -> new Part(write.type, write.body)).toList();
        Reply reply = writer.client.call(
                multi ? Op.MULTI : writes.get(0).type, multi ? Requests.multi(parts) : writes.get(0).body);
        if (reply.err() != 0 || (multi && reply.in().int32() == -1)) { // Every part of a failed multi is an error.
            return;
        }
        long session = writer.client.session().id();
        for (Write write : writes) {
            changes.add(new Change(
                    reply.zxid(),
                    session,
                    writer.user,
                    write.op,
                    write.path,
                    write.value,
                    multi ? "multi" : "request"));
            if (write.ephemeral) {
                owners.put(write.path, session);
            } else if (write.type == Op.DELETE) {
                owners.remove(write.path);
            }
        }
    }

    private void endSession(Writer writer, long zxid, String cause) {
        long session = writer.client.session().id();
        owners.forEach((path, owner) -> {
            if (owner == session) {
                changes.add(new Change(zxid, session, writer.user, "delete", path, null, cause));
            }
        });
        owners.values().removeIf(owner -> owner == session);
    }

    private Write randomWrite() {
        String path = randomPath();
        String value = "value " + ++serial;
        return switch (random.nextInt(6)) {
            case 0, 1 -> create(path, 0);
            case 2 -> create(path, EPHEMERAL);
            case 3 -> delete(path);
            default ->
                new Write(
                        Op.SET_DATA, Requests.setData(path, value.getBytes(UTF_8), -1), "setData", path, value, false);
        };
    }

    private String randomPath() {
        return "/app/" + random.nextInt(4) + (random.nextBoolean() ? "" : "/" + random.nextInt(4));
    }

    private Write create(String path, int flags) {
        String value = "value " + ++serial;
        return new Write(
                Op.CREATE,
                Requests.create(path, value.getBytes(UTF_8), flags),
                "create",
                path,
                value,
                flags == EPHEMERAL);
    }

    private static Write delete(String path) {
        return new Write(Op.DELETE, Requests.delete(path, -1), "delete", path, null, false);
    }

    private Write setAcl() {
        String path = randomPath();
        List<AclEntry> acl = List.of(AclEntry.OPEN.get(0), AclEntry.digest(AclEntry.ALL, "owner", "pw" + ++serial));
        return new Write(Op.SET_ACL, Requests.setAcl(path, acl, -1), "setAcl", path, null, false);
    }
}
