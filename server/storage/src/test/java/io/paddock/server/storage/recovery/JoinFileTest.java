package io.paddock.server.storage.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.storage.SimDisk;
import io.paddock.server.storage.log.Records;
import io.paddock.server.zab.history.JoinedRecovery;
import io.paddock.server.zab.history.RecoveryId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;

class JoinFileTest {

    private static final JoinedRecovery JOINED = new JoinedRecovery(new RecoveryId(5_000, 77), true);

    private final SimDisk disk = Records.disk();
    private final JoinFile file = new JoinFile(disk, Records.LOGS);

    @Test
    void writingAndDeletingAreDurable() throws IOException {
        file.write(JOINED, 7);
        assertThat(new JoinFile(disk.durableCopy(), Records.LOGS).read(7)).isEqualTo(JOINED);
        file.delete();
        assertThat(new JoinFile(disk.durableCopy(), Records.LOGS).read(7)).isEqualTo(JoinedRecovery.NONE);
    }

    @Test
    void aLeaderUnderAnEarlierReleaseEndsTheJoin() throws IOException {
        file.write(JOINED, 7);
        assertThat(file.read(8)).isEqualTo(JoinedRecovery.NONE);
    }

    @Test
    void aCorruptFileStillNamesARecoveryOrFailsWithAdvice() throws IOException {
        Random random = new Random(1);
        Path path = Records.LOGS.resolve(JoinFile.NAME);
        for (int i = 0; i < 1_000; i++) {
            file.write(JOINED, 7);
            disk.flip(path, random.nextLong(disk.size(path)), 1 + random.nextInt(255));
            try {
                assertThat(file.read(0).recovery().exists()).isTrue();
            } catch (IOException e) {
                assertThat(e).hasMessageContainingAll(path + " is corrupt", "Repeat paddock recover --join");
            }
        }
    }
}
