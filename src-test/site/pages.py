"""pages.py OUTPUT: gives MkDocs everything that the README leads to, with a navigation that follows the indexes.

The site has the repository's layout. It does not know where the repository is hosted, so a linked source file or directory becomes a page too.
A link to a type of the public API leads to its Javadoc.
"""

import html
import json
import logging
import posixpath
import re
import shutil
import sys
import tempfile
from functools import partial
from pathlib import Path
from typing import Any
from urllib.parse import quote, unquote, urlsplit

from markdown.extensions.toc import nest_toc_tokens
from mkdocs.commands.build import build
from mkdocs.config import load_config
from mkdocs.plugins import BasePlugin
from mkdocs.structure.pages import Page
from mkdocs.structure.toc import get_toc

import javadoc
from document import Document

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
ICON = ROOT / "server/node/src/main/resources/io/paddock/server/admin/console/icon.svg"
INDEX = "README.md"
IMAGES = (".png", ".svg")

Navigation = list[dict[str, Any]]


def target_of(page: str, address: str) -> str | None:
    """Returns the path in the repository that a link names, or None for a link to another site or within the page."""
    url = urlsplit(address)
    if url.scheme or url.netloc or not url.path:
        return None
    return posixpath.normpath(posixpath.join(posixpath.dirname(page), unquote(url.path)))


def name_in_site(path: str) -> str:
    """MkDocs omits hidden files, such as those in .ci."""
    return re.sub(r"(^|/)\.", r"\1dot-", path)


def listing(source: Path) -> str:
    """Returns a code block with a file's text or a directory's names."""
    text = "\n".join(sorted(file.name for file in source.iterdir())) if source.is_dir() else source.read_text(encoding="utf-8")
    fence = max(re.findall("`+", text), default="") + "```"
    return f"{fence}{source.suffix[1:]}\n{text.rstrip()}\n{fence}\n"


class Pages(BasePlugin):
    """Collects the pages, and fills in their content while MkDocs builds. MkDocs itself reads only their titles."""

    def __init__(self, root: Path, staging: Path, api: list[Path]) -> None:
        self.root = root
        self.staging = staging
        self.urls = {file.relative_to(root).as_posix(): f"api/{javadoc.page_of(file)}" for file in api}
        self.documents: dict[str, Document] = {}
        self.listings: set[str] = set()
        pending = [INDEX]
        while pending:
            path = pending.pop()
            if path not in self.urls and not path.startswith(("..", "/")) and (root / path).exists():
                pending += self._add(path)

    def _add(self, path: str) -> list[str]:
        """Returns the paths that the added file links to."""
        source, name = self.root / path, name_in_site(path)
        (self.staging / name).parent.mkdir(parents=True, exist_ok=True)
        if source.suffix in IMAGES:
            shutil.copyfile(source, self.staging / name)
            self.urls[path] = name
            return []
        name = name.removesuffix(".md")
        url = self.urls[path] = re.sub(r"(^|/)README$", r"\1index", name) + ".html"
        if source.suffix == ".md":
            document = Document(source.read_text(encoding="utf-8-sig"))
        else:
            document = Document(f"# {source.name}\n\n`{path}` in the source tree:\n\n{listing(source)}")
            self.listings.add(url)
        if not document.headings:
            sys.exit(f"{path} has no title. Begin the page with a heading.")
        self.documents[url] = document
        (self.staging / f"{name}.md").write_text(f"# {self.title(path)}\n", encoding="utf-8")
        return [target for _, address in document.links() if (target := target_of(path, address))]

    def title(self, path: str) -> str:
        return html.escape(self.documents[self.urls[path]].headings[0].text, quote=False)

    def navigation(self, index: str, listed: set[str]) -> Navigation:
        """Returns the index and the pages below it that it lists, grouped by its headings. Skips the listed pages, and adds to them."""
        listed.add(index)
        sections: dict[str, Navigation] = {"": [{"Overview": index}]}
        for section, address in self.documents[self.urls[index]].links():
            path = target_of(index, address)
            if path in self.urls and path not in listed and path.endswith(".md") and path.startswith(index.removesuffix(INDEX)):
                listed.add(path)
                entry = self.navigation(path, listed) if path.endswith(INDEX) else path
                sections.setdefault(section, []).append({self.title(path): entry})
        return sections.pop("") + [{section: entries} for section, entries in sections.items()]

    def address_in_site(self, path: str, address: str) -> str:
        """Leaves a broken link as it is, for the check of the finished site to report."""
        target = target_of(path, address)
        if target not in self.urls:
            return address
        _, separator, anchor = address.partition("#")
        return quote(posixpath.relpath(self.urls[target], posixpath.dirname(self.urls[path]) or ".")) + separator + anchor

    def on_page_content(self, _html: str, page: Page, **_: Any) -> str:
        url = unquote(page.url)
        path = next(path for path, each in self.urls.items() if each == url)
        document = self.documents[url]
        document.replace_links(partial(self.address_in_site, path))
        headings = [{"level": level, "name": html.escape(text), "id": anchor} for level, text, anchor in document.headings]
        page.toc = get_toc(nest_toc_tokens(headings))
        return document.html()


def rank_search_results(index_file: Path, listings: set[str]) -> None:
    """Removes source files from the search. Material 9 also ranks the manual above the internals and the changelog."""
    index = json.loads(index_file.read_text(encoding="utf-8"))
    index["docs"] = [entry for entry in index["docs"] if entry["location"].partition("#")[0] not in listings]
    for entry in index["docs"]:
        if not re.match(r"docs/(?!internals/)", entry["location"]):
            entry["boost"] = 0.3
    index_file.write_text(json.dumps(index), encoding="utf-8")


def main(site: Path) -> None:
    logging.basicConfig(format="MkDocs: %(message)s")
    with tempfile.TemporaryDirectory() as directory:
        staging = Path(directory)
        pages = Pages(ROOT, staging, javadoc.public_api(ROOT))
        for asset in (ICON, HERE / "site.css"):
            shutil.copy(asset, staging)
        # The navigation may name only files that exist. Javadoc replaces this one.
        (staging / "api").mkdir()
        (staging / "api/index.html").touch()

        listed: set[str] = set()
        internals = pages.navigation("docs/internals/README.md", listed)
        navigation = [
            {"Home": INDEX},
            {"Manual": pages.navigation("docs/README.md", listed)},
            {"Java API": "api/index.html"},
            {"Internals": internals},
            {"Project": ["CHANGELOG.md", "SECURITY.md", "CONTRIBUTING.md"]},
        ]
        config = load_config(str(HERE / "mkdocs.yml"), docs_dir=directory, site_dir=str(site), nav=navigation)
        config["plugins"]["pages"] = pages
        config["theme"].static_templates.discard("404.html")  # Its links would depend on the base path.
        config["plugins"].run_event("startup", command="build", dirty=False)
        build(config)
    rank_search_results(site / "search/search_index.json", pages.listings)


if __name__ == "__main__":
    main(Path(sys.argv[1]))
