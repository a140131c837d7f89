package io.paddock.server.storage.io;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.storage.FaultyDisk;
import io.paddock.server.storage.SimDisk;
import io.paddock.server.storage.log.Records;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class ReserveFileTest {

    private static final Path FILE = Records.LOGS.resolve(ReserveFile.NAME);

    private final SimDisk disk = Records.disk();

    @Test
    void aReserveThatCannotShrinkIsDeletedToFreeItsSpace() {
        new ReserveFile(disk, Records.LOGS).growTo(100_000);
        disk.fileSystem(100_000);
        ReserveFile reserve = failingAt("edit");

        reserve.releaseFor(1);

        assertThat(reserve.freeBytes()).isEqualTo(100_000);
        assertThat(reserve.bytes()).isZero();
    }

    @Test
    void anUnusableReserveIsNoErrorAndPromisesNoSpace() {
        ReserveFile notCreated = failingAt("create");
        notCreated.growTo(1_000);
        assertThat(notCreated.bytes()).isZero();

        ReserveFile notDeleted = failingAt("deleteIfExists");
        notDeleted.growTo(1_000);
        notDeleted.delete();
        assertThat(notDeleted.bytes()).isZero();

        assertThat(failingAt("size").bytes()).isZero();
    }

    private ReserveFile failingAt(String operation) {
        return new ReserveFile(
                FaultyDisk.failing(disk, operation, FILE, new IOException("Input/output error")), Records.LOGS);
    }
}
