package io.paddock.cluster.mixed;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Acl;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.Stat;
import io.paddock.common.protocol.CheckNotExists;
import io.paddock.common.protocol.CheckStat;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.Create;
import io.paddock.common.protocol.Multi;
import io.paddock.common.protocol.MultiResult;
import io.paddock.common.protocol.RemoveRecursive;
import io.paddock.common.protocol.ServerReply;
import io.paddock.common.protocol.TryRemove;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.Reply;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;

/**
 * Pipelines random writes of Keeper's extensions, alone and in multis, and keeps a model of the paths. The checks and limits are exact, so a write
 * that is lost, repeated or reordered makes a later one fail.
 */
final class KeeperWorkload {

    private record Sent(ClientRequest request, boolean fails) {}

    private final long seed;
    private final Random random;
    private final ArrayDeque<Sent> unanswered = new ArrayDeque<>();
    private TreeSet<String> paths = new TreeSet<>();

    KeeperWorkload(long seed) {
        this.seed = seed;
        this.random = new Random(seed);
    }

    List<String> paths() {
        return List.copyOf(paths);
    }

    void send(RawClient client, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            Sent next = random.nextBoolean() ? new Sent(operation(), false) : multi();
            unanswered.add(next);
            client.send(next.request.op().code(), next.request::write);
        }
    }

    void expectResponses(RawClient client) throws IOException {
        for (Sent sent = unanswered.poll(); sent != null; sent = unanswered.poll()) {
            String what = sent + " with -Dseed=" + seed;
            Reply reply = client.receiveReply();
            assertThat(reply).as(what).isNotNull().extracting(Reply::err).isEqualTo(0);
            ServerReply body = ServerReply.read(sent.request.op(), reply.in());
            if (sent.request instanceof Multi multi) {
                List<MultiResult> results = ((ServerReply.MultiReply) body).results();
                assertThat(results).as(what).hasSameSizeAs(multi.ops());
                for (int i = 0; i < results.size(); i++) {
                    assertThat(results.get(i).op())
                            .as(what)
                            .isEqualTo(
                                    sent.fails
                                            ? OpCode.ERROR
                                            : multi.ops().get(i).op());
                }
                assertThat(results.get(results.size() - 1).err())
                        .as(what)
                        .isEqualTo(sent.fails ? ErrorCode.NODE_EXISTS.code() : 0);
            } else if (sent.request instanceof Create create) {
                assertThat(body).as(what).isEqualTo(new ServerReply.CreateReply(create.path()));
            }
        }
    }

    private Sent multi() {
        TreeSet<String> before = new TreeSet<>(paths);
        List<ClientRequest> ops = new ArrayList<>();
        for (int count = 1 + random.nextInt(6); count > 0; count--) {
            ops.add(operation());
        }
        boolean fails = random.nextInt(4) == 0;
        if (fails) {
            ops.add(new CheckNotExists(Path.ROOT, -1));
            paths = before;
        }
        return new Sent(new Multi(ops), fails);
    }

    private ClientRequest operation() {
        List<String> parents = new ArrayList<>(paths);
        parents.add("");
        String name = parents.get(random.nextInt(parents.size())) + "/" + random.nextInt(3);
        Path path = Path.of(name);
        Set<String> descendants = paths.subSet(name + "/", name + "0");
        int choice = random.nextInt(8);
        if (choice == 0) {
            int size = descendants.size() + 1;
            descendants.clear();
            paths.remove(name);
            return new RemoveRecursive(path, size);
        } else if (choice == 1) {
            if (descendants.isEmpty()) {
                paths.remove(name);
            }
            return new TryRemove(path, -1);
        } else if (choice <= 3) {
            int children = (int) descendants.stream()
                    .filter(below -> below.lastIndexOf('/') == name.length())
                    .count();
            Stat stat = new Stat(-1, -1, -1, -1, 0, -1, 0, 0, 1, children, -1);
            return paths.contains(name) ? new CheckStat(path, 0, stat) : new CheckNotExists(path, -1);
        }
        paths.add(name);
        return new Create(OpCode.CREATE_IF_NOT_EXISTS, path, new byte[1], Acl.OPEN, 0, 0);
    }
}
