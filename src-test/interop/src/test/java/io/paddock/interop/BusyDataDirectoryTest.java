package io.paddock.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Stat;
import io.paddock.common.wire.WireInput;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.Op;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.Reply;
import io.paddock.testsupport.Requests;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Opens the files of a server that was killed while writing large batches. On ext4 and XFS these batches use direct
 * I/O, and the log may end within a record.
 */
@Tag("long")
class BusyDataDirectoryTest {
    private static final int ZNODES = 500;
    private static final int DATA_BYTES = 1000;
    private static final int SENT_TOGETHER = 250;
    private static final int OUTSTANDING = 3 * SENT_TOGETHER;
    private static final int ANSWERED_BEFORE_KILL = 30_000;

    @ParameterizedTest(name = "opened by ZooKeeper: {0}")
    @ValueSource(booleans = {true, false})
    void theFilesOfAKilledServerOpenWithAllAcknowledgedWrites(boolean byApache, @TempDir Path directory)
            throws IOException {
        int answered;
        try (ServerProcess busy = ServerSetup.of(Installation.paddock(), directory)
                        .property("zookeeper.snapCount", "8000")
                        .start();
                RawClient client = RawClient.session(busy.port())) {
            answered = writeUntilKilled(client, busy);
        }

        Installation opener = byApache ? Installation.apache() : Installation.paddock();
        try (ServerProcess next = ServerSetup.of(opener, directory).start();
                RawClient client = RawClient.session(next.port())) {
            int writes = 0;
            List<Integer> versions = new ArrayList<>();
            for (int znode = 0; znode < ZNODES; znode++) {
                WireInput in = client.call(Op.GET_DATA, Requests.read(path(znode), false))
                        .in();
                byte[] data = in.buffer();
                int version = Stat.read(in).version();
                assertThat(data).isEqualTo(data((version - 1) * ZNODES + znode));
                versions.add(version);
                writes += version;
            }
            assertThat(writes).isBetween(answered, ANSWERED_BEFORE_KILL + OUTSTANDING);
            for (int znode = 0; znode < ZNODES; znode++) {
                assertThat(versions.get(znode))
                        .as("the first writes, without a gap")
                        .isEqualTo((writes - znode + ZNODES - 1) / ZNODES);
            }
        }
    }

    /** Sets the znodes in turn. Answers how many of these writes were answered. */
    private static int writeUntilKilled(RawClient client, ServerProcess server) throws IOException {
        for (int znode = 0; znode < ZNODES; znode++) {
            client.send(Op.CREATE, Requests.create(path(znode), new byte[0], 0));
        }
        for (int znode = 0; znode < ZNODES; znode++) {
            assertThat(client.receiveReply().err()).isZero();
        }
        int sent = 0;
        int answered = 0;
        while (answered < ANSWERED_BEFORE_KILL) {
            if (sent + SENT_TOGETHER - answered <= OUTSTANDING) {
                List<byte[]> frames = new ArrayList<>();
                for (; frames.size() < SENT_TOGETHER; sent++) {
                    frames.add(Requests.frame(
                            ZNODES + 1 + sent, Op.SET_DATA, Requests.setData(path(sent % ZNODES), data(sent), -1)));
                }
                client.sendAll(frames);
            } else {
                assertThat(client.receiveReply().err()).isZero();
                answered++;
            }
        }
        server.kill();
        for (Reply late = client.receiveReply(); late != null; late = client.receiveReply()) {
            answered++;
        }
        return answered;
    }

    private static String path(int znode) {
        return "/n" + znode;
    }

    private static byte[] data(int write) {
        return ByteBuffer.allocate(DATA_BYTES)
                .putInt(write)
                .putInt(DATA_BYTES - Integer.BYTES, write)
                .array();
    }
}
