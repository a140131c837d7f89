"""The result of a command, and assertions about its output."""

import json
import re
from dataclasses import dataclass
from typing import Any

from checks import Failure, expect


@dataclass(frozen=True)
class Result:
    """Patterns are regular expressions, and apply to both output streams."""

    host: str
    command: str
    code: int
    out: str
    err: str

    def find(self, pattern: str) -> str:
        """Returns the last group of the first match, or the whole match."""
        match = re.search(pattern, self.out + self.err, re.MULTILINE)
        if not match:
            raise Failure(f"Expected /{pattern}/ in:\n{self}")
        return match.group(match.lastindex or 0)

    def has(self, *patterns: str) -> "Result":
        for pattern in patterns:
            self.find(pattern)
        return self

    def lacks(self, *patterns: str) -> "Result":
        for pattern in patterns:
            expect(not re.search(pattern, self.out + self.err, re.MULTILINE), f"Did not expect /{pattern}/ in:\n{self}")
        return self

    def json(self) -> Any:
        try:
            return json.loads(self.out)
        except ValueError as error:
            raise Failure(f"Expected JSON ({error}) in:\n{self}") from error

    def __str__(self) -> str:
        return f"{self.host}$ {self.command.strip()}\n{self.out}{self.err}[exit code {self.code}]"
