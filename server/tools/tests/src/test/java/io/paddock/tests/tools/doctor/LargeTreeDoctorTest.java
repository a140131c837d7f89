package io.paddock.tests.tools.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.Installation;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Prints how long {@code zkDoctor.sh} takes for a large tree, in both modes and with both products. Run it with {@code server/tools/tests/time-doctor}. */
@EnabledIfSystemProperty(named = "doctor.znodes", matches = "\\d+")
class LargeTreeDoctorTest {

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void everyZnodeIsCounted(boolean paddock) throws Exception {
        int children = Integer.getInteger("doctor.children", 1_000);
        PreparedData data = new PreparedData().addParent("/app", 0, 0);
        for (int i = 0; i < Integer.getInteger("doctor.znodes") / children; i++) {
            data.addParent("/app/parent-" + i, children, 100);
        }
        Installation product = paddock ? Installation.paddock() : Installation.apache();
        ServerSetup setup = ServerSetup.of(product, directory).jvm("-Xmx2g");
        data.writeTo(setup.dataDir());
        try (ServerProcess server = setup.start()) {
            for (Object target : List.of(directory.resolve("zoo.cfg"), server.connectString())) {
                long start = System.nanoTime();
                Diagnosis diagnosis = Diagnosis.ofScript(Map.of(), "--json", target);
                System.out.printf("%s, %s: %.1f s%n", product.name(), target, (System.nanoTime() - start) / 1e9);
                assertThat(diagnosis.figure("znodes"))
                        .as(diagnosis.output())
                        .isEqualTo(data.tree().size());
            }
        }
    }
}
