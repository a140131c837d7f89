"""Tests that a list of exceptions excuses only what it names, and that the real lists name tests of their releases."""

import subprocess
import sys
import unittest
from pathlib import Path

sys.dont_write_bytecode = True
from verdict import Excepted, Outcome, find_problems, read_exceptions

HERE = Path(__file__).resolve().parent


class VerdictTest(unittest.TestCase):
    def test_only_the_listed_result_is_accepted(self) -> None:
        exceptions = [Excepted("failed", "A#a", "why", cases="^one", failure="was: 0"), Excepted("skipped", "B", "why")]
        for outcome, accepted in [
            (Outcome("failed", "A#a", "one", "but was: 0"), True),
            (Outcome("failed", "A#a", "one", "timeout"), False),
            (Outcome("failed", "A#a", "two", "but was: 0"), False),
            (Outcome("failed", "A#ab", "one", "but was: 0"), False),
            (Outcome("skipped", "A#a", "one", "but was: 0"), False),
            (Outcome("passed", "A#a", "one"), False),
            (Outcome("passed", "A#a", "two"), True),
            (Outcome("skipped", "B"), True),
            (Outcome("failed", "B"), False),
            (Outcome("skipped", "C"), False),
        ]:
            with self.subTest(outcome=outcome):
                self.assertEqual(not find_problems([Outcome("passed", "D#d"), outcome], exceptions), accepted)

    def test_a_run_without_tests_fails(self) -> None:
        self.assertEqual(find_problems([], []), ["No test ran."])

    def test_each_exception_names_a_test_of_its_release_and_its_failure(self) -> None:
        for file in HERE.glob("*/exceptions.toml"):
            for each in read_exceptions(file):
                with self.subTest(test=each.test):
                    name, _, method = each.test.partition("#")
                    search = ["git", "grep", "-qF", f"void {method}(" if method else name, file.parent.name, "--", f"*/{name}.java"]
                    self.assertEqual(subprocess.run(search, cwd=HERE.parents[1], check=False).returncode, 0)
                    self.assertEqual(bool(each.failure), each.status == "failed")


if __name__ == "__main__":
    unittest.main()
