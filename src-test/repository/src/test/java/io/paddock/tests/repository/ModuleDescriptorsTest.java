package io.paddock.tests.repository;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.FileTree;
import io.paddock.testsupport.Installation;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No compiler reads the module descriptors. A package that is not exported would fail only at run time, on the module path. */
class ModuleDescriptorsTest {

    /** The automatic modules of earlier releases were open, so programs may pass a {@code Stat} to a library that reads its fields. */
    @ParameterizedTest
    @CsvSource({"common", "client", "shaded/client", "client/micrometer"})
    void theModuleIsOpenToReflection(String module) {
        assertThat(Installation.repository().resolve(module + "/src/main/module/module-info.java"))
                .content()
                .contains("\nopen module ");
    }

    @ParameterizedTest
    @CsvSource({"common, common", "client, client", "shaded/client, client", "client/micrometer, client/micrometer"})
    void theDescriptorExportsExactlyThePackagesOfTheSources(String module, String sources) throws IOException {
        List<String> exported =
                Files.readAllLines(Installation.repository().resolve(module + "/src/main/module/module-info.java"))
                        .stream()
                        .map(String::strip)
                        .filter(line -> line.startsWith("exports ") && !line.contains(".shaded."))
                        .toList();
        Path root = Installation.repository().resolve(sources + "/src/main/java");
        assertThat(exported)
                .hasSameElementsAs(FileTree.walk(root).stream()
                        .filter(file -> file.endsWith("package-info.java"))
                        .map(file -> root.relativize(file.getParent()).toString())
                        .map(directory -> "exports " + directory.replace(File.separatorChar, '.') + ";")
                        .toList());
    }
}
