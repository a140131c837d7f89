"""live.py DISTRIBUTION: a real Prometheus scrapes an ensemble of three and a standalone server, with the sample configuration.

Every dashboard query must return a number, and one series per legend even if a server was down.
Stopping two servers must fire the quorum alert for that ensemble alone.
"""

import contextlib
import json
import math
import os
import re
import shutil
import socket
import subprocess
import sys
import tempfile
import time
import urllib.parse
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.append(str(Path(__file__).resolve().parents[1] / "python"))
from checks import HTTP, retry
from manual import ROOT

DEPLOY = ROOT / "deploy"
HOST = "127.0.0.1"

# What Grafana would substitute for a user who has picked the ensemble "main".
VARIABLES = {"job": "paddock", "namespace": ".*", "ensemble": "main", "instance": ".*", "__rate_interval": "1m"}


def free_ports(count):
    with contextlib.ExitStack() as stack:
        return [stack.enter_context(socket.create_server((HOST, 0))).getsockname()[1] for _ in range(count)]


def expect(actual, expected):
    assert actual == expected, f"expected {expected}, but got {actual}"


def substitute(expression):
    return re.sub(r"\$(\w+)", lambda name: VARIABLES[name[1]], expression)


def get(port, path):
    with HTTP.open(f"http://{HOST}:{port}{path}", timeout=30) as response:
        return response.read().decode()


class Stack:
    """Owns the processes, whose files and logs are in one directory."""

    def __init__(self, home, work):
        self.home = home
        self.work = work
        self.processes = []
        self.ports = iter(free_ports(20))
        self.prometheus_port = next(self.ports)

    def spawn(self, name, *command):
        flags = "-XX:TieredStopAtLevel=1"
        env = {**os.environ, "ZOO_LOG_DIR": str(self.work), "ZK_SERVER_HEAP": "128", "JVMFLAGS": flags}
        with open(self.work / f"{name}.log", "w") as log:
            process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=log, stderr=log, env=env, text=True)
        self.processes.append(process)
        return process

    def create_certificate(self):
        key, certificate = self.work / "key.pem", self.work / "certificate.pem"
        options = "req -x509 -newkey rsa:2048 -nodes -days 20 -subj /CN=localhost".split()
        subprocess.run(["openssl", *options, "-keyout", key, "-out", certificate], check=True, capture_output=True)
        (self.work / "server.pem").write_text(key.read_text() + certificate.read_text())
        return [
            f"ssl.keyStore.location={self.work}/server.pem",
            f"ssl.trustStore.location={certificate}",
            f"secureClientPortAddress={HOST}",
        ]

    def start_server(self, sid, lines):
        """Returns the process, its client port and its metrics port."""
        data = self.work / f"data{sid}"
        data.mkdir()
        (data / "myid").write_text(f"{sid}\n")
        client, metrics = next(self.ports), next(self.ports)
        common = [f"dataDir={data}", "initLimit=10", "syncLimit=5", "admin.enableServer=false", "preAllocSize=1024"]
        ports = [f"clientPort={client}", f"clientPortAddress={HOST}", f"metricsPort={metrics}", f"metricsPortAddress={HOST}"]
        config = self.work / f"zoo{sid}.cfg"
        config.write_text("\n".join(common + ports + lines) + "\n")
        return self.spawn(f"server{sid}", self.home / "bin/zkServer.sh", "start-foreground", config), client, metrics

    def start_prometheus(self, main_ports, other_port):
        directory = shutil.copytree(DEPLOY / "prometheus", self.work / "prometheus")
        config = directory / "prometheus.yml"
        targets = json.dumps([f"{HOST}:{port}" for port in main_ports])
        text, replaced = re.subn(r"targets: \[.*]", f"targets: {targets}", config.read_text())
        expect(replaced, 1)
        other = f"      - {{targets: ['{HOST}:{other_port}'], labels: {{paddock_ensemble: other}}}}\n"
        config.write_text(text.replace("15s", "2s") + other)
        self.spawn(
            "prometheus",
            "prometheus",
            f"--config.file={config}",
            f"--storage.tsdb.path={directory}/data",
            f"--web.listen-address={HOST}:{self.prometheus_port}",
        )

    def api(self, path, **parameters):
        return json.loads(get(self.prometheus_port, f"/api/v1/{path}?{urllib.parse.urlencode(parameters)}"))["data"]

    def query(self, expression):
        return self.api("query", query=substitute(expression))["result"]

    def query_range(self, expression):
        now = time.time()
        return self.api("query_range", query=substitute(expression), start=now - 600, end=now, step=2)["result"]

    def values(self, expression):
        return [float(series["value"][1]) for series in self.query(expression)]

    def quorum_alerts(self):
        alerts = self.api("alerts")["alerts"]
        return [(a["labels"]["paddock_ensemble"], a["state"]) for a in alerts if a["labels"]["alertname"] == "PaddockNoQuorum"]

    def close(self):
        for process in reversed(self.processes):
            stop(process)


def stop(process):
    process.terminate()
    try:
        process.wait(30)
    except subprocess.TimeoutExpired:
        process.kill()
        process.wait()


def check_dashboard(stack, dashboard, shell):
    expressions = [target["expr"] for panel in dashboard["panels"] for target in panel.get("targets", [])]

    def all_have_numbers():
        print("create -s /n data\nget -w /zookeeper", file=shell.stdin, flush=True)
        expect([each for each in expressions if not any(map(math.isfinite, stack.values(each)))], [])

    retry(all_have_numbers)
    for expression in expressions:
        expect({series["metric"].get("paddock_ensemble") for series in stack.query(expression)}, {"main"})
    print(f"All {len(expressions)} dashboard queries return numbers, for the chosen ensemble only.")

    choices = {}
    for variable in dashboard["templating"]["list"]:
        if variable["type"] == "query":
            selector, label = re.fullmatch(r"label_values\((.*), (\w+)\)", variable["query"]).groups()
            choices[label] = len({series["metric"].get(label) for series in stack.query(selector)} - {None})
    expect(choices, {"job": 1, "namespace": 0, "paddock_ensemble": 2, "instance": 3})


def check_legends(stack, dashboard):
    """A query over a time range returns a second series wherever a label changes, and the metric's name is a label too."""
    repeated = []
    for panel in dashboard["panels"]:
        legends = [
            re.sub(r"{{(\w+)}}", lambda label: series["metric"].get(label[1], ""), target["legendFormat"])
            for target in panel.get("targets", [])
            for series in stack.query_range(target["expr"])
        ]
        if len(set(legends)) < len(legends):
            repeated.append(panel["title"])
    expect(repeated, [])
    print("No panel shows a server twice.")


def check(stack):
    members = [f"server.{sid}={HOST}:{next(stack.ports)}:{next(stack.ports)}" for sid in (1, 2, 3)]
    tls = stack.create_certificate()
    main = [stack.start_server(sid, [*members, *tls, f"secureClientPort={next(stack.ports)}"]) for sid in (1, 2, 3)]
    processes, client_ports, metrics_ports = zip(*main)
    _, _, other_port = stack.start_server(4, [])
    for port in (*metrics_ports, other_port):
        retry(lambda: get(port, "/readyz"))
    stack.start_prometheus(metrics_ports, other_port)
    shell = stack.spawn("shell", stack.home / "bin/zkCli.sh", "-server", f"{HOST}:{client_ports[0]}")

    dashboard = json.loads((DEPLOY / "grafana/paddock.json").read_text())
    check_dashboard(stack, dashboard, shell)
    shell.stdin.close()
    quorum_panel = next(panel for panel in dashboard["panels"] if panel["title"] == "Quorum")["targets"][0]["expr"]
    retry(lambda: expect(stack.values(quorum_panel), [1]))
    retry(lambda: expect(stack.values('ALERTS{alertname="PaddockCertificateExpiresSoon"}'), [1, 1, 1]))
    retry(lambda: expect(stack.quorum_alerts(), []))

    stop(processes[0])
    retry(lambda: expect(stack.values('ALERTS{alertname="PaddockVoterMissing"}'), [1]))
    retry(lambda: expect(stack.quorum_alerts(), []))
    print("One server is stopped: a voter is missing, and the quorum alert is silent.")

    stop(processes[1])
    retry(lambda: expect(stack.quorum_alerts(), [("main", "firing")]))
    expect(stack.values(quorum_panel), [0])
    print("Two servers are stopped: the quorum alert fires.")

    stop(processes[2])
    # Three evaluations, so that the quorum rule has seen the last server down too.
    retry(lambda: expect(stack.values('max_over_time(paddock:up{paddock_ensemble="main"}[6s])'), [0, 0, 0]))
    expect(stack.quorum_alerts(), [("main", "firing")])
    print("All three are stopped: the quorum alert still fires, and not for the other ensemble.")

    check_legends(stack, dashboard)
    rules = [rule for group in stack.api("rules")["groups"] for rule in group["rules"]]
    expect([rule for rule in rules if rule["health"] != "ok"], [])


def run():
    work = Path(tempfile.mkdtemp(prefix="paddock-monitoring-"))
    try:
        with contextlib.closing(Stack(Path(sys.argv[1]).resolve(), work)) as stack:
            check(stack)
    except BaseException:
        print(f"The logs are in {work}", file=sys.stderr)
        raise
    shutil.rmtree(work)


if __name__ == "__main__":
    run()
