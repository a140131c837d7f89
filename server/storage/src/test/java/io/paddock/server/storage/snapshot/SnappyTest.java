package io.paddock.server.storage.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.xerial.snappy.Snappy;

/** Compares with the Snappy library that ZooKeeper uses. {@code -Dsnappy.seeds} sets the number of seeds. */
class SnappyTest {

    static LongStream seeds() {
        return LongStream.range(0, Long.getLong("snappy.seeds", 60));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void paddockAndTheSnappyLibraryReadEachOthersOutput(long seed) throws IOException {
        Random random = new Random(seed);
        byte[] data = repetitive(random, random.nextInt(1 << (1 + random.nextInt(19))));
        ByteArrayOutputStream ours = new ByteArrayOutputStream();
        ByteArrayOutputStream theirs = new ByteArrayOutputStream();
        try (OutputStream one = new SnappyOutputStream(ours);
                OutputStream other = new org.xerial.snappy.SnappyOutputStream(theirs, 1 << (10 + random.nextInt(9)))) {
            one.write(data);
            other.write(data);
        }

        try (InputStream one = new SnappyInputStream(new ByteArrayInputStream(theirs.toByteArray()));
                InputStream other =
                        new org.xerial.snappy.SnappyInputStream(new ByteArrayInputStream(ours.toByteArray()))) {
            assertThat(one.readAllBytes()).isEqualTo(data);
            assertThat(other.readAllBytes()).isEqualTo(data);
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aCorruptBlockIsRefusedOrReadAsTheSnappyLibraryReadsIt(long seed) throws IOException {
        Random random = new Random(seed);
        byte[] whole = Snappy.compress(repetitive(random, 1 + random.nextInt(400)));
        for (int i = 0; i < 300; i++) {
            byte[] block =
                    Arrays.copyOf(whole, random.nextInt(4) == 0 ? 1 + random.nextInt(whole.length + 4) : whole.length);
            block[random.nextInt(block.length)] = (byte) random.nextInt();
            if (Snappy.isValidCompressedBuffer(block)) {
                assertThat(unpack(block)).isEqualTo(Snappy.uncompress(block));
            } else {
                assertThatThrownBy(() -> unpack(block)).isInstanceOf(IOException.class);
            }
        }
    }

    /** No packer makes these of short blocks. */
    @ParameterizedTest
    @CsvSource({"02f0016162, ab", "02f80100006162, ab", "02fc010000006162, ab", "070461621302000000, abababa"})
    void everyFormOfAnElementIsRead(String hex, String text) throws IOException {
        assertThat(unpack(HexFormat.of().parseHex(hex)))
                .asString(StandardCharsets.US_ASCII)
                .isEqualTo(text);
    }

    @Test
    void worstCaseInputFitsTheOutputBuffer() throws IOException {
        byte[] block = new byte[SnappyFraming.BLOCK_BYTES + SnappyDecompressor.SLACK_BYTES];
        for (int period = 60; period < 72; period++) {
            new Random(period).nextBytes(block);
            for (int at = 3_000; at < SnappyFraming.BLOCK_BYTES; at += period) {
                System.arraycopy(block, at - 40 * period, block, at, Integer.BYTES);
            }
            SnappyCompressor packer = new SnappyCompressor();
            int length = packer.pack(block, SnappyFraming.BLOCK_BYTES);
            assertThat(Snappy.uncompress(Arrays.copyOf(packer.bytes(), length)))
                    .isEqualTo(Arrays.copyOf(block, SnappyFraming.BLOCK_BYTES));
        }
    }

    private static byte[] unpack(byte[] block) throws IOException {
        SnappyDecompressor unpacker = new SnappyDecompressor(1 << 20);
        int size = unpacker.unpack(Arrays.copyOf(block, block.length + SnappyDecompressor.SLACK_BYTES), block.length);
        return Arrays.copyOf(unpacker.bytes(), size);
    }

    /** Runs of chance, and of what was there before, of all lengths and distances. */
    private static byte[] repetitive(Random random, int length) {
        byte[] data = new byte[length];
        for (int at = 0; at < length; ) {
            int distance = random.nextInt(1 + Math.min(at, 1 << random.nextInt(17)));
            for (int end = Math.min(length, at + 1 + random.nextInt(1 << random.nextInt(10))); at < end; at++) {
                data[at] = distance == 0 ? (byte) random.nextInt() : data[at - distance];
            }
        }
        return data;
    }
}
