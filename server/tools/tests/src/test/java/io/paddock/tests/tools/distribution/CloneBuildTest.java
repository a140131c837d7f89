package io.paddock.tests.tools.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.tests.tools.scripts.Installed;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A clone builds itself, once. Its {@code mvnw} is a stand-in that talks as Maven does and delivers the jars. */
class CloneBuildTest {

    private static final String FIRST_LINE = "This clone has not been built yet: building the server, once.\n"
            + "This usually takes less than a minute on two cores, including the downloads.\n";

    @TempDir
    private Path folder;

    private Installed paddock;

    @BeforeEach
    void cloneOf() throws IOException {
        paddock = Installed.copyBelow(folder);
        Path home = paddock.home();
        Files.move(home.resolve("lib"), home.resolve("built"));
        Files.createFile(home.resolve("pom.xml"));
        Files.copy(
                Installation.repository().resolve(".mvn/first-build.sh"),
                Files.createDirectory(home.resolve(".mvn")).resolve("first-build.sh"));
    }

    @AfterEach
    void endServers() throws IOException {
        paddock.close();
    }

    @Test
    void theFirstUseBuildsAndSaysSoAndTheSecondDoesNot() throws IOException {
        maven("""
                echo "[INFO] Scanning for projects..."
                echo "Downloaded from somewhere: http://somewhere/a.jar (1 kB at 1 kB/s)"
                echo "[INFO] Building Paddock server 0.1.0                       [4/4]"
                echo "[INFO] Compiling 821 source files with javac [debug release 17] to target/classes"
                echo "$@" >arguments
                mkdir -p server/target/paddock
                cp -r built server/target/paddock/lib
                """);
        Outcome first = paddock.zkServer("version");
        assertThat(first.exitCode()).isZero();
        assertThat(first.out()).startsWith("Apache ZooKeeper, version ");
        assertThat(first.err())
                .contains(FIRST_LINE)
                .contains(".\n  Building Paddock server 0.1.0")
                .containsPattern("\n    Compiling 821 source files\nBuilt in \\d+ s.\n")
                .doesNotContain("Scanning");
        assertThat(paddock.home().resolve("arguments"))
                .content()
                .contains("-Dpaddock.firstStart", "-pl server -am package");

        Outcome second = paddock.zkServer("version");
        assertThat(second.out()).isEqualTo(first.out());
        assertThat(second.err()).doesNotContain(FIRST_LINE);
    }

    @Test
    void aBuildThatFailsIsShownAndNothingIsStarted() throws IOException {
        maven("""
                echo "[ERROR] no compiler"
                exit 1
                """);
        Outcome start = paddock.zkServer(Map.of(), "start");
        assertThat(start.exitCode()).isEqualTo(1);
        assertThat(start.out()).isEmpty();
        assertThat(start.err()).contains(FIRST_LINE + "[ERROR] no compiler\nError: the build failed;");
        assertThat(paddock.home().resolve("data")).doesNotExist();
    }

    @Test
    void theDemoEnsembleShowsTheBuildToo() throws IOException {
        maven("""
                echo "[ERROR] no compiler"
                exit 1
                """);
        Outcome start = paddock.run(Map.of(), paddock.script("zkEnsemble.sh"), "start");
        assertThat(start.exitCode()).isEqualTo(1);
        assertThat(start.err()).startsWith(FIRST_LINE + "[ERROR] no compiler\n").containsOnlyOnce(FIRST_LINE);
    }

    @Test
    void anInstallationWithoutJarsIsNoClone() throws IOException {
        Files.delete(paddock.home().resolve("pom.xml"));
        Outcome start = paddock.zkServer("start");
        assertThat(start.exitCode()).isEqualTo(1);
        assertThat(start.err())
                .endsWith("Error: there is no folder " + paddock.home() + "/lib with the jars of the server.\n");
    }

    private void maven(String script) throws IOException {
        Path mvnw = paddock.home().resolve("mvnw");
        Files.writeString(mvnw, "#!/usr/bin/env bash\n" + script);
        assertThat(mvnw.toFile().setExecutable(true)).isTrue();
    }
}
