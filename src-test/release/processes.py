"""Runs a command so that none of its processes outlives it, not even a server that has detached itself. Needs Linux."""

import contextlib
import ctypes
import os
import signal
import subprocess
import sys
import threading
from pathlib import Path

TIMED_OUT = 124
CLEANUP_SECONDS = 60

PR_SET_PDEATHSIG = 1
PR_SET_CHILD_SUBREAPER = 36
prctl = ctypes.CDLL(None).prctl

SIGNALS = {signal.SIGINT, signal.SIGTERM, signal.SIGHUP}


def interrupt_on_signals() -> None:
    """A background job inherits an ignored SIGINT, and the shell's tests of Ctrl-C would be skipped. An ignored SIGHUP comes from nohup."""
    for number in SIGNALS:
        if number != signal.SIGHUP or signal.getsignal(number) != signal.SIG_IGN:
            signal.signal(number, signal.default_int_handler)


def run(command: str, directory: Path, environment: dict[str, str], log: Path, minutes_max: float, echo: bool) -> int:
    """Returns the exit code. After KeyboardInterrupt, the command gets SIGTERM and some time to remove its mounts and namespaces."""
    prctl(PR_SET_CHILD_SUBREAPER, 1)
    # timeout passes a signal on to the whole process group. The outer shell waits for the command's own cleanup.
    words = ["timeout", f"--kill-after={CLEANUP_SECONDS}", f"{minutes_max}m", "bash", "-c", f"trap exit TERM; {command}; exit"]
    with log.open("w") as output:
        print(f"$ {command}", file=output, flush=True)
        child = subprocess.Popen(
            words,
            cwd=directory,
            env=environment,
            stdin=subprocess.DEVNULL,
            stdout=output,
            stderr=subprocess.STDOUT,
            start_new_session=True,
            preexec_fn=lambda: prctl(PR_SET_PDEATHSIG, signal.SIGTERM),  # For a check that gets SIGKILL.
        )
    ended = threading.Event()
    follower = threading.Thread(target=follow, args=(log, ended), daemon=True)
    if echo:
        follower.start()
    try:
        return wait_for(child.pid)
    except KeyboardInterrupt:
        child.terminate()
        wait_for(child.pid)
        raise
    finally:
        kill_descendants()
        ended.set()
        if echo:
            follower.join()


def follow(log: Path, ended: threading.Event) -> None:
    """Copies the growing log to standard output."""
    signal.pthread_sigmask(signal.SIG_BLOCK, SIGNALS)  # Only the main thread may take them, or its wait would not end.
    with log.open("rb") as file:
        last = False
        while not last:
            last = ended.wait(0.2)
            sys.stdout.buffer.write(file.read())
            sys.stdout.buffer.flush()


def wait_for(pid: int) -> int:
    """Also reaps orphans, because a test that waits for the end of a server would take a zombie for alive."""
    while True:
        ended, status = os.wait()
        if ended == pid:
            return os.waitstatus_to_exitcode(status)


def kill_descendants() -> None:
    """The children of a killed process become children of this process, so the loop reaches all."""
    mask = signal.pthread_sigmask(signal.SIG_BLOCK, SIGNALS)
    while pids := children():
        for pid in pids:
            os.kill(pid, signal.SIGKILL)
        os.wait()
    signal.pthread_sigmask(signal.SIG_SETMASK, mask)


def children() -> list[int]:
    pids = []
    for stat in Path("/proc").glob("[0-9]*/stat"):
        with contextlib.suppress(OSError):  # The process has exited.
            if int(stat.read_bytes().rpartition(b")")[2].split()[1]) == os.getpid():
                pids.append(int(stat.parent.name))
    return pids
