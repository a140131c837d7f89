"""Builds the images of a run. Each tag is a hash of the image's sources, so an unchanged image is built only once."""

import hashlib
import shlex
import shutil
import subprocess
import tempfile
from pathlib import Path

TOOLS = Path(__file__).resolve().parent / "tools"


class Images:
    def __init__(self, options, log):
        self._options = options
        self._log = log
        self.engine = shlex.split(options.build)[0]
        self.release_directory = options.release
        self.release = self._paddock("release", options.release)
        self.current = self._paddock("current", options.distribution)
        self.tools = self._tools()

    def _paddock(self, kind, distribution):
        name = self._name(kind, *(distribution / part for part in ("bin", "conf", "lib", "deploy/container")))
        if not self._exists(name):
            self._build(name, distribution, "deploy/container/Containerfile", "PADDOCK=.")
        return self._load(name)

    def _tools(self):
        name = self._name(f"tools-{self.release[-12:]}", TOOLS, self._options.zookeeper)
        if not self._exists(name):
            with tempfile.TemporaryDirectory() as temporary:
                context = shutil.copytree(TOOLS, Path(temporary) / "tools")
                shutil.copytree(self._options.zookeeper, context / "lib")
                self._run(["javac", "--release", "17", "-cp", f"{context}/lib/*", *context.glob("*.java")])
                self._run(["chmod", "-R", "a+rX", context])
                self._build(name, context, "Containerfile", f"BASE={self.release}")
        return self._load(name)

    def _name(self, kind, *directories):
        digest = hashlib.sha256()
        for directory in directories:
            for file in sorted(path for path in directory.rglob("*") if path.is_file()):
                digest.update(bytes(file.relative_to(directory)) + hashlib.sha256(file.read_bytes()).digest())
        return f"{self._options.repository}:{kind}-{digest.hexdigest()[:12]}"

    def _exists(self, name):
        return subprocess.run([self.engine, "image", "inspect", name], capture_output=True).returncode == 0

    def _build(self, name, context, containerfile, argument):
        print(f"Building {name}", flush=True)
        self._run([*shlex.split(self._options.build), "-f", context / containerfile, "--build-arg", argument, "-t", name, context])

    def _load(self, name):
        if self._options.load:
            self._run([*shlex.split(self._options.load), name])
        return name

    def _run(self, command):
        with self._log.open("a") as log:
            if subprocess.run(command, stdout=log, stderr=log).returncode != 0:
                raise SystemExit(f"Error: {shlex.join(map(str, command))} failed. See {self._log}")
