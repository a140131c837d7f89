package io.paddock.server.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Zxid;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class VoteOrderTest {

    /** ZOOKEEPER-1419: if two votes beat each other, or several form a cycle, the servers keep changing their votes. */
    @Test
    void votesHaveATotalOrder() {
        List<Vote> votes = new ArrayList<>();
        for (long sid = 1; sid <= 3; sid++) {
            for (long epoch = 0; epoch <= 2; epoch++) {
                for (long zxid : new long[] {-1, 0, Zxid.of(1, 1), Zxid.of(1, 2), Zxid.of(2, 0)}) {
                    votes.add(new Vote(sid, zxid, epoch));
                }
            }
        }
        for (Vote a : votes) {
            assertThat(a.beats(a, 1)).isFalse();
            for (Vote b : votes) {
                if (!a.equals(b)) {
                    assertThat(a.beats(b, 1)).as("%s against %s", a, b).isNotEqualTo(b.beats(a, 1));
                }
                if (a.beats(b, 1)) {
                    assertThat(votes).filteredOn(c -> b.beats(c, 1)).allMatch(c -> a.beats(c, 1));
                }
            }
        }
    }
}
