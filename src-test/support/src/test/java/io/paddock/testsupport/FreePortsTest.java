package io.paddock.testsupport;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FreePortsTest {

    /** A server may bind its port late. For example, ZooKeeper binds its quorum port only when it leads. */
    @Test
    void unboundConsecutivePortsOverlapNoEarlierOrLaterPort() {
        List<Integer> ports = new ArrayList<>(FreePorts.some(400));
        for (int group = 0; group < 25; group++) {
            int first = FreePorts.consecutive(4);
            IntStream.range(first, first + 4).forEach(ports::add);
        }
        ports.addAll(FreePorts.some(400));

        assertThat(ports).hasSize(900).doesNotHaveDuplicates();
    }
}
