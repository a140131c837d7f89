"""An API server that answers the chart's lookups from a dictionary."""

import json
import tempfile
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

# The kinds that the chart looks up or renders, by API version.
KINDS = {
    "v1": ("Pod", "PersistentVolumeClaim", "Secret", "Service", "ServiceAccount", "ConfigMap"),
    "apps/v1": ("StatefulSet",),
    "batch/v1": ("Job", "CronJob"),
    "policy/v1": ("PodDisruptionBudget",),
    "networking.k8s.io/v1": ("NetworkPolicy",),
    "monitoring.coreos.com/v1": ("ServiceMonitor", "PrometheusRule"),
}


def documents(objects: dict[str, dict]) -> dict[str, dict]:
    """Returns the server's responses by path."""
    groups = [{"name": version.split("/")[0], "versions": [{"groupVersion": version, "version": "v1"}]} for version in KINDS if "/" in version]
    paths = {"/version": {"major": "1", "minor": "34", "gitVersion": "v1.34.0"}, "/api": {"versions": ["v1"]}, "/apis": {"groups": groups}}
    for version, names in KINDS.items():
        kinds = {f"{kind.lower()}s".replace("ys", "ies"): kind for kind in names}
        base = "/api/v1" if version == "v1" else f"/apis/{version}"
        paths[base] = {"resources": [{"name": plural, "kind": kind, "namespaced": True} for plural, kind in kinds.items()]}
        for plural, kind in kinds.items():
            items = [{**item, "apiVersion": version, "kind": kind} for key, item in objects.items() if key.startswith(f"{kind}/")]
            path = f"{base}/namespaces/default/{plural}"
            paths[path] = {"apiVersion": version, "kind": f"{kind}List", "items": items}
            paths.update({f"{path}/{item['metadata']['name']}": item for item in items})
    return paths


@contextmanager
def mock_cluster(objects: dict[str, dict]) -> Iterator[tuple[str, ...]]:
    """Serves these objects, given by "Kind/name". Yields the options that point helm at the server."""
    paths = documents(objects)

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            answer = paths.get(self.path.split("?")[0])
            self.send_response(200 if answer else 404)
            self.send_header("Content-Type", "application/json")
            self.end_headers()
            self.wfile.write(json.dumps(answer or {}).encode())

        def log_message(self, *arguments: object) -> None:
            pass

    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server, tempfile.NamedTemporaryFile() as empty:
        threading.Thread(target=server.serve_forever, args=(0.01,)).start()
        try:
            address = f"http://127.0.0.1:{server.server_port}"
            # The mock has no schemas, and its objects belong to no release.
            checks = ("--dry-run=server", "--disable-openapi-validation", "--take-ownership")
            yield *checks, "--namespace", "default", "--kubeconfig", empty.name, "--kube-apiserver", address
        finally:
            server.shutdown()
