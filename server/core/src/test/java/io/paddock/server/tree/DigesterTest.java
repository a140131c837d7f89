package io.paddock.server.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Acl;
import io.paddock.common.Path;
import io.paddock.common.wire.WireInput;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DigesterTest {

    private static final int STAT = 3;
    private static final int DATA = STAT + StatPersisted.BYTES;

    @ParameterizedTest(name = "a path of {0} bytes")
    @ValueSource(ints = {2, 35, Digester.JOINED_BYTES_MAX, Digester.JOINED_BYTES_MAX + 1})
    void theDigestMatchesThePiecewiseDigestAtAnyLength(int pathLength) {
        Random random = new Random(pathLength);
        Path path = Path.of("/" + "p".repeat(pathLength - 1));
        Digester digester = new Digester();
        Tree tree = new Tree(1);
        for (int length = 0; length <= Digester.JOINED_BYTES_MAX + 1; length++) {
            byte[] in = new byte[DATA + length];
            random.nextBytes(in);
            byte[] data = length == 0 ? null : Arrays.copyOfRange(in, DATA, in.length);
            StatPersisted stat = StatPersisted.read(new WireInput(in, STAT, DATA));
            int expected = (int) Images.digestOf(NodeDigest.prefix(path.utf8(), data), stat);

            digester.stat(in, STAT);
            assertThat(digester.digest(path.utf8(), 0, pathLength, in, DATA, length))
                    .isEqualTo(expected);
            tree.restore(path, data, Acl.OPEN, stat);
            assertThat(tree.digest(tree.find(path))).isEqualTo(expected);
            tree.delete(tree.find(path), 0);
        }
    }
}
