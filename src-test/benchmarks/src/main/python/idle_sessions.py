"""idle_sessions.py SERVERS: keeps idle sessions of kazoo and of ZooKeeper's C client, until its input ends.

Each input line is "LIBRARY TIMEOUT_MS PATH". It opens a session that owns an ephemeral znode, and then prints the path.
"""

import ctypes
import logging
import os
import sys

from kazoo.client import KazooClient

ZOO_EPHEMERAL = 1

c_client = ctypes.CDLL("libzookeeper_mt.so.2")
c_client.zookeeper_init.restype = ctypes.c_void_p


def open_kazoo(servers: str, timeout_ms: int, path: str) -> None:
    client = KazooClient(servers, timeout=timeout_ms / 1000)
    client.start()
    client.create(path, ephemeral=True)


def open_c(servers: str, timeout_ms: int, path: str) -> None:
    handle = ctypes.c_void_p(c_client.zookeeper_init(servers.encode(), None, timeout_ms, None, None, 0))
    acl = ctypes.byref(ctypes.c_int.in_dll(c_client, "ZOO_OPEN_ACL_UNSAFE"))
    if error := c_client.zoo_create(handle, path.encode(), None, -1, acl, ZOO_EPHEMERAL, None, 0):
        raise OSError(f"The C client cannot create {path}: error {error}")


logging.disable()
c_client.zoo_set_debug_level(0)
for line in sys.stdin:
    library, timeout, znode = line.split()
    {"KAZOO": open_kazoo, "C": open_c}[library](sys.argv[1], int(timeout), znode)
    print(znode, flush=True)
os._exit(0)  # A normal exit would wait for the threads of kazoo.
