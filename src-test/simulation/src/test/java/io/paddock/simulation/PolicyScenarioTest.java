package io.paddock.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import io.paddock.common.CreateMode;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.AddWatch;
import io.paddock.common.protocol.AddWatchMode;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.CloseSession;
import io.paddock.common.protocol.Delete;
import io.paddock.common.protocol.GetAcl;
import io.paddock.common.protocol.GetData;
import io.paddock.common.protocol.GetWriteResult;
import io.paddock.common.protocol.Multi;
import io.paddock.common.protocol.Ping;
import io.paddock.common.protocol.RemoveRecursive;
import io.paddock.common.protocol.SetAcl;
import io.paddock.common.protocol.SetWatches;
import io.paddock.common.protocol.Sync;
import io.paddock.common.protocol.TryRemove;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clients under an access policy. {@link Tenant} checks every frame and transaction, so a scenario only has to ask. */
@Tag("long")
class PolicyScenarioTest {
    private static final Path LENT = Path.of(TenantStage.LENT);
    private static final Path OF_B = Path.of("/apps/ab/x");

    private final TenantStage tenants = new TenantStage(0);
    private final Stage stage = tenants.stage;
    private final Tenant a = tenants.a;
    private final Tenant b = tenants.b;

    /** {@code -Dseed} is the first seed, and {@code -Dseeds} their number. */
    @Test
    void tenantsStayConfinedThroughReloadsReconnectsAndLeaderChanges() {
        long first = Long.getLong("seed", 1);
        for (long seed = first; seed < first + Long.getLong("seeds", 6); seed++) {
            TenantStage run = new TenantStage(seed);
            assertThatCode(() -> IntStream.range(0, 5).forEach(round -> run.runRound()))
                    .as("-Dseed=%d", seed)
                    .doesNotThrowAnyException();
        }
    }

    @Test
    void afterACleanAuditEnforcementChangesNoAnswer() {
        long first = Long.getLong("seed", 1);
        for (long seed = first; seed < first + Long.getLong("seeds", 3); seed++) {
            AuditTwins twins = new AuditTwins(seed);
            IntStream.range(0, 100).forEach(episode -> twins.runEpisode());
            assertThat(twins.cleanEpisodes()).as("-Dseed=%d", seed).isBetween(20, 80);
        }
    }

    @Test
    void anIdleClientGetsItsEventOnceARevokedGrantIsRestored() {
        a.send(new GetData(LENT, true));
        tenants.revoke();
        tenants.operator.send(TenantRequests.set(LENT));
        tenants.settle();
        tenants.reload(true, "", 1);
        a.expect(Set.of(), Set.of(TenantStage.LENT));
        stage.pass(500);

        assertThat(a.events).containsExactly("NODE_DATA_CHANGED " + LENT);
    }

    @Test
    void noRequestReachesBeyondItsGrants() {
        for (Path path : TenantStage.PATHS) {
            tryEverything(path);
        }
        assertThat(a.events).contains("NODE_DATA_CHANGED /apps/a");
    }

    @Test
    void aDeferredReadNeedsAGrant() {
        sendInOneBurst(tenants, TenantRequests.set(LENT), new GetData(OF_B, false), TenantRequests.set(LENT));
        finish();
    }

    /** The tenant's server still shows the old ancestor when the leader gets the writes. */
    @Test
    void writesToAnAncestorChangeNothingEvenInARace() {
        Path ancestor = LENT.parent();
        for (ClientRequest change : List.of(
                new RemoveRecursive(ancestor, 100),
                TenantRequests.create(OpCode.CREATE, ancestor, CreateMode.PERSISTENT))) {
            stage.simulation().peers().values().forEach(peer -> peer.storage().hangUntil(stage.nowMs() + 200));
            tenants.operator.send(change);
            stage.pass(20);
            a.send(TenantRequests.create(OpCode.CREATE, ancestor, CreateMode.PERSISTENT));
            a.send(new Delete(ancestor, -1));
            a.send(new Multi(List.of(
                    TenantRequests.create(OpCode.CREATE_IF_NOT_EXISTS, ancestor, CreateMode.PERSISTENT),
                    new TryRemove(ancestor, -1))));
            tryEverything(ancestor);
        }
        assertThat(stage.has(stage.peer(1), "/shared")).isTrue();
    }

    @Test
    void aRevokedGrantHidesASubtreeFromExistingWatchesAndWriteResults() {
        a.send(new AddWatch(LENT, AddWatchMode.PERSISTENT));
        a.send(new AddWatch(Path.ROOT, AddWatchMode.PERSISTENT_RECURSIVE));
        long before = tenants.operator.seenZxid();
        int xid = a.send(
                TenantRequests.create(OpCode.CREATE, LENT.child(Tenant.mark(TenantStage.LENT)), CreateMode.EPHEMERAL));
        tenants.revoke();
        a.send(new GetWriteResult(xid, OpCode.CREATE, before));
        tenants.populate();
        tryEverything(Path.of("/missing"));
        tryEverything(LENT);
        assertThat(a.events).contains("NODE_DATA_CHANGED /apps/a/x");
    }

    @Test
    void onlyItsOwnerClosesAResumedSessionWithAnEphemeral() {
        Path lock = Path.of("/apps/a/lock");
        a.send(TenantRequests.create(OpCode.CREATE, lock, CreateMode.EPHEMERAL));
        tenants.settle();

        for (Tenant closer : List.of(b, a)) {
            assertThat(stage.has(stage.peer(1), lock.toString())).isTrue();
            closer.resumeSessionOf(a, stage.peer(1));
            closer.send(new Sync(Path.ROOT));
            closer.send(new CloseSession());
            stage.await("the connection is closed", () -> !closer.isConnected());
        }
        assertThat(stage.has(stage.peer(1), lock.toString())).isFalse();
    }

    @Test
    void restoredWatchesReplayOnlyGrantedEvents() {
        long before = tenants.operator.seenZxid();
        tenants.populate();
        tenants.settle();
        a.send(TenantStage.allWatches(before));
        finish();
        assertThat(a.events).anyMatch(event -> event.startsWith("NODE_CREATED /apps/a/x/"));
    }

    @Test
    void anEventThatWaitedForAnAclStillNeedsItsGrant() {
        tenants.operator.send(new SetAcl(LENT, List.of(new Acl(Acl.ALL, Caller.digest("b:1"))), -1));
        tenants.settle();
        a.send(dataWatches(0, LENT));
        tenants.revoke();
        a.send(TenantStage.PASSWORD);
        finish();
    }

    /** One znode changes before the authentication, and one after it. Writes surround the auth packet, so that it could be deferred. */
    @Test
    void watchesRestoredBeforeAuthenticationNeitherLeakNorGetLost() {
        for (int seed = 0;
                seed < 16;
                seed++) { // The order of the server's threads decides whether a write could overtake.
            authenticateBetweenWrites(new TenantStage(seed));
        }
    }

    private static void authenticateBetweenWrites(TenantStage tenants) {
        Tenant a = tenants.a;
        Tenant b = tenants.b;
        a.send(dataWatches(tenants.operator.seenZxid(), OF_B, OF_B.parent()));
        tenants.settle();
        b.send(TenantRequests.set(OF_B));
        tenants.settle();

        a.expect(Set.of(), Set.copyOf(Tenant.HOMES));
        sendInOneBurst(tenants, TenantRequests.set(LENT), TenantStage.PASSWORD, new RemoveRecursive(OF_B, 100));
        tenants.settle();
        b.send(TenantRequests.set(OF_B.parent()));
        tenants.settle();

        assertThat(a.events).containsExactly("NODE_DATA_CHANGED /apps/ab/x", "NODE_DATA_CHANGED /apps/ab");
    }

    @Test
    void anAuthenticationResumesRestoredWatchesAtOnce() {
        a.send(dataWatches(0, OF_B));
        tenants.settle();
        a.expect(Set.of(), Set.copyOf(Tenant.HOMES));
        a.send(TenantStage.PASSWORD);
        tenants.settle();

        assertThat(a.events).containsExactly("NODE_DATA_CHANGED " + OF_B);
    }

    @Test
    void aNewGrantResumesRestoredWatchesAtTheNextPing() {
        tenants.revoke();
        a.send(dataWatches(0, LENT));
        tenants.settle();
        tenants.reload(true, "", 1);
        a.expect(Set.of(), Set.of(TenantStage.LENT));
        a.send(new Ping());
        tenants.settle();

        assertThat(a.events).containsExactly("NODE_DATA_CHANGED " + LENT);
    }

    @Test
    void aReadGrantDoesNotRevealDigestHashes() {
        tenants.reload(false, "grant " + LENT + " world:anyone r", 1);
        tenants.operator.send(new SetAcl(
                LENT,
                List.of(Acl.OPEN.get(0), new Acl(Acl.ALL, new AuthId("digest", "root:" + Tenant.mark("/")))),
                -1));
        tenants.settle();
        a.send(new GetAcl(LENT));
        finish();
    }

    @Test
    void aNetworkRuleClosesConnectionsFromOtherNetworks() {
        tenants.reload(true, "network 10.0.0.0/24", 1, 2);
        stage.pass(500);
        assertThat(b.isConnected()).isFalse();
        b.connect(stage.peer(1));
        finish();
        assertThat(b.isConnected()).isFalse();
    }

    private void tryEverything(Path path) {
        List<ClientRequest> requests = TenantRequests.at(path);
        for (int kind = 0; kind < requests.size(); kind++) {
            a.send(requests.get(kind), "kind " + kind, path);
        }
        finish();
    }

    /** The server pauses until all requests have arrived, so the last write can overtake the request before it. */
    private static void sendInOneBurst(TenantStage tenants, ClientRequest... requests) {
        tenants.stage.peer(1).pause(50);
        List.of(requests).forEach(tenants.a::send);
    }

    private void finish() {
        tenants.settle();
        assertThat(a.isConnected()).as("the tenant has got all responses").isTrue();
    }

    private static SetWatches dataWatches(long zxid, Path... paths) {
        return new SetWatches(OpCode.SET_WATCHES, zxid, List.of(paths), List.of(), List.of(), List.of(), List.of());
    }
}
