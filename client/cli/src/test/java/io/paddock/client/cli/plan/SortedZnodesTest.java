package io.paddock.client.cli.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.cli.export.ExportedNode;
import io.paddock.client.cli.export.ExportedNode.Edition;
import io.paddock.client.cli.export.ExportedNode.Numbers;
import io.paddock.common.Acl;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SortedZnodesTest {

    @ParameterizedTest(name = "{0} bytes of heap")
    @ValueSource(longs = {0, 20_000, Long.MAX_VALUE})
    void everyReaderGetsTheLastZnodeOfEachPathInTheOrderOfTheWalk(long heapBytes) {
        Random random = new Random(1);
        Map<String, ExportedNode> expected = new TreeMap<>(ExportedNode.WALK_ORDER);
        try (SortedZnodes znodes = new SortedZnodes(heapBytes)) {
            for (int i = 0; i < 500; i++) {
                String path = "/ä" + random.nextInt(20) + (random.nextBoolean() ? "/" : "-") + random.nextInt(10);
                ExportedNode node = i % 3 == 0
                        ? new ExportedNode(path, null, Acl.READ_ONLY, null, true)
                        : new ExportedNode(
                                path,
                                new byte[i],
                                Acl.OPEN,
                                new Edition(i, 1, 2, 3),
                                false,
                                new Numbers(4, 5),
                                i % 2 == 0,
                                i);
                znodes.add(node);
                expected.put(path, node);
            }
            List<SortedZnodes.Reader> readers = List.of(znodes.read(), znodes.read());
            for (ExportedNode node : expected.values()) {
                for (SortedZnodes.Reader reader : readers) {
                    ExportedNode read = reader.next();
                    assertThat(read.withoutData()).isEqualTo(node.withoutData());
                    assertThat(read.data()).isEqualTo(node.data());
                }
            }
            assertThat(readers.get(0).next()).isNull();
        }
    }
}
