"""A real Prometheus with the chart's alert rules."""

import json
import re
import threading
import urllib.parse

import yaml

import manual
from checks import expect
from namespace import eventually, fetch

INTERVAL = "10s"


class Prometheus:
    """
    Runs beside the test, and reaches the pods through the API server. The cluster needs no Prometheus Operator: this class translates the
    chart's ServiceMonitor and PrometheusRule as the operator does.
    """

    def __init__(self, namespace):
        self._ns = namespace
        namespace.sh(
            "helm template paddock deploy/helm/paddock --set serviceMonitor.enabled=true,prometheusRule.enabled=true >rendered.yaml"
        )
        objects = {item["kind"]: item for item in yaml.safe_load_all((namespace.directory / "rendered.yaml").read_text()) if item}
        namespace.write("rules.yml", objects["PrometheusRule"]["spec"])
        namespace.write(
            "prometheus.yml",
            {
                "global": {"scrape_interval": INTERVAL, "evaluation_interval": INTERVAL},
                "rule_files": ["rules.yml"],
                "scrape_configs": [self._job(objects["ServiceMonitor"]["spec"])],
            },
        )
        namespace.start("exec prometheus --config.file=prometheus.yml --storage.tsdb.path=tsdb --web.listen-address=127.0.0.1:0", "prometheus")
        log = namespace.results / "prometheus.log"
        self._address = eventually("Prometheus", lambda: re.search(r'"Listening on".* address=(\S+)', log.read_text()))[1]
        eventually("three targets and their rules", lambda: len(self.query("paddock:up == 1") or []) == 3)

    def _job(self, monitor):
        (endpoint,) = monitor["endpoints"]
        selector = ",".join(f"{key}={value}" for key, value in monitor["selector"]["matchLabels"].items())
        stopped = threading.Event()
        discovery = threading.Thread(target=self._discover, args=(selector, endpoint, stopped))
        discovery.start()
        self._ns.callback(discovery.join)
        self._ns.callback(stopped.set)
        rules = [{re.sub("[A-Z]", lambda letter: "_" + letter[0].lower(), key): value for key, value in rule.items()} for rule in endpoint["relabelings"]]
        return {"job_name": "paddock", "file_sd_configs": [{"files": ["targets.json"], "refresh_interval": "5s"}], "relabel_configs": rules}

    def _discover(self, selector, endpoint, stopped):
        """Lists the Service's endpoints in a file, because Debian's Prometheus has no service discovery for Kubernetes."""
        previous = None
        while not stopped.wait(2):
            if found := self._ns.get("endpoints?" + urllib.parse.urlencode({"labelSelector": selector})):
                targets = [
                    self._target(address["targetRef"]["name"], port["port"], endpoint["path"])
                    for item in found["items"]
                    for subset in item.get("subsets", [])
                    for address in subset.get("addresses", [])
                    for port in subset["ports"]
                    if port["name"] == endpoint["port"]
                ]
                if targets != previous:
                    self._ns.write("targets.new", json.dumps(targets)).replace(self._ns.directory / "targets.json")
                    previous = targets

    def _target(self, pod, port, path):
        name = self._ns.name
        labels = {"namespace": name, "__meta_kubernetes_pod_name": pod, "__metrics_path__": f"/api/v1/namespaces/{name}/pods/{pod}:{port}/proxy{path}"}
        return {"targets": [self._ns.proxy], "labels": labels}

    def query(self, expression):
        """Returns the labels of each series in the result, or None if Prometheus does not answer."""
        answer = fetch(f"http://{self._address}/api/v1/query?" + urllib.parse.urlencode({"query": expression}))
        return [series["metric"] for series in json.loads(answer)["data"]["result"]] if answer else None

    def panel(self, title):
        """Returns the labels of each series that this panel of the dashboard has shown in the last hour."""
        panels = json.loads((manual.ROOT / "deploy/grafana/paddock.json").read_text())["panels"]
        (expression,) = [panel["targets"][0]["expr"] for panel in panels if panel.get("title") == title]
        expression = re.sub(r"\$\w+", ".*", expression.replace("$job", "paddock"))
        return self.query(f"last_over_time(({expression})[1h:{INTERVAL}])")

    def fired(self, severity):
        """Returns the names of the alerts that have fired since the start."""
        series = self.query(f'max_over_time(ALERTS{{alertstate="firing", severity="{severity}"}}[1d])')
        expect(series is not None, "Prometheus does not answer")
        return sorted({each["alertname"] for each in series})

    def require_no_critical_alert(self):
        eventually("the scrapes of the final pods", lambda: self.query("min(paddock:up) == 1"))
        critical = self.fired("critical")
        expect(not critical, f"critical alerts have fired: {critical}")
        self._ns.note(f"no critical alert; warnings: {', '.join(self.fired('warning')) or 'none'}")
