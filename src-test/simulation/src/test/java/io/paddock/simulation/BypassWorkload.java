package io.paddock.simulation;

import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import io.paddock.common.CreateMode;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.Create;
import io.paddock.common.protocol.Delete;
import io.paddock.common.protocol.Multi;
import io.paddock.common.protocol.SetAcl;
import io.paddock.common.protocol.SetData;
import java.util.ArrayList;
import java.util.List;

/**
 * Invents requests that look for a way around the space limit. Each round takes some space, passes it on to another znode, and gives the first znode
 * up. The kinds and sizes are random, and nothing deletes most of the results, so any step that the leader does not count adds up.
 *
 * <p>The znodes are below {@link #ROOT}, which no other client uses. They are no part of the linearizability check.
 */
final class BypassWorkload {

    private static final String ROOT = "/x";
    private static final String QUOTA = "/zookeeper/quota" + ROOT;
    private static final int SMALL_BYTES = 1_900;
    private static final int TARGETS = 200;
    private static final long TTL_MS = 3_600_000;
    private static final List<CreateMode> MODES =
            List.of(CreateMode.PERSISTENT, CreateMode.EPHEMERAL, CreateMode.CONTAINER, CreateMode.PERSISTENT_WITH_TTL);

    private final Luck luck;
    private int rounds;

    BypassWorkload(Luck luck) {
        this.luck = luck;
    }

    /** Requests that fill a tree with that limit, mostly with the persistent znodes that later rounds change. */
    List<ClientRequest> fill(long limitBytes) {
        List<ClientRequest> requests = new ArrayList<>(List.of(persistent(ROOT, 0), persistent(QUOTA, 0)));
        requests.add(persistent(QUOTA + "/zookeeper_limits", 0));
        requests.add(persistent(QUOTA + "/zookeeper_stats", 0));
        long targets = Math.min(TARGETS, limitBytes / 400);
        for (int i = 0; i < targets; i++) {
            requests.add(persistent(ROOT + "/t" + i, 0));
        }
        for (long bytes = 0; bytes < limitBytes; bytes += 10_000) {
            requests.add(persistent(ROOT + "/ballast" + bytes, 10_000));
        }
        return requests;
    }

    List<ClientRequest> nextRound() {
        rounds++;
        String target = ROOT + "/t" + luck.below(luck.chance(0.5) ? 10 : TARGETS);
        String claim = (luck.chance(0.3) ? target : ROOT) + "/claim";
        int bytes = luck.below(SMALL_BYTES);
        List<Acl> acl = luck.chance(0.6) ? Acl.OPEN : acl(rounds - luck.below(3));
        List<ClientRequest> requests = new ArrayList<>();
        requests.add(create(claim, luck.chance(0.7) ? CreateMode.EPHEMERAL : anyMode(), bytes, acl));
        List<ClientRequest> exchange = new ArrayList<>();
        for (int i = luck.chance(0.7) ? 1 : 2; i > 0; i--) {
            exchange.add(gain(target, luck.below(bytes + 1), acl));
        }
        exchange.add(luck.below(exchange.size() + 1), release(claim, target));
        boolean atomic = luck.chance(0.8) && exchange.stream().noneMatch(SetAcl.class::isInstance);
        requests.addAll(atomic ? List.of(new Multi(exchange)) : exchange);
        requests.add(delete(claim));
        return requests;
    }

    private ClientRequest gain(String target, int bytes, List<Acl> aclOfClaim) {
        return switch (luck.below(12)) {
            case 0, 1, 2 -> setData(target, bytes);
            case 3, 4 -> new SetAcl(Path.of(target), aclOfClaim, -1);
            case 5 -> new SetAcl(Path.of(target), acl(-rounds), -1);
            case 6 -> persistent(QUOTA + "/t" + luck.below(3) + (luck.chance(0.5) ? "" : "/zookeeper_limits"), 0);
            case 7 -> create(ROOT + "/own" + luck.below(2), anyMode(), bytes, aclOfClaim);
            case 8 -> setData(ROOT + "/own" + luck.below(2), bytes * 2);
            default -> {
                CreateMode mode = luck.chance(0.5) ? CreateMode.PERSISTENT : CreateMode.PERSISTENT_WITH_TTL;
                yield create(ROOT + "/done" + rounds, mode, bytes, luck.chance(0.5) ? Acl.OPEN : aclOfClaim);
            }
        };
    }

    private ClientRequest release(String claim, String target) {
        return switch (luck.below(12)) {
            case 0, 1 -> setData(claim, 0);
            case 2 -> setData(QUOTA + "/zookeeper_stats", 0);
            case 3 -> delete(ROOT + "/own" + luck.below(2));
            case 4 -> new SetAcl(Path.of(target), Acl.OPEN, -1);
            case 5 -> delete(ROOT + "/done" + luck.below(rounds));
            default -> delete(claim);
        };
    }

    private CreateMode anyMode() {
        return MODES.get(luck.below(MODES.size()));
    }

    /** Equal numbers give equal ACLs, which allow everything. */
    private static List<Acl> acl(int number) {
        String id = number + ":" + "x".repeat(Math.floorMod(number * 37, 600) + 1);
        return List.of(Acl.OPEN.get(0), new Acl(Acl.READ, new AuthId("digest", id)));
    }

    private static Create persistent(String path, int bytes) {
        return create(path, CreateMode.PERSISTENT, bytes, Acl.OPEN);
    }

    private static Create create(String path, CreateMode mode, int bytes, List<Acl> acl) {
        OpCode op = mode.isTtl()
                ? OpCode.CREATE_TTL
                : mode == CreateMode.CONTAINER ? OpCode.CREATE_CONTAINER : OpCode.CREATE;
        return new Create(op, Path.of(path), new byte[bytes], acl, mode.flags(), mode.isTtl() ? TTL_MS : 0);
    }

    private static SetData setData(String path, int bytes) {
        return new SetData(Path.of(path), new byte[bytes], -1);
    }

    private static Delete delete(String path) {
        return new Delete(Path.of(path), -1);
    }
}
