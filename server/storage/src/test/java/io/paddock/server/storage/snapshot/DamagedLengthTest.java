package io.paddock.server.storage.snapshot;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.common.wire.WireOutput;
import io.paddock.server.storage.log.Records;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import org.junit.jupiter.api.Test;

/** A damaged length is damage, and takes no memory. */
class DamagedLengthTest {

    private static final int LENGTH = 20_000_000;
    private static final int WINDOW = 1 << 20;

    @Test
    void aLongZnodeOfASnapshotIsRefusedBeforeItIsRead() {
        byte[] start = new WireOutput(64)
                .int32(0)
                .int32(0)
                .string("/long")
                .int32(LENGTH)
                .toByteArray();
        InputStream endless = new InputStream() {
            private long taken;

            @Override
            public int read() throws IOException {
                if (++taken > WINDOW) {
                    throw new IOException("more is read than is needed");
                }
                return 1;
            }
        };
        InputStream stream = new SequenceInputStream(new ByteArrayInputStream(start), endless);
        assertThatThrownBy(() -> SnapshotReader.readFromLeader(stream, 1, 5, Records.ANY_LENGTH))
                .isInstanceOf(DamagedSnapshot.class)
                .hasMessageContaining("Unreasonable length = ");
    }

    @Test
    void aNumberOfSessionsThatFitsInNoMemoryIsDamage() {
        byte[] start = new WireOutput(64)
                .int32(SnapshotFormat.MAGIC)
                .int32(2)
                .int64(-1)
                .int32(Integer.MAX_VALUE)
                .toByteArray();
        assertThatThrownBy(() -> SnapshotReader.read(new ByteArrayInputStream(start), 1, 5))
                .isInstanceOf(DamagedSnapshot.class)
                .hasMessage("the number of sessions is " + Integer.MAX_VALUE);
    }
}
