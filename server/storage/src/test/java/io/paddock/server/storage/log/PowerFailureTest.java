package io.paddock.server.storage.log;

import static io.paddock.server.storage.log.Records.LOGS;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.storage.SimDisk;
import java.io.IOException;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Power failures and kills between any two disk operations of writing, rolling and recovery. */
class PowerFailureTest {

    private long acknowledged;

    @Test
    void everyStartFindsEveryAcknowledgedRecord() throws IOException {
        for (long seed = 1; seed <= 300; seed++) {
            Random random = new Random(seed * 7919);
            SimDisk disk = new SimDisk(random.nextLong());
            disk.createDirectories(LOGS);
            acknowledged = 0;
            for (int start = 0; start < 10; start++) {
                disk.losePowerAfter(random.nextInt(random.nextBoolean() ? 12 : 60));
                try {
                    long last = recover(disk);
                    assertThat(last).as("seed %d", seed).isGreaterThanOrEqualTo(acknowledged);
                    acknowledged = last;
                    writeUntilInterrupted(disk, random);
                } catch (SimDisk.PowerLoss e) {
                    if (random.nextInt(4) == 0) {
                        disk.kill();
                    } else {
                        disk.crash();
                    }
                }
            }
        }
    }

    private static long recover(SimDisk disk) throws IOException {
        try (TxnLogReader reader = TxnLogReader.recovering(disk, LOGS, 0, Records.ANY_LENGTH)) {
            while (reader.next()) {}
            LogRepair.apply(disk, LOGS, reader, 0);
            return reader.lastZxid();
        }
    }

    private void writeUntilInterrupted(SimDisk disk, Random random) {
        TxnLog log = new TxnLog(disk, LOGS, acknowledged, Records.small(), TxnLogListener.NONE);
        for (long zxid = acknowledged + 1; ; zxid++) {
            log.append(zxid, Records.of(zxid, random.nextInt(random.nextBoolean() ? 50 : 2_000)));
            if (random.nextInt(4) == 0) {
                log.force();
                acknowledged = zxid;
                log.updateMark(zxid * 500);
                if (random.nextInt(5) == 0) {
                    log.roll();
                }
            }
        }
    }
}
