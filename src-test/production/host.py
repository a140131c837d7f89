"""Runs commands on one host."""

import shlex
import subprocess
import time
from dataclasses import dataclass
from pathlib import Path

from checks import expect
from layout import DOMAIN
from results import Result


@dataclass(frozen=True)
class Host:
    name: str
    address: str
    site: str
    user: str
    """The default user of commands."""
    pid: int
    """The host's process 1, as this machine sees it."""
    directory: str
    """The directory of the whole network."""

    @property
    def fqdn(self) -> str:
        return f"{self.name}.{DOMAIN}"

    @property
    def root(self) -> Path:
        """The host's files. Absolute symbolic links in it point to this machine's files, so prefer read() and write()."""
        return Path(self.directory, "hosts", self.name)

    def enter(self, command: str, user: str | None = None) -> list[str]:
        """Returns the arguments that run a bash command in a login shell of the host. The first failing line ends it."""
        user = user or self.user
        expect(self.root.exists(), f"The ensemble in {self.directory} has ended")  # Its process IDs may be in use again.
        namespaces = ["nsenter", f"--target={self.pid}", "--mount", "--uts", "--ipc", "--net", "--pid"]
        login = ["/usr/bin/setpriv", f"--reuid={user}", f"--regid={user}", "--clear-groups", "--reset-env"]
        return [*namespaces, *login, "bash", "-lec", command]

    def run(self, command: str, codes: tuple[int, ...] | None = (0,), user: str | None = None, stdin: str = "", seconds: int = 240, record: bool = True) -> Result:
        """Fails unless the exit code is among the codes; None allows all. A command that times out has code 124."""
        words = self.enter(f"exec timeout --kill-after=10 {seconds} bash -ec {shlex.quote(command)}", user)
        ended = subprocess.run(words, input=stdin, capture_output=True, encoding="utf-8", errors="replace", start_new_session=True, check=False)
        result = Result(self.name, command, ended.returncode, ended.stdout, ended.stderr)
        if record:
            with Path(self.directory, "commands.log").open("a", encoding="utf-8") as log:
                log.write(f"{time.strftime('%T')} {result}\n\n")
        expect(codes is None or result.code in codes, f"Expected an exit code in {codes}:\n{result}")
        return result

    def succeeds(self, command: str) -> bool:
        return self.run(command, codes=None, record=False).code == 0

    def spawn(self, command: str, log: str, user: str | None = None) -> int:
        """Starts one program in the background, and returns its process ID on the host."""
        return int(self.run(f"setsid bash -c {shlex.quote('exec ' + command)} </dev/null >>{log} 2>&1 & echo $!", user=user).out)

    def read(self, path: str) -> str:
        return self.run(f"cat {path}", record=False).out

    def write(self, path: str, text: str, append: bool = False) -> None:
        """Only the default user can read a new file."""
        self.run(f"umask 077; cat {'>>' if append else '>'}{path}", stdin=text, record=False)

    def copy_to(self, other: "Host", source: str, target: str) -> None:
        """Copies a file, or the content of a directory."""
        if self.succeeds(f"test -d {source}"):
            send, receive = f"tar c -C {source} .", f"mkdir -p {target}; tar x -C {target}"
        else:
            send, receive = f"cat {source}", f"cat >{target}"
        content = subprocess.run(self.enter(send), stdout=subprocess.PIPE, check=True).stdout
        subprocess.run(other.enter(f"umask 077; {receive}"), input=content, check=True)
