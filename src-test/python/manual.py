"""Reads commands and settings from the manual, so that the suites cannot drift from its pages."""

import re
import textwrap
from pathlib import Path

from checks import Failure, expect

ROOT = Path(__file__).resolve().parents[2]
DOCS = ROOT / "docs"

# What "How to run the commands" in troubleshooting.md asks for on a secured ensemble.
SECURED_SHELL = {"zkCli.sh": "paddock shell"}


def text(page: str) -> str:
    return (DOCS / page).read_text(encoding="utf-8")


def blocks(markdown: str) -> list[str]:
    return [textwrap.dedent(body) for body in re.findall(r"^ *```\w*\n(.*?)^ *```$", markdown, re.MULTILINE | re.DOTALL)]


def blocks_by_heading(*pages: str) -> dict[tuple[str, int], str]:
    """Returns each unindented code block by its heading and its number below that heading."""
    found = {}
    for page in pages:
        for match in re.finditer(r"^#+ ([^\n]+)|^```\w*\n(.*?)^```", text(page), re.MULTILINE | re.DOTALL):
            if match[1]:
                heading, number = match[1], 0
            else:
                found[heading, number] = match[2]
                number += 1
    return found


def block(page: str, containing: str) -> str:
    """Returns the first code block with the given text."""
    for each in blocks(text(page)):
        if containing in each:
            return each
    raise Failure(f"docs/{page} has no code block with '{containing}'. Change the test to match the page.")


def line(page: str, containing: str) -> str:
    return next(each for each in block(page, containing).splitlines() if containing in each)


def settings(page: str, containing: str) -> dict[str, str]:
    return dict(each.split("=", 1) for each in block(page, containing).splitlines() if each)


def inline_settings(page: str, *keys: str) -> dict[str, str]:
    """Returns the values that the page's sentences give in the form `key=value`."""
    found = dict(reversed(re.findall(r"`([\w.]+)=([^`\n]+)`", text(page))))
    expect(found.keys() >= set(keys), f"docs/{page} gives no value for {set(keys) - found.keys()}")
    return {key: found[key] for key in keys}


def adapt(commands: str, replacements: dict[str, str]) -> str:
    """Replaces the manual's example values, and fails if one is missing."""
    for old, new in replacements.items():
        expect(old in commands, f"The manual no longer has '{old}' in:\n{commands}")
        commands = commands.replace(old, new)
    return commands
