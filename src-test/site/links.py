"""Checks that a finished site is complete, needs no other host, and works under any base path."""

import posixpath
import re
from html.parser import HTMLParser
from pathlib import Path
from urllib.parse import unquote, urlsplit

REMOTE_IN_CSS = re.compile(r"""(?:url\(|@import)\s*["']?((?:https?:)?//[^"')\s]+)""")


class Page(HTMLParser):
    """The anchors of an HTML page, and its addresses with their tags."""

    def __init__(self, file: Path) -> None:
        super().__init__()
        self.anchors: set[str] = set()
        self.addresses: set[tuple[str, str]] = set()
        self.feed(file.read_text(encoding="utf-8"))

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        for name, value in attrs:
            if value and name == "id":
                self.anchors.add(value)
            elif value and name in ("href", "src"):
                self.addresses.add((tag, value))


def problems(site: Path) -> list[str]:
    files = {file.relative_to(site).as_posix() for file in site.rglob("*") if file.is_file()}
    pages = {name: Page(site / name) for name in files if name.endswith(".html")}

    def problem(name: str, tag: str, address: str) -> str | None:
        url = urlsplit(address)
        if url.scheme or url.netloc:
            return None if tag == "a" or url.scheme == "data" else "is loaded from another host"
        if url.path.startswith("/"):
            return "works under only one base path"
        target = posixpath.normpath(posixpath.join(posixpath.dirname(name), unquote(url.path))) if url.path else name
        if target not in files:
            target = posixpath.normpath(f"{target}/index.html")
        if target not in files:
            return "does not exist"
        if url.fragment and target in pages and unquote(url.fragment) not in pages[target].anchors:
            return "has no such anchor"
        return None

    addresses = [(name, tag, address) for name, page in pages.items() for tag, address in page.addresses]
    for name in files:
        if name.endswith(".css"):
            addresses += [(name, "style", address) for address in REMOTE_IN_CSS.findall((site / name).read_text(encoding="utf-8"))]
    return sorted(f"{name}: {address} {found}" for name, tag, address in addresses if (found := problem(name, tag, address)))
