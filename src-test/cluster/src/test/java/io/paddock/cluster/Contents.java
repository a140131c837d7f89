package io.paddock.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.TestEnsemble;
import io.paddock.testsupport.TreeDump;
import io.paddock.testsupport.TreeDump.Znode;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Checks that the servers of an ensemble hold the same data. No client may write meanwhile. */
public final class Contents {

    private Contents() {}

    public static Map<String, Znode> of(TestEnsemble ensemble, long sid) throws IOException {
        return of(ensemble.server(sid));
    }

    /** Blanks {@code /zookeeper/config}, which each server writes at its own time from its own file. */
    public static Map<String, Znode> of(ServerProcess server) throws IOException {
        Map<String, Znode> tree = TreeDump.of(server);
        tree.replace("/zookeeper/config", new Znode(null, null, List.of()));
        return tree;
    }

    /** Every server has the acknowledged znodes and the same tree, and has found no digest mismatch. Returns that tree. */
    public static Map<String, Znode> expectEqual(TestEnsemble ensemble, List<String> acknowledged) throws IOException {
        return compare(ensemble, List.copyOf(ensemble.sids()), acknowledged);
    }

    /** Like {@link #expectEqual}, for a test that leaves servers stopped. */
    public static Map<String, Znode> expectRunningEqual(TestEnsemble ensemble, List<String> acknowledged)
            throws IOException {
        return compare(ensemble, ensemble.running(), acknowledged);
    }

    private static Map<String, Znode> compare(TestEnsemble ensemble, List<Long> sids, List<String> acknowledged)
            throws IOException {
        Map<String, Znode> first = of(ensemble, sids.get(0));
        expectAll(acknowledged, first.keySet());
        for (long sid : sids.subList(1, sids.size())) {
            assertThat(TreeDump.difference(first, of(ensemble, sid)))
                    .as("how server %d differs from server %d", sid, sids.get(0))
                    .isEmpty();
        }
        for (long sid : sids) {
            if (ensemble.server(sid).installation().hasDigests()) {
                assertThat(ensemble.server(sid).ask("mntr"))
                        .as("the metrics of server %d", sid)
                        .containsPattern("zk_digest_mismatches_count\\s+0\\n");
            }
        }
        return first;
    }

    /** Like {@link TreeDump#difference}, without {@code /zookeeper/quota}, whose stat records the restore. */
    public static List<String> differenceAfterRestore(Map<String, Znode> before, Map<String, Znode> restored) {
        return TreeDump.difference(before, restored).stream()
                .filter(line -> !line.startsWith("/zookeeper/quota: "))
                .toList();
    }

    /** AssertJ's {@code containsAll} takes quadratic time, which is minutes for the writes of a long test. */
    public static void expectAll(List<String> acknowledged, Collection<String> shown) {
        Set<String> lost = new TreeSet<>(acknowledged);
        shown.forEach(lost::remove);
        assertThat(lost).as("acknowledged, and not shown").isEmpty();
    }
}
