package io.paddock.tests.repository;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.FileTree;
import io.paddock.testsupport.Installation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every file that repeats the version of {@code pom.xml} has the same one. */
class ReleaseVersionTest {

    private static final Path ROOT = Installation.repository();
    private static final String NUMBER = "(\\d+\\.\\d+\\.\\d+)";

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            bom/pom.xml;                    <artifactId>paddock-bom</artifactId>\\s*<version>
            deploy/helm/paddock/Chart.yaml; (?m)^version: "?
            deploy/helm/paddock/Chart.yaml; (?m)^appVersion: "?
            deploy/container/Containerfile; ARG VERSION=
            CHANGELOG.md;                   (?s)\\A.*?\\n##\\s
            docs/start/install.md;          paddock[-_]
            """)
    void theFileHasTheVersionOfTheProject(String file, String before) throws IOException {
        assertThat(numbers(ROOT.resolve(file), before)).containsOnly(Installation.projectVersion());
    }

    @Test
    void theKubernetesManifestNamesNoOtherVersion() throws IOException {
        String before = "(?:paddock[:-]|app.kubernetes.io/version: \"?)";
        assertThat(numbers(ROOT.resolve("deploy/kubernetes/paddock.yaml"), before))
                .isSubsetOf(Installation.projectVersion());
    }

    @Test
    void theJarsHaveTheVersionAndTheSameCommitAsTheChart() throws IOException {
        List<String> versions = new ArrayList<>();
        Set<String> commits = new HashSet<>();
        Path lib = ROOT.resolve("server/target/paddock/lib");
        for (Path file : FileTree.list(lib, "{paddock,zookeeper}-*.jar")) {
            try (JarFile jar = new JarFile(file.toFile())) {
                Attributes manifest = jar.getManifest().getMainAttributes();
                versions.add(manifest.getValue("Implementation-Version"));
                commits.add(manifest.getValue("Git-Commit"));
                assertThat(manifest.getValue("Git-Commit")).as("%s", file).matches("[0-9a-f]{40}(-dirty)?|unknown");
            }
        }
        assertThat(versions).containsOnly(Installation.projectVersion());
        assertThat(commits).hasSize(1);
        assertThat(lib.resolveSibling("deploy/helm/paddock/Chart.yaml"))
                .content()
                .contains(commits);
    }

    private static List<String> numbers(Path file, String before) throws IOException {
        return Pattern.compile(before + NUMBER)
                .matcher(Files.readString(file))
                .results()
                .map(found -> found.group(1))
                .toList();
    }
}
