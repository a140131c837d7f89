"""Compares the outcomes of a release's tests with its list of exceptions."""

import re
import tomllib
from dataclasses import dataclass
from pathlib import Path
from urllib.parse import unquote_plus

STATUS_OF_SECTION = {"corrected": "failed", "added": "failed", "internal": "failed", "skipped": "skipped"}


@dataclass(frozen=True)
class Outcome:
    status: str
    """One of passed, failed and skipped."""
    test: str
    """Class#method, or only the class if it has failed or was skipped as a whole."""
    case: str = ""
    """The display name, which tells the cases of a parameterized test apart."""
    detail: str = ""


@dataclass(frozen=True)
class Excepted:
    status: str
    test: str
    reason: str
    cases: str = ""
    failure: str = ""

    def names(self, outcome: Outcome) -> bool:
        return self.test == outcome.test and bool(re.search(self.cases, outcome.case))

    def explains(self, outcome: Outcome) -> bool:
        return self.names(outcome) and self.status == outcome.status and bool(re.search(self.failure, outcome.detail, re.DOTALL))


def read_outcomes(file: Path) -> list[Outcome]:
    return [Outcome(*map(unquote_plus, line.split(" "))) for line in file.read_text().splitlines()]


def read_exceptions(file: Path) -> list[Excepted]:
    sections = tomllib.loads(file.read_text())
    return [Excepted(STATUS_OF_SECTION[name], **entry) for name, entries in sections.items() for entry in entries]


def find_problems(outcomes: list[Outcome], exceptions: list[Excepted]) -> list[str]:
    """A test that may be skipped may also pass, because that depends on the machine."""
    problems = [] if any(outcome.status != "skipped" for outcome in outcomes) else ["No test ran."]
    for outcome in outcomes:
        name = f"{outcome.test} [{outcome.case}]"
        if outcome.status == "passed":
            if any(each.status == "failed" and each.names(outcome) for each in exceptions):
                problems.append(f"{name} has passed. Remove it from exceptions.toml.")
        elif not any(each.explains(outcome) for each in exceptions):
            problems.append(f"{name} {outcome.status}, and exceptions.toml does not expect this result:\n{outcome.detail}")
    return problems
