"""Tests that a run does not install the libraries while another run uses them."""

import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

HERE = Path(__file__).resolve().parent


class RunTest(unittest.TestCase):
    def setUp(self) -> None:
        self.home = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def start_run(self, checkout: str) -> subprocess.Popen[str]:
        """Starts the script in a checkout of its own. Its Maven waits until the standard input is closed, and then fails."""
        root = self.home / checkout
        shutil.copytree(HERE, root / "src-test/consumers")
        (root / "mvnw").write_text("#!/bin/sh\necho installing\nread -r line\nexit 1\n", encoding="utf-8")
        (root / "mvnw").chmod(0o755)
        command = [sys.executable, root / "src-test/consumers/run"]
        environment = {**os.environ, "HOME": str(self.home)}
        run = subprocess.Popen(command, env=environment, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        self.enterContext(run)
        self.addCleanup(run.kill)
        return run

    def test_a_run_in_another_checkout_waits_for_the_first(self) -> None:
        first = self.start_run("first")
        self.assertEqual(first.stdout.readline(), "installing\n")
        second = self.start_run("second")
        self.assertRegex(second.stdout.readline(), "^Waiting for another run")
        first.stdin.close()
        self.assertEqual(second.stdout.readline(), "installing\n")


if __name__ == "__main__":
    unittest.main()
