package io.paddock.server.storage.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.common.Acl;
import io.paddock.common.Path;
import io.paddock.server.storage.Disk;
import io.paddock.server.storage.SharedDisk;
import io.paddock.server.storage.SimDisk;
import io.paddock.server.storage.SimDisk.Loss;
import io.paddock.server.storage.log.Records;
import io.paddock.server.storage.recovery.HistoryFiles;
import io.paddock.server.storage.transfer.ReceivedSnapshot;
import io.paddock.server.storage.transfer.SnapshotIntake;
import io.paddock.server.tree.Tree;
import io.paddock.server.tree.TreeCapture;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whether or not the draft succeeds, the saved file equals a snapshot written from the received tree. */
class SnapshotDraftTest {
    private static final long ZXID = 0x500000777L;

    /** So many are forced on the way, too. */
    private static final int MANY = 50;

    private final SimDisk disk = Records.disk();
    private final Tree tree = new Tree(1);
    private SnapshotOptions options = SnapshotOptions.DEFAULTS;

    @ParameterizedTest
    @CsvSource({"0,true,true", "3,true,false", "3,false,false", MANY + ",true,true"})
    void aDraftBecomesTheSnapshotFileWithoutASecondWrite(int znodes, boolean digest, boolean lastZxid)
            throws IOException {
        options = new SnapshotOptions(Compression.NONE, digest, lastZxid);
        byte[] stream = stream(znodes);
        ReceivedSnapshot received = receive(Arrays.copyOf(stream, stream.length + 20));
        assertThat(received.unread()).hasSize(20);
        assertThat(SnapshotFile.list(disk, Records.LOGS)).isEmpty();
        assertThat(SnapshotFile.strays(disk, Records.LOGS)).isEmpty();
        disk.capacity(disk.usedBytes());
        expectSaved(received);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aDraftIsNotUsedAfterAnyFailedFsync(int goodForces) throws IOException {
        disk.failForceAfter(goodForces);
        ReceivedSnapshot received = receive(stream(MANY));
        assertThat(received.draft().get()).isNull();
        expectSaved(received);
    }

    @ParameterizedTest
    @CsvSource({"3,true", MANY + ",true", "350,false"})
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aHangingDiskDoesNotBlockTheTransfer(int znodes, boolean drafted) throws IOException {
        CompletableFuture<Void> goesOn = new CompletableFuture<>();
        ReceivedSnapshot received = receive(stream(znodes), SharedDisk.of(disk, goesOn::join));
        goesOn.complete(null);
        assertThat(received.draft().get() != null).isEqualTo(drafted);
        expectSaved(received);
    }

    @Test
    void aDraftIsDeletedWhenTheDiskIsFull() throws IOException {
        disk.capacity(150_000);
        ReceivedSnapshot received = receive(stream(3));
        assertThat(disk.list(Records.LOGS)).isEmpty();
        disk.capacity(Long.MAX_VALUE);
        expectSaved(received);
    }

    @Test
    void aNewDraftReplacesALeftoverDraft() throws IOException {
        byte[] stream = stream(3);
        ReceivedSnapshot first = receive(stream);
        ReceivedSnapshot second = receive(stream);
        assertThat(disk.list(Records.LOGS))
                .containsExactly(second.draft().get().getFileName().toString());
        expectSaved(first);
    }

    @Test
    void aTruncatedStreamLeavesNoFile() throws IOException {
        byte[] stream = stream(MANY);
        assertThatThrownBy(() -> receive(Arrays.copyOf(stream, stream.length - 1)))
                .isInstanceOf(DamagedSnapshot.class);
        assertThat(disk.list(Records.LOGS)).isEmpty();
    }

    @Test
    void aCompressedSnapshotHasNoDraft() throws IOException {
        options = new SnapshotOptions(Compression.of("gz"), true, true);
        ReceivedSnapshot received = receive(stream(3));
        assertThat(received.draft().get()).isNull();
        expectSaved(received);
    }

    private byte[] stream(int znodes) throws IOException {
        tree.addSession(7, 4_000);
        for (int i = 1; i <= znodes; i++) {
            byte[] data = new byte[100_000];
            new Random(i).nextBytes(data);
            tree.create(Path.of("/" + i), data, i % 2 == 0 ? Acl.OPEN : Acl.READ_ONLY, i % 3 == 0 ? 7 : 0, -1, i, i);
        }
        tree.lastZxid(ZXID);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (TreeCapture capture = tree.capture()) {
            SnapshotWriter.streamToLearner(capture, out);
        }
        return out.toByteArray();
    }

    private ReceivedSnapshot receive(byte[] stream) throws IOException {
        ReceivedSnapshot received = receive(stream, SharedDisk.of(disk));
        var draft = received.draft().get();
        return new ReceivedSnapshot(received.tree(), received.unread(), () -> draft);
    }

    private ReceivedSnapshot receive(byte[] stream, Disk on) throws IOException {
        return SnapshotIntake.drafting(on, Records.LOGS, options)
                .read(new ByteArrayInputStream(stream), 2, ZXID, Records.ANY_LENGTH);
    }

    private void expectSaved(ReceivedSnapshot received) throws IOException {
        ByteArrayOutputStream expected = new ByteArrayOutputStream();
        try (TreeCapture ofLeader = tree.capture();
                TreeCapture capture = received.tree().capture()) {
            SnapshotWriter.stream(ofLeader, options, expected);
            new HistoryFiles(disk, Records.LOGS, Records.LOGS, false)
                    .replace(capture, received.draft().get(), options, () -> {});
        }
        disk.crash(Loss.NOTHING_SURVIVES);
        SnapshotFile file = SnapshotFile.in(Records.LOGS, ZXID, options.compression());
        assertThat(disk.list(Records.LOGS)).containsExactly(file.name());
        try (InputStream in = file.open(disk)) {
            assertThat(Arrays.mismatch(in.readAllBytes(), expected.toByteArray()))
                    .isEqualTo(-1);
        }
    }
}
