"""Follows the page that secures a running ensemble, under load."""

import re

import load
import manual
from checks import expect, wait_until
from layout import CLIENTS, Layout
from production import Ensemble
from security import MutualTls

PAGE = "security/secure-ensemble.md"


def layout(mode: str) -> Layout:
    """No other part may have this layout, because the ensemble does not stay open."""
    return Layout(mode, clients=CLIENTS[:3])


def write_observing_policy(ensemble: Ensemble) -> None:
    for server in ensemble.servers:
        server.run(manual.block(PAGE, "printf"))


def rolling_restart(ensemble: Ensemble, add: str = "", remove: str = "") -> None:
    expect(not remove or f"Remove `{remove}`" in manual.text(PAGE), f"docs/{PAGE} no longer removes {remove}")
    leader = ensemble.leader()
    for server in sorted(ensemble.servers, key=lambda each: each == leader):
        kept = [line for line in server.read("conf/zoo.cfg").splitlines() if not line.startswith(f"{remove}=")]
        server.write("conf/zoo.cfg", "\n".join([*kept, add, ""]))
        server.run("bin/paddock restart")
        ensemble.await_ready()
        ensemble.load.await_progress()


def draft(ensemble: Ensemble) -> str:
    command = manual.adapt(manual.block(PAGE, "--draft"), {"--draft": f"--draft --server {ensemble.address('zk1')}"})
    for warning in re.findall("^# Warning: .*", ensemble["operator"].run(command).err, re.MULTILINE):
        expect("bin/paddock " in warning, warning)
        ensemble.paddock(warning.partition("bin/paddock ")[2])
    return ensemble["operator"].run("cat /tmp/access.policy").out


def install_policy(ensemble: Ensemble, text: str, mode: str) -> None:
    for server in ensemble.servers:
        server.write("/tmp/access.policy", manual.adapt(text, {"mode audit": f"mode {mode}"}))
        server.run(manual.block(PAGE, "600 /tmp/access.policy"))
    last_load = "grep -h 'Loaded the access policy' /var/log/paddock/*.out | tail -1"
    expected = f"mode {mode}, .* grants: {len(re.findall('^grant', text, re.MULTILINE))}$"
    for server in ensemble.servers:
        wait_until(lambda: server.succeeds(f"{last_load} | grep '{expected}'"), f"{server.name} has loaded the policy")


def four_restarts(ensemble: Ensemble) -> None:
    write_observing_policy(ensemble)
    tls = MutualTls(ensemble["kdc"])
    tls.prepare()
    for server in ensemble.servers:
        tls.issue_certificate(server, server.name, f"DNS:{server.fqdn},DNS:localhost")
        ensemble["kdc"].copy_to(server, "tls/admin.pem", "/tmp/admin.pem")
        server.run("cd /tmp\n" + manual.adapt(manual.block(PAGE, "install -d"), {"zk1": server.name}))
    ensemble["zk1"].run(manual.adapt(manual.block(PAGE, "reconfig"), {"--user super": "--auth-file conf/super.auth"}))
    ensemble["operator"].run("cd /tmp\n" + manual.line(PAGE, "openssl rand"))
    for server in ensemble.servers:
        ensemble["operator"].copy_to(server, "/tmp/session.secret", "/tmp/session.secret")
        server.run("cd /tmp\n" + manual.line(PAGE, "600 session.secret"))

    rolling_restart(ensemble, add=manual.block(PAGE, "portUnification=true"))
    for server in ensemble.servers:
        server.run("sed -i 's/accept //' /etc/paddock/session.secret")
    rolling_restart(ensemble, add="sslQuorum=" + manual.inline_settings(PAGE, "sslQuorum")["sslQuorum"])
    rolling_restart(ensemble, remove="portUnification")
    ensemble.shell("config").has("server.3=").lacks("^server.*2181")

    ensemble.load.stop()
    ensemble["app"].run(f"sed -i s/:2181/:2281/ {load.LOG}")  # The records name each client after its server's address.
    ensemble.security = tls
    for client in ensemble.layout.clients:
        tls.equip_client(ensemble[client.name], client.identity)
    ensemble["operator"].write("~/.profile", "unset ZOO_AUTH\n", append=True)
    ensemble.load.start(ensemble["app"], ensemble.connect_string, "/app", "world:anyone:cdrwa")
    ensemble.load.await_progress()
    for server in ensemble.servers:
        server.write("conf/zookeeper-env.sh", manual.block(PAGE, "CLIENT_JVMFLAGS="), append=True)
    rolling_restart(ensemble, remove="clientPort")

    policy = draft(ensemble)
    for mode in ("audit", "enforce"):
        install_policy(ensemble, policy, mode)
        ensemble.load.await_progress()
    ensemble["zk2"].run("bin/paddock access").has("allows everything")
    ensemble["zk1"].run(manual.block(PAGE, "--explain")).has(r"line \d+: grant /app x509:CN=app")
    ensemble.paddock("status").has("^HEALTHY")
    ensemble.paddock("shell ls /app", on="batch", codes=(1,)).has("Insufficient permission")
    for server in ensemble.servers:
        expect(not ensemble["batch"].succeeds(f"nc -z {server.fqdn} 2181"), f"{server.name} still has its plaintext port")
