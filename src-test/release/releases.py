"""The table of releases."""

from pathlib import Path

TABLE = Path(__file__).resolve().parents[1] / "support/releases.txt"

COMMITS: dict[str, str] = dict(line.split()[:2] for line in TABLE.read_text().splitlines() if line[:1].isdigit())
"""The commit of each version, oldest first."""
