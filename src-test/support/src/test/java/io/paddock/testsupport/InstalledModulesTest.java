package io.paddock.testsupport;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathFactory;
import javax.xml.xpath.XPathNodes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.Document;
import org.w3c.dom.Node;

/** Test modules must skip installation, because {@code mvnw install} fails at the first module that produces no jar. */
class InstalledModulesTest {

    /** The tests of every module need this one, so {@code -pl} without {@code -am} needs it in the local repository. */
    private static final String LOG_MODULE = "src-test/support/log";

    @ParameterizedTest
    @ValueSource(strings = {"maven.install.skip", "maven.deploy.skip"})
    void modulesOfTestsAreNeitherInstalledNorDeployed(String property) throws Exception {
        XPathNodes modules = find(
                Installation.repository(),
                "/project/modules/module[starts-with(., 'src-test/') or contains(., '/tests')][. != '%s']"
                        .formatted(LOG_MODULE));
        assertThat(modules).isNotEmpty();
        for (Node module : modules) {
            Path folder = Installation.repository().resolve(module.getTextContent());
            boolean inherits =
                    find(folder, "/project/parent/artifactId[. != 'paddock']").size() > 0;
            folder = inherits ? Installation.repository().resolve("src-test") : folder;
            assertThat(find(folder, "/project/properties/" + property + "[. = 'true']"))
                    .as("%s in %s/pom.xml", property, folder)
                    .hasSize(1);
        }
    }

    @Test
    void theLogModuleIsInstalledButNotDeployed() throws Exception {
        Path folder = Installation.repository().resolve(LOG_MODULE);
        assertThat(find(folder, "/project/properties/maven.install.skip")).isEmpty();
        assertThat(find(folder, "/project/properties/maven.deploy.skip[. = 'true']"))
                .hasSize(1);
    }

    private static XPathNodes find(Path module, String path) throws Exception {
        Document pom = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(module.resolve("pom.xml").toFile());
        return XPathFactory.newInstance().newXPath().evaluateExpression(path, pom, XPathNodes.class);
    }
}
