package io.paddock.server.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.metrics.Metric;
import io.paddock.server.metrics.Metrics;
import io.paddock.server.space.SizeText;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpaceReportTest {

    private static final long MB = 1 << 20;

    private final Metrics metrics = new Metrics();

    private void set(Metric gauge, long value) {
        metrics.gauge(gauge, () -> value);
    }

    private void set(Metric gauge, long data, long log) {
        metrics.gaugeByKey(gauge, () -> Map.of("data", data, "log", log));
    }

    @BeforeEach
    void setHealthyValues() {
        set(Metric.TREE_BYTES, 20 * MB);
        set(Metric.TREE_LIMIT_BYTES, 100 * MB);
        set(Metric.TREE_LIMIT_ENFORCED, 1);
        set(Metric.CLIENT_STATE_BYTES, MB);
        set(Metric.CLIENT_STATE_LIMIT_BYTES, 50 * MB);
        set(Metric.HEAP_AFTER_GC_BYTES, 64 * MB);
        set(Metric.HEAP_LIMIT_BYTES, 256 * MB);
        set(Metric.DISK_TOTAL_BYTES, 10240 * MB, 10240 * MB);
        set(Metric.DISK_FREE_BYTES, 5120 * MB, 5120 * MB);
        set(Metric.DISK_RESERVE_BYTES, 300 * MB, 300 * MB);
    }

    @Test
    void aSharedDiskIsShownOnce() {
        assertThat(SpaceReport.of(metrics).text()).isEqualTo("""
                Tree: 20.0 MB of 100 MB (20%)
                Watches and connections: 1.0 MB of 50.0 MB (2%)
                Heap after GC: 64.0 MB of 256 MB (25%)
                Disk: 5.0 GB of 10.0 GB (50%), 5.0 GB free, reserve 300 MB
                Bytes: 20971520:104857600 1048576:52428800 67108864:268435456 5368709120:10737418240
                """);
        assertThat(SpaceReport.of(metrics).rows()).noneMatch(SpaceReport.Row::isLow);
    }

    @Test
    void aFullLogDiskIsShownWithItsEffect() {
        set(Metric.DISK_FREE_BYTES, 5120 * MB, MB);
        set(Metric.DISK_LOW, 0, 1);
        set(Metric.SPACE_REFUSES_GROWTH, 1);
        set(Metric.SPACE_ALLOWS_ONLY_DELETES, 1);
        assertThat(SpaceReport.of(metrics).text())
                .contains("Disk of dataDir: 5.0 GB", "Disk of dataLogDir: 10.0 GB of 10.0 GB (99%), 1.0 MB free")
                .endsWith("Out of disk space: all writes fail, except for deletes.\n");
        assertThat(SpaceReport.of(metrics).rows())
                .filteredOn(SpaceReport.Row::isLow)
                .extracting(SpaceReport.Row::name)
                .containsExactly("Disk of dataLogDir");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            20 | 1 | 1 | The disk of this server is almost full.
            20 | 1 | 0 | The disks of other servers are almost full.
            99 | 1 | 0 | The tree has reached its limit.
            99 | 1 | 1 | The tree has reached its limit. The disk of this server is almost full.
            20 | 0 | 0 | The disks of other servers are almost full.
            99 | 0 | 0 | The tree or the disks of other servers are full.
            """)
    void theRestrictionTellsAFullDiskFromAFullTree(long treeMb, long enforced, long diskLow, String cause) {
        set(Metric.TREE_BYTES, treeMb * MB);
        set(Metric.TREE_LIMIT_ENFORCED, enforced);
        set(Metric.DISK_LOW, 0, diskLow);
        set(Metric.SPACE_REFUSES_GROWTH, 1);
        assertThat(SpaceReport.of(metrics).restriction())
                .isEqualTo("Out of space: writes that grow the tree fail. Deletes still work. " + cause);
    }

    @Test
    void aLimitThatIsMissingOrNotEnforcedIsShownAsSuch() {
        set(Metric.TREE_LIMIT_ENFORCED, 0);
        assertThat(SpaceReport.of(metrics).text()).startsWith("Tree: 20.0 MB of 100 MB (20%), not enforced\n");
        set(Metric.TREE_LIMIT_BYTES, -1);
        assertThat(SpaceReport.of(metrics).text()).startsWith("Tree: 20.0 MB, no limit\n");
    }

    @ParameterizedTest
    @CsvSource({"0, 0 bytes", "1023, 1023 bytes", "1024, 1.0 KB", "1048576000, 1000 MB", "9223372036854775807, 8.0 EB"})
    void sizesAreShownInTheLargestUnit(long bytes, String text) {
        assertThat(SizeText.of(bytes)).isEqualTo(text);
    }
}
