package io.paddock.server.storage;

import static io.paddock.server.storage.Records.LOGS;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Zxid;
import io.paddock.common.wire.WireOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A log that is read in stretches gives what it gives record by record, and ends the same, whatever is wrong with it. */
class LogStretchTest {
    private static final int LOGS_PER_SEED = 20;

    static LongStream seeds() {
        return LongStream.range(0, 20);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void stretchesHoldTheRecordsOfAnyLog(long seed) throws IOException {
        Random random = new Random(seed);
        for (int i = 0; i < LOGS_PER_SEED; i++) {
            SimDisk disk = Records.disk();
            long before = random.nextInt(8) == 0 ? 0xffff_fff0L : 0;
            writeAnyLogs(disk, before, random);
            long after = before + (random.nextBoolean() ? 0 : random.nextInt(40));
            assertThat(read(disk, after, true)).isEqualTo(read(disk, after, false));
        }
    }

    @Test
    void plainRecordsShareAStretch() throws IOException {
        SimDisk disk = Records.disk();
        Records.write(disk, Records.small(), 1, 2, 3, Zxid.of(1, 1), Zxid.of(1, 2));
        List<Integer> counts = new ArrayList<>();
        try (TxnLogReader reader = TxnLogReader.recovering(disk, LOGS, 0, Records.ANY_LENGTH)) {
            for (LogStretch stretch = new LogStretch(); reader.nextStretch(stretch); ) {
                counts.add(stretch.count());
            }
        }
        assertThat(counts).containsExactly(3, 2);
    }

    /** Files may overlap, and have repetitions, new epochs, gaps, long records, flipped bits and torn ends. */
    private static void writeAnyLogs(SimDisk disk, long before, Random random) throws IOException {
        long zxid = before;
        for (int files = 1 + random.nextInt(3); files > 0; files--) {
            Path path = LogFile.in(LOGS, zxid + 1).path();
            WireOutput bytes = new WireOutput().raw(LogFormat.header().array());
            for (int left = 5 + random.nextInt(200); left > 0; left--) {
                int dice = random.nextInt(400);
                zxid = dice < 4 ? Zxid.of(Zxid.epoch(zxid) + 1, 1) : dice < 8 ? zxid : dice == 8 ? zxid + 2 : zxid + 1;
                byte[] payload = dice >= 4 && dice < 8 ? Records.error(zxid) : Records.of(zxid, bodyBytes(zxid));
                bytes.raw(Records.frame(payload).array());
            }
            spoilPerhaps(bytes, random);
            if (!disk.exists(path)) {
                try (DiskFile file = disk.create(path)) {
                    file.write(0, ByteBuffer.wrap(bytes.toByteArray()));
                }
            }
            zxid -= random.nextInt(3) == 0 ? Math.min(3, Zxid.counter(zxid)) : 0;
        }
    }

    /** The same for the same zxid. Some are longer than what a reader holds at once. */
    private static int bodyBytes(long zxid) {
        return zxid % 151 == 0 ? LogFileReader.BUFFER_BYTES + 1 : (int) (zxid * 7919 % (zxid % 5 == 0 ? 20_000 : 60));
    }

    private static void spoilPerhaps(WireOutput bytes, Random random) {
        switch (random.nextInt(8)) {
            case 0 -> bytes.array()[random.nextInt(bytes.size())] ^= (byte) (1 << random.nextInt(8));
            case 1 -> bytes.array()[random.nextInt(200)] ^= (byte) (1 << random.nextInt(8));
            case 2 -> bytes.truncate(bytes.size() - 1 - random.nextInt(60));
            case 3 -> bytes.raw(new byte[random.nextInt(100)]);
            default -> {}
        }
    }

    /** A line for each record, and one for the end. */
    private static List<String> read(SimDisk disk, long after, boolean inStretches) throws IOException {
        List<String> lines = new ArrayList<>();
        try (TxnLogReader reader = TxnLogReader.recovering(disk, LOGS, after, Records.ANY_LENGTH)) {
            LogStretch stretch = new LogStretch();
            while (inStretches && reader.nextStretch(stretch)) {
                int record = stretch.first();
                for (int i = 0; i < stretch.count(); i++, record = stretch.next(record)) {
                    ByteBuffer payload = ByteBuffer.wrap(stretch.frames(), record, stretch.end(record) - record);
                    lines.add(stretch.damage(record, stretch.firstZxid() + i, "sum " + payload.hashCode())
                            .getMessage());
                }
                assertThat(stretch.endOffset())
                        .isEqualTo(reader.offset() + LogFormat.FRAME_BYTES + reader.payload().length);
                assertThat(stretch.frames().length).isLessThanOrEqualTo((record - stretch.first()) * 4 / 3);
            }
            while (!inStretches && reader.next()) {
                String sum = "sum " + ByteBuffer.wrap(reader.payload()).hashCode();
                lines.add(Damage.inTransaction(reader.file(), reader.offset(), reader.zxid(), sum)
                        .getMessage());
            }
            lines.add(reader.lastZxid() + " " + reader.newestWithRecords() + " " + reader.repairs());
        } catch (DamagedData damage) {
            lines.add(damage.getMessage());
        }
        return lines;
    }
}
