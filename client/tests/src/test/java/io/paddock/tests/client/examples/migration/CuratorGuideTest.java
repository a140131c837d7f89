package io.paddock.tests.client.examples.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.Installation;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.utils.ZKPaths;
import org.apache.curator.x.discovery.ServiceDiscovery;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The migration guide names Curator's whole API, and tests run the calls that it offers instead. */
class CuratorGuideTest {

    private static final String TESTS = "client/tests/src/test/java/io/paddock/tests/client/examples/migration/";
    private static final String CALLS = "docs/client/curator-calls.md";
    private static final String RECIPES = "docs/client/curator-recipes.md";
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");

    @ParameterizedTest
    @CsvSource({
        "docs/client/from-zookeeper-and-curator.md, CallTablesTest RecipeTablesTest",
        CALLS + ", CallTablesTest",
        RECIPES + ", RecipeTablesTest",
        "docs/testing.md, TestingKitTableTest"
    })
    void aTestRunsAllCodeInThePaddockColumns(String page, String tests) throws IOException {
        StringBuilder sources = new StringBuilder();
        for (String test : tests.split(" ", -1)) {
            sources.append(read(TESTS + test + ".java").replaceAll("(?m)^import .*|//.*|/\\*\\*.*", ""));
        }
        String code = withoutLayout(sources.toString());
        List<String> shown = paddockCode(read(page));
        assertThat(shown).isNotEmpty();
        assertThat(shown.stream().filter(call -> !code.contains(withoutLayout(call))))
                .as("code in %s that is not in %s", page, tests)
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(classes = {InterProcessMutex.class, ServiceDiscovery.class})
    void theGuideNamesEveryPublicClassOfTheJar(Class<?> member) throws Exception {
        List<String> names = new ArrayList<>();
        try (JarFile jar = new JarFile(new File(
                member.getProtectionDomain().getCodeSource().getLocation().toURI()))) {
            for (String entry : jar.stream().map(JarEntry::getName).toList()) {
                if (entry.matches("org/[\\w/]+\\.class")) {
                    Class<?> type = Class.forName(
                            entry.replace(".class", "").replace('/', '.'), false, member.getClassLoader());
                    if (Modifier.isPublic(type.getModifiers())) {
                        names.add(type.getSimpleName());
                    }
                }
            }
        }
        assertNamed(RECIPES, names);
    }

    @Test
    void theGuideNamesEveryMethodOfTheFrameworkItsBuilderAndZkPaths() throws IOException {
        List<String> names = new ArrayList<>();
        for (Class<?> type : List.of(CuratorFramework.class, CuratorFrameworkFactory.Builder.class, ZKPaths.class)) {
            for (Method method : type.getDeclaredMethods()) {
                boolean builderGetter = type == CuratorFrameworkFactory.Builder.class
                        && method.getParameterCount() == 0
                        && method.getReturnType() != type;
                if (Modifier.isPublic(method.getModifiers()) && !builderGetter) {
                    names.add(method.getName());
                }
            }
        }
        assertNamed(CALLS, names);
    }

    private static void assertNamed(String page, List<String> names) throws IOException {
        List<String> words = Arrays.asList(String.join(" ", codeIn(read(page).replaceAll("(?s)```.*?```", "")))
                .split("\\W+"));
        assertThat(names).isNotEmpty();
        assertThat(names.stream().filter(name -> !words.contains(name)))
                .as("missing in %s", page)
                .isEmpty();
    }

    /** Returns the code in all table columns with the heading "Paddock". */
    private static List<String> paddockCode(String page) {
        List<String> code = new ArrayList<>();
        int column = -1;
        for (String line : page.lines().toList()) {
            List<String> cells =
                    Arrays.stream(line.split("\\|", -1)).map(String::strip).toList();
            if (!line.startsWith("|")) {
                column = -1;
            } else if (column < 0) {
                column = cells.indexOf("Paddock");
            } else {
                code.addAll(codeIn(cells.get(column)));
            }
        }
        return code;
    }

    private static List<String> codeIn(String text) {
        return CODE.matcher(text).results().map(match -> match.group(1)).toList();
    }

    private static String read(String file) throws IOException {
        return Files.readString(Installation.repository().resolve(file));
    }

    private static String withoutLayout(String text) {
        return text.replaceAll("\\s+", "");
    }
}
