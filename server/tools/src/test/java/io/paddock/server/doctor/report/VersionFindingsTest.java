package io.paddock.server.doctor.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.ConnectString.Server;
import io.paddock.server.doctor.checks.Create2Advice;
import io.paddock.server.doctor.checks.MigrationAdvice;
import io.paddock.server.remote.Status;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The releases at which ZooKeeper's behaviour changed. */
class VersionFindingsTest {

    @ParameterizedTest
    @CsvSource({
        "3.5.10, true",
        "3.7.1, true",
        "3.7.2, false",
        "3.8.0, true",
        "3.8.1, true",
        "3.8.2, false",
        "3.9.0, false"
    })
    void releasesThatSkipTheRestOfAMulti(String version, boolean skips) {
        assertThat(status(version).version().orElseThrow().skipsCreate2InMulti())
                .isEqualTo(skips);
    }

    @ParameterizedTest
    @CsvSource({"3.7.2, true", "3.8.3, true", "3.8.4, false", "3.9.1, true", "3.9.2, false", "3.10.0, false"})
    void releasesWhoseWatchesNeedNoPermission(String version, boolean named) {
        Report report = new Report(version);
        MigrationAdvice.report(status(version), report);
        assertThat(report.findings().stream()
                        .anyMatch(finding -> finding.message().contains("need read permission")))
                .isEqualTo(named);
    }

    @ParameterizedTest
    @CsvSource({
        "3.7.2 3.8.2 3.9.5, 3, 1",
        "3.9.5 3.8.1 3.9.5, 3, 0",
        "3.9.5 down 3.9.5, 3, 0",
        "3.9.5 3.9.5, 3, 0",
        "3.9.5, 1, 0"
    })
    void keepingCreate2IsRecommendedOnlyIfEveryMemberIsSafe(String versions, int members, int findings) {
        Report report = new Report(versions);
        Create2Advice.report(
                Stream.of(versions.split(" ")).map(VersionFindingsTest::status).toList(), members, report);
        assertThat(report.findings()).hasSize(findings);
    }

    private static Status status(String version) {
        return Status.of(new Server("localhost", 2181), "Zookeeper version: " + version + "-abc, built on\n");
    }
}
