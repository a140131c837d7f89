package io.paddock.server.storage.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GzipStoredBlocksTest {

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    @Tag("long")
    void urgentBlocksAreStoredUncompressedAndTheFileIsValidGzip(long seed) throws IOException {
        Random random = new Random(seed);
        byte[] content = new byte[3_000_000];
        for (int i = 0; i < content.length; i++) {
            content[i] = (byte) random.nextInt(4);
        }

        byte[] atEase = packed(content, random, () -> false);
        byte[] sometimes = packed(content, random, random::nextBoolean);
        byte[] hurried = packed(content, random, () -> true);

        assertThat(sometimes.length).isStrictlyBetween(atEase.length, hurried.length);
        assertThat(hurried.length).isGreaterThan(content.length);
        for (byte[] file : new byte[][] {atEase, sometimes, hurried}) {
            assertThat(new GZIPInputStream(new ByteArrayInputStream(file)).readAllBytes())
                    .isEqualTo(content);
        }
    }

    private static byte[] packed(byte[] content, Random random, BooleanSupplier hurries) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (OutputStream out = Compression.GZ.packing(file, hurries)) {
            int from = 0;
            while (from < content.length) {
                int length = Math.min(content.length - from, random.nextInt(1 + random.nextInt(300_000)));
                out.write(content, from, length);
                from += length;
            }
        }
        return file.toByteArray();
    }
}
