"""kazoo keeps its sessions while a session secret is introduced, rotated and removed."""

import secrets
import tempfile
from pathlib import Path

from kazoo.protocol.states import KazooState
from kazoo.retry import KazooRetry
from kazoo.testing import KazooTestCase
from test_leader_change import LIMIT_S, mode


class TestSessionSecret(KazooTestCase):
    def setUp(self):
        self.cluster.start()
        for server in self.cluster:
            mode(server)
        super().setUp()
        self.file = Path(tempfile.mkdtemp()) / "session.secret"
        self.entries = list(self.cluster[0].configuration_entries)
        self.owners = {}
        self.states = []

    def tearDown(self):
        super().tearDown()
        for server in self.cluster:  # After a failure, the next test must not inherit the secret.
            if server.configuration_entries != self.entries:
                server.configuration_entries = self.entries
                server.stop()

    def owner_of(self, path):
        client = self._get_client(timeout=40, connection_retry=KazooRetry(max_tries=-1, max_delay=1))
        client.start(LIMIT_S)
        client.add_listener(self.states.append)
        client.create(path, ephemeral=True)
        self.owners[path] = client
        return client

    def rolling_restart(self, *lines):
        self.file.write_text("\n".join(lines))
        for server in self.cluster:
            server.stop()
            server.configuration_entries = self.entries + ([f"sessionSecretFile={self.file}"] if lines else [])
            server.run()
            mode(server)
        for path, client in self.owners.items():
            stat = KazooRetry(max_tries=-1, deadline=LIMIT_S)(client.exists, path)
            assert KazooState.LOST not in self.states
            assert stat.ephemeralOwner == client.client_id[0]

    def test_no_session_is_lost(self):
        old, new = secrets.token_hex(32), secrets.token_hex(32)
        self.owner_of("/unprotected")
        self.rolling_restart(f"accept {old}")
        self.rolling_restart(old)
        protected = self.owner_of("/protected")
        passwords = {protected.client_id[1]}

        for before, after in ((old, new), (new, "computed")):
            self.rolling_restart(before, f"accept {after}")
            self.rolling_restart(after, f"accept {before}")
            self.rolling_restart(*([] if after == "computed" else [after]))
            passwords.add(protected.client_id[1])
        assert len(passwords) == 3
