"""Assertions, waits and HTTP requests for the Python suites. A suite's entry point puts this directory on sys.path."""

import threading
import time
import urllib.request
from collections.abc import Callable
from typing import TypeVar

T = TypeVar("T")

# Ignores the proxy of the environment, which cannot reach the servers of a test.
HTTP = urllib.request.build_opener(urllib.request.ProxyHandler({}))

# Fails the waits of all threads. A suite with several threads sets it after Ctrl-C.
interrupted = threading.Event()


class Failure(Exception):
    """The product, the manual or the machine differs from what the caller expects."""


def expect(condition: object, message: object) -> None:
    if not condition:
        raise Failure(str(message))


def wait_until(condition: Callable[[], T], what: str, seconds: float = 180, pause: float = 0.5) -> T:
    """Returns the first true result of the condition."""
    deadline = time.monotonic() + seconds
    while not (result := condition()):
        expect(time.monotonic() < deadline, f"Waited {seconds} s in vain for: {what}")
        expect(not interrupted.wait(pause), "Interrupted")
    return result


def retry(claim: Callable[[], T], seconds: float = 180) -> T:
    """Repeats the claim while an assertion or a connection fails, and returns its result."""
    deadline = time.monotonic() + seconds
    while True:
        try:
            return claim()
        except (AssertionError, OSError):
            if time.monotonic() > deadline or interrupted.wait(0.5):
                raise
