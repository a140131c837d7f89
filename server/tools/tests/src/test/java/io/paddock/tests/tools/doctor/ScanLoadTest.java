package io.paddock.tests.tools.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import io.paddock.testsupport.network.InFlightMeter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** ZooKeeper builds every response in its heap, so the scan must bound in bytes what it asks for. */
@Tag("long")
class ScanLoadTest {

    @TempDir
    static Path directory;

    private static ServerProcess zookeeper;

    @BeforeAll
    static void startZooKeeper() throws IOException {
        PreparedData data = new PreparedData()
                .addParent("/data", 0, 0)
                .addParent("/lists", 0, 0)
                .addParent("/acls", 0, 0)
                .addParent("/wide", 140_000, 0);
        List<Acl> largeAcl = List.of(
                PreparedData.RESTRICTED.get(1), new Acl(Acl.READ, new AuthId("digest", "u".repeat(900_000) + ":x")));
        for (int i = 0; i < 24; i++) {
            data.addParent("/data/" + i, 1, 800_000)
                    .addParent("/lists/" + i, 0, 0)
                    .add("/acls/" + i, 0, largeAcl);
            for (int child = 0; child < 10; child++) {
                data.add("/lists/" + i + "/" + child + "n".repeat(80_000), 0, PreparedData.RESTRICTED);
            }
        }
        ServerSetup setup = ServerSetup.of(Installation.apache(), directory).config("forceSync", "no");
        data.writeTo(setup.dataDir());
        zookeeper = setup.start();
    }

    @AfterAll
    static void stopZooKeeper() throws IOException {
        zookeeper.close();
    }

    @Test
    void theScanFetchesNoData() throws Exception {
        try (InFlightMeter relay = new InFlightMeter(zookeeper.port())) {
            assertThat(Diagnosis.of(relay.connectString() + "/data").figure("znodes"))
                    .isEqualTo(49);
            assertThat(relay.responseBytes()).isLessThan(100_000);
        }
    }

    @ParameterizedTest
    @CsvSource({"/lists, 265", "/acls, 25"})
    void largeListsPathsAndAclsStayWithinTheBudget(String chroot, int znodes) throws Exception {
        try (InFlightMeter relay = new InFlightMeter(zookeeper.port())) {
            assertThat(Diagnosis.of(relay.connectString() + chroot).figure("znodes"))
                    .isEqualTo(znodes);
            assertThat(relay.responseBytes()).isGreaterThan(16 << 20);
            assertThat(relay.takePeakBytes()).isBetween(800_000L, 8L << 20);
        }
    }

    @Test
    void aListBeyondTheBudgetIsReportedAndNotRead() throws Exception {
        try (InFlightMeter relay = new InFlightMeter(zookeeper.port())) {
            Diagnosis diagnosis = Diagnosis.of(relay.connectString() + "/wide");
            assertThat(diagnosis.findings()).anyMatch(finding -> finding.contains("140000 children"));
            assertThat(relay.responseBytes()).isLessThan(100_000);
            assertThat(diagnosis.entries("notChecked")).anyMatch(entry -> entry.startsWith("znodes /wide"));
        }
    }
}
