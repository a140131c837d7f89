package io.paddock.tests.repository;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.FileTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Comments cite the rules in docs/internals/protocol by page and number, and hazards and properties by their letter.
 * Each citation must match a heading there; docs/internals/protocol/README.md describes the format. The classes and
 * mutations that those pages name must exist.
 */
class CitationsTest {

    private static final Path ROOT = Path.of(System.getProperty("paddock.root"));
    private static final Path PAGES = ROOT.resolve("docs/internals/protocol");
    private static final String HAZARDS = "hazards";

    private static final String SECTION = "(?:[A-Z]\\.)?\\d+(?:\\.\\d+)*";
    private static final String HAZARD = "[HSL]\\d{1,2}";

    /** A page and sections, or sections alone: then the page is the one that the file has named last. */
    private static final Pattern SECTIONS = Pattern.compile("(?i)\\b(?:(client +protocol|server +semantics"
            + "|quorum +protocol|storage|operations|cli),? +(?:sections? +)?|sections? +)"
            + listOf("(?:sections? +)?" + SECTION));

    /** Hazards and properties. Some pages have a list of their own. */
    private static final Pattern LETTERS = Pattern.compile("\\b(?:(storage|server +semantics),? +(?:hazards? +)?)?"
            + listOf("\\b" + HAZARD + "\\b(?: \\([a-z, ]+\\))?"));

    private static final Pattern NUMBER = Pattern.compile("( to +)?(?:sections? +)?(" + HAZARD + "|" + SECTION + ")");
    private static final Pattern HEADING = Pattern.compile("(?m)^#{2,4} (" + HAZARD + "|" + SECTION + ")\\b");

    /** The end of a line and what begins the next one of a comment. */
    private static final Pattern LINE_BREAK = Pattern.compile("\\R[ \\t]*(?:\\*(?!/)|//)?");

    /** What a page says of the classes, tests and mutations behind a rule, to the end of the paragraph. */
    private static final Pattern KEEPERS = Pattern.compile("(?s)\\*\\*(?:Code|Tests):\\*\\*.*?(?=\\n\\n|\\z)");

    /** A class, with or without room and member, or a mutation; {@code h05-...} stands for several. */
    private static final Pattern KEEPER =
            Pattern.compile("`(?:[a-z.]+\\.)?([A-Z]\\w+)(?:\\.\\w+)?`|`([hsl]\\d+-[a-z0-9-]*)(?:\\.\\.\\.)?`");

    private record Citation(int line, String page, String number) {}

    private static String listOf(String item) {
        return "(" + item + "(?:(?:,| and|, and| to) +" + item + ")*)";
    }

    @Test
    void everyCitationLeadsToAHeading() throws IOException {
        Map<String, Set<String>> headings = new HashMap<>();
        List<String> lost = new ArrayList<>();
        for (Path source : sources()) {
            for (Citation citation : citations(Files.readString(source))) {
                if (!headings.computeIfAbsent(citation.page, CitationsTest::headings)
                        .contains(citation.number)) {
                    lost.add("%s:%d: %s %s"
                            .formatted(ROOT.relativize(source), citation.line, citation.page, citation.number));
                }
            }
        }
        assertThat(lost).as("citations without a heading in %s", PAGES).isEmpty();
        assertThat(headings).containsKeys(HAZARDS, "quorum-protocol");
    }

    @Test
    void aCitationIsFoundHoweverItIsSpelled() {
        String source = """
                /**
                 * Quorum protocol 9.5; client
                 * protocol, sections 1.3, 2.1 to 2.3, and section 4. As H9 (a), and hazards H1 to H3 say.
                 */
                int a; // Section 7: storage, hazards H4 and H5; server semantics, S12
                """;
        assertThat(citations(source).stream().map(found -> found.line + " " + found.page + " " + found.number))
                .containsExactlyInAnyOrder(
                        "2 quorum-protocol 9.5",
                        "3 client-protocol 1.3",
                        "3 client-protocol 2.1",
                        "3 client-protocol 2.2",
                        "3 client-protocol 2.3",
                        "3 client-protocol 4",
                        "3 hazards H9",
                        "3 hazards H1",
                        "3 hazards H2",
                        "3 hazards H3",
                        "5 client-protocol 7",
                        "5 storage H4",
                        "5 storage H5",
                        "5 server-semantics S12");
    }

    @Test
    void everyClassAndMutationCitedAsEnforcingARuleExists() throws IOException {
        TreeSet<String> names = new TreeSet<>();
        sources().forEach(source -> names.add(source.getFileName().toString().replaceFirst("\\.\\w+$", "")));
        List<String> lost = new ArrayList<>();
        assertThat(Files.readString(PAGES.resolve(HAZARDS + ".md"))).containsPattern(KEEPERS);
        for (Path page : FileTree.list(PAGES)) {
            KEEPERS.matcher(Files.readString(page))
                    .results()
                    .flatMap(keepers -> KEEPER.matcher(keepers.group()).results())
                    .filter(keeper -> !isNamed(keeper, names))
                    .forEach(keeper -> lost.add(page.getFileName() + ": " + keeper.group()));
        }
        assertThat(lost).as("classes and mutations that are gone").isEmpty();
    }

    private static boolean isNamed(MatchResult keeper, NavigableSet<String> names) {
        if (keeper.group(1) != null) {
            return names.contains(keeper.group(1));
        }
        String first = names.ceiling(keeper.group(2));
        return first != null && first.startsWith(keeper.group(2));
    }

    /** All Java sources, and the mutations, which name hazards too. What a build leaves is not looked at. */
    private static List<Path> sources() throws IOException {
        List<Path> sources = new ArrayList<>();
        Files.walkFileTree(ROOT, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                String name = directory.getFileName().toString();
                boolean isSkipped = !directory.equals(ROOT) && (name.equals("target") || name.startsWith("."));
                return isSkipped ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (file.toString().endsWith(".java") || file.getParent().endsWith("mutations")) {
                    sources.add(file);
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return sources;
    }

    private static Set<String> headings(String page) {
        try {
            Matcher heading = HEADING.matcher(Files.readString(PAGES.resolve(page + ".md")));
            return new TreeSet<>(heading.results().map(found -> found.group(1)).toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<Citation> citations(String source) {
        // As many characters as before, so that each stays where it is.
        String text = LINE_BREAK
                .matcher(source)
                .replaceAll(found -> " ".repeat(found.group().length()));
        List<Citation> found = new ArrayList<>();
        String page = "no page named before";
        for (Matcher cited = SECTIONS.matcher(text); cited.find(); ) {
            page = cited.group(1) == null ? page : pageOf(cited.group(1));
            addAll(source, page, cited, found);
        }
        for (Matcher cited = LETTERS.matcher(text); cited.find(); ) {
            addAll(source, cited.group(1) == null ? HAZARDS : pageOf(cited.group(1)), cited, found);
        }
        return found;
    }

    private static String pageOf(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll(" +", "-");
    }

    /** The numbers of a list; "2.1 to 2.3" are three. */
    private static void addAll(String source, String page, Matcher cited, List<Citation> found) {
        String last = "";
        for (Matcher number = NUMBER.matcher(cited.group(2)); number.find(); ) {
            int line = (int) source.substring(0, cited.start(2) + number.start(2))
                    .lines()
                    .count();
            String next = number.group(2);
            if (number.group(1) != null) {
                String series = next.replaceFirst("\\d+$", "");
                for (int between = count(last) + 1; between < count(next); between++) {
                    found.add(new Citation(line, page, series + between));
                }
            }
            found.add(new Citation(line, page, next));
            last = next;
        }
    }

    private static int count(String number) {
        return Integer.parseInt(number.replaceFirst("^.*\\D", ""));
    }
}
