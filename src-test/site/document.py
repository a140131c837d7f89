"""Renders Markdown as a Git host does. MkDocs' own parser is not CommonMark: it breaks numbered steps that contain code blocks."""

import re
from collections.abc import Callable, Iterator
from typing import NamedTuple

import pygments
from markdown_it import MarkdownIt
from markdown_it.token import Token
from pygments.formatters import HtmlFormatter
from pygments.lexers import get_lexer_by_name
from pygments.util import ClassNotFound

ADDRESS_ATTRIBUTES = {"link_open": "href", "image": "src"}


def highlight(code: str, language: str, _attributes: str) -> str:
    try:
        lexer = get_lexer_by_name(language)
    except ClassNotFound:
        return ""  # The parser then shows plain text.
    return f'<pre class="highlight"><code>{pygments.highlight(code, lexer, HtmlFormatter(nowrap=True))}</code></pre>'


PARSER = MarkdownIt("commonmark", {"highlight": highlight}).enable(["table", "strikethrough"])


class Heading(NamedTuple):
    level: int
    text: str
    anchor: str


class Document:
    """One parsed page."""

    def __init__(self, markdown: str) -> None:
        self.tokens = PARSER.parse(markdown)
        self.headings: list[Heading] = []
        for token, inline in zip(self.tokens, self.tokens[1:]):
            if token.type == "heading_open":
                text = "".join(part.content for part in inline.children or [])
                anchor = self._new_anchor(text)
                token.attrSet("id", anchor)
                self.headings.append(Heading(int(token.tag[1]), text, anchor))

    def _new_anchor(self, text: str) -> str:
        """Follows GitHub's rules, as DocLinksTest does."""
        anchor = name = re.sub(r"[^\w -]", "", text.lower()).replace(" ", "-")
        repeats = 0
        while any(heading.anchor == anchor for heading in self.headings):
            repeats += 1
            anchor = f"{name}-{repeats}"
        return anchor

    def links(self) -> Iterator[tuple[str, str]]:
        """Yields the enclosing second-level heading, which may be empty, and the address of each link and image."""
        for section, token, attribute in self._link_tokens():
            yield section, str(token.attrs[attribute])

    def replace_links(self, replacement: Callable[[str], str]) -> None:
        for _, token, attribute in self._link_tokens():
            token.attrSet(attribute, replacement(str(token.attrs[attribute])))

    def _link_tokens(self) -> Iterator[tuple[str, Token, str]]:
        headings = iter(self.headings)
        section = ""
        for token in self.tokens:
            if token.type == "heading_open" and (heading := next(headings)).level == 2:
                section = heading.text
            for child in token.children or []:
                if child.type in ADDRESS_ATTRIBUTES:
                    yield section, child, ADDRESS_ATTRIBUTES[child.type]

    def html(self) -> str:
        return PARSER.renderer.render(self.tokens, PARSER.options, {})
