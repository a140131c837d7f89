"""Tests the .cmd scripts of the built zip. The script "check" beside this file installs Wine and a JDK, and runs these tests.

Wine is not Windows: it shows nothing about durability, NTFS permissions or consoles, and its cmd.exe is another program.
"""

import itertools
import json
import os
import random
import re
import shutil
import signal
import socket
import subprocess
import sys
import tarfile
import time
import unittest
import zipfile
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.append(str(Path(__file__).resolve().parents[1] / "python"))
from checks import wait_until
from manual import ROOT

VERSION = re.search(r"<version>(.*?)</version>", (ROOT / "pom.xml").read_text())[1]
ZIP = ROOT / f"server/target/paddock-{VERSION}.zip"
WORK = Path(os.environ["WINDOWS_WORK"])
DRIVE = WORK / "wine-10/drive_c"
TESTS = DRIVE / "R&D tools (x86)"
WINE = "/usr/lib/wine/wine64"
LIMIT_S = 180
# Without the processor count, the JVM calls GetProcessGroupAffinity. Wine lacks that function, and the JVM then prints warnings.
QUICK_JVM = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:ActiveProcessorCount=2"
ENVIRONMENT = {
    **os.environ,
    "WINEPREFIX": str(DRIVE.parent),
    "WINEDEBUG": "-all",
    "WINEDLLOVERRIDES": "mscoree,mshtml,winemenubuilder.exe=",  # Wine would offer to download .NET and a browser engine.
    "LC_ALL": "C.UTF-8",
    "JAVA_HOME": r"C:\Program Files\jdk",
    "CLIENT_JVMFLAGS": QUICK_JVM,
    "SERVER_JVMFLAGS": QUICK_JVM,
}


def require(condition, message: str) -> None:
    if not condition:
        print(f"Error: {message}", file=sys.stderr)
        sys.exit(2)


def install() -> None:
    require(ZIP.exists(), f"there is no {ZIP}. Run: ./mvnw -DskipTests -pl server -am package")
    jdk, link = WORK / "jdk-25/Library/lib/jvm", DRIVE / "Program Files/jdk"
    if not link.exists():
        subprocess.run([WINE, "wineboot", "--init"], env=ENVIRONMENT, check=True)
        subprocess.run([WINE, "winecfg", "-v", "win10"], env=ENVIRONMENT, check=True)
        link.symlink_to(jdk)
    shutil.rmtree(TESTS, ignore_errors=True)


def end_wine() -> None:
    """Ends only the programs of this check's Wine prefix."""
    for option in ("-k", "-w"):
        subprocess.run(["wineserver", option], env=ENVIRONMENT, check=False)


def windows(path: Path) -> str:
    return "C:\\" + "\\".join(path.relative_to(DRIVE).parts)


def free_ports(count: int) -> int:
    """Returns the first of so many consecutive free ports, below those that Linux gives to outgoing connections."""
    while True:
        first = random.randrange(10_000, 30_000)
        try:
            for port in range(first, first + count):
                socket.create_server(("127.0.0.1", port)).close()
            return first
        except OSError:
            continue


def mode(port: int) -> str | None:
    try:
        with socket.create_connection(("127.0.0.1", port), timeout=5) as connection, connection.makefile() as response:
            connection.sendall(b"srvr")
            found = re.search(r"Mode: (\w+)", response.read())
            return found and found[1]
    except OSError:
        return None


class WindowsTest(unittest.TestCase):
    def setUp(self) -> None:
        self.directory = TESTS / self._testMethodName
        with zipfile.ZipFile(ZIP) as archive:
            archive.extractall(self.directory)
        self.home = self.directory / f"paddock-{VERSION}"
        self.port = free_ports(60)
        self.numbers = itertools.count(1)
        self.addCleanup(end_wine)

    def launch(self, line: str, **variables: str) -> tuple[subprocess.Popen, Path]:
        """Runs a line of a batch file. A first word that ends in .cmd is a script in bin. Wine's "call" would turn every exit code above 1 into 1."""
        line = re.sub(r"^\S+\.cmd", lambda script: f'"{windows(self.home / "bin")}\\{script[0]}"', line)
        batch = self.directory / f"command{next(self.numbers)}.cmd"
        batch.write_text(f"@echo off\n{line}\nexit %ERRORLEVEL%\n", newline="\r\n")
        environment = {name: value for name, value in (ENVIRONMENT | variables).items() if value}
        with batch.with_suffix(".out").open("w") as output:
            streams = {"stdin": subprocess.DEVNULL, "stdout": output, "stderr": output}
            return subprocess.Popen([WINE, "cmd", "/c", batch.name], cwd=self.directory, env=environment, **streams), Path(output.name)

    def expect(self, line: str, pattern: str = ".*", code: int = 0, **variables: str) -> str:
        process, file = self.launch(line, **variables)
        process.wait(LIMIT_S)
        output = file.read_text(errors="replace")
        self.assertEqual(process.returncode, code, f"{line}\n{output}")
        self.assertRegex(output, pattern, line)
        return output

    def wait_until(self, condition, what: str) -> None:
        wait_until(condition, f"{what}; see {self.directory}", LIMIT_S, pause=0.2)

    def configure(self, directory: Path, port: int, more: str = "") -> Path:
        """Returns the data directory."""
        data = self.directory / f"data {port}"
        directory.mkdir(exist_ok=True)
        text = f"tickTime=2000\ndataDir={windows(data)}\nclientPort={port}\nclientPortAddress=127.0.0.1\nadmin.enableServer=false\n{more}"
        (directory / "zoo.cfg").write_text(text, newline="\r\n")
        return data

    def crash(self, data: Path, port: int) -> None:
        self.expect(f"taskkill /f /pid {(data / 'version-2/paddock.lock').read_text().split()[0]}")
        self.wait_until(lambda: not mode(port), "the server is gone")

    def test_archives(self) -> None:
        scripts = list(self.home.glob("bin/*.cmd"))
        self.assertEqual(len(scripts), 8)
        for script in scripts:
            self.assertNotRegex(script.read_bytes(), rb"(?<!\r)\n", script)
        with tarfile.open(ZIP.with_suffix(".tar.gz")) as archive:
            self.assertEqual([name for name in archive.getnames() if name.endswith(".cmd")], [])

    def test_crash_and_restore(self) -> None:
        data = self.configure(self.home / "conf", self.port)
        shell = f"zkCli.cmd -server 127.0.0.1:{self.port}"
        foreground, _ = self.launch("zkServer.cmd")
        self.wait_until(lambda: mode(self.port) or foreground.poll() is not None, "the server serves")
        self.expect(f'{shell} create /kept "a & (b)!"', "Created /kept")
        self.expect("zkServer.cmd stop", "is running as process", 1)
        self.crash(data, self.port)
        foreground.wait(LIMIT_S)

        self.expect("zkServer.cmd start", "STARTED")
        self.expect("zkServer.cmd start", "already running", 1)
        self.expect("zkServer.cmd status", "Mode: standalone")
        self.expect('paddock.cmd backup take "my backups"')
        (self.directory / "input").write_text("get /kept\ncreate /later\n", newline="\r\n")
        self.expect(f"{shell} <input", r"(?s)a & \(b\)!.*Created /later")
        self.expect("paddock.cmd stop --server 127.0.0.1:1", "Unknown option", 2)
        self.expect("paddock.cmd stop", "STOPPED")
        self.expect("zkServer.cmd status", "not running", 1)

        self.expect('paddock.cmd backup restore "my backups"')
        self.expect("paddock.cmd start", "STARTED")
        self.expect("paddock.cmd shell get /kept", r"a & \(b\)!")
        self.expect(f"{shell} get /later", "does not exist", 1)

    def test_demo(self) -> None:
        ports = {server: self.port + server - 1 for server in (1, 2, 3)}
        self.expect(f"paddock.cmd demo --port {self.port} start", "Clients connect to")
        self.expect(f"zkCli.cmd -server 127.0.0.1:{self.port} create /before")
        (leader,) = (server for server, port in ports.items() if mode(port) == "leader")
        self.crash(self.directory / f"paddock-ensemble/server{leader}/data", ports[leader])
        self.wait_until(lambda: {"leader", "follower"} <= set(map(mode, ports.values())), "there is a new leader")
        self.expect(f"zkCli.cmd -server 127.0.0.1:{ports[leader % 3 + 1]} create /before/after")
        self.expect("paddock.cmd demo --table status", rf"{leader} +stopped", 1)
        self.expect(f"paddock.cmd demo start {leader}", "STARTED")
        self.expect(f"zkCli.cmd -server 127.0.0.1:{ports[leader]} ls /before", r"\[after]")
        self.expect("paddock.cmd demo stop")
        self.assertFalse(any(map(mode, ports.values())))

    def test_member(self) -> None:
        first, second = self.port, self.port + 10
        data = self.configure(self.home / "conf", first, "initLimit=10\nsyncLimit=5\n")
        (self.directory / "second").mkdir()
        (self.directory / "auth").write_text("digest super:test\n", encoding="utf-16", newline="\r\n")
        flags = {"JVMFLAGS": "-Dzookeeper.DigestAuthenticationProvider.superDigest=super:D/InIHSb7yEEbrWz8b9l71RjZJU="}
        self.expect("paddock.cmd start", **flags)
        self.expect(f"paddock.cmd member begin --host 127.0.0.1 --ports {first + 1}:{first + 2}", "(?s)STOPPED.*STARTED", **flags)
        self.expect("paddock.cmd shell --auth-file auth whoami", "super")
        secret = shutil.copy(data / "paddock.session-secret", self.directory / "second")
        self.configure(self.directory / "second", second, f"initLimit=10\nsyncLimit=5\nsessionSecretFile={windows(Path(secret))}\n")
        member = "paddock.cmd --config second --auth-file auth member"
        self.expect(f"{member} join --host 127.0.0.1 --ports {second + 1}:{second + 2} 127.0.0.1:{first}", **flags)
        self.wait_until(lambda: {mode(first), mode(second)} == {"leader", "follower"}, "both servers vote")
        self.expect(f"{member} leave", "STOPPED", **flags)

    def test_reused_process_id(self) -> None:
        data = self.configure(self.home / "conf", self.port)
        self.expect("zkServer.cmd start")
        stale = self.configure(self.directory / "other", self.port + 1) / "zookeeper_server.pid"
        stale.parent.mkdir()
        shutil.copy(data / stale.name, stale)
        os.utime(stale, (time.time() - 3600,) * 2)
        self.expect("zkServer.cmd --config other stop", "is not this server")
        self.assertEqual(mode(self.port), "standalone")

    def test_ambiguous_data_directory(self) -> None:
        (self.home / "conf/zoo.cfg").write_text(f"dataDir=zk\\data\nclientPort={self.port}\n")
        logs = [self.directory / name / "version-2/log.1" for name in ("zk/data", "zkdata")]
        for log in logs:
            log.parent.mkdir(parents=True)
            log.touch()
        self.expect("paddock.cmd init --force", "There is data in", 1)
        self.assertTrue(all(log.exists() for log in logs))

    def test_toolkits(self) -> None:
        files = shutil.copytree(ROOT / "src-test/fixtures/storage/quorum-s1/data/version-2", self.directory / "files")
        log, snapshot = (f'"{windows(max(files.glob(pattern)))}"' for pattern in ("log.*", "snapshot.*"))
        self.expect(f"zkTxnLogToolkit.cmd {log}", "EOF reached")
        self.expect("paddock.cmd log missing", "missing", 1)
        self.expect(f"zkSnapShotToolkit.cmd {snapshot}", "/zookeeper/quota")
        self.expect(f"zkSnapshotComparer.cmd -l {snapshot} -r {snapshot} -b 0 -n 0", "Node count")
        self.expect(f"zkSnapshotRecursiveSummaryToolkit.cmd {snapshot} / 1", "/zookeeper")
        self.assertTrue(json.loads(self.expect(f"paddock.cmd snapshot summary --json {snapshot} / 1").splitlines()[0]))

    def test_environment(self) -> None:
        java_home = ENVIRONMENT["JAVA_HOME"]
        self.expect("zkServer.cmd version", "version 3", JAVA_HOME=f'"{java_home}\\"')
        self.expect("paddock.cmd --version", f"^.*{VERSION}", JAVA_HOME="", WINEPATH=java_home + r"\bin")
        self.expect("zkCli.cmd", "JAVA_HOME is not set", 1, JAVA_HOME="")
        self.expect("zkCli.cmd", "Set JAVA_HOME", 1, JAVA_HOME=windows(self.home))
        (self.home / "bin/java.exe").touch()
        (self.home / "release").write_text('JAVA_VERSION="1.8.0_402"\n')
        self.expect("zkCli.cmd", "is older", 1, JAVA_HOME=windows(self.home))
        environment = windows(self.home / "bin/zkEnv.cmd")
        self.expect(f'call "{environment}"\ncall %JAVA% -cp "%CLASSPATH%" org.apache.zookeeper.version.VersionInfoMain', "version 3")
        self.configure(self.directory / "other", self.port)
        self.expect("zkServer.cmd --config other start", "(?s)FAILED TO START.*NoSuchFlag", 1, JAVA_TOOL_OPTIONS="-XX:+NoSuchFlag")
        self.expect("zkServer.cmd", "has been set up with", 1)
        self.configure(self.home / "conf", self.port, "initLimit=many\n")
        self.expect("zkServer.cmd", "Invalid config", 2)

    def test_first_build(self) -> None:
        """A stand-in for Maven moves the jars to where a build leaves them."""
        (self.home / "pom.xml").touch()
        (self.home / "server/target/paddock").mkdir(parents=True)
        (self.home / "mvnw.cmd").write_text("move lib server\\target\\paddock\\lib\n", newline="\r\n")
        self.expect("paddock.cmd --version", "(?s)building the server.*compatible with")

    def test_maven_wrapper(self) -> None:
        shutil.copy(ROOT / "mvnw.cmd", self.home)
        shutil.copytree(ROOT / ".mvn/wrapper", self.home / ".mvn/wrapper")
        user_home = self.directory / "m2"
        variables = {"MAVEN_USER_HOME": windows(user_home), "JAVA_TOOL_OPTIONS": QUICK_JVM}
        self.launch(r"..\mvnw.cmd -B -v", **variables)[0].wait(LIMIT_S)
        (maven,) = user_home.glob("wrapper/dists/*")
        # Wine cannot expand the quoted wildcard in Maven's own script.
        script, jar = maven / "bin/mvn.cmd", next(maven.glob("boot/*.jar"))
        line = rf'set CLASSWORLDS_JAR="%MAVEN_HOME%\\boot\\{jar.name}"'
        script.write_text(re.sub("for .*plexus-classworlds.*", line, script.read_text()), newline="\r\n")
        self.expect(r"..\mvnw.cmd -B -v", "Apache Maven", **variables)
        maven = maven.rename(self.directory / "installed")
        next(self.home.glob(".mvn/wrapper/*.zip")).write_bytes(b"corrupt")
        self.expect(r"..\mvnw.cmd -B -v", "does not match", 1, **variables)
        self.expect(r"..\mvnw.cmd --no-such-option", "Unrecognized option", 1, WINEPATH=windows(maven / "bin"), **variables)


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    install()
    try:
        unittest.main()
    finally:
        end_wine()
