package io.paddock.server.storage.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.server.storage.DiskFile;
import io.paddock.server.storage.SimDisk;
import io.paddock.server.storage.snapshot.SnapshotWriter;
import io.paddock.server.tree.Tree;
import io.paddock.server.tree.TreeCapture;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SnapshotSpoolTest {

    private static final Path DIRECTORY = Path.of("/data/version-2");
    private static final long ZXID = 0x200000005L;
    private static final byte[] BEHIND = {1, 2, 3};

    private final SimDisk disk = new SimDisk(1);
    private final Tree sent = new Tree(1);
    private byte[] stream;

    @BeforeEach
    void send() throws IOException {
        disk.createDirectories(DIRECTORY);
        sent.addSession(7, 4_000);
        for (int i = 0; i < 10; i++) {
            sent.create(io.paddock.common.Path.of("/" + i), new byte[50_000], null, 0, -1, 1 + i, 1);
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (TreeCapture capture = sent.capture()) {
            SnapshotWriter.streamToLearner(capture, out);
        }
        out.write(BEHIND);
        stream = out.toByteArray();
    }

    @Test
    void theTreeIsLoadedOnDemandAndTheFileIsDeleted() throws IOException {
        InputStream in = new ByteArrayInputStream(stream);
        ReceivedSnapshot received = receive(in);
        assertThat(received.tree()).isNull();
        ByteArrayOutputStream rest = new ByteArrayOutputStream();
        rest.write(received.unread());
        in.transferTo(rest);
        assertThat(rest.toByteArray()).isEqualTo(BEHIND);

        Tree tree = received.spool().load(() -> {});

        assertThat(tree.digest()).isEqualTo(sent.digest());
        assertThat(tree.sessions()).isEqualTo(sent.sessions());
        assertThat(tree.lastZxid()).isEqualTo(ZXID);
        assertThat(disk.list(DIRECTORY)).isEmpty();
    }

    @Test
    void aTransferThatBreaksLeavesNothing() throws IOException {
        InputStream half = new ByteArrayInputStream(Arrays.copyOf(stream, stream.length / 2));

        assertThatThrownBy(() -> receive(half)).isInstanceOf(IOException.class);
        assertThat(disk.list(DIRECTORY)).isEmpty();
    }

    @Test
    void oneChangedByteOfDataIsNoticed() throws IOException {
        SnapshotSpool spool = receive(new ByteArrayInputStream(stream)).spool();
        try (DiskFile file = disk.edit(DIRECTORY.resolve(disk.list(DIRECTORY).get(0)))) {
            file.write(30_000, ByteBuffer.wrap(new byte[] {1}));
        }

        assertThatThrownBy(() -> spool.load(() -> {})).hasMessageContaining("does not hold what was written");
    }

    @Test
    void aSpoolFileThatWasNeverLoadedIsDeletedAtTheNextStart() throws IOException {
        receive(new ByteArrayInputStream(stream));
        assertThat(disk.list(DIRECTORY)).hasSize(1);

        SnapshotSpool.intake(disk, DIRECTORY);

        assertThat(disk.list(DIRECTORY)).isEmpty();
    }

    @Test
    void aFullDiskFailsTheTransferWithAdviceAndLeavesNothing() throws IOException {
        disk.capacity(1_000);

        assertThatThrownBy(() -> receive(new ByteArrayInputStream(stream)))
                .hasMessageContainingAll("No space left", "Free space on that disk");
        assertThat(disk.list(DIRECTORY)).isEmpty();
    }

    @Test
    void aWrongSignatureFailsTheTransfer() {
        stream[stream.length - BEHIND.length - 1]++;

        assertThatThrownBy(() -> receive(new ByteArrayInputStream(stream)))
                .hasMessageContaining("the signature at byte");
    }

    @Test
    void aDiscardedSnapshotLeavesNothingAndCannotBeLoaded() throws IOException {
        ReceivedSnapshot received = receive(new ByteArrayInputStream(stream));

        received.discard();

        assertThat(disk.list(DIRECTORY)).isEmpty();
        assertThatThrownBy(() -> received.spool().load(() -> {}))
                .hasMessageStartingWith("cannot load the leader's snapshot");
    }

    private ReceivedSnapshot receive(InputStream in) throws IOException {
        return SnapshotSpool.intake(disk, DIRECTORY).read(in, 3, ZXID, 1 << 20);
    }
}
