"""The code blocks of the manual, which the scenarios run."""

import re
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
CHART = ROOT / "deploy/helm/paddock"
PAGES = ("docs/deploy/kubernetes.md", "docs/deploy/bitnami.md")
IMAGE = re.compile(r"registry\.example\.com/paddock:[0-9.]+")


def read(*pages):
    """Returns each block by its heading and its number below that heading."""
    blocks = {}
    for page in pages:
        for match in re.finditer(r"^#+ ([^\n]+)|^```\w*\n(.*?)^```", (ROOT / page).read_text(), re.MULTILINE | re.DOTALL):
            if match[1]:
                heading, number = match[1], 0
            else:
                blocks[heading, number] = match[2]
                number += 1
    return blocks


_blocks = read(*PAGES)
_used = set()


def block(heading, number=0):
    _used.add((heading, number))
    return _blocks[heading, number]


def unused():
    return sorted(_blocks.keys() - _used)
