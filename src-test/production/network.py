"""Hosts in namespaces, on a network that has no route to this machine or beyond.

One process, the switch, owns the network namespace with the bridges, and the PID namespace that contains all hosts. It exits when the FIFO
`stop` gets a line or loses its last writer, or when its time is over. The kernel then ends all processes, links and mounts, and the
switch's parent deletes the directory. Nothing has a name outside the directory, so networks can coexist.
"""

import contextlib
import json
import os
import shutil
import subprocess
from dataclasses import asdict
from pathlib import Path

import rootfs
from checks import expect, wait_until
from host import Host

# Until a host mounts its own /proc, that file has the process ID that this machine sees.
READ_PID = "read -r pid _ </proc/self/stat"
SWITCH = f"""unshare --net --pid --fork --kill-child bash -c '{READ_PID}; echo $pid; read -r -t $0' "$1"; rm -rf -- "$2" """
# The shell stays as process 1, because it reaps the orphans.
HOST_INIT = "echo $pid; exec >/dev/null 2>&1; sleep infinity & wait"


def is_running(directory: Path) -> bool:
    try:
        os.close(os.open(directory / "stop", os.O_WRONLY | os.O_NONBLOCK))
    except OSError:
        return False
    return True


class Network:
    """Each site has a bridge, with an uplink to the bridge `core`."""

    def __init__(self, directory: Path, pid: int, hosts: dict[str, Host]) -> None:
        self.directory = directory
        self.pid = pid
        self.hosts = hosts

    @staticmethod
    def create(directory: Path, minutes: float, detach: bool) -> "Network":
        """Unless it is detached, the network also ends with this process."""
        stop = directory / "stop"
        expect(not is_running(directory), f"An ensemble is running in {directory}. Take it down, or choose another directory.")
        if stop.is_fifo():  # The switch's parent was killed.
            shutil.rmtree(directory)
        expect(not directory.exists(), f"{directory} exists. Name a new directory, because it is deleted at the end.")
        os.umask(0o022)
        directory.mkdir(mode=0o700, parents=True)
        os.mkfifo(stop)
        writer = os.open(stop, os.O_RDWR | os.O_NONBLOCK)
        with stop.open("r+b" if detach else "rb", buffering=0) as reader, (directory / "switch.log").open("w+") as errors:
            # From here on this process holds only a writing end, until it exits.
            os.open(stop, os.O_WRONLY)
            os.close(writer)
            words = ["setsid", "--fork", "bash", "-c", SWITCH, "switch", str(round(minutes * 60)), str(directory)]
            with subprocess.Popen(words, stdin=reader, stdout=subprocess.PIPE, stderr=errors, cwd="/") as switch:
                assert switch.stdout
                pid = switch.stdout.readline()
            errors.seek(0)
            expect(pid, f"Cannot create namespaces: {errors.read()}")
        network = Network(directory, int(pid), {})
        network.ip("link add name core up type bridge")
        return network

    @staticmethod
    def attach(directory: Path) -> "Network":
        expect(is_running(directory), f"No ensemble is running in {directory}. Start one with `ensemble up`.")
        saved = json.loads((directory / "network.json").read_text())
        return Network(directory, saved["pid"], {each["name"]: Host(**each) for each in saved["hosts"]})

    def destroy(self) -> None:
        with contextlib.suppress(FileNotFoundError), (self.directory / "stop").open("r+b", buffering=0) as stop:
            stop.write(b"\n")
        wait_until(lambda: not self.directory.exists(), f"{self.directory} is deleted")

    def add_host(self, name: str, site: str, user: str, mounts: tuple[str, ...] = ()) -> Host:
        """A host's name has at most 13 characters, and a site's name at most 10."""
        if all(host.site != site for host in self.hosts.values()):
            self.ip(f"link add name site-{site} up type bridge", f"link add name up-{site} up master core type veth peer name down-{site}")
            self.ip(f"link set dev down-{site} up master site-{site}")
        script = "\n".join([READ_PID, rootfs.create(self.directory / "hosts" / name, mounts), HOST_INIT])
        unshare = ["unshare", "--mount", "--uts", "--ipc", "--net", "--pid", "--fork"]
        words = ["nsenter", f"--target={self.pid}", "--pid", "setsid", "--fork", *unshare, "bash", "-ec", script]
        with subprocess.Popen(words, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, cwd="/") as init:
            assert init.stdout
            pid = init.stdout.readline().strip()
        expect(pid.isdigit(), f"Cannot create the host {name}: {pid}")
        host = self.hosts[name] = Host(name, f"192.0.2.{101 + len(self.hosts)}", site, user, int(pid), str(self.directory))
        self.ip(f"link add name h-{name} up master site-{site} type veth peer name eth0 netns {pid}")
        host.run(f"hostname {name}; ip link set lo up; ip address add {host.address}/24 dev eth0; ip link set eth0 up", user="root")
        (self.directory / "network.json").write_text(json.dumps({"pid": self.pid, "hosts": [asdict(each) for each in self.hosts.values()]}))
        return host

    def write_hosts_files(self, on_loopback: set[str]) -> None:
        for host in self.hosts.values():
            own = "127.0.1.1" if host.name in on_loopback else host.address
            lines = [f"{own if each == host else each.address} {each.fqdn} {each.name}\n" for each in self.hosts.values()]
            (host.root / "etc/hosts").write_text("127.0.0.1 localhost\n" + "".join(lines))

    def cut(self, name: str) -> None:
        """Silently drops all packets to and from a host or a site. The hosts of a site still reach each other."""
        self.ip(f"link set dev {self.uplink(name)[0]} nomaster")

    def heal(self, name: str) -> None:
        link, bridge = self.uplink(name)
        self.ip(f"link set dev {link} master {bridge}")

    def uplink(self, name: str) -> tuple[str, str]:
        if name in self.hosts:
            return f"h-{name}", f"site-{self.hosts[name].site}"
        expect(any(host.site == name for host in self.hosts.values()), f"There is no host or site '{name}'")
        return f"up-{name}", "core"

    def ip(self, *commands: str) -> None:
        expect(is_running(self.directory), f"The ensemble in {self.directory} has ended")
        subprocess.run(["nsenter", f"--target={self.pid}", "--net", "ip", "-batch", "-"], input="\n".join(commands) + "\n", text=True, check=True)
