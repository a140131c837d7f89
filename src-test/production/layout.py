"""The parameters of an ensemble: its security mode, its hosts and its settings."""

from dataclasses import dataclass, field
from typing import Any

MODES = ("tls", "kerberos", "open")
DOMAIN = "example.com"
MAIN_SITE = "a"


@dataclass(frozen=True)
class Server:
    id: int
    site: str = MAIN_SITE
    observer: bool = False
    spare: bool = False
    """The host is installed and has credentials, but is not a member and runs no server."""
    name_on_loopback: bool = False
    """The host resolves its own name to 127.0.1.1, as Debian does."""
    disk_mb: int = 0
    """Puts the data on a tmpfs of this size."""
    settings: dict[str, str] = field(default_factory=dict)

    @property
    def name(self) -> str:
        return f"zk{self.id}"


@dataclass(frozen=True)
class ClientHost:
    name: str
    identity: str | None
    """The name in the host's certificate or principal. `admin` is the super user, and None has no credentials."""
    subtree: str | None = None
    """A top-level znode on which this identity has all permissions."""
    load: bool = False
    """The host runs Load.java in its subtree."""
    site: str = MAIN_SITE


SERVERS = (Server(1), Server(2, name_on_loopback=True), Server(3))
CLIENTS = (
    ClientHost("operator", "admin"),
    ClientHost("app", "app", "/app", load=True),
    ClientHost("batch", "batch", "/app"),
    ClientHost("anonymous", None),
)


@dataclass(frozen=True)
class Layout:
    mode: str
    servers: tuple[Server, ...] = SERVERS
    clients: tuple[ClientHost, ...] = CLIENTS
    settings: dict[str, str] = field(default_factory=dict)
    """Keys for every zoo.cfg, such as group.1. They override the manual's keys, and an empty value removes a key."""
    mounts: tuple[str, ...] = ()
    """Directories of this machine that all hosts can read, besides /usr and the JDK."""

    @property
    def members(self) -> list[Server]:
        return [server for server in self.servers if not server.spare]

    @property
    def other_sites(self) -> list[str]:
        return sorted({each.site for each in self.servers + self.clients} - {MAIN_SITE})

    @staticmethod
    def from_json(saved: dict[str, Any]) -> "Layout":
        servers = tuple(Server(**each) for each in saved["servers"])
        clients = tuple(ClientHost(**each) for each in saved["clients"])
        return Layout(saved["mode"], servers, clients, saved["settings"], tuple(saved["mounts"]))
