package io.paddock.client.recipes;

import static io.paddock.client.recipes.LostAnswersTest.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.recipes.FakeClient.Fate;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The requests that recipes send together, or omit. */
class RoundTripsTest {

    private final FakeService service = new FakeService();
    private final FakeClient client = service.open();
    private final Counter counter = new Counter(client.client(), "/counter");
    private final Counter rival = new Counter(service.open().client(), "/counter");

    @Test
    void aChangeWithoutAConflictTakesOneReadAndOneWrite() throws Exception {
        get(rival.add(1));
        get(counter.add(1));
        assertThat(client.requests()).containsExactly("getData /counter", "setData /counter");
    }

    @ParameterizedTest
    @EnumSource(names = {"ANSWERED", "LOST_BEFORE", "LOST_AFTER"})
    void aChangeIsMadeOnceAfterManyConflictsEvenIfAReadIsLost(Fate fate) throws Exception {
        get(rival.add(1));
        AtomicInteger reads = new AtomicInteger();
        AtomicInteger writes = new AtomicInteger();
        client.plan((operation, path) -> {
            if (operation.equals("setData") && writes.incrementAndGet() <= 7) {
                rival.add(1).join();
            }
            return operation.equals("getData") && reads.incrementAndGet() == 3 ? fate : Fate.ANSWERED;
        });
        assertThat(get(counter.add(100))).isEqualTo(108);
        assertThat(get(rival.get())).isEqualTo(108);
    }

    @Test
    void aRetryWhoseResponseIsLostIsNotRepeated() throws Exception {
        get(rival.add(1));
        AtomicInteger writes = new AtomicInteger();
        client.plan((operation, path) -> {
            if (operation.equals("setData") && writes.incrementAndGet() == 1) {
                rival.add(1).join();
                return Fate.ANSWERED;
            }
            return operation.equals("setData") ? Fate.LOST_AFTER : Fate.ANSWERED;
        });
        assertThat(get(counter.add(100))).isEqualTo(102);
        assertThat(writes).hasValue(2);
    }

    @ParameterizedTest
    @EnumSource(names = {"LOST_BEFORE", "LOST_AFTER", "THROTTLED"})
    void aLockGetsOneZnodeWhicheverCreateOfItsPathFails(Fate fate) throws Exception {
        for (int failing = 1; failing <= 6; failing++) {
            AtomicInteger left = new AtomicInteger(failing);
            client.plan((operation, path) ->
                    operation.equals("create") && left.decrementAndGet() == 0 ? fate : Fate.ANSWERED);
            String path = "/locks" + failing + "/a";
            get(new Lock(client.client(), path).acquireAsync());
            assertThat(left).hasValueLessThanOrEqualTo(0);
            assertThat(service.names(path)).hasSize(1);
        }
    }

    @Test
    void aMemberLeavesWithoutAListingWhileTheLowestZnodeOfItsRoundExists() throws Exception {
        List<Member> round = roundOfThree();
        Member highest = round.get(2);
        int before = highest.client.requests().size();
        CompletableFuture<Void> left = highest.barrier.leave();
        assertThat(highest.client.requests().stream().skip(before).map(request -> request.split(" ", -1)[0]))
                .containsExactly("getData", "delete");
        CompletableFuture<Void> lowestLeft = round.get(0).barrier.leave();
        assertThat(List.of(left, lowestLeft)).noneMatch(CompletableFuture::isDone);
        get(round.get(1).barrier.leave());
        get(left);
        get(lowestLeft);
        assertThat(service.names("/double")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMemberWaitsForTheOthersIfTheLowestMemberExpires(boolean beforeTheLeave) throws Exception {
        List<Member> round = roundOfThree();
        if (beforeTheLeave) {
            round.get(0).client.expire();
        }
        CompletableFuture<Void> left = round.get(1).barrier.leave();
        if (!beforeTheLeave) {
            round.get(0).client.expire();
            service.tell();
        }
        assertThat(left).isNotDone();
        get(round.get(2).barrier.leave());
        get(left);
        assertThat(service.names("/double")).isEmpty();
    }

    private record Member(FakeClient client, DoubleBarrier barrier) {}

    /** Returns the members in the order of their znodes' names. */
    private List<Member> roundOfThree() throws Exception {
        List<Member> members = IntStream.range(0, 3)
                .mapToObj(number -> {
                    FakeClient own = service.open();
                    return new Member(own, new DoubleBarrier(own.client(), "/double", "m" + number, 3));
                })
                .toList();
        for (CompletableFuture<Void> entered :
                members.stream().map(member -> member.barrier.enter()).toList()) {
            get(entered);
        }
        return service.names("/double").stream()
                .sorted()
                .map(name -> members.get(name.charAt(name.indexOf("-m") + 2) - '0'))
                .toList();
    }

    @Test
    void aFreeLeaseNeedsNoRequestAfterTheListingThatFollowsItsCreate() throws Exception {
        Lock lease = new Semaphore(client.client(), "/semaphore", 2).leases(1);
        get(lease.acquireAsync());
        int before = client.requests().size();
        get(lease.acquireAsync());
        assertThat(client.requests().stream()
                        .skip(before)
                        .filter(request -> request.contains("/leases"))
                        .map(request -> request.substring(0, request.indexOf(' '))))
                .containsExactly("create", "getChildren", "getData");
    }
}
