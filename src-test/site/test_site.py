"""Tests that the site's checks find what they must, and that pages look as they do on a Git host. ./build runs them."""

import tempfile
import unittest
from pathlib import Path

import javadoc
import links
from document import Document
from pages import Pages


class SiteTest(unittest.TestCase):
    def directory(self, files: dict[str, str]) -> Path:
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        root = Path(directory.name)
        for name, text in files.items():
            (root / name).parent.mkdir(parents=True, exist_ok=True)
            (root / name).write_text(text, encoding="utf-8")
        return root

    def test_each_kind_of_bad_address_is_reported(self) -> None:
        good = '<a href="a/b.html#%3Cinit%3E()"><a href="."><a href="https://example.org/">'
        bad = '<a href="gone.html"><a href="a/b.html#gone"><a href="/a/b.html"><a href="../index.html"><img src="//example.org/x.png">'
        site = self.directory({"index.html": good + bad, "a/b.html": '<p id="&lt;init&gt;()">', "a.css": '@import "https://example.org/f";'})
        self.assertCountEqual(
            links.problems(site),
            [
                "index.html: gone.html does not exist",
                "index.html: a/b.html#gone has no such anchor",
                "index.html: /a/b.html works under only one base path",
                "index.html: ../index.html does not exist",
                "index.html: //example.org/x.png is loaded from another host",
                "a.css: https://example.org/f is loaded from another host",
            ],
        )

    def test_a_code_block_stays_in_its_numbered_step(self) -> None:
        page = Document("1. Run:\n\n   ```\n   a <b>\n   ```\n\n2. Wait.\n").html().replace("\n", "")
        self.assertEqual(page, "<ol><li><p>Run:</p><pre><code>a &lt;b&gt;</code></pre></li><li><p>Wait.</p></li></ol>")

    def test_anchors_are_those_of_a_git_host(self) -> None:
        headings = Document("# Set `zoo.cfg`, then start\n## Twice\n## Twice\n").headings
        self.assertEqual([heading.anchor for heading in headings], ["set-zoocfg-then-start", "twice", "twice-1"])

    def test_links_lead_to_pages_listings_and_javadoc(self) -> None:
        source = "m/src/main/java/p/A.java"
        expected = {"d/README.md#d": "d/index.html#d", ".ci/run": "dot-ci/run.html", source: "api/p/A.html", "gone.md": "gone.md"}
        readme = "# Top\n" + " ".join(f"[link]({address})" for address in expected)
        root = self.directory({"README.md": readme, "d/README.md": "# D", ".ci/run": "```", source: ""})
        pages = Pages(root, self.directory({}), [root / source])
        self.assertEqual({address: pages.address_in_site("README.md", address) for address in expected}, expected)
        self.assertIn("<code>```\n</code>", pages.documents["dot-ci/run.html"].html())

    def test_the_navigation_lists_each_page_once_under_its_heading(self) -> None:
        root = self.directory({"README.md": "# Top\n## Start\n[a](a.md)\n## More\n[a](a.md#a) [b](b.md)", "a.md": "# A", "b.md": "# B"})
        navigation = Pages(root, self.directory({}), []).navigation("README.md", set())
        self.assertEqual(navigation, [{"Overview": "README.md"}, {"Start": [{"A": "a.md"}]}, {"More": [{"B": "b.md"}]}])

    def test_only_files_newer_than_the_linter_need_comments(self) -> None:
        output = "a/Old.java:1: warning: no comment\na/New.java:2: warning: no comment\na/New.java:3: warning: no @param for x\n"
        self.assertEqual(javadoc.warnings(output, "lint.older = \\\na/Old.java|\\\n"), ["a/New.java:2: no comment"])
