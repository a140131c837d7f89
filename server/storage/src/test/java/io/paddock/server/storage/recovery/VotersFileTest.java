package io.paddock.server.storage.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.ensemble.EnsembleText;
import io.paddock.server.storage.SimDisk;
import io.paddock.server.storage.log.Records;
import io.paddock.server.zab.wire.RecordedVoters;
import io.paddock.server.zab.wire.RecoveryCutoff;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class VotersFileTest {

    private static final RecordedVoters VOTERS = new RecordedVoters(
            77,
            List.of(
                    EnsembleText.read("server.1=a:1:2\nserver.2=[::1]:1:2:observer;2181\nversion=100000000"),
                    EnsembleText.read("server.1=a:1:2\nserver.2=b:1:2\ngroup.1=1:2\nweight.1=3")),
            EnsembleText.read("server.1=a:1:2\nserver.2=b:1:2\nserver.3=c:1:2\ngroup.1=1:2\ngroup.2=3"),
            new RecoveryCutoff(0x500000007L, 1_700_000_000_000L));

    private final SimDisk disk = Records.disk();
    private final VotersFile file = new VotersFile(disk, Records.LOGS, 77);

    @Test
    void theRecordIsDurableOnceItIsWritten() throws IOException {
        assertThat(file.read()).isEqualTo(RecordedVoters.NONE);
        file.write(VOTERS);

        assertThat(new VotersFile(disk.durableCopy(), Records.LOGS, 77).read()).isEqualTo(VOTERS);
    }

    @Test
    void theRecordOfALaterRecoveryLeavesThatOfTheDataOnDisk() throws IOException {
        file.write(VOTERS);
        new VotersFile(disk, Records.LOGS, 78).write(new RecordedVoters(78, VOTERS.lists()));

        assertThat(file.read()).isEqualTo(VOTERS);
    }

    @Test
    void theEndMarkerDeletesAllRecordsAndOverridesOneThatReappears() throws IOException {
        new VotersFile(disk, Records.LOGS, 75).write(RecordedVoters.ended(75));
        new VotersFile(disk, Records.LOGS, 76).write(new RecordedVoters(76, VOTERS.lists()));
        file.write(VOTERS);

        file.write(RecordedVoters.ended(77));
        assertThat(disk.durableCopy().list(Records.LOGS)).containsExactly("paddock.ended-77");

        file.write(VOTERS);
        new VotersFile(disk, Records.LOGS, 76).write(new RecordedVoters(76, VOTERS.lists()));
        assertThat(file.load().hasEnded()).isTrue();
        assertThat(disk.list(Records.LOGS)).containsExactly("paddock.ended-77");
        assertThat(new VotersFile(disk, Records.LOGS, 78).read().hasEnded()).isFalse();
    }

    @Test
    void theCommentsDoNotChangeTheListThatCarriesThem() {
        String members = "server.9=z:1:2\nversion=5";

        assertThat(EnsembleText.read(members + VOTERS.toComments())).isEqualTo(EnsembleText.read(members));
        assertThat(RecordedVoters.fromComments(members + VOTERS.toComments())).isEqualTo(VOTERS);
    }

    @Test
    void aCorruptFileStillHasVotersOrFailsWithAdvice() throws IOException {
        Random random = new Random(1);
        Path path = Records.LOGS.resolve(VotersFile.PREFIX + 77);
        for (int i = 0; i < 1_000; i++) {
            file.write(VOTERS);
            disk.flip(path, random.nextLong(disk.size(path)), 1 + random.nextInt(255));
            try {
                assertThat(file.read().lists())
                        .isNotEmpty()
                        .noneMatch(list -> list.voters().isEmpty());
            } catch (IOException e) {
                assertThat(e).hasMessageContainingAll(path + " is corrupt", "Copy it from the leader");
            }
        }
    }
}
