"""The chart, and the code blocks of its pages in the manual. A whole run must use every block."""

import re

import manual

CHART = manual.ROOT / "deploy/helm/paddock"
IMAGE = re.compile(r"registry\.example\.com/paddock:[0-9.]+")

_blocks = manual.blocks_by_heading("deploy/kubernetes.md", "deploy/bitnami.md")
_used = set()


def block(heading, number=0):
    _used.add((heading, number))
    return _blocks[heading, number]


def unused():
    return sorted(_blocks.keys() - _used)
