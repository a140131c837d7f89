package io.paddock.server.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.wire.WireOutput;
import io.paddock.server.storage.DiskFile;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

/** A damaged length is damage, and takes no memory. */
class DamagedLogLengthTest {

    private static final int LENGTH = 20_000_000;
    private static final int WINDOW = 1 << 20;

    /** A file as large as the length claims, and larger, of which nothing is kept. */
    private static final class HugeLog implements DiskFile {
        private final byte[] start;
        private int largestRead;

        HugeLog(byte[] start) {
            this.start = start;
        }

        @Override
        public long size() {
            return 3L * LENGTH;
        }

        @Override
        public int read(long position, ByteBuffer into) {
            largestRead = Math.max(largestRead, into.remaining());
            int count = (int) Math.min(into.remaining(), size() - position);
            for (int i = 0; i < count; i++) {
                into.put(position + i < start.length ? start[(int) position + i] : 1);
            }
            return count;
        }

        @Override
        public void write(long position, ByteBuffer from) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void truncate(long size) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void force() {}

        @Override
        public void close() {}
    }

    @Test
    void aHugeRecordIsCheckedWithoutLoadingItIntoMemory() throws Exception {
        byte[] start = new WireOutput(64)
                .int32(LogFormat.MAGIC)
                .int32(2)
                .int64(0)
                .int64(4711)
                .int32(LENGTH)
                .toByteArray();
        HugeLog file = new HugeLog(start);
        LogFile log = LogFile.in(Records.LOGS, 1);
        try (LogFileReader reader = new LogFileReader(file, log, Records.ANY_LENGTH)) {
            assertThat(reader.next()).isFalse();
            assertThat(reader.end().kind()).isEqualTo(LogFileEnd.Kind.LENGTH);
            assertThat(reader.end().detail()).isEqualTo("Unreasonable length = " + LENGTH);
        }
        try (LogFileReader reader = new LogFileReader(file, log, Long.MAX_VALUE)) {
            assertThat(reader.next()).isFalse();
            assertThat(reader.end().detail()).startsWith("the end mark of a record of " + LENGTH + " bytes is 0x1");
        }
        assertThat(file.largestRead).isLessThanOrEqualTo(WINDOW);
    }
}
