"""A running production ensemble. Checks use it like this:

    with Ensemble.up(Layout("tls")) as ensemble:
        ensemble.paddock("status").has("HEALTHY")
        ensemble["zk2"].run("bin/paddock restart")
        ensemble.load.await_progress()
        ensemble.load.report().expect_no_harm()
"""

import json
import os
import re
import shutil
from collections.abc import Callable, Iterable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import asdict
from pathlib import Path
from typing import TypeVar

import installation
import manual
import rootfs
import security
from checks import Failure, expect, wait_until
from host import Host
from layout import MAIN_SITE, Layout, Server
from load import Load
from network import Network
from results import Result

T = TypeVar("T")
DIRECTORIES = manual.ROOT / "target/production"
PACKAGES = {"ip": "iproute2", "nft": "nftables", "setpriv": "util-linux", "openssl": "openssl", "curl": "curl", "nc": "netcat-openbsd"}
KERBEROS_PACKAGES = {"krb5kdc": "krb5-kdc", "kadmin.local": "krb5-admin-server", "kinit": "krb5-user"}


def distribution() -> Path:
    return Path(os.environ.get("PADDOCK_HOME") or manual.ROOT / "server/target/paddock")


def find_missing(mode: str, more_packages: dict[str, str] | None = None) -> str:
    """Returns what the user must do before an ensemble can start, or an empty string."""
    needed = PACKAGES | (KERBEROS_PACKAGES if mode == "kerberos" else {}) | (more_packages or {})
    if os.geteuid() != 0:
        return "run this as root, to create the namespaces"
    if packages := [package for program, package in needed.items() if not shutil.which(program, path="/usr/sbin:/usr/bin:/sbin:/bin")]:
        return "apt-get install " + " ".join(packages)
    if not (rootfs.java_home() / "bin/javac").exists():
        return "set JAVA_HOME to a JDK"
    return "" if (distribution() / "lib").is_dir() else f"build {distribution()} with ./mvnw -DskipTests -pl server -am package"


def in_parallel(action: Callable[[T], object], items: Iterable[T]) -> None:
    with ThreadPoolExecutor() as pool:
        list(pool.map(action, items))


class Ensemble:
    def __init__(self, layout: Layout, network: Network) -> None:
        self.layout = layout
        self.network = network
        self.security = security.BY_MODE[layout.mode](self["kdc"])
        self.servers = [self[server.name] for server in layout.members]
        self.load = Load([self[client.name] for client in layout.clients if client.load])

    @staticmethod
    def up(layout: Layout, directory: Path | None = None, minutes: float = 60, detach: bool = False) -> "Ensemble":
        """Returns when the load runs through all servers. The ensemble ends after the minutes, or with this process unless it is detached."""
        missing = find_missing(layout.mode)
        expect(not missing, missing)
        network = Network.create((directory or DIRECTORIES / f"{layout.mode}-{os.getpid()}").resolve(), minutes, detach)
        try:
            (network.directory / "layout.json").write_text(json.dumps(asdict(layout)))
            for server in layout.servers:
                network.add_host(server.name, server.site, "paddock", layout.mounts)
            for client in layout.clients:
                network.add_host(client.name, client.site, client.name, layout.mounts)
            network.add_host("kdc", MAIN_SITE, "root")
            for site in layout.other_sites:
                network.add_host(f"kdc-{site}", site, "root")
            network.write_hosts_files({server.name for server in layout.servers if server.name_on_loopback})
            ensemble = Ensemble(layout, network)
            ensemble._install()
            in_parallel(ensemble._first_start, layout.members)
            ensemble.await_ready()
            ensemble._create_subtrees()
            ensemble.start_load()
            return ensemble
        except BaseException:
            save_logs(network)
            network.destroy()
            raise

    @staticmethod
    def attach(directory: Path) -> "Ensemble":
        network = Network.attach(directory.resolve())
        return Ensemble(Layout.from_json(json.loads((directory / "layout.json").read_text())), network)

    def __enter__(self) -> "Ensemble":
        return self

    def __exit__(self, error: object, *_: object) -> None:
        if error:
            save_logs(self.network)
        self.network.destroy()

    def __getitem__(self, name: str) -> Host:
        expect(name in self.network.hosts, f"There is no host '{name}', only {', '.join(self.network.hosts)}")
        return self.network.hosts[name]

    def address(self, server: str) -> str:
        return f"{self[server].fqdn}:{self.security.port}"

    @property
    def connect_string(self) -> str:
        return ",".join(self.address(server.name) for server in self.servers)

    def paddock(self, arguments: str, via: str = "zk1", on: str = "operator", codes: tuple[int, ...] | None = (0,)) -> Result:
        """Runs a subcommand with the address of one server."""
        command, _, rest = arguments.partition(" ")
        return self[on].run(f"bin/paddock {command} --server {self.address(via)} {rest}", codes)

    def shell(self, *commands: str, via: str = "zk1", on: str = "operator") -> Result:
        """Runs the commands in one session, and fails if one fails."""
        return self.paddock("shell -waitforconnection -q -e <<'END'\n" + "\n".join(commands) + "\nEND", via, on)

    def readiness(self, server: str) -> str:
        """Returns the text of /readyz, which is empty if the server is down. Like metric() and role(), it starts no JVM."""
        return self._get(server, "7000/readyz").strip()

    def metric(self, server: str, name: str) -> float:
        values = re.findall(rf"^{re.escape(name)} (\S+)", self._get(server, "7000/metrics"), re.MULTILINE)
        expect(values, f"{server} has no metric {name}")
        return float(values[0])

    def role(self, server: str) -> str:
        return str(json.loads(self._get(server, "8080/commands/monitor") or "{}").get("server_state", "down"))

    def leader(self) -> Host:
        for server in self.servers:
            if self.role(server.name) == "leader":
                return server
        raise Failure("No server leads")

    def await_ready(self, *servers: str) -> None:
        """The default is all members."""
        for name in servers or [server.name for server in self.servers]:
            wait_until(lambda: self.readiness(name).startswith("ready"), f"{name} is ready")

    def kill(self, server: str) -> None:
        self[server].run("pid=$(cat /var/lib/paddock/zookeeper_server.pid); kill -KILL $pid; while [ -e /proc/$pid ]; do sleep 0.1; done")

    def acl(self, subtree: str) -> str:
        identities = [client.identity for client in self.layout.clients if client.subtree == subtree and client.identity]
        return ",".join(sorted({f"{self.security.acl_id(identity)}:cdrwa" for identity in identities}))

    def start_load(self) -> None:
        for client in self.layout.clients:
            if client.load and client.subtree:
                self.load.start(self[client.name], self.connect_string, client.subtree, self.acl(client.subtree))
        self.load.await_progress()

    def _get(self, server: str, port_and_path: str) -> str:
        return self[server].run(f"curl -s -m 20 127.0.0.1:{port_and_path}", codes=None, record=False).out

    def _install(self) -> None:
        archive = installation.pack(distribution(), self.network.directory)
        self.security.prepare()
        for client in self.layout.clients:
            host = self[client.name]
            installation.install_client(host, archive)
            self.security.equip_client(host, client.identity)
            variables = "".join(f" {server.name.upper()}={self.address(server.name)}" for server in self.layout.servers)
            host.write("~/.profile", f"export SERVERS={self.connect_string}{variables}\n", append=True)
            if client.identity == "admin":
                host.write("~/super.auth", f"digest super:{installation.SUPER_PASSWORD}\n")
                if not self.security.hardened:
                    host.write("~/.profile", "export ZOO_AUTH=$(cat ~/super.auth)\n", append=True)
        common = installation.common_settings(self.security) | installation.super_digest(self["operator"])
        for server in self.layout.servers:
            host = self[server.name]
            installation.install_server(host, server, archive)
            installation.configure_server(host, server, self.layout, common)
            host.write("conf/super.auth", f"digest super:{installation.SUPER_PASSWORD}\n")
            self.security.equip_server(host)
            if self.security.hardened:
                installation.restrict_quorum_ports(host, [self[each.name] for each in self.layout.servers])
        for site in self.layout.other_sites:
            self.security.equip_site(self[f"kdc-{site}"], [host for host in self.network.hosts.values() if host.site == site])

    def _first_start(self, server: Server) -> None:
        host = self[server.name]
        host.run(manual.adapt(manual.block(security.TLS, "--myid=1"), {"--myid=1": f"--myid={server.id}"}))
        for key, value in manual.inline_settings("deploy/checklist.md", "ZOO_DATADIR_AUTOCREATE_DISABLE").items():
            host.write("conf/zookeeper-env.sh", f"{key}={value}\n", append=True)

    def _create_subtrees(self) -> None:
        subtrees = sorted({client.subtree for client in self.layout.clients if client.subtree})
        commands = [f'create {subtree} "" {self.acl(subtree)}' for subtree in subtrees]
        if self.security.hardened:
            quota = manual.line("operations/limits.md", "zkCli.sh setquota")
            commands += [manual.adapt(quota, {"bin/zkCli.sh ": "", "/app": subtree}) for subtree in subtrees]
            commands += [each for each in manual.block("security/acls.md", "setAcl / ").splitlines() if each.startswith("setAcl")]
        self.shell(*commands, via=self.servers[0].name)


def save_logs(network: Network) -> None:
    """Copies the commands with their output, and the logs of all hosts, to a directory that outlasts the ensemble."""
    target = network.directory.with_name(network.directory.name + "-logs")
    for pattern in ("commands.log", "hosts/*/var/log/paddock/*.out*", "hosts/*/tmp/*.log"):
        for file in network.directory.glob(pattern):
            copy = target.joinpath(*file.parent.relative_to(network.directory).parts[1:2], file.name)
            copy.parent.mkdir(parents=True, exist_ok=True)
            shutil.copyfile(file, copy)
    print(f"The logs are in {target}", flush=True)
