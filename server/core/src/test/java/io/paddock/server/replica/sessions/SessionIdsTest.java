package io.paddock.server.replica.sessions;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.protocol.ProtectedSession;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Session ids: client protocol, section 2.6; server semantics, section 6.1; hazard H33. */
class SessionIdsTest {

    private static final long WALL_MS = 0x0000_0123_4567_89abL;

    @Test
    void anIdIsTheServerThenFortyBitsOfTheClockThenACount() {
        SessionIds ids = from(1, WALL_MS);
        assertThat(ids.next(id -> false)).isEqualTo(0x0123_4567_89ab_0000L);
        assertThat(ids.next(id -> false)).isEqualTo(0x0123_4567_89ab_0001L);
    }

    @Test
    void onlyTheLowFortyBitsOfTheClockCount() {
        long first = from(5, 0x7f_ff12_3456_789aL).next(id -> false);
        assertThat(first).isEqualTo(0x0512_3456_789a_0000L);
    }

    @ParameterizedTest
    @ValueSource(longs = {128, 200, 254})
    void idsOfServersAbove127AreNegative(long server) {
        long first = from(server, WALL_MS).next(id -> false);
        assertThat(first).isNegative();
        assertThat(first >>> 56).isEqualTo(server);
    }

    @Test
    void theCountCarriesIntoTheClock() {
        SessionIds ids = from(1, WALL_MS);
        Set<Long> seen = new HashSet<>();
        for (int i = 0; i < 0x1_0000; i++) {
            assertThat(seen.add(ids.next(id -> false))).isTrue();
        }
        assertThat(ids.next(id -> false)).isEqualTo(0x0123_4567_89ac_0000L);
    }

    @Test
    void anIdThatIsInUseIsNotHandedOut() {
        SessionIds ids = from(1, WALL_MS);
        Set<Long> inUse = Set.of(0x0123_4567_89ab_0000L, 0x0123_4567_89ab_0001L);
        assertThat(ids.next(inUse::contains)).isEqualTo(0x0123_4567_89ab_0002L);
    }

    @Test
    void whatIsAheadOfTheClockAtStartIsNotHandedOutAgainNorWhatCameBehindIt() {
        long known = 0x0123_4567_89ff_0005L;
        long ofAnother = 0x0223_4567_89ff_0005L;
        List<Long> open = List.of(known, 0x0100_0000_0000_0000L, ofAnother);
        long first = SessionIds.from(1, false, WALL_MS, 0, open, new Random(1)).next(id -> false);
        assertThat(first >>> 56).isEqualTo(1);
        assertThat(first - known).isBetween(1L << 32, 1L << 50);
    }

    @Test
    void knownSessionsOfAServerAbove127Count() {
        long known = 0xc823_4567_89ff_0005L;
        long first = SessionIds.from(200, false, WALL_MS, 0, List.of(known), new Random(1))
                .next(id -> false);
        assertThat(first >>> 56).isEqualTo(200);
        assertThat(first - known).isBetween(1L << 32, 1L << 50);
    }

    @Test
    void aClockThatWasSetBackGivesNoIdOfBeforeThoughAllTheirSessionsAreForgotten() {
        Random random = new Random(1);
        Set<Long> seen = new HashSet<>();
        for (int start = 0; start < 10_000; start++) {
            SessionIds ids = SessionIds.from(1, false, WALL_MS, WALL_MS + 5, List.of(), random);
            for (int i = 0; i < 10; i++) {
                assertThat(seen.add(ids.next(id -> false))).isTrue();
            }
        }
    }

    @Test
    void neitherZeroNorTheMarkOfContainersIsAnId() {
        assertThat(from(0, 0).next(id -> false)).isEqualTo(1);
        assertThat(from(128, 0).next(id -> false)).isEqualTo(Long.MIN_VALUE + 1);
    }

    @Test
    void anIdHasTheMarkExactlyIfItIsProtectedWhateverTheClockShows() {
        for (long topByte = 1; topByte <= 256; topByte++) {
            for (boolean protect : List.of(false, true)) {
                SessionIds ids = SessionIds.from(200, protect, (topByte << 32) - 1, 0, List.of(), new Random(1));
                // Enough IDs for the count to carry into the clock's top byte.
                assertThat(LongStream.range(0, 66_000)
                                .map(each -> ids.next(id -> false))
                                .allMatch(id -> ProtectedSession.isProtected(id) == protect
                                        && (!protect || SessionIds.isOf(200, id))))
                        .as("top byte %d, protected %b", topByte, protect)
                        .isTrue();
            }
        }
    }

    @Test
    void protectedIdsFollowTheClockOrElseTheNewestProtectedId() {
        long known = SessionIds.from(1, true, 0xa2_b3c4_d5e6L, 0, List.of(), new Random(1))
                .next(id -> false);
        assertThat(known).isEqualTo(0x0160_a2b3_c4d5_e600L);
        long afterSetBack = SessionIds.from(1, true, WALL_MS, 0, List.of(known), new Random(1))
                .next(id -> false);
        assertThat(afterSetBack - known).isBetween(1L << 24, 1L << 42);
        assertThat(SessionIds.from(1, false, WALL_MS, 0, List.of(known), new Random(1))
                        .next(id -> false))
                .isEqualTo(from(1, WALL_MS).next(id -> false));
    }

    private static SessionIds from(long serverId, long wallMs) {
        return SessionIds.from(serverId, false, wallMs, 0, List.of(), new Random(1));
    }
}
