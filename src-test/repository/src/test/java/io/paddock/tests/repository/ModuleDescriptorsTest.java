package io.paddock.tests.repository;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.FileTree;
import io.paddock.testsupport.Installation;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No compiler reads the module descriptors. A package that is not exported would fail only at run time, on the module path. */
class ModuleDescriptorsTest {

    /** Programs may pass a {@code Stat} to a library that reads its fields. */
    @ParameterizedTest
    @CsvSource({"common", "client", "shaded/client", "client/micrometer"})
    void theModuleIsOpenToReflection(String module) {
        assertThat(Installation.repository().resolve(module + "/src/main/module/module-info.java"))
                .content()
                .contains("\nopen module ");
    }

    /** The server uses the internal packages of {@code common}, and may be on the class path. So that module exports all its packages. */
    @ParameterizedTest
    @CsvSource({
        "common, common, ''",
        "client, client, public API",
        "shaded/client, client, public API",
        "client/micrometer, client/micrometer, public API"
    })
    void theDescriptorExportsExactlyThePackagesThatOthersUse(String module, String sources, String mark)
            throws IOException {
        List<String> exported =
                Files.readAllLines(Installation.repository().resolve(module + "/src/main/module/module-info.java"))
                        .stream()
                        .map(String::strip)
                        .filter(line -> line.startsWith("exports ") && !line.contains(".shaded."))
                        .toList();
        Path root = Installation.repository().resolve(sources + "/src/main/java");
        List<String> expected = new ArrayList<>();
        for (Path file : FileTree.walk(root)) {
            if (file.endsWith("package-info.java")
                    && Files.readString(file)
                            .replace("Public API", "public API")
                            .contains(mark)) {
                expected.add("exports "
                        + root.relativize(file.getParent()).toString().replace(File.separatorChar, '.') + ";");
            }
        }
        assertThat(exported).isNotEmpty().hasSameElementsAs(expected);
    }
}
