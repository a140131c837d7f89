package io.paddock.client.recipes;

import static io.paddock.client.recipes.LostAnswersTest.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.recipes.FakeClient.Fate;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The reads that recipes send right behind a write. */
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

    /** The third read is the first that follows a write directly. */
    @ParameterizedTest
    @EnumSource(names = {"ANSWERED", "LOST_AFTER", "UNCONNECTED", "THROTTLED"})
    void aChangeIsMadeOnceAfterManyConflictsWhateverBecomesOfTheEarlyRead(Fate fate) throws Exception {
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
