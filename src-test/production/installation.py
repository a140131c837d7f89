"""Installs the distribution on a host, and configures a server as the production and hardening checklists say."""

import os
import re
import tarfile
from pathlib import Path

import manual
from host import Host
from layout import DOMAIN, Layout, Server
from security import AUTHENTICATION, TLS, Open

SUPER_PASSWORD = "a-long-secret-of-the-super-user"
# The checklist asks for a higher leader timeout on machines that can stall, as one does that runs all hosts.
SERVER_ENVIRONMENT = 'ZK_SERVER_HEAP=512\nSERVER_JVMFLAGS="$SERVER_JVMFLAGS -XX:TieredStopAtLevel=1 -Dpaddock.leaderSilenceMs=8000"\n'


def install_commands() -> str:
    return manual.block("start/install.md", "useradd")


def pack(distribution: Path, directory: Path) -> Path:
    """Returns an archive with the name that the manual uses. It lacks what runs of the distribution have left behind."""

    def as_shipped(entry: tarfile.TarInfo) -> tarfile.TarInfo | None:
        entry.uid, entry.gid, entry.uname, entry.gname = 0, 0, "root", "root"
        return None if re.fullmatch(r"[^/]+/(logs|data|paddock\.configured|conf/zoo\.cfg|lib/.*\.jsa.*)", entry.name) else entry

    name = re.findall(r"(paddock-\S+)\.tar\.gz", install_commands())[0]
    path = directory / f"{name}.tar.gz"
    with tarfile.open(path, "w:gz", compresslevel=0) as archive:
        archive.add(distribution.resolve(), name, filter=as_shipped)
    return path


def install_server(host: Host, server: Server, archive: Path) -> None:
    os.link(archive, host.root / "root" / archive.name)
    host.run(install_commands() + "chmod 700 /etc/paddock\ninstall -d -o paddock -g paddock -m 700 /backups", user="root")
    if server.disk_mb:
        host.run(f"mount -t tmpfs -o size={server.disk_mb}m,mode=700,uid=paddock,gid=paddock tmpfs /var/lib/paddock", user="root")


def install_client(host: Host, archive: Path) -> None:
    os.link(archive, host.root / "root" / archive.name)
    unpack = f"tar xzf {archive.name} -C /opt; chmod -R a+rX /opt; ln -sT {archive.name.removesuffix('.tar.gz')} /opt/paddock"
    host.run(f"useradd --create-home {host.user}; install -d -o {host.user} -m 700 /etc/paddock; {unpack}", user="root")


def super_digest(host: Host) -> dict[str, str]:
    command = manual.adapt(manual.block(AUTHENTICATION, "'super:PASSWORD'"), {"PASSWORD": SUPER_PASSWORD})
    return dict.fromkeys(manual.settings(AUTHENTICATION, "superDigest="), host.run(command).find("->(.*)"))


def common_settings(security: Open) -> dict[str, str]:
    example = manual.settings(TLS, "sslQuorum=true")
    keys = {key: value for key, value in example.items() if not key.startswith(("server.", "ssl", "secure"))}
    keys |= manual.inline_settings("deploy/checklist.md", "reconfigEnabled")
    keys |= manual.inline_settings("operations/monitoring.md", "metricsPort")
    if security.hardened:
        keys |= manual.inline_settings("operations/monitoring.md", "audit.enable")
        keys |= manual.inline_settings("operations/limits.md", "enforceQuota")
    return keys | security.settings()


def configure_server(host: Host, server: Server, layout: Layout, common: dict[str, str]) -> None:
    keys = dict(common)
    client_port = "" if "secureClientPort" in keys else ";2181"
    for each in [] if server.spare else layout.members:
        keys[f"server.{each.id}"] = f"{each.name}.{DOMAIN}:2888:3888{':observer' if each.observer else ''}{client_port}"
    if server.name_on_loopback:
        keys |= manual.inline_settings("deploy/checklist.md", "quorumListenOnAllIPs")
    keys |= layout.settings | server.settings
    host.write("conf/zoo.cfg", "".join(f"{key}={value}\n" for key, value in keys.items() if value))
    host.write("conf/zookeeper-env.sh", SERVER_ENVIRONMENT)


def restrict_quorum_ports(host: Host, servers: list[Host]) -> None:
    rule = f"iif eth0 tcp dport {{ 2888, 3888 }} ip saddr != {{ {', '.join(each.address for each in servers)} }} drop"
    host.run("nft -f -", user="root", stdin=f"table ip firewall {{\nchain input {{\ntype filter hook input priority 0\n{rule}\n}}\n}}\n")
