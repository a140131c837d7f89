package io.paddock.tests.repository;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.FileTree;
import io.paddock.testsupport.Installation;
import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.config.Options;
import japicmp.model.JApiClass;
import japicmp.output.OutputFilter;
import japicmp.output.stdout.StdoutOutputGenerator;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A program that was compiled against a release links against this build. Each jar in {@code src-test/api} holds the public classes
 * of one release; {@code src-test/api/record} adds one. {@code auth-provider.jar} holds the first version of the provider interface.
 */
class ApiCompatibilityTest {

    private static final Path BASELINES = Installation.repository().resolve("src-test/api");
    private static final List<String> CLASS_PATH =
            List.of(System.getProperty("java.class.path").split(File.pathSeparator, -1));

    static List<Path> releases() throws IOException {
        return jars(BASELINES, ".*\\.jar");
    }

    @ParameterizedTest
    @MethodSource("releases")
    void thisBuildIsBinaryCompatibleWithEachRelease(Path release) throws IOException {
        List<Path> build = new ArrayList<>();
        String names = "paddock-[a-z]+-" + Pattern.quote(Installation.projectVersion()) + "\\.jar";
        for (String module : List.of(
                "common", "client", "client/micrometer", "server/core", "server/storage", "server/node", "testing")) {
            build.addAll(jars(Installation.repository().resolve(module + "/target"), names));
        }
        assertThat(build).hasSize(7);
        assertThat(incompatibilities(release, build)).isEmpty();
    }

    /** Release b4e16af lacked a constructor of its predecessor. */
    @Test
    void aRemovedConstructorIsFound() {
        assertThat(incompatibilities(BASELINES.resolve("89f615c.jar"), List.of(BASELINES.resolve("b4e16af.jar"))))
                .containsPattern("REMOVED CONSTRUCTOR: .* ClientOptions\\(");
    }

    /** Returns japicmp's report, or an empty string if the classes are compatible. */
    private static String incompatibilities(Path release, List<Path> build) {
        JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
        options.getClassPathEntries().addAll(CLASS_PATH);
        List<JApiClass> broken = new ArrayList<>(new JarArchiveComparator(options)
                .compare(
                        List.of(archive(release)),
                        build.stream().map(ApiCompatibilityTest::archive).toList()));
        broken.removeIf(JApiClass::isBinaryCompatible);
        Options report = Options.newDefault();
        report.setOutputOnlyBinaryIncompatibleModifications(true);
        // japicmp also counts the removal of a package-private constructor. The filter keeps public and protected
        // members only.
        new OutputFilter(report).filter(broken);
        return broken.isEmpty() ? "" : new StdoutOutputGenerator(report, broken).generate();
    }

    private static JApiCmpArchive archive(Path jar) {
        return new JApiCmpArchive(jar.toFile(), jar.getFileName().toString());
    }

    private static List<Path> jars(Path folder, String names) throws IOException {
        return FileTree.list(folder).stream()
                .filter(file -> file.getFileName().toString().matches(names))
                .toList();
    }
}
