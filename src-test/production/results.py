"""The result of a command, and assertions."""

import json
import re
import time
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any


class Failure(Exception):
    """The product, the manual or the machine differs from what the caller expects."""


def expect(condition: object, message: object) -> None:
    if not condition:
        raise Failure(str(message))


def wait_until(condition: Callable[[], object], what: str, seconds: float = 180) -> None:
    deadline = time.monotonic() + seconds
    while not condition():
        expect(time.monotonic() < deadline, f"Waited {seconds} s in vain until {what}")
        time.sleep(0.5)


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
