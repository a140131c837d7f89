package io.paddock.simulation;

import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import io.paddock.common.CreateMode;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.AddWatch;
import io.paddock.common.protocol.AddWatchMode;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.Delete;
import io.paddock.common.protocol.GetAcl;
import io.paddock.common.protocol.GetEphemerals;
import io.paddock.common.protocol.GetWriteResult;
import io.paddock.common.protocol.Multi;
import io.paddock.common.protocol.Ping;
import io.paddock.common.protocol.RemoveRecursive;
import io.paddock.common.protocol.SetAcl;
import io.paddock.common.protocol.SetWatches;
import io.paddock.server.policy.Action;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Checks A7: after a clean report, the same requests get the same answers when the policy is enforced. Two ensembles with equal histories run each
 * episode. The first audits it. The second enforces the policy if the report is clean, and otherwise audits too, which keeps the trees equal.
 */
final class AuditTwins {
    private static final Path APPS = Path.of("/apps");
    private static final Path HOME = APPS.child("a");
    private static final List<Path> PATHS =
            List.of(Path.ROOT, APPS, APPS, APPS, HOME, HOME.child("x"), APPS.child("ab"), Path.of("/other"));
    /** The two ensembles do not apply a write in the same millisecond. Their clocks start at 0x18bcfe56800. */
    private static final Pattern WALL_TIME = Pattern.compile("0000018b[c-f][0-9a-f]{7}");

    private final TenantStage audited;
    private final TenantStage twin;
    private final Luck luck;
    private final long seed;
    private int episodes;
    private int cleanEpisodes;
    private long zxidAfterRequest;

    AuditTwins(long seed) {
        this.seed = seed;
        luck = new Luck(seed);
        audited = new TenantStage(seed);
        twin = new TenantStage(seed);
        both().forEach(run -> run.a.expect(Set.of(), Set.of("/")));
    }

    int cleanEpisodes() {
        return cleanEpisodes;
    }

    void runEpisode() {
        both().forEach(run -> connect(run, "mode audit\nend"));
        long before = audited.operator.seenZxid();
        rebuildTree();
        ClientRequest earlier = TenantRequests.create(OpCode.CREATE, any(PATHS).child("e"), CreateMode.EPHEMERAL);
        int xid = audited.a.send(earlier);
        twin.a.send(earlier);
        both().forEach(TenantStage::settle);

        // The last grant changes the fingerprint, which clears the report.
        String grants = "grant /apps/a ip:10.0.0.1 " + any(List.of("cdrwa", "cdrw", "cdrw", "r", "cd", "wa"))
                + (luck.chance(0.3) ? "\ngrant /apps ip:10.0.0.1 r" : "") + "\ngrant /" + episodes++
                + " ip:10.9.9.9 r\nend";
        ClientRequest request = randomRequest(xid, before);
        List<ClientRequest> changes = List.of(TenantRequests.set(any(PATHS)), new RemoveRecursive(any(PATHS), 100));
        List<String> expected = run(audited, "mode audit\n" + grants, request, changes);
        boolean isClean = audited.stage.simulation().world().workload().policyReports().stream()
                .flatMap(report -> report.refused().rows().stream())
                .allMatch(row -> row.actions().equals(List.of(Action.RESTORE_WATCH)));
        cleanEpisodes += isClean ? 1 : 0;
        List<String> actual = run(twin, (isClean ? "mode enforce\n" : "mode audit\n") + grants, request, changes);
        if (!actual.equals(expected)) {
            throw new Broken(
                    "A7",
                    "with -Dseed=" + seed + ", " + request + " gets " + expected + " in an audit, and then " + actual
                            + " under\n" + grants);
        }
    }

    /** An ancestor may be missing, empty, or have an ACL that denies something. */
    private void rebuildTree() {
        List<ClientRequest> writes =
                new ArrayList<>(List.of(new RemoveRecursive(APPS, 100), new RemoveRecursive(Path.of("/other"), 100)));
        PATHS.stream()
                .distinct()
                .filter(path -> luck.chance(0.75))
                .forEach(path -> writes.add(TenantRequests.create(OpCode.CREATE, path, CreateMode.PERSISTENT)));
        for (Path path : List.of(Path.ROOT, APPS, HOME)) {
            Acl everyone = new Acl(luck.chance(0.7) ? Acl.ALL : luck.below(Acl.ALL), AuthId.ANYONE);
            writes.add(new SetAcl(path, List.of(everyone, new Acl(Acl.ALL, new AuthId("digest", "owner:hash"))), -1));
        }
        both().forEach(run -> {
            writes.forEach(run.operator::send);
            run.settle();
        });
    }

    private ClientRequest randomRequest(int earlierXid, long earlierZxid) {
        List<Path> one = List.of(any(PATHS));
        List<Path> none = List.of();
        return switch (luck.below(16)) {
            case 0 ->
                any(List.of(new GetEphemerals(Path.ROOT), new GetWriteResult(earlierXid, OpCode.CREATE, earlierZxid)));
            case 1 -> new SetWatches(OpCode.SET_WATCHES2, earlierZxid, none, none, none, one, none, earlierZxid);
            case 2 -> new SetWatches(OpCode.SET_WATCHES2, earlierZxid, none, none, none, none, one, earlierZxid);
            case 3 -> new GetAcl(any(List.of(APPS, HOME)));
            case 4, 5, 6 -> randomWrite();
            case 7, 8, 9 -> new Multi(List.of(randomWrite(), randomWrite()));
            default -> any(TenantRequests.at(one.get(0)));
        };
    }

    private ClientRequest randomWrite() {
        Path path = any(PATHS);
        return luck.chance(0.1)
                ? new Delete(path, 7)
                : any(TenantRequests.at(path).stream()
                        .filter(op -> op.op().batch() == OpCode.Batch.MULTI
                                && !op.op().name().startsWith("CHECK"))
                        .toList());
    }

    /** Returns the response and the events. */
    private List<String> run(TenantStage run, String policy, ClientRequest request, List<ClientRequest> changes) {
        connect(run, policy);
        run.a.events.clear();
        run.a.send(request);
        run.settle();
        String response = WALL_TIME.matcher(run.a.lastResponse).replaceAll("(time)");
        if (run.a.seenZxid() < zxidAfterRequest) {
            // The twin's write has failed on its own server, which takes no zxid.
            run.operator.send(new Delete(Path.of("/missing"), -1));
        }
        zxidAfterRequest = run.a.seenZxid();
        changes.forEach(run.operator::send);
        run.a.send(new Ping());
        run.settle();
        return Stream.concat(
                        Stream.of(response),
                        run.a.events.stream().filter(event -> !mayBeWithheld(event, request, policy)))
                .toList();
    }

    /** The one exception: a recursive watch above the grants gets no events of znodes that the client may not read. */
    private static boolean mayBeWithheld(String event, ClientRequest request, String policy) {
        List<Path> recursive = request instanceof SetWatches set ? set.recursive() : List.of();
        if (request instanceof AddWatch add && add.mode() == AddWatchMode.PERSISTENT_RECURSIVE) {
            recursive = List.of(add.path());
        }
        Path path = Path.of(event.substring(event.indexOf('/')));
        boolean isReadable = policy.lines()
                .map(line -> line.split(" ", -1))
                .anyMatch(line -> line[0].equals("grant")
                        && line[3].contains("r")
                        && Path.of(line[1]).isPrefixOf(path));
        return recursive.stream().anyMatch(watched -> watched.isPrefixOf(APPS))
                && !isReadable
                && !path.isPrefixOf(HOME);
    }

    /** A new connection has no watches. */
    private static void connect(TenantStage run, String policy) {
        run.install(policy, 1, 2, 3);
        run.a.connect(run.stage.peer(1));
        run.settle();
    }

    private List<TenantStage> both() {
        return List.of(audited, twin);
    }

    private <T> T any(List<T> choices) {
        return choices.get(luck.below(choices.size()));
    }
}
