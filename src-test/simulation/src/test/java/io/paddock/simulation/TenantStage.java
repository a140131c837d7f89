package io.paddock.simulation;

import io.paddock.common.AuthId;
import io.paddock.common.CreateMode;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.Auth;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.SetWatches;
import io.paddock.server.access.AccessRules;
import io.paddock.server.access.AuthOptions;
import io.paddock.server.policy.PolicyParser;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Three servers with an access policy, two tenants, and a super user. Tenant a is known by its address, and tenant b by its password. */
final class TenantStage {
    static final String LENT = "/shared/lent";
    static final Auth PASSWORD = new Auth(0, "digest", "b:1".getBytes(StandardCharsets.UTF_8));
    private static final List<String> ZNODES =
            List.of("/apps", "/apps/a", "/apps/a/x", "/apps/ab", "/apps/ab/x", "/shared", LENT, LENT + "/x", "/other");
    static final List<Path> PATHS = Stream.concat(
                    Stream.of(
                            "/missing",
                            "/",
                            "",
                            "apps/a",
                            "/apps/",
                            "//apps/ab",
                            "/apps/a/../ab",
                            "/apps/ab/missing",
                            "/zookeeper/quota"),
                    ZNODES.stream())
            .map(Path::of)
            .toList();

    final Stage stage = ClientStage.stage(3, 0, Variant.USUAL);
    final Tenant a;
    final Tenant b;
    final Tenant operator;
    private final SimWorld world = stage.simulation().world();
    private final List<Tenant> all;
    private final Luck luck;

    TenantStage(long seed) {
        luck = new Luck(seed);
        a = new Tenant(world, luck.fork(), new AuthId("ip", "10.0.0.1"));
        b = new Tenant(world, luck.fork(), new AuthId("ip", "10.0.1.1"));
        operator = new Tenant(world, luck.fork(), ClientSession.SUPER.get(0));
        all = List.of(a, b, operator);
        a.expect(Set.of("/apps/a", LENT), Set.of("/apps/a", LENT));
        b.expect(Set.of("/apps/ab"), Set.of("/apps/ab"));
        operator.expect(Set.of(""), Set.of("/"));
        world.workload().useClientPorts(ClientBudgets.AMPLE);
        world.workload().committed().observe((session, txn) -> all.forEach(tenant -> tenant.onCommitted(session, txn)));
        reload(true, "", 1, 2, 3);
        stage.boot(1, 2, 3);
        stage.leaderOf(1, 2, 3);
        a.connect(stage.peer(1));
        b.connect(stage.peer(2));
        b.send(PASSWORD);
        operator.connect(stage.peer(3));
        populate();
        settle();
    }

    void reload(boolean lent, String more, long... sids) {
        String text = "mode enforce\ngrant /apps/a ip:10.0.0.0/24 cdrwa\ngrant /apps/ab digest:"
                + Caller.digest("b:1").id() + " cdrwa\n" + (lent ? "grant " + LENT + " ip:10.0.0.1 cdrwa\n" : "") + more
                + "\nend";
        install(text, sids);
    }

    void install(String text, long... sids) {
        for (long sid : sids) {
            world.workload().usePolicy(sid, PolicyParser.parse(text, new AccessRules(AuthOptions.DEFAULT)));
        }
    }

    void revoke() {
        settle();
        reload(false, "", 1, 2, 3);
        a.expect(Set.of("/apps/a"), Set.of("/apps/a"));
    }

    /** Creates the missing znodes, and changes the others. Each gets a child with a marked name. */
    void populate() {
        for (String znode : ZNODES) {
            Path path = Path.of(znode);
            operator.send(TenantRequests.create(OpCode.CREATE, path, CreateMode.PERSISTENT));
            operator.send(TenantRequests.set(path));
            operator.send(TenantRequests.create(
                    OpCode.CREATE, path.child(Tenant.mark(znode)), CreateMode.PERSISTENT_SEQUENTIAL));
        }
    }

    void settle() {
        stage.await("all responses", () -> all.stream().allMatch(Tenant::isIdle));
        stage.pass(50);
        world.workload().committed().catchUp();
    }

    /** Restores every kind of watch on every path, and asks for the events since that zxid. */
    static SetWatches allWatches(long zxid) {
        return new SetWatches(OpCode.SET_WATCHES2, zxid, PATHS, PATHS, PATHS, PATHS, PATHS, zxid);
    }

    /** The servers reload one by one amid requests and faults. Once the requests in flight have ended, the new policy must hold exactly. */
    void runRound() {
        boolean lent = luck.chance(0.5);
        a.expect(Set.of("/apps/a"), Set.of("/apps/a", LENT));
        for (long sid = 1; sid <= 3; sid++) {
            sendRandomly();
            reload(lent, "", sid);
        }
        do {
            all.stream().filter(tenant -> !tenant.isConnected()).forEach(this::reconnect);
            settle();
        } while (!all.stream().allMatch(Tenant::isConnected));
        Set<String> homes = lent ? Set.of("/apps/a", LENT) : Set.of("/apps/a");
        a.expect(homes, homes);
        populate();
        sendRandomly();
        sendRandomly();
        settle();
    }

    private void sendRandomly() {
        for (int i = 0; i < 60; i++) {
            Tenant tenant = all.get(luck.below(all.size()));
            if (!tenant.isConnected() || luck.chance(0.02)) {
                reconnect(tenant);
            }
            Path path = tenant.equals(operator)
                    ? Path.of(ZNODES.get(luck.below(ZNODES.size())))
                    : PATHS.get(luck.below(PATHS.size()));
            List<ClientRequest> requests = TenantRequests.at(path);
            int kind = luck.below(requests.size());
            tenant.send(requests.get(kind), "kind " + kind, path);
            stage.pass(luck.chance(0.2) ? luck.between(1, 10) : 0);
        }
        if (luck.chance(0.15)) {
            SimPeer leader = stage.leaderOf();
            leader.kill("to change the leader");
            stage.pass(luck.between(10, 1_000));
            leader.boot();
            stage.leaderOf(1, 2, 3);
        }
    }

    private void reconnect(Tenant tenant) {
        tenant.connect(stage.peer(luck.between(1, 3)));
        tenant.send(allWatches(tenant.seenZxid()));
        if (tenant.equals(b)) {
            tenant.send(PASSWORD);
        }
    }
}
