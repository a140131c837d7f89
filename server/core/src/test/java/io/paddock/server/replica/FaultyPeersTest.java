package io.paddock.server.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class FaultyPeersTest {

    private static final int SEEDS = Integer.getInteger("faultyPeers.seeds", 1_500);
    private static final int ROLES_PER_SEED = 12;

    @Test
    void noPacketSequenceStopsTheServerOrCausesAForbiddenWrite() {
        Set<String> reached = new TreeSet<>();
        Map<String, String> firstFailureByPlace = new TreeMap<>();
        for (int seed = 0; seed < SEEDS; seed++) {
            try {
                FaultyPeers peers = new FaultyPeers(seed, reached);
                for (int role = 0; role < ROLES_PER_SEED; role++) {
                    peers.playRole();
                }
            } catch (RuntimeException | AssertionError failure) {
                String place =
                        Arrays.stream(failure.getStackTrace()).limit(3).toList().toString();
                firstFailureByPlace.putIfAbsent(place, "seed " + seed + ": " + failure);
            }
        }
        assertThat(firstFailureByPlace).isEmpty();
        assertThat(reached)
                .contains("Restoring", "truncate", "saveSnapshot")
                .contains("Leading rollover", "Following rollover", "Observing rollover");
    }
}
