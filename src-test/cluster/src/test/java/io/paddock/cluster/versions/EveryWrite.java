package io.paddock.cluster.versions;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.protocol.MultiResult;
import io.paddock.common.protocol.ServerReply;
import io.paddock.testsupport.AclEntry;
import io.paddock.testsupport.NodeStat;
import io.paddock.testsupport.Op;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.Reply;
import io.paddock.testsupport.Requests;
import io.paddock.testsupport.Requests.Part;
import io.paddock.testsupport.TestEnsemble;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Sends every kind of write through each running server, and checks the responses and what the other servers show. Owned by the test. */
final class EveryWrite {

    private static final byte[] DATA = "data".getBytes(StandardCharsets.UTF_8);
    private static final int EPHEMERAL = 1;
    private static final int SEQUENTIAL = 2;
    private static final int CONTAINER = 4;
    private static final int TTL = 5;
    private static final long DAY_MS = 86_400_000;

    private static final List<AclEntry> ACL =
            List.of(AclEntry.OPEN.get(0), AclEntry.digest(AclEntry.ALL, "ann", "secret"));

    private final TestEnsemble ensemble;
    private final List<String> created = new ArrayList<>();
    private int runs;

    EveryWrite(TestEnsemble ensemble) {
        this.ensemble = ensemble;
    }

    /** The znodes that must exist from now on. */
    List<String> created() {
        return created;
    }

    void sendThroughEachServer() throws IOException {
        for (long sid : ensemble.running()) {
            String top = "/every" + runs++;
            try (RawClient client = RawClient.session(ensemble.server(sid).port())) {
                singleWrites(client, top);
                multis(client, top);
                quota(client, top);
                if (ensemble.server(sid).installation().isPaddock()) {
                    create2HasItsStat(client, top);
                }
                moveAndClose(client.session(), sid % 3 + 1, top);
            }
            for (long reader : ensemble.running()) {
                expectEffects(reader, top);
            }
        }
    }

    private void singleWrites(RawClient client, String top) throws IOException {
        create(client, Op.CREATE, top, 0);
        create(client, Op.CREATE2, top + "/stat", 0);
        create(client, Op.CREATE, top + "/sequential-", SEQUENTIAL);
        create(client, Op.CREATE_CONTAINER, top + "/container", CONTAINER);
        create(client, Op.CREATE, top + "/container/child", 0);
        client.ok(Op.CREATE_TTL, Requests.createTtl(top + "/ttl", DATA, AclEntry.OPEN, TTL, DAY_MS));
        client.ok(Op.CREATE, Requests.create(top + "/ephemeral", DATA, EPHEMERAL));
        client.ok(Op.CREATE, Requests.create(top + "/deleted", null, 0));
        client.ok(Op.DELETE, Requests.delete(top + "/deleted", 0));
        client.ok(Op.SET_DATA, Requests.setData(top, new byte[20_000], 0));
        client.ok(Op.AUTH, Requests.auth("digest", "ann:secret".getBytes(StandardCharsets.UTF_8)));
        // The leader expands "auth" from the identities that the client's server forwards.
        List<AclEntry> acl = List.of(ACL.get(0), new AclEntry(AclEntry.ALL, "auth", ""));
        client.ok(Op.SET_ACL, Requests.setAcl(top + "/stat", acl, 0));
        assertThat(client.call(Op.CREATE, Requests.create(top, DATA, 0)).err()).isEqualTo(ErrorCode.NODE_EXISTS.code());
        created.add(top + "/ttl");
    }

    private void multis(RawClient client, String top) throws IOException {
        List<MultiResult> results = multi(
                client,
                new Part(Op.CHECK, Requests.pathAndNumber(top, 1)),
                new Part(Op.CREATE, Requests.create(top + "/m", DATA, 0)),
                new Part(Op.CREATE2, Requests.create(top + "/m/stat", DATA, 0)),
                new Part(Op.CREATE2, Requests.create(top + "/m/ephemeral", DATA, EPHEMERAL)),
                new Part(Op.CREATE_CONTAINER, Requests.create(top + "/m/container", DATA, CONTAINER)),
                new Part(Op.CREATE_TTL, Requests.createTtl(top + "/m/container/ttl", DATA, ACL, TTL, DAY_MS)),
                new Part(Op.CREATE, Requests.create(top + "/m/deleted", DATA, 0)),
                new Part(Op.SET_DATA, Requests.setData(top + "/m", new byte[0], 0)),
                new Part(Op.DELETE, Requests.delete(top + "/m/deleted", 0)));
        assertThat(results).hasSize(9).allMatch(result -> result.op() != OpCode.ERROR);
        created.addAll(List.of(top + "/m/stat", top + "/m/container/ttl"));

        assertThat(multi(
                        client,
                        new Part(Op.CREATE2, Requests.create(top + "/refused", DATA, 0)),
                        new Part(Op.CHECK, Requests.pathAndNumber(top, 7)),
                        new Part(Op.DELETE, Requests.delete(top + "/stat", -1))))
                .extracting(MultiResult::err)
                .containsExactly(0, ErrorCode.BAD_VERSION.code(), ErrorCode.RUNTIME_INCONSISTENCY.code());
        assertThat(multi(client)).isEmpty();
    }

    /** Every version parses the usage again when it applies a write below the quota. */
    private void quota(RawClient client, String top) throws IOException {
        String quota = "/zookeeper/quota" + top;
        byte[] limits = "count=1000,bytes=-1".getBytes(StandardCharsets.UTF_8);
        byte[] usage = "count=0,bytes=0".getBytes(StandardCharsets.UTF_8);
        client.ok(Op.CREATE, Requests.create(quota, DATA, 0));
        client.ok(Op.CREATE, Requests.create(quota + "/zookeeper_limits", limits, 0));
        client.ok(Op.CREATE, Requests.create(quota + "/zookeeper_stats", usage, 0));
        create(client, Op.CREATE, top + "/counted", 0);
    }

    private void create2HasItsStat(RawClient client, String top) throws IOException {
        List<MultiResult> results = multi(
                client,
                new Part(Op.CREATE, Requests.create(top + "/without", DATA, 0)),
                new Part(Op.CREATE2, Requests.create(top + "/with", DATA, 0)));
        assertThat(results).extracting(MultiResult::op).containsExactly(OpCode.CREATE, OpCode.CREATE2);
        NodeStat stored = NodeStat.read(
                client.ok(Op.EXISTS, Requests.read(top + "/with", false)).in());
        assertThat(((ServerReply.Create2Reply) results.get(1).body()).stat().czxid())
                .isEqualTo(stored.czxid());
    }

    /** A Paddock leader writes a session marker for the move. */
    private void moveAndClose(RawClient.Session session, long sid, String top) throws IOException {
        try (RawClient moved = RawClient.resume(ensemble.server(sid).port(), session, 0)) {
            assertThat(moved.session().id()).isEqualTo(session.id());
            create(moved, Op.CREATE, top + "/moved", 0);
            moved.ok(Op.CLOSE_SESSION, Requests.EMPTY);
        }
    }

    private void expectEffects(long sid, String top) throws IOException {
        try (RawClient client = RawClient.session(ensemble.server(sid).port())) {
            client.ok(Op.SYNC, Requests.path("/"));
            for (String gone : List.of("/ephemeral", "/deleted", "/refused", "/m/ephemeral", "/m/deleted")) {
                assertThat(client.call(Op.EXISTS, Requests.read(top + gone, false))
                                .err())
                        .as("%s at server %d", top + gone, sid)
                        .isEqualTo(ErrorCode.NO_NODE.code());
            }
            for (String restricted : List.of("/stat", "/m/container/ttl")) {
                Reply reply = client.ok(Op.GET_ACL, Requests.path(top + restricted));
                assertThat(reply.in().vector(AclEntry::read)).isEqualTo(ACL);
            }
            client.ok(Op.CLOSE_SESSION, Requests.EMPTY);
        }
    }

    private void create(RawClient client, int type, String path, int flags) throws IOException {
        created.add(client.ok(type, Requests.create(path, DATA, flags)).in().string());
    }

    static List<MultiResult> multi(RawClient client, Part... parts) throws IOException {
        Reply reply = client.ok(Op.MULTI, Requests.multi(List.of(parts)));
        return ServerReply.MultiReply.read(reply.in()).results();
    }
}
