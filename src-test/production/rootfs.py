"""The root directory of a host. It shares only read-only programs and a few devices with this machine."""

import os
import shlex
import shutil
import subprocess
from pathlib import Path

PROGRAM_DIRECTORIES = ("/usr", "/bin", "/sbin", "/lib", "/lib64")
ETC_COPIES = ("java*", "ld.so.cache", "os-release", "protocols", "services", "ssl/openssl.cnf", "ssl/certs/java")
DEVICES = ("null", "zero", "full", "random", "urandom", "tty")
PROFILE = """\
export JAVA_HOME={java_home} LANG=C.UTF-8 ZOO_CLASS_ARCHIVE=off
export PATH=/opt/paddock/bin:$JAVA_HOME/bin:/usr/sbin:/usr/bin:/sbin:/bin
# Many JVMs share the cores of one machine.
export CLIENT_JVMFLAGS=-XX:TieredStopAtLevel=1
umask 022
if [ -d /opt/paddock ]; then cd /opt/paddock; else cd; fi
"""


def java_home() -> Path:
    return Path(os.environ.get("JAVA_HOME") or Path(shutil.which("javac") or "/usr/bin/javac").resolve().parents[1]).resolve()


def create(root: Path, mounts: tuple[str, ...]) -> str:
    """Returns the script that makes the directory the root. Run it only in new mount, PID and network namespaces."""
    for name in ("etc", "opt", "home", "root", "mnt", "run", "tmp", "proc", "sys", "dev/pts", "var/lib", "var/log", "var/tmp"):
        (root / name).mkdir(parents=True)
    for name in ("tmp", "var/tmp"):
        (root / name).chmod(0o1777)
    subprocess.run(["cp", "-a", "--parents", *(path for each in ETC_COPIES for path in Path("/etc").glob(each)), root], check=True, cwd="/")
    (root / "etc/passwd").write_text("root:x:0:0::/root:/bin/bash\n")
    (root / "etc/group").write_text("root:x:0:\n")
    (root / "etc/login.defs").write_text("USERGROUPS_ENAB yes\n")
    (root / "etc/nsswitch.conf").write_text("passwd: files\ngroup: files\nhosts: files\n")
    (root / "etc/profile").write_text(PROFILE.format(java_home=shlex.quote(str(java_home()))))
    for name, target in {"fd": "/proc/self/fd", "stdin": "fd/0", "stdout": "fd/1", "stderr": "fd/2", "ptmx": "pts/ptmx"}.items():
        (root / "dev" / name).symlink_to(target)

    quoted = shlex.quote(str(root))
    script = [f"mount -n --bind {quoted} {quoted}", f"cd {quoted}"]
    for name in (*PROGRAM_DIRECTORIES, "/etc/alternatives", str(java_home()), *mounts):
        if name in PROGRAM_DIRECTORIES and os.path.islink(name):
            (root / name[1:]).symlink_to(os.readlink(name))
        elif name in mounts or os.path.exists(name):
            (root / name[1:]).mkdir(parents=True, exist_ok=True)
            script.append(shlex.join(["mount", "-n", "--bind", "-o", "ro", name, name[1:]]))
    for name in DEVICES:
        (root / "dev" / name).touch()
        script.append(f"mount -n --bind /dev/{name} dev/{name}")
    script += ["mount -n -t devpts -o ptmxmode=666 devpts dev/pts", "mount -n -t proc proc proc", "mount -n -t sysfs -o ro sysfs sys"]
    return "\n".join([*script, "pivot_root . mnt", "cd /", "PATH=/usr/bin:/bin", "umount -n -l /mnt"])
