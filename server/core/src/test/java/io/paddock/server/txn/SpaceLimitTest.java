package io.paddock.server.txn;

import static io.paddock.common.ErrorCode.BAD_VERSION;
import static io.paddock.common.ErrorCode.NODE_EXISTS;
import static io.paddock.common.ErrorCode.OK;
import static io.paddock.common.ErrorCode.QUOTA_EXCEEDED;
import static io.paddock.common.ErrorCode.RUNTIME_INCONSISTENCY;
import static io.paddock.server.txn.Requests.CONTAINER;
import static io.paddock.server.txn.Requests.EPHEMERAL;
import static io.paddock.server.txn.Requests.acl;
import static io.paddock.server.txn.Requests.check;
import static io.paddock.server.txn.Requests.closeSession;
import static io.paddock.server.txn.Requests.createWithData;
import static io.paddock.server.txn.Requests.delete;
import static io.paddock.server.txn.Requests.multi;
import static io.paddock.server.txn.Requests.setAcl;
import static io.paddock.server.txn.Requests.setData;
import static io.paddock.server.txn.TxnBench.OTHER_SESSION;
import static io.paddock.server.txn.TxnBench.SESSION;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Acl;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.Create;
import io.paddock.server.space.Capacity;
import io.paddock.server.space.DiskLevel;
import io.paddock.server.space.SpaceOptions;
import io.paddock.server.tree.Footprint;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SpaceLimitTest {

    private static final long LIMIT = 1 << 20;
    private static final Capacity CAPACITY = new Capacity(LIMIT, DiskLevel.NORMAL);
    private static final String KILOBYTE = "x".repeat(1_000);

    private final TxnBench bench = new TxnBench();

    SpaceLimitTest() {
        bench.prepare.limitTo(CAPACITY);
        bench.done(createWithData("/kept", KILOBYTE));
    }

    /** Returns how many requests have succeeded. */
    private int repeatUntilRefused(IntFunction<ClientRequest> requests) {
        int count = 0;
        ErrorCode error;
        while ((error = bench.refusal(requests.apply(count))) == OK) {
            count++;
        }
        assertThat(error).isEqualTo(QUOTA_EXCEEDED);
        return count;
    }

    private void fill() {
        repeatUntilRefused(i -> createWithData("/large" + i, KILOBYTE));
        repeatUntilRefused(i -> Requests.create("/empty" + i));
    }

    private static Create container(String path) {
        return Requests.create(OpCode.CREATE_CONTAINER, path, CONTAINER);
    }

    private static TxnBench withLimits(int ephemerals, int children) {
        return new TxnBench(PrepareOptions.DEFAULT.with(
                new SpaceOptions(Capacity.NO_LIMIT, 1, ephemerals, children, QUOTA_EXCEEDED)));
    }

    @Test
    void aFullTreeRefusesGrowthAndAcceptsEverythingElse() {
        fill();
        assertThat(bench.tree.heapBytes()).isBetween(LIMIT - 200, LIMIT);

        assertThat(bench.refusal(setData("/kept", KILOBYTE + KILOBYTE))).isEqualTo(QUOTA_EXCEEDED);
        assertThat(bench.refusal(setAcl("/kept", acl(Acl.ALL, "digest", "new:x"))))
                .isEqualTo(QUOTA_EXCEEDED);
        assertThat(bench.refusal(Requests.create("/kept"))).isEqualTo(NODE_EXISTS);
        assertThat(bench.refusal(setData("/kept", KILOBYTE + KILOBYTE, 7))).isEqualTo(BAD_VERSION);
        long before = bench.tree.heapBytes();
        bench.done(setData("/kept", "y".repeat(1_000)));
        bench.done(setAcl("/kept", Acl.OPEN));
        assertThat(bench.tree.heapBytes()).isEqualTo(before);
        assertThat(bench.prepare.admitsSession(7)).isTrue();

        bench.done(delete("/large0"));
        bench.done(createWithData("/again0", KILOBYTE));
    }

    @Test
    void pipelinedRequestsCannotOverrunTheLimit() {
        for (int i = 0; i < 2_000; i++) {
            bench.propose(createWithData("/n" + i, KILOBYTE));
        }
        bench.applyAll();
        assertThat(bench.tree.heapBytes()).isBetween(LIMIT - 2_000, LIMIT);
    }

    @Test
    void aProposedDeleteMakesSpaceForTheNextRequest() {
        fill();
        bench.propose(delete("/large0"));
        assertThat(TxnBench.error(bench.propose(createWithData("/again0", KILOBYTE))))
                .isEqualTo(OK);
        assertThat(TxnBench.error(bench.propose(createWithData("/again1", KILOBYTE))))
                .isEqualTo(QUOTA_EXCEEDED);
    }

    @Test
    void aMultiCountsByItsNetGrowthAndFailsAtItsFirstGrowingOperation() {
        fill();
        bench.done(multi(createWithData("/again0", KILOBYTE), delete("/large0")));
        Outcome refused = bench.run(multi(check("/kept", -1), createWithData("/more", KILOBYTE), delete("/empty0")));
        assertThat(refused.parts())
                .extracting(Outcome::err)
                .containsExactly(0, QUOTA_EXCEEDED.code(), RUNTIME_INCONSISTENCY.code());
        assertThat(bench.refusal(createWithData("/more", "x".repeat(200)))).isEqualTo(QUOTA_EXCEEDED);
    }

    @Test
    void distinctAclsCount() {
        int count = repeatUntilRefused(i -> Requests.create("/n" + i, acl(Acl.ALL, "digest", i + KILOBYTE + ":x")));
        assertThat(count).isLessThan(1_000);
        assertThat(bench.tree.heapBytes()).isLessThanOrEqualTo(LIMIT);
    }

    @Test
    void aSessionThatLeaksEphemeralsLeavesTheReserveToOthers() {
        repeatUntilRefused(i -> Requests.create("/leak" + i, EPHEMERAL));
        assertThat(bench.tree.heapBytes()).isLessThanOrEqualTo(LIMIT);

        bench.in(OTHER_SESSION).done(container("/lock"));
        bench.done(Requests.create("/lock/holder", EPHEMERAL));
        bench.done(setData("/lock/holder", "host-1"));
        assertThat(bench.refusal(setData("/lock/holder", KILOBYTE.repeat(3)))).isEqualTo(QUOTA_EXCEEDED);
        assertThat(bench.refusal(multi(Requests.create("/second", EPHEMERAL), Requests.create("/persistent"))))
                .isEqualTo(QUOTA_EXCEEDED);

        bench.in(SESSION).done(closeSession());
        bench.in(OTHER_SESSION).done(Requests.create("/persistent"));
    }

    @Test
    void containersLeaveHalfOfTheReserveToEphemeralsAndTheReserveEnds() {
        fill();
        repeatUntilRefused(i -> container("/container" + i));
        assertThat(bench.tree.heapBytes()).isLessThanOrEqualTo(LIMIT + CAPACITY.reserveBytes() / 2);

        int locks = repeatUntilRefused(i -> {
            bench.openSessions.add(SESSION + i);
            bench.in(SESSION + i);
            return Requests.create("/lock" + i, EPHEMERAL);
        });
        assertThat(locks).isGreaterThan(100);
        assertThat(bench.tree.heapBytes()).isLessThanOrEqualTo(LIMIT + CAPACITY.reserveBytes());
    }

    @Test
    void aTreeFarAboveItsLimitStillAllowsLocksSessionsAndDeletes() {
        fill();
        bench.prepare.limitTo(new Capacity(LIMIT / 2, DiskLevel.NORMAL));
        bench.done(container("/lock"));
        assertThat(repeatUntilRefused(i -> Requests.create("/lock/n" + i, EPHEMERAL)))
                .isBetween(1, 8);
        assertThat(bench.prepare.admitsSession(7)).isTrue();
        bench.done(delete("/large0"));
    }

    @Test
    void sessionsEndAtTheirOwnShareWhenTheTreeIsFull() {
        fill();
        long id = 100;
        while (bench.prepare.admitsSession(id)) {
            bench.proposeSession(id++, 10_000);
            bench.applyAll();
        }
        assertThat((long) bench.tree.sessions().size()).isEqualTo(CAPACITY.sessionBytes() / Footprint.SESSION_BYTES);
    }

    @Test
    void aLowDiskRefusesGrowthAndAFullOneAllButDeletes() {
        bench.prepare.limitTo(new Capacity(LIMIT, DiskLevel.NO_GROWTH));
        assertThat(bench.refusal(Requests.create("/n"))).isEqualTo(QUOTA_EXCEEDED);
        bench.done(setData("/kept", "short"));
        bench.done(Requests.create("/lock", EPHEMERAL));

        bench.prepare.limitTo(new Capacity(LIMIT, DiskLevel.DELETES_ONLY));
        assertThat(bench.refusal(setData("/kept", ""))).isEqualTo(QUOTA_EXCEEDED);
        assertThat(bench.refusal(Requests.create("/other", EPHEMERAL))).isEqualTo(QUOTA_EXCEEDED);
        assertThat(bench.refusal(multi(delete("/kept"), Requests.create("/n")))).isEqualTo(QUOTA_EXCEEDED);
        bench.done(multi(check("/kept", -1), delete("/kept")));
        bench.done(closeSession());
        assertThat(bench.exists("/lock")).isFalse();
    }

    @Test
    void theLimitOnEphemeralsCountsProposalsAndForgetsAFailedMulti() {
        TxnBench limited = withLimits(2, Integer.MAX_VALUE);
        limited.propose(Requests.create("/a", EPHEMERAL));
        assertThat(limited.refusal(multi(Requests.create("/b", EPHEMERAL), Requests.create("/c", EPHEMERAL))))
                .isEqualTo(QUOTA_EXCEEDED);
        limited.done(Requests.create("/b", EPHEMERAL));
        limited.done(multi(delete("/a"), Requests.create("/c", EPHEMERAL)));
        assertThat(limited.refusal(Requests.create("/d", EPHEMERAL))).isEqualTo(QUOTA_EXCEEDED);
        limited.in(OTHER_SESSION).done(Requests.create("/d", EPHEMERAL));
    }

    @Test
    void theLimitOnChildrenCountsProposals() {
        TxnBench limited = withLimits(Integer.MAX_VALUE, 2);
        limited.propose(Requests.create("/p"));
        limited.propose(Requests.create("/p/a"));
        limited.propose(Requests.create("/p/b"));
        assertThat(limited.refusal(Requests.create("/p/c"))).isEqualTo(QUOTA_EXCEEDED);
        limited.propose(delete("/p/a"));
        limited.done(Requests.create("/p/c"));
    }

    @Test
    void aRefusalHasTheConfiguredError() {
        TxnBench full =
                new TxnBench(PrepareOptions.DEFAULT.with(new SpaceOptions(1, 1, 1, 1, ErrorCode.BAD_ARGUMENTS)));
        assertThat(full.refusal(Requests.create("/a"))).isEqualTo(ErrorCode.BAD_ARGUMENTS);
    }

    @ParameterizedTest
    @ValueSource(ints = {350_000, 530_000, 1_048_400})
    void aLargeValueCountsWithTheRestOfItsHeapRegion(int bytes) {
        assertThat(Footprint.ofZnode(1, bytes, false) >> 19).isEqualTo(bytes < 1 << 19 ? 1 : 2);
    }
}
