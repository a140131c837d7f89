"""Reads the test reports that Maven has written in a checkout."""

import re
from collections import Counter
from dataclasses import dataclass, field
from pathlib import Path
from xml.etree import ElementTree


@dataclass(frozen=True)
class Case:
    test_class: str
    name: str
    message: str = ""

    def __str__(self) -> str:
        return self.test_class + (f"#{self.name}" if self.name else "") + (f": {self.message}" if self.message else "")


@dataclass
class Reports:
    passed: list[Case] = field(default_factory=list)
    failed: list[Case] = field(default_factory=list)
    skipped: list[Case] = field(default_factory=list)
    seconds: Counter = field(default_factory=Counter)
    """The time of each class, by its full name."""


def find(checkout: Path) -> list[Path]:
    """The directory target in the root is no module's, and can hold other checkouts."""
    found = (file for module in ("*", "*/*", "*/*/*") for file in checkout.glob(f"{module}/target/surefire-reports/TEST-*.xml"))
    return sorted(file for file in found if not file.is_relative_to(checkout / "target"))


def first_line(element: ElementTree.Element) -> str:
    return (element.get("message") or element.text or "").strip().partition("\n")[0][:200]


def read(files: list[Path]) -> Reports:
    reports = Reports()
    classes = set()
    for file in files:
        name = re.sub(r"\$.*", "", file.stem.rpartition(".")[2])
        classes.add(name)
        try:
            suite = ElementTree.parse(file).getroot()
        except ElementTree.ParseError as error:
            reports.failed.append(Case(name, "", f"cannot read {file}: {error}"))
            continue
        reports.seconds[file.stem.removeprefix("TEST-")] = float(suite.get("time", "0"))
        for case in suite.iter("testcase"):
            method = case.get("name", "")
            if failures := case.findall("failure") + case.findall("error"):
                reports.failed.append(Case(name, method, first_line(failures[0])))
            elif skips := case.findall("skipped"):
                reports.skipped.append(Case(name, method, first_line(skips[0])))
            else:
                reports.passed.append(Case(name, method))
    # A disabled parameterized class has a report without cases.
    with_cases = {case.test_class for case in reports.passed + reports.failed + reports.skipped}
    reports.skipped += [Case(name, "") for name in sorted(classes - with_cases)]
    return reports
