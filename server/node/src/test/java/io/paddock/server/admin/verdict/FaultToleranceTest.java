package io.paddock.server.admin.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.EnsembleText;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class FaultToleranceTest {

    @Test
    void theResultEqualsThatOfTryingEverySetOfFailures() {
        for (int seed = 0; seed < 2_000; seed++) {
            Random random = new Random(seed);
            int servers = 1 + random.nextInt(9);
            Ensemble ensemble = randomEnsemble(servers, random);
            Set<Long> active = new HashSet<>();
            for (long id = 1; id <= servers; id++) {
                if (random.nextInt(6) > 0) {
                    active.add(id);
                }
            }
            int fewest = Integer.MAX_VALUE;
            for (int set = 0; set < 1 << servers; set++) {
                int failed = set;
                if (!ensemble.isQuorum(id -> active.contains(id) && (failed >> (id - 1) & 1) == 0)) {
                    fewest = Math.min(fewest, Integer.bitCount(failed));
                }
            }
            assertThat(FaultTolerance.of(ensemble, active))
                    .as("seed %d, active %s of%n%s", seed, active, EnsembleText.write(ensemble))
                    .isEqualTo(fewest - 1);
        }
    }

    private static Ensemble randomEnsemble(int servers, Random random) {
        StringBuilder text = new StringBuilder();
        TreeMap<Integer, String> groups = new TreeMap<>();
        int groupCount = random.nextInt(5);
        for (int id = 1; id <= servers; id++) {
            boolean votes = id == 1 || random.nextInt(6) > 0;
            text.append("server." + id + "=zk" + id + ":1:2" + (votes ? "\n" : ":observer\n"));
            if (votes && groupCount > 0) {
                groups.merge(1 + random.nextInt(groupCount), "" + id, (first, next) -> first + ":" + next);
                text.append("weight." + id + "=" + random.nextInt(4) + "\n");
            }
        }
        groups.forEach((group, ids) -> text.append("group." + group + "=" + ids + "\n"));
        return EnsembleText.read(text.toString());
    }
}
