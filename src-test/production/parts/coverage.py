"""A new subcommand, and a new command in a runbook, need a part."""

import re

import manual
from checks import expect
from part import Part
from production import Ensemble
from runbook import Runbook


def nothing_is_left_out(ensemble: Ensemble, parts: list[Part]) -> None:
    usage = ensemble["operator"].run("bin/paddock --help").out
    listed = {name for names in re.findall(r"^  ([a-z][a-z, -]*?)(?:  |$)", usage, re.MULTILINE) for name in names.split(", ")}
    covered = {name for part in parts for name in part.commands}
    expect(covered <= listed, f"The help does not list {covered - listed}:\n{usage}")
    missing = [f"paddock {name}" for name in sorted(listed - covered)]

    runbooks = [Runbook(part.runbook) for part in parts if part.runbook]
    for page in sorted(manual.DOCS.glob("runbooks/*.md")):
        lines = Runbook(page.stem).lines.difference(*(each.lines for each in runbooks if each.name == page.stem))
        missing += [f"{page.name}: {line}" for line in sorted(lines)]
    expect(not missing, "No part in parts/__init__.py covers:\n  " + "\n  ".join(missing))
