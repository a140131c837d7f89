package io.paddock.testsupport;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code .mvn/stale-classes.xml} for a module "app", which depends on the jars of a module "base" and on a library. */
@Tag("extended")
class StaleClassesTest {

    private static final String BUILD = """
            <project default="run" basedir="app">
              <target name="run">
                <property name="stale.root" location=".."/>
                <property name="project.build.directory" location="target"/>
                <path id="maven.compile.classpath" path="target/classes:../base/target/base.jar:../../library.jar"/>
                <path id="maven.test.classpath" path="target/test-classes:${toString:maven.compile.classpath}:../base/target/base-tests.jar"/>
                <ant antfile="${script}" inheritRefs="true"/>
              </target>
            </project>
            """;

    private static final String MAIN = "app/target/classes/p/App.class";
    private static final String TEST = "app/target/test-classes/p/AppTest.class";

    private Path root;
    private long seconds = 1_000_000;

    @BeforeEach
    void build(@TempDir Path directory) throws IOException {
        root = directory.resolve("a checkout");
        touch("../library.jar", "pom.xml", "app/pom.xml");
        touch("base/target/classes/p/Base.class", "base/target/test-classes/p/Helper.class");
        Files.writeString(root.resolve("build.xml"), BUILD);
        run("changed files ");
        touch(MAIN, TEST, "app/target/test-classes/p/WrittenLater.class");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            base/target/base.jar,                    true,  true
            base/target/classes/p/Base.class,        false, false
            base/target/test-classes/p/Helper.class, true,  false
            app/target/classes/p/App.class,          true,  false
            ../library.jar,                          false, false
            pom.xml,                                 false, false
            """)
    void classesGoIfAnInputIsNewer(String file, boolean keepsMain, boolean keepsTests) throws IOException {
        touch(file);
        run("changed files ");
        assertThat(List.of(exists(MAIN), exists(TEST))).containsExactly(keepsMain, keepsTests);
    }

    @Test
    void classesGoOnlyIfTheLinterChecksMore() throws IOException {
        run("");
        assertThat(List.of(exists(MAIN), exists(TEST))).containsOnly(true);
        run("changed files ");
        assertThat(List.of(exists(MAIN), exists(TEST))).containsOnly(false);
    }

    private boolean exists(String file) {
        return Files.exists(root.resolve(file));
    }

    /** Each file becomes newer than all others. */
    private void touch(String... files) throws IOException {
        for (String name : files) {
            Path file = root.resolve(name).normalize();
            Files.createDirectories(file.getParent());
            Files.setLastModifiedTime(Files.writeString(file, ""), FileTime.fromMillis(++seconds * 1000));
        }
    }

    private void run(String lintLevel) throws IOException {
        Program.java(
                        List.of("-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path")),
                        "-Dscript=" + Installation.repository().resolve(".mvn/stale-classes.xml"),
                        "-Dlint.level=" + lintLevel,
                        List.of("org.apache.tools.ant.Main", "-f", root.resolve("build.xml")))
                .succeed();
    }
}
