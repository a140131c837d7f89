package io.paddock.tests.repository;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.Installation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Code;
import org.commonmark.node.Heading;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every relative link in the manual leads to a file, and every anchor to a heading. Links to other sites are not followed. */
class DocLinksTest {

    @Test
    void everyLinkAndAnchorOfTheManualResolves() throws IOException {
        Path root = Installation.repository();
        List<Path> pages;
        try (Stream<Path> top = Files.list(root);
                Stream<Path> docs = Files.walk(root.resolve("docs"))) {
            pages = Stream.concat(Stream.concat(top, docs), Stream.of(root.resolve("src-test/README.md")))
                    .filter(DocLinksTest::isPage)
                    .sorted()
                    .toList();
        }
        assertThat(pages).contains(root.resolve("README.md"), root.resolve("docs/internals/architecture.md"));
        List<String> broken = new ArrayList<>();
        for (Path page : pages) {
            brokenLinks(page).forEach(link -> broken.add(root.relativize(page) + ": " + link));
        }
        assertThat(broken).as("broken links").isEmpty();
    }

    @Test
    void aMissingFileAndAMissingHeadingAreFound(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("other.md"), "# Set `zoo.cfg`, then start\n## Twice\n## Twice\n");
        Path page = Files.writeString(folder.resolve("page.md"), """
                # Top
                [a](#top) [b](other.md#set-zoocfg-then-start) [c](other.md#twice-1) [d](https://example.org/x)
                `[code](nowhere.md)`

                | table |
                |---|
                | [e](gone.md) [f](other.md#twice-2) [g](#bottom) ![h](gone.png) |
                """);
        assertThat(brokenLinks(page)).containsExactly("gone.md", "other.md#twice-2", "#bottom", "gone.png");
    }

    private static List<String> brokenLinks(Path page) throws IOException {
        List<String> broken = new ArrayList<>();
        for (String link : links(page)) {
            String[] parts = link.split("#", 2);
            Path target = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]);
            if (!Files.exists(target)
                    || (parts.length == 2 && isPage(target) && !anchors(target).contains(parts[1]))) {
                broken.add(link);
            }
        }
        return broken;
    }

    static boolean isPage(Path file) {
        return file.toString().endsWith(".md");
    }

    private static Node parse(Path page) throws IOException {
        return Parser.builder().build().parse(Files.readString(page));
    }

    static List<String> links(Path page) throws IOException {
        List<String> links = new ArrayList<>();
        parse(page).accept(new AbstractVisitor() {
            @Override
            public void visit(Link link) {
                links.add(link.getDestination());
                visitChildren(link);
            }

            @Override
            public void visit(Image image) {
                links.add(image.getDestination());
            }
        });
        return links.stream().filter(link -> !link.matches("[a-z]+:.*")).toList();
    }

    /** As GitHub makes them: lower case, no punctuation, a hyphen for each space, and a number after a repeated heading. */
    private static Set<String> anchors(Path page) throws IOException {
        Set<String> anchors = new HashSet<>();
        parse(page).accept(new AbstractVisitor() {
            @Override
            public void visit(Heading heading) {
                String name = textOf(heading)
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\p{L}\\p{N}_ -]", "")
                        .replace(' ', '-');
                String anchor = name;
                for (int repeat = 1; !anchors.add(anchor); repeat++) {
                    anchor = name + "-" + repeat;
                }
            }
        });
        return anchors;
    }

    private static String textOf(Node node) {
        if (node instanceof Text text) {
            return text.getLiteral();
        }
        if (node instanceof Code code) {
            return code.getLiteral();
        }
        StringBuilder all = new StringBuilder();
        for (Node child = node.getFirstChild(); child != null; child = child.getNext()) {
            all.append(textOf(child));
        }
        return all.toString();
    }
}
