package io.paddock.server.txn;

import static io.paddock.common.ErrorCode.OK;
import static io.paddock.server.txn.Requests.CONTAINER;
import static io.paddock.server.txn.Requests.EPHEMERAL;
import static io.paddock.server.txn.Requests.PERSISTENT;
import static io.paddock.server.txn.Requests.acl;
import static io.paddock.server.txn.Requests.delete;
import static io.paddock.server.txn.Requests.multi;
import static io.paddock.server.txn.Requests.setAcl;
import static io.paddock.server.txn.Requests.setData;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Acl;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.Create;
import io.paddock.server.space.Capacity;
import io.paddock.server.space.DiskLevel;
import io.paddock.server.tree.Footprint;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sequences of requests that each look harmless, and together could take a tree beyond its limit and reserve. */
class SpaceBypassTest {

    private static final long LIMIT = 1 << 20;
    private static final long RESERVE = LIMIT / 32;
    private static final int ROUNDS = 2_000;

    private final TxnBench bench = new TxnBench();

    SpaceBypassTest() {
        bench.prepare.limitTo(new Capacity(LIMIT, DiskLevel.NORMAL));
        bench.done(create("/spare", 0, PERSISTENT));
    }

    private static Create create(String path, int bytes, int flags) {
        return create(path, bytes, flags, Acl.OPEN);
    }

    private static Create create(String path, int bytes, int flags, List<Acl> acl) {
        OpCode op = flags == CONTAINER ? OpCode.CREATE_CONTAINER : OpCode.CREATE;
        return new Create(op, Path.of(path), new byte[bytes], acl, flags, 0);
    }

    private static List<Acl> distinctAcl(int number, int bytes) {
        return List.of(
                Acl.OPEN.get(0),
                acl(Acl.READ, "digest", number + ":" + "x".repeat(bytes)).get(0));
    }

    private void fill() {
        int count = 0;
        while (bench.refusal(create("/n" + count, 0, PERSISTENT)) == OK) {
            count++;
        }
        assertThat(count).isGreaterThan(ROUNDS);
    }

    private void repeat(IntFunction<List<ClientRequest>> round) {
        for (int i = 0; i < ROUNDS; i++) {
            round.apply(i).forEach(bench::run);
        }
    }

    /** Runs the rounds on a full tree, and then on a tree far above its limit. */
    private void requireBounded(IntFunction<List<ClientRequest>> round) {
        fill();
        repeat(round);
        long bytes = bench.tree.heapBytes();
        assertThat(bytes).isLessThanOrEqualTo(LIMIT + RESERVE);
        bench.prepare.limitTo(new Capacity(LIMIT / 2, DiskLevel.NORMAL));
        repeat(i -> round.apply(ROUNDS + i));
        assertThat(bench.tree.heapBytes()).isLessThanOrEqualTo(bytes + RESERVE / 2);
    }

    @ParameterizedTest
    @ValueSource(ints = {EPHEMERAL, CONTAINER})
    void aZnodeFromTheReserveDoesNotPayForAPersistentOne(int flags) {
        requireBounded(i -> List.of(
                create("/claim", 1_500, flags),
                multi(delete("/claim"), create("/r" + i, 1_500, PERSISTENT)),
                delete("/claim")));
        assertThat(bench.tree.heapBytes()).isLessThanOrEqualTo(LIMIT);
    }

    @Test
    void theDataOfAnEphemeralDoesNotMoveToAPersistentZnode() {
        String value = "x".repeat(1_500);
        requireBounded(i -> List.of(
                create("/claim", 0, EPHEMERAL),
                setData("/claim", value),
                multi(setData("/claim", ""), setData("/n" + i, value))));
    }

    @Test
    void smallEphemeralsDoNotMergeIntoALargeOne() {
        bench.done(create("/large", 3_000, EPHEMERAL));
        requireBounded(i -> List.of(
                create("/claim", 200, EPHEMERAL),
                multi(delete("/claim"), setData("/large", "x".repeat(bench.data("/large").length + 200))),
                delete("/claim")));
        assertThat(bench.tree.heapBytes()).isLessThanOrEqualTo(LIMIT);
    }

    @Test
    void aZnodeFromTheReserveDoesNotPayForAnAcl() {
        requireBounded(i -> List.of(
                create("/claim", 1_500, EPHEMERAL),
                multi(delete("/claim"), create("/c" + i, 0, CONTAINER, distinctAcl(i, 1_000))),
                setAcl("/n" + i, distinctAcl(i, 1_000)),
                delete("/c" + i)));
    }

    @Test
    void persistentZnodesThatKeepTheAclsOfEphemeralsStayWithinTheReserve() {
        requireBounded(i -> List.of(
                create("/claim", 0, EPHEMERAL, distinctAcl(i, 1_000)),
                setAcl("/n" + i, distinctAcl(i, 1_000)),
                delete("/claim")));
    }

    @Test
    void theRecordsOfFormerParentsStayWithinTheReserve() {
        requireBounded(i -> List.of(create("/n" + i + "/lock", 0, EPHEMERAL), delete("/n" + i + "/lock")));
    }

    @Test
    void aLowDiskRefusesToTurnAnEphemeralIntoAPersistentZnode() {
        bench.prepare.limitTo(new Capacity(LIMIT, DiskLevel.NO_GROWTH));
        bench.done(create("/claim", 1_000, EPHEMERAL));
        bench.run(multi(delete("/claim"), create("/done", 1_000, PERSISTENT)));
        assertThat(bench.exists("/done")).isFalse();
    }

    @Test
    void aFullTreeStillReplacesEphemeralsAndAcceptsAClaimThatFits() {
        bench.done(create("/large", 5_000, EPHEMERAL));
        bench.done(create("/claim", 1_000, EPHEMERAL));
        fill();
        bench.done(multi(delete("/large"), create("/other", 5_000, EPHEMERAL)));
        bench.done(multi(delete("/claim"), create("/done", 1_000, PERSISTENT)));
    }

    @Test
    void locksWorkWhileSessionsTakeMoreThanTheReserve() {
        fill();
        for (long id = 100; bench.prepare.admitsSession(id); id++) {
            bench.proposeSession(id, 10_000);
            bench.applyAll();
        }
        bench.done(create("/spare/lock", 0, CONTAINER, distinctAcl(0, 10)));
        bench.done(create("/spare/lock/holder", 100, EPHEMERAL));
    }

    @Test
    void anAclCountsWhileItMovesFromADeletedZnodeToAProposedOne() {
        List<Acl> large = distinctAcl(0, 100_000);
        bench.done(create("/old", 0, PERSISTENT, large));
        fill();
        bench.propose(delete("/old"));
        bench.propose(setAcl("/spare", large));
        bench.applyNext();
        bench.run(create("/more", 90_000, PERSISTENT));
        assertThat(bench.tree.heapBytes()).isLessThanOrEqualTo(LIMIT);
    }

    @Test
    void proposalsThatShareAnAclCountItOnce() {
        for (int i = 0; i < 100; i++) {
            bench.propose(create("/n" + i, 0, PERSISTENT, distinctAcl(0, 100_000)));
        }
        bench.applyAll();
        assertThat(bench.exists("/n99")).isTrue();
    }

    @Test
    void anAclCountsWithTheHeapOfItsStrings() {
        assertThat(Footprint.ofAcl(acl(Acl.ALL, "digest", "\u044f".repeat(10_000) + ":x")))
                .isGreaterThan(20_000);
        assertThat(Footprint.ofAcl(acl(Acl.ALL, "digest", "x".repeat(530_000) + ":x")))
                .isGreaterThan(1 << 20);
    }

    private void createQuota() {
        bench.done(create("/zookeeper/quota/spare", 0, PERSISTENT));
        bench.done(create("/zookeeper/quota/spare/zookeeper_limits", 0, PERSISTENT));
        bench.done(create("/zookeeper/quota/spare/zookeeper_stats", 0, PERSISTENT));
    }

    @Test
    void theTextThatServersWriteIntoQuotaStatsPaysForNothing() {
        createQuota();
        fill();
        repeat(i -> List.of(
                multi(setData("/zookeeper/quota/spare/zookeeper_stats", ""), setData("/n" + i, "0123456789")),
                create("/spare/lock", 0, EPHEMERAL),
                delete("/spare/lock")));
        assertThat(bench.tree.heapBytes()).isLessThanOrEqualTo(LIMIT + Footprint.PARENT_BYTES);
    }

    @Test
    void dataInQuotaStatsThatAProposalWillOverwriteIsNotFreedTwice() {
        createQuota();
        bench.done(create("/spare/child", 0, PERSISTENT));
        bench.done(setData("/zookeeper/quota/spare/zookeeper_stats", "x".repeat(100_000)));
        fill();
        bench.propose(delete("/spare/child"));
        bench.propose(delete("/zookeeper/quota/spare/zookeeper_stats"));
        bench.applyNext();
        bench.propose(create("/first", 90_000, PERSISTENT));
        bench.run(create("/second", 90_000, PERSISTENT));
        assertThat(bench.tree.heapBytes()).isLessThanOrEqualTo(LIMIT);
    }

    @Test
    void eachQuotaCountsWithItsWholePath() {
        long empty = bench.tree.heapBytes();
        String parent = "/zookeeper/quota/" + "x".repeat(20_000);
        bench.done(create(parent, 0, PERSISTENT));
        for (int i = 0; i < 200; i++) {
            bench.propose(create(parent + "/" + i, 0, PERSISTENT));
            bench.propose(create(parent + "/" + i + "/zookeeper_limits", 0, PERSISTENT));
        }
        bench.applyAll();
        assertThat(bench.tree.quotas()).hasSizeBetween(40, (int) (LIMIT / 20_000));

        for (int i = 0; i < 200; i++) {
            bench.run(delete(parent + "/" + i + "/zookeeper_limits"));
            bench.run(delete(parent + "/" + i));
        }
        bench.done(delete(parent));
        assertThat(bench.tree.heapBytes()).isEqualTo(empty + Footprint.PARENT_BYTES);
    }
}
