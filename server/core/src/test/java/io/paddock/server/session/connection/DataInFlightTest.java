package io.paddock.server.session.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Acl;
import io.paddock.common.CreateMode;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.Create;
import io.paddock.common.protocol.Multi;
import io.paddock.common.protocol.SetData;
import java.util.List;
import org.junit.jupiter.api.Test;

class DataInFlightTest {

    private static final Path A = Path.of("/a");
    private static final Path B = Path.of("/b");

    private final DataInFlight data = new DataInFlight();

    @Test
    void largeDataCountsAtItsPathUntilAllWritesToThePathComplete() {
        SetData longer = new SetData(A, new byte[20_000], -1);
        SetData shorter = new SetData(A, new byte[10_000], -1);
        data.add(longer);
        data.add(shorter);
        assertThat(data.bytesAt(A)).isEqualTo(20_000);
        assertThat(data.bytesAt(B)).isZero();

        data.remove(longer);
        assertThat(data.bytesAt(A)).isGreaterThanOrEqualTo(10_000);
        data.remove(shorter);
        assertThat(data.bytesAt(A)).isZero();
    }

    @Test
    void aSequentialCreateCountsAtPathsThatEndWithASequenceNumber() {
        data.add(new Create(OpCode.CREATE, A, new byte[10_000], Acl.OPEN, CreateMode.PERSISTENT_SEQUENTIAL));
        assertThat(data.bytesAt(Path.of("/a0000000000"))).isEqualTo(10_000);
        assertThat(data.bytesAt(Path.of("/é/17"))).isZero();
    }

    @Test
    void eachPartOfAMultiCountsByItself() {
        Multi multi = new Multi(List.of(
                new Create(OpCode.CREATE, A, new byte[10_000], Acl.OPEN, CreateMode.PERSISTENT),
                new SetData(Path.ROOT, new byte[1_000], -1),
                new SetData(B, null, -1)));
        data.add(multi);
        assertThat(data.bytesAt(A)).isEqualTo(10_000);
        assertThat(data.bytesAt(B)).as("small values count for every path").isEqualTo(1_000);

        data.remove(multi);
        assertThat(data.bytesAt(A)).isZero();
    }
}
