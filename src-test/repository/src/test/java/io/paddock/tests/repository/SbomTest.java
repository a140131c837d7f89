package io.paddock.tests.repository;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.paddock.testsupport.FileTree;
import io.paddock.testsupport.Installation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The software bill of materials of the distribution. */
class SbomTest {

    private static final Pattern CLASSIFIER = Pattern.compile("[?&]classifier=([^&]+)");

    @Test
    void theSbomListsExactlyTheLibrariesOfTheDistribution() throws IOException {
        Path home = Installation.repository().resolve("server/target/paddock");
        assertThat(home.resolve("sbom.cdx.json"))
                .as("an offline build (-o) writes no SBOM")
                .exists();
        JsonNode sbom =
                new ObjectMapper().readTree(home.resolve("sbom.cdx.json").toFile());
        assertThat(sbom.get("bomFormat").asText()).isEqualTo("CycloneDX");
        List<String> listed = new ArrayList<>();
        sbom.get("components").forEach(component -> listed.add(jarOf(component)));
        // The jar with ZooKeeper's name is a part of paddock-tools.
        assertThat(FileTree.names(home.resolve("lib")).stream()
                        .filter(name -> name.endsWith(".jar") && !name.startsWith("zookeeper-")))
                .containsExactlyInAnyOrderElementsOf(listed);
    }

    private static String jarOf(JsonNode component) {
        Matcher classifier = CLASSIFIER.matcher(component.get("purl").asText());
        return component.get("name").asText() + "-" + component.get("version").asText()
                + (classifier.find() ? "-" + classifier.group(1) : "") + ".jar";
    }
}
