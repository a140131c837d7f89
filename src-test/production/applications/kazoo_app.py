"""Uses kazoo's recipes. parts/access.py describes the arguments and the output. With /tmp/stop present, it only tries the foreign paths."""

import getpass
import os
import queue
import sys
import time
import uuid

from kazoo.client import KazooClient
from kazoo.exceptions import NoAuthError

ROOT = "/apps/kazoo"

store = f"/etc/paddock/tls/{getpass.getuser()}.pem"
tls = {"use_ssl": True, "certfile": store, "keyfile": store, "ca": "/etc/paddock/tls/ca.pem"} if os.path.exists(store) else {}
client = KazooClient(sys.argv[1], timeout=40, **tls)
client.start(60)

for path in sys.argv[2:]:
    child = f"{path}/{uuid.uuid4()}"
    for action, request in {
        "read": lambda: client.get(path),
        "list": lambda: client.get_children(path),
        "watch": lambda: client.exists(path, watch=lambda event: print("event", event.path)),
        "write": lambda: client.set(path, b""),
        "create": lambda: client.create(child),
        "delete": lambda: client.delete(child),
    }.items():
        try:
            request()
            print("allowed", action)
        except NoAuthError:
            print("refused", action)

while not os.path.exists("/tmp/stop"):
    client.ensure_path(f"{ROOT}/data")
    with client.Lock(f"{ROOT}/lock"):
        events = queue.Queue()
        client.get(f"{ROOT}/data", watch=events.put)
        client.set(f"{ROOT}/data", b"value")
        events.get()
        jobs = client.LockingQueue(f"{ROOT}/queue")
        jobs.put(b"job")
        assert jobs.get() == b"job" and jobs.consume()
    print("round")
    time.sleep(0.5)
client.stop()
