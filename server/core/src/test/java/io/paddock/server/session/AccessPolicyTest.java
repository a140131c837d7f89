package io.paddock.server.session;

import static io.paddock.server.session.Client.delete;
import static io.paddock.server.session.Client.getData;
import static io.paddock.server.session.Client.setData;
import static io.paddock.server.session.Client.watchData;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.AddWatch;
import io.paddock.common.protocol.AddWatchMode;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.CloseSession;
import io.paddock.common.protocol.Create;
import io.paddock.common.protocol.Exists;
import io.paddock.common.protocol.GetAcl;
import io.paddock.common.protocol.GetChildrenPage;
import io.paddock.common.protocol.GetData;
import io.paddock.common.protocol.Multi;
import io.paddock.common.protocol.Ping;
import io.paddock.common.protocol.RaiseVersions;
import io.paddock.common.protocol.Reconfig;
import io.paddock.common.protocol.ServerReply;
import io.paddock.common.protocol.SetAcl;
import io.paddock.common.protocol.SetWatches;
import io.paddock.common.protocol.Sync;
import io.paddock.common.protocol.TryRemove;
import io.paddock.server.access.AccessRules;
import io.paddock.server.access.AuthOptions;
import io.paddock.server.access.AuthPackets;
import io.paddock.server.policy.Action;
import io.paddock.server.policy.Policy;
import io.paddock.server.policy.PolicyGuard;
import io.paddock.server.policy.PolicyParser;
import io.paddock.server.session.password.SecretsParser;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The exact responses under a policy. The simulation checks that no request escapes it. */
class AccessPolicyTest {
    private static final String OWN = "grant /apps/own ip:127.0.0.1 cdrwa";
    private static final String ADMIN = "digest:super:D/InIHSb7yEEbrWz8b9l71RjZJU=";
    private static final String ONLY_ADMIN = "\ngrant / " + ADMIN + " cdrwa";
    private static final String ALL = "grant / world:anyone cdrwa";

    private final List<String> refused = new ArrayList<>();
    private Policy policy = parse("enforce", ALL);
    private final PolicyGuard guard = new PolicyGuard(
            () -> policy,
            new AuthPackets(AuthOptions.DEFAULT),
            1 << 20,
            (who, action, path, first) -> refused.add(action.text() + " " + path));
    private final ShardBench server =
            new ShardBench(new ShardSettings().keeperExtensions().policy(guard));
    private final Client client = server.connected();

    AccessPolicyTest() {
        List.of("/apps", "/apps/own", "/other").forEach(path -> client.ok(Client.create(path)));
        policy = parse("enforce", OWN);
    }

    private static Policy parse(String mode, String lines) {
        return PolicyParser.parse("mode " + mode + "\n" + lines + "\nend", new AccessRules(AuthOptions.DEFAULT));
    }

    @Test
    void routineRequestsOutsideAnApplicationsPrefixAreNotRefused() {
        client.ok(new Exists(Path.ROOT, false));
        client.ok(new Exists(Path.of("/apps"), true));
        client.ok(watchData("/zookeeper/config"));
        client.ok(getData("/keeper/feature_flags"));
        client.ok(new GetData(GetChildrenPage.PROBE, false));
        client.ok(new AddWatch(Path.ROOT, AddWatchMode.PERSISTENT_RECURSIVE));
        client.ok(new Sync(Path.ROOT));
        assertThat(client.error(getData("/keeper/availability_zone"))).isEqualTo(ErrorCode.NO_NODE);
        assertThat(client.error(Client.create("/apps"))).isEqualTo(ErrorCode.NODE_EXISTS);
        client.ok(delete("/apps/own"));
        assertThat(client.error(delete("/apps"))).isEqualTo(ErrorCode.NOT_EMPTY);
        client.ok(new TryRemove(Path.of("/apps"), -1));
        client.ok(ensure("/apps"));
        assertThat(errors(new TryRemove(Path.of("/apps"), -1), ensure("/apps"), ensure("/apps/own")))
                .containsOnly(ErrorCode.OK);

        assertThat(client.taken()).containsExactly("NODE_DELETED /apps/own", "NODE_CREATED /apps/own");
        assertThat(refused).isEmpty();
    }

    @Test
    void aRecursiveDeleteOfAReadableAncestorEnds() {
        policy = parse("enforce", OWN + "\ngrant / world:anyone r");
        assertThat(client.error(delete("/apps"))).isEqualTo(ErrorCode.NOT_EMPTY);
        client.ok(delete("/apps/own"));

        assertThat(client.error(delete("/apps"))).isEqualTo(ErrorCode.NO_AUTH);
    }

    @Test
    void eachOperationNeedsItsOwnPermission() {
        Map<String, ClientRequest> requests = Map.of(
                "c",
                Client.create("/other/c"),
                "d",
                delete("/other/d"),
                "r",
                getData("/other"),
                "w",
                setData("/other", ""),
                "a",
                new SetAcl(Path.of("/other"), Acl.OPEN, -1));
        requests.forEach((letter, request) -> {
            policy = parse("enforce", "grant /other world:anyone " + "cdrwa".replace(letter, ""));
            assertThat(client.error(request)).as(letter).isEqualTo(ErrorCode.NO_AUTH);
            policy = parse("enforce", "grant /other world:anyone " + letter);
            assertThat(client.error(request)).as(letter).isNotEqualTo(ErrorCode.NO_AUTH);
        });
    }

    @Test
    void reconfigAndRaiseVersionsNeedAllThatTheyChange() {
        policy = parse("enforce", "grant /other world:anyone drwa");

        assertThat(client.error(new Reconfig(null, "1", null, -1))).isEqualTo(ErrorCode.NO_AUTH);
        assertThat(client.error(new RaiseVersions(Path.of("/other"), 5, 0))).isEqualTo(ErrorCode.NO_AUTH);
    }

    @Test
    void aClientThatHangsUpDoesNotCloseAForeignSession() {
        client.ok(Client.create("/apps/own/lock", 1));
        policy = parse("enforce", "");
        Client other = server.client().resume(client);
        other.send(new CloseSession());
        server.shard.onEndOfInput(other.connection);
        other.disconnect();
        server.settle();

        policy = parse("enforce", OWN);
        assertThat(server.connected().error(getData("/apps/own/lock"))).isEqualTo(ErrorCode.OK);
    }

    @Test
    void aGrantDoesNotOverrideAnAcl() {
        client.ok(Client.create("/apps/own/a", Acl.READ_ONLY));

        assertThat(client.error(setData("/apps/own/a", ""))).isEqualTo(ErrorCode.NO_AUTH);
    }

    @Test
    void aRefusedMultiHasAResultForEachOperationAndNoTransaction() {
        long zxid = server.lastZxid;

        assertThat(errors(Client.create("/apps/own/a"), delete("/other"), delete("/apps/own")))
                .containsExactly(ErrorCode.OK, ErrorCode.NO_AUTH, ErrorCode.RUNTIME_INCONSISTENCY);
        assertThat(errors(Client.create("/apps"), Client.create("/apps/own/a")))
                .containsExactly(ErrorCode.NODE_EXISTS, ErrorCode.RUNTIME_INCONSISTENCY);
        assertThat(server.lastZxid).isEqualTo(zxid);
    }

    @Test
    void refusalsKeepTheirPlaceAmongPipelinedRequests() {
        List.of(
                        Client.create("/apps/own/a"),
                        getData("/other"),
                        delete("/other"),
                        getData("/apps/own/a"),
                        delete("/apps/own/a"))
                .forEach(client::send);
        server.settle();

        assertThat(client.taken()).containsExactly("4:OK", "5:NO_AUTH", "6:NO_AUTH", "7:OK", "8:OK");
    }

    @Test
    void aReadThatWaitsForItsSocketDoesNotOutliveItsGrant() {
        client.writable = false;
        client.call(9, getData("/apps/own"));
        policy = parse("enforce", "");
        client.writable = true;
        server.shard.onWritable(client.connection);
        server.settle();

        assertThat(client.taken()).containsExactly("9:NO_AUTH");
    }

    @Test
    void anAuditRefusesNothingAndReportsWhatWouldChange() {
        policy = parse("audit", OWN);

        assertThat(client.error(Client.create("/apps"))).isEqualTo(ErrorCode.NODE_EXISTS);
        assertThat(client.error(delete("/apps"))).isEqualTo(ErrorCode.NOT_EMPTY);
        List.of(
                        ensure("/apps"),
                        watchData("/other"),
                        setData("/other", ""),
                        delete("/apps/own"),
                        delete("/apps"),
                        Client.create("/apps"))
                .forEach(client::ok);

        assertThat(client.taken()).containsExactly("NODE_DATA_CHANGED /other");
        assertThat(refused)
                .containsExactly("read /other", "write /other", "event /other", "delete /apps", "create /apps");
    }

    @Test
    void anOwnerThatHangsUpAfterAReconnectClosesItsSession() {
        client.ok(Client.create("/apps/own/lock", 1));
        Client again = server.client().resume(client);
        List.of(setData("/apps/own", ""), delete("/other"), new CloseSession()).forEach(again::send);
        again.endBurst();
        server.shard.onEndOfInput(again.connection);
        again.disconnect();
        server.settle();

        assertThat(server.tree.ephemeralCount()).isZero();
    }

    @Test
    void aCloseDoesNotWaitForEarlierWritesAndSurvivesAMistakeInThePolicy() {
        client.ok(Client.create("/apps/own/lock", 1));
        Client again = server.client().resume(client);
        again.send(setData("/apps/own", ""));
        policy = parse("enforce", "");
        again.send(new CloseSession());
        again.endBurst();
        again.disconnect();
        server.settle();

        assertThat(server.tree.ephemeralCount()).isZero();
    }

    @Test
    void aSecretPasswordProvesTheOwnerWithoutAnyGrant() {
        ShardBench secure =
                new ShardBench(new ShardSettings().policy(guard).passwords(SecretsParser.parse("a".repeat(32))));
        policy = parse("enforce", ALL);
        Client owner = secure.connected();
        owner.ok(Client.create("/lock", 1));
        policy = parse("enforce", "");
        secure.client().resume(owner).ok(new CloseSession());

        assertThat(secure.tree.ephemeralCount()).isZero();
    }

    @Test
    void anAuditReportsACloseThatWouldBeRefused() {
        client.ok(Client.create("/apps/own/lock", 1));
        policy = parse("audit", "");
        server.client().resume(client).ok(new CloseSession());

        assertThat(refused).containsExactly("delete /apps/own/lock");
    }

    @Test
    void withheldEventsPrecedeTheFirstResponseAfterACorrection() {
        client.ok(new AddWatch(Path.of("/apps/own"), AddWatchMode.PERSISTENT_RECURSIVE));
        policy = parse("enforce", ONLY_ADMIN);
        List.of(Client.create("/apps/own/a"), delete("/apps/own/a"), Client.create("/apps/own/a"))
                .forEach(admin()::ok);
        assertThat(client.taken()).isEmpty();
        policy = parse("enforce", OWN);
        client.call(9, getData("/apps/own/a"));

        assertThat(client.taken()).containsExactly("NODE_DELETED /apps/own/a", "NODE_CREATED /apps/own/a", "9:OK");
    }

    @Test
    void aWatchAboveTheGrantsIsNoRefusalAndReconnectsWhenItMayReadMore() {
        client.ok(new AddWatch(Path.ROOT, AddWatchMode.PERSISTENT_RECURSIVE));
        policy = parse("enforce", OWN + ONLY_ADMIN);
        admin().ok(setData("/other", ""));
        assertThat(guard.report().refused().rows()).isEmpty();
        assertThat(guard.report().filtered().rows()).hasSize(1);

        policy = parse("enforce", OWN);
        server.shard.reportHeartbeats();
        assertThat(client.connection.isDisconnected()).isFalse();
        policy = parse("enforce", ALL);
        server.shard.reportHeartbeats();
        assertThat(client.connection.isDisconnected()).isTrue();
    }

    @Test
    void aOneTimeWatchBelowARecursiveOneIsNotLost() {
        client.ok(new AddWatch(Path.ROOT, AddWatchMode.PERSISTENT_RECURSIVE));
        client.ok(watchData("/apps/own"));
        policy = parse("enforce", OWN.replace("own", "onw") + ONLY_ADMIN);
        admin().ok(setData("/apps/own", ""));
        assertThat(guard.report().refused().rows()).hasSize(1);
        policy = parse("enforce", OWN);
        server.shard.reportHeartbeats();

        assertThat(client.taken()).containsExactly("NODE_DATA_CHANGED /apps/own");
    }

    @Test
    void aClientWithTooManyWithheldEventsReconnectsAfterACorrection() {
        client.ok(new AddWatch(Path.of("/apps/own"), AddWatchMode.PERSISTENT_RECURSIVE));
        policy = parse("enforce", ONLY_ADMIN);
        List.of("a", "b", "c").forEach(name -> admin().ok(Client.create("/apps/own/" + name.repeat(600_000))));
        policy = parse("enforce", OWN);
        server.shard.reportHeartbeats();

        assertThat(client.taken().size()).isEqualTo(2);
        assertThat(client.connection.isDisconnected()).isTrue();
    }

    @Test
    void oneTimeWatchesSurviveRefusalsAndReconnectsDuringAMistake() {
        client.ok(Client.create("/apps/own/leader"));
        client.ok(watchData("/apps/own/leader"));
        client.ok(watchData("/apps/own"));
        policy = parse("enforce", ONLY_ADMIN);
        List.of(delete("/apps/own/leader"), setData("/apps/own", "")).forEach(admin()::ok);
        client.ok(new Ping());
        long seen = client.ask(getData("/apps/own")).header().zxid();
        List<Path> data = List.of(Path.of("/apps/own/leader"), Path.of("/apps/own"), Path.of("/other"));
        Client again = client;
        for (int i = 0; i < 2; i++) {
            again = server.client().knock(seen, 5000, client.session, client.password);
            server.settle();
            seen = again.ok(new SetWatches(OpCode.SET_WATCHES, seen, data, List.of(), List.of(), List.of(), List.of()))
                    .header()
                    .zxid();
        }
        policy = parse("enforce", ALL);
        again.ok(new Ping());

        assertThat(again.taken()).containsExactly("NODE_DELETED /apps/own/leader", "NODE_DATA_CHANGED /apps/own");
    }

    @Test
    void aRefusalDoesNotShowWhetherAnEventWasWithheld() {
        long seen = client.ok(watchData("/apps/own")).header().zxid();
        policy = parse("enforce", ONLY_ADMIN);
        for (String changed : List.of("/other", "/apps/own")) {
            admin().ok(setData(changed, ""));
            assertThat(client.ask(getData("/other")).header().zxid()).isEqualTo(seen);
        }
    }

    @Test
    void aCacheThatHasReconnectedDuringAMistakeReconnectsAfterTheCorrection() {
        policy = parse("enforce", "grant /apps/own " + ADMIN + " r");
        List<Path> none = List.of();
        SetWatches set = new SetWatches(OpCode.SET_WATCHES2, 0, none, none, none, none, List.of(Path.of("/apps/own")));
        client.ok(set);
        Client authenticatesLate = server.connected();
        authenticatesLate.ok(set);
        authenticatesLate.authenticate("super", "test");
        policy = parse("enforce", ALL);
        server.shard.reportHeartbeats();

        assertThat(client.connection.isDisconnected()).isTrue();
        assertThat(authenticatesLate.connection.isDisconnected()).isFalse();
    }

    @Test
    void aWriteResumesParkedWatchesToo() {
        client.ok(restore("/other"));
        policy = parse("enforce", ALL);
        client.ok(setData("/apps/own", ""));

        assertThat(client.taken()).containsExactly("NODE_DATA_CHANGED /other");
    }

    @Test
    void anAuditReportsARestoredWatchUnlessTheClientAuthenticatesNext() {
        policy = parse("audit", ONLY_ADMIN);
        client.ok(restore("/other"));
        client.taken();
        client.authenticate("super", "test").call(9, new Ping());
        Client anonymous = server.connected();
        anonymous.ok(restore("/apps"));
        anonymous.call(9, new Ping());

        assertThat(refused).containsExactly("restore_watch /other", "restore_watch /apps", "watch /apps");
    }

    @Test
    void anAuditReportsTheHashInADeferredRead() {
        policy = parse("audit", OWN.replace("cdrwa", "cdrw"));
        client.ok(new GetAcl(Path.of("/apps/own")));
        List<Acl> acl = List.of(Acl.OPEN.get(0), new Acl(Acl.ALL, new AuthId("digest", "ann:hash")));
        List.of(Client.create("/apps/own/a", acl), new GetAcl(Path.of("/apps/own/a")), delete("/apps/own/a"))
                .forEach(client::send);
        server.settle();

        assertThat(refused).containsExactly("admin /apps/own/a");
    }

    @Test
    void anAuditLineReleasesOnlyTheRequestsOfItsClients() {
        policy = parse("enforce", "network 127.0.0.1\naudit ip:10.0.0.1 " + ADMIN);
        Client next = admin();
        next.ok(getData("/other"));

        assertThat(client.error(getData("/other"))).isEqualTo(ErrorCode.NO_AUTH);
        assertThat(guard.report().started()).containsExactly(List.of("ip:127.0.0.1", "digest:super"));
        assertThat(guard.checkNetwork(List.of(new AuthId("ip", "10.0.0.1")))).isFalse();
        assertThat(guard.check(guard.subject(null, next.connection.identities()), Action.OPERATE, Path.ROOT))
                .isFalse();
    }

    @Test
    void aSessionThatIsOlderThanTheAuditIsNoObservedStart() {
        policy = parse("audit", "");
        client.ok(getData("/other"));
        server.client().resume(client).ok(getData("/other"));

        assertThat(guard.report().started()).isEmpty();
    }

    private Client admin() {
        return server.connected().authenticate("super", "test");
    }

    private static SetWatches restore(String path) {
        return new SetWatches(
                OpCode.SET_WATCHES, 0, List.of(Path.of(path)), List.of(), List.of(), List.of(), List.of());
    }

    private static Create ensure(String path) {
        return new Create(OpCode.CREATE_IF_NOT_EXISTS, Path.of(path), null, Acl.OPEN, 0, 0);
    }

    private List<ErrorCode> errors(ClientRequest... ops) {
        return ((ServerReply.MultiReply) client.ok(new Multi(List.of(ops))).body())
                .results().stream().map(result -> Client.error(result.err())).toList();
    }
}
