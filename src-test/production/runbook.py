"""Runs the lines of a runbook's code blocks, and knows which have not run."""

import re

import manual
from checks import expect
from host import Host
from results import Result


class Runbook:
    def __init__(self, scope: str) -> None:
        """The scope is a page such as `no-quorum`, or one section such as `no-quorum#Diagnose quorum loss`."""
        self.name, _, heading = scope.partition("#")
        sections = re.split(r"^## ", manual.text(f"runbooks/{self.name}.md"), flags=re.MULTILINE)
        self.text = "".join(each for each in sections if each.startswith(heading))
        expect(self.text, f"The runbook {self.name} has no section '{heading}'")
        without_output = re.sub(r"^ *```text\n.*?^ *```$", "", self.text, flags=re.MULTILINE | re.DOTALL)
        self.lines = {line for block in manual.blocks(without_output) for line in block.replace("\\\n", "").splitlines() if line}
        self.remaining = set(self.lines)

    def take(self, containing: str) -> str:
        """Returns the shortest line with the text, or else such a command from a sentence or a table."""
        quoted = re.findall(r"`([^`\n]+)`", self.text)
        matches = [each for each in self.lines if containing in each] or [each for each in quoted if containing in each]
        expect(matches, f"The runbook {self.name} has no command with '{containing}'")
        line: str = min(sorted(matches), key=len)
        self.remaining.discard(line)
        return line

    def run(self, host: Host, containing: str, values: dict[str, str] | None = None, add: str = "", codes: tuple[int, ...] = (0,)) -> Result:
        """Runs that line, with its example values replaced, and with added arguments."""
        return host.run(f"{manual.adapt(self.take(containing), values or {})} {add}", codes)
