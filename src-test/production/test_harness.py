"""Tests that the hosts are isolated and end by themselves, and that the load's judge finds planted faults. Needs root, but starts no JVM."""

import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.append(str(Path(__file__).resolve().parents[1] / "python"))
from checks import Failure, wait_until
from load import Event, Report
from network import Network


class NetworkTest(unittest.TestCase):
    def setUp(self) -> None:
        self.directory = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def create(self, name: str, minutes: float = 5) -> Network:
        network = Network.create(self.directory / name, minutes, detach=True)
        self.addCleanup(network.destroy)
        return network

    def test_a_host_has_no_route_out_and_no_access_to_the_machines_files(self) -> None:
        host = self.create("one").add_host("first", "a", "root")
        self.assertEqual([line.split()[0] for line in host.run("ip route").out.splitlines()], ["192.0.2.0/24"])
        self.assertFalse(host.succeeds("test -w /usr"))
        self.assertFalse(host.succeeds(f"test -e {self.directory}"))

    def test_the_end_of_a_network_leaves_another_running(self) -> None:
        one, two = self.create("one"), self.create("two")
        first, second = one.add_host("same", "a", "root"), two.add_host("same", "a", "root")
        one.destroy()
        self.assertFalse(os.path.exists(f"/proc/{first.pid}"))
        self.assertTrue(second.succeeds("true"))

    def test_a_site_that_is_cut_off_keeps_its_own_network(self) -> None:
        network = self.create("one")
        far, near, host = (network.add_host(name, site, "root") for name, site in (("far", "a"), ("near", "b"), ("host", "b")))
        network.cut("b")
        self.assertFalse(host.succeeds(f"ping -c 1 -w 1 {far.address}"))
        self.assertTrue(host.succeeds(f"ping -c 1 {near.address}"))
        network.heal("b")
        wait_until(lambda: host.succeeds(f"ping -c 1 {far.address}"), "the sites are connected")

    def test_a_network_ends_when_its_time_is_over(self) -> None:
        network = self.create("one", minutes=0.1)
        wait_until(lambda: not network.directory.exists(), "the network has ended")

    def test_a_network_ends_with_its_killed_owner(self) -> None:
        owner = "from network import *; import sys; Network.create(Path(sys.argv[1]), 10, False).add_host('h', 'a', 'root'); os.kill(os.getpid(), 9)"
        environment = os.environ | {"PYTHONPATH": os.pathsep.join(sys.path)}
        self.assertEqual(subprocess.call([sys.executable, "-Bc", owner, self.directory / "one"], env=environment), -9)
        wait_until(lambda: not (self.directory / "one").exists(), "the network has ended")

    def test_an_existing_directory_is_refused(self) -> None:
        self.assertRaisesRegex(Failure, "exists", Network.create, self.directory, 1, True)


class ReportTest(unittest.TestCase):
    @staticmethod
    def report(*holds: str) -> Report:
        """A hold is its start, its end, the lock and the token."""
        return Report.of([Event(0, "client", "held", hold.split()) for hold in holds])

    def test_different_locks_may_overlap(self) -> None:
        self.report("1 4 /a 7", "2 3 /b 5", "5 6 /a 8").expect_no_harm()

    def test_two_holders_are_found(self) -> None:
        self.assertRaisesRegex(Failure, "two holders: 1", self.report("3 4 /a 8", "2 3 /b 1", "1 9 /a 7").expect_safe_locks)

    def test_a_repeated_token_is_found(self) -> None:
        self.assertRaisesRegex(Failure, "token regressions: 1", self.report("1 2 /a 7", "3 4 /a 7").expect_safe_locks)


if __name__ == "__main__":
    unittest.main()
