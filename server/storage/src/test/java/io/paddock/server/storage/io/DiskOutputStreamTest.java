package io.paddock.server.storage.io;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.storage.SimDisk;
import io.paddock.server.storage.log.Records;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class DiskOutputStreamTest {
    @Test
    void eachPieceIsFsyncedRegardlessOfWriteSizes() throws IOException {
        SimDisk disk = Records.disk();
        Path path = Records.LOGS.resolve("pieces");
        byte[] bytes = new byte[350];
        new Random(1).nextBytes(bytes);
        long before = disk.forces();
        List<Long> forces = new ArrayList<>();
        WritePace pace = new WritePace() {
            @Override
            public int pieceBytes() {
                return 100;
            }

            @Override
            public void onForced(long tookNanos) {
                forces.add(disk.forces() - before);
            }
        };

        try (DiskOutputStream out = new DiskOutputStream(disk.create(path), pace)) {
            out.write(bytes, 0, 30);
            out.write(bytes, 30, 270);
            out.write(bytes, 300, 50);
        }

        assertThat(forces).containsExactly(1L, 2L, 3L);
        try (InputStream in = new DiskInputStream(disk.read(path))) {
            assertThat(in.readAllBytes()).isEqualTo(bytes);
        }
    }
}
