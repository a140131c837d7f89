package io.paddock.benchmarks;

import io.paddock.benchmarks.load.Frames;
import io.paddock.benchmarks.load.Loader;
import io.paddock.benchmarks.load.Work;
import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Workloads on znodes with custom ACLs. The last entry of each ACL grants access to the benchmark's clients, which do
 * not authenticate.
 */
final class Acls {
    private static final Paths PATHS = TrafficServers.PATHS;
    private static final int CLIENTS = 50;
    private static final int ZNODES_EACH = 100;
    private static final int NAMED = 4;
    private static final int MANY_NAMED = 100;
    private static final int OUTSTANDING = 200;
    private static final byte[] DATA = new byte[TrafficServers.DATA_BYTES];

    private Acls() {}

    static List<Workload> scales() {
        return List.of(new Scale("acls", 450_000, Acls::distinct), new Scale("long-acl", 50_000, Acls::sameForAll));
    }

    static Work createsWithPasswords() {
        return createsAndDeletes(listOf(NAMED, Acls::user));
    }

    /** For servers that speak TLS. */
    static Work createsWithCertificates() {
        return createsAndDeletes(
                listOf(NAMED, i -> new AuthId("x509", "CN=broker-" + i + ".example.org,OU=Streams,O=Example,C=NL")));
    }

    /** Each of fifty clients creates some ephemerals, deletes them, and begins anew. */
    private static Work createsAndDeletes(List<Acl> acl) {
        List<Work> ofClient = new ArrayList<>();
        for (int client = 0; client < CLIENTS; client++) {
            String prefix = PATHS.folder(client) + "/guarded-";
            ofClient.add(Requests.inTurn(IntStream.range(0, 2 * ZNODES_EACH)
                    .mapToObj(i -> i < ZNODES_EACH
                            ? Frames.createEphemeral(prefix + i, DATA, acl)
                            : Frames.delete(prefix + (i - ZNODES_EACH)))
                    .toList()));
        }
        return client -> ofClient.get(client).next(client);
    }

    /** Each names other users. A follower misses a write of each, and is sent the leader's tree. */
    private static void distinct(Trial trial) throws IOException {
        try (BenchedEnsemble ensemble = trial.startEnsemble()) {
            BenchedServer leader = ensemble.leader();
            BenchedServer follower = ensemble.follower();
            trial.time(
                    "create", leader, () -> create(leader, trial.size(), i -> listOf(NAMED, n -> user(NAMED * i + n))));
            trial.noteHeap(leader);
            follower.kill();
            send(leader, trial.size(), i -> Frames.setData("/" + i, DATA));
            trial.time("until a follower serves", leader, follower::start);
        }
    }

    private static void sameForAll(Trial trial) throws IOException {
        List<Acl> acl = listOf(MANY_NAMED, Acls::user);
        try (BenchedServer server = trial.startServer()) {
            trial.time("create", server, () -> create(server, trial.size(), i -> acl));
            trial.noteHeap(server);
        }
    }

    private static void create(BenchedServer server, int znodes, IntFunction<List<Acl>> acl) throws IOException {
        send(server, znodes, i -> Frames.create("/" + i, DATA, acl.apply(i)));
    }

    private static void send(BenchedServer server, int requests, IntFunction<byte[]> frame) throws IOException {
        try (Loader loader = Loader.connect(server.port(), 1)) {
            loader.finish(Work.counted(requests, frame), OUTSTANDING);
        }
    }

    private static AuthId user(int number) {
        return new AuthId("digest", "user-" + number + ":0123456789abcdefghijklmnopq=");
    }

    private static List<Acl> listOf(int named, IntFunction<AuthId> identity) {
        List<Acl> list = new ArrayList<>();
        for (int i = 0; i < named; i++) {
            list.add(new Acl(Acl.ALL, identity.apply(i)));
        }
        list.add(new Acl(Acl.READ | Acl.WRITE, AuthId.ANYONE));
        return list;
    }
}
