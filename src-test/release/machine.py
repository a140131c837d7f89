"""Finds out what a step lacks on this machine, and installs Debian packages."""

import os
import re
import shutil
import subprocess
from pathlib import Path

from step import Step

APT = ("apt-get", "-qq", "-o", "Acquire::Retries=3", "-o", "DPkg::Lock::Timeout=300", "-o", "Dpkg::Use-Pty=0")


def find_jdk(version: int) -> Path | None:
    given = os.environ.get(f"JDK{version}_HOME")
    for home in [Path(given)] if given else sorted(Path("/usr/lib/jvm").glob("*")):
        release = home / "release"
        if (home / "bin/javac").exists() and release.exists() and re.search(f'JAVA_VERSION="{version}[."]', release.read_text()):
            return home
    return None


def packages_of_missing_programs(step: Step) -> list[str]:
    return [package for program, package in step.programs if not shutil.which(program)]


def find_missing(step: Step) -> str:
    """Returns what the user must do before the step can run, or an empty string."""
    if step.jdk and not find_jdk(step.jdk):
        return f"install JDK {step.jdk} in /usr/lib/jvm, or set JDK{step.jdk}_HOME to it"
    if packages := packages_of_missing_programs(step):
        return "apt-get install " + " ".join(packages)
    return "run the check as root" if step.root and os.geteuid() != 0 else ""


def is_installed(package: str) -> bool:
    query = subprocess.run(["dpkg-query", "-Wf", "${db:Status-Status}\n", package], capture_output=True, text=True, check=False)
    return "installed" in query.stdout.split()


def install(step: Step) -> None:
    """A failure is only printed, because the step then reports what it still lacks."""
    if not shutil.which("apt-get"):
        return
    if packages := packages_of_missing_programs(step) + [package for package in step.packages if not is_installed(package)]:
        print("Installing", *packages, flush=True)
        environment = {**os.environ, "DEBIAN_FRONTEND": "noninteractive"}
        for arguments in (["update"], ["install", "-y", "--no-install-recommends", *packages]):
            subprocess.run([*APT, *arguments], env=environment, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, check=False)
