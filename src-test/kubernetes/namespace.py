"""A namespace that one scenario creates, uses and deletes."""

import http.client
import json
import os
import re
import shutil
import signal
import subprocess
import tempfile
import threading
import time
from contextlib import ExitStack
from pathlib import Path

import yaml

import chart_docs
from checks import HTTP, expect, interrupted, wait_until

PREFIX = "paddock-test-"
PATIENCE_SECONDS = 300
COMMAND_SECONDS = 600


def eventually(what, condition):
    return wait_until(condition, what, PATIENCE_SECONDS, pause=1)


def fetch(url):
    """Returns the body, or "" after any error."""
    try:
        with HTTP.open(url, timeout=20) as response:
            return response.read().decode()
    except (OSError, http.client.HTTPException):
        return ""


def end(process):
    """Ends a process that Namespace.start has started, with its children."""
    if process.poll() is None:
        os.killpg(process.pid, signal.SIGKILL)
        process.wait()


class Namespace(ExitStack):
    """
    Commands run in a directory of their own, with a kubeconfig that has only the chosen context and this namespace. The results directory
    gets a transcript, the events and the log of every container.
    """

    def __init__(self, scenario, context, images, results):
        super().__init__()
        self.name = PREFIX + scenario
        self.images = images
        self.results = results / scenario
        self.notes = []
        self.exits = {}  # For each container that has ended: its pod's name, its image and its state.
        self.on_pod = lambda pod: None  # Gets each change of a pod, in the watching thread.
        self._context = context
        self._followed = set()

    def create(self):
        shutil.rmtree(self.results, ignore_errors=True)
        self.results.mkdir(parents=True)
        self._transcript = self.enter_context((self.results / "transcript.log").open("a", buffering=1))
        self.directory = Path(self.enter_context(tempfile.TemporaryDirectory()))
        (self.directory / "deploy").mkdir()
        (self.directory / "deploy/helm").symlink_to(chart_docs.CHART.parent)

        config = json.loads(subprocess.check_output(["kubectl", "config", "view", "--minify", "--flatten", "-ojson", "--context", self._context]))
        config["contexts"][0]["context"]["namespace"] = self.name
        self.write("kubeconfig", json.dumps(config)).chmod(0o600)
        self._env = {key: value for key, value in os.environ.items() if not key.startswith("HELM_")}
        self._env["KUBECONFIG"] = str(self.directory / "kubeconfig")

        self.sh(f"kubectl create namespace {self.name}")  # Fails if it exists, so that no other namespace is ever deleted.
        self.callback(self.sh, f"kubectl delete namespace {self.name}", cleanup=True)
        self.sh(f"kubectl label namespace {self.name} pod-security.kubernetes.io/enforce=restricted")
        proxy = self.start(
            f"exec kubectl proxy --port=0 '--accept-paths=^/api/v1/namespaces/{self.name}/' '--reject-methods=^(POST|PUT|PATCH|DELETE)$'", "proxy"
        )
        self.proxy = proxy.stdout.readline().split()[-1]
        self.api = f"http://{self.proxy}/api/v1/namespaces/{self.name}"
        threading.Thread(target=self._watch_pods, args=(proxy,), daemon=True).start()
        self.callback(self.sh, "kubectl get pods,pvc,jobs -o wide; kubectl get events --sort-by=.lastTimestamp", check=False, cleanup=True)
        eventually("the default service account", lambda: fetch(f"{self.api}/serviceaccounts/default"))

    def log(self, text):
        print(time.strftime("%H:%M:%S", time.gmtime()), text, file=self._transcript)

    def note(self, text):
        """Adds a measurement to the summary."""
        self.log(text)
        self.notes.append(text)

    def write(self, name, content):
        path = self.directory / name
        path.write_text(content if isinstance(content, str) else yaml.safe_dump(content))
        return path

    def start(self, script, log):
        """Starts a process that ends with the namespace at the latest. Its errors go to a log of their own."""
        self.log(f"$ {script} &")
        with (self.results / f"{log}.log").open("a") as errors:
            process = self._popen(script, stdin=subprocess.PIPE, stderr=errors)
        self.callback(end, process)
        return process

    def sh(self, script, check=True, cleanup=False):
        """Runs commands that may use the manual's shell function and image name. Returns their output and errors."""
        script = chart_docs.IMAGE.sub(self.images.current, script).strip()
        self.log(f"$ {script}")
        process = self._popen(chart_docs.block("Change the configuration or the image") + script, stdin=subprocess.DEVNULL, stderr=subprocess.STDOUT)
        deadline = time.monotonic() + COMMAND_SECONDS
        output = None
        while output is None:
            try:
                output = process.communicate(timeout=1)[0]
            except subprocess.TimeoutExpired:
                if time.monotonic() > deadline or (interrupted.is_set() and not cleanup):
                    end(process)
                    output = process.communicate()[0] + "\nThe command was interrupted, or took too long."
        self.log(output)
        expect(process.returncode == 0 or not check, f"{script}\n{output[-2000:]}")
        return output

    def follow(self, heading, number=0):
        """Runs a block of the manual."""
        return self.sh(chart_docs.block(heading, number))

    def refuses(self, script, reason):
        output = self.sh(f"if {script}; then echo 'It was not refused.'; exit 1; fi")
        expect(re.search(reason, output), f"{script} failed for another reason than '{reason}':\n{output}")

    def create_object(self, item):
        self.write("object.yaml", item)
        self.sh("kubectl create -f object.yaml")

    def create_claim(self, name):
        spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
        self.create_object({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": name}, "spec": spec})

    def server_log(self, pod):
        return fetch(f"{self.api}/pods/{pod}/log?container=paddock")

    def forward(self, pod, port):
        """Returns a local address for the pod's port."""
        process = self.start(f"exec kubectl port-forward {pod} :{port}", "port-forward")
        return re.search(r"127\.0\.0\.1:\d+", process.stdout.readline())[0]

    def get(self, path):
        """Reads from the core API of this namespace, such as "pods/paddock-0". Returns None if there is no such object."""
        return json.loads(fetch(f"{self.api}/{path}") or "null")

    def _popen(self, script, **streams):
        command = ["bash", "-euo", "pipefail", "-c", script]
        return subprocess.Popen(command, cwd=self.directory, env=self._env, text=True, stdout=subprocess.PIPE, start_new_session=True, **streams)

    def _watch_pods(self, proxy):
        while proxy.poll() is None:
            try:
                with HTTP.open(f"{self.api}/pods?watch=true") as events:
                    for line in events:
                        self._on_pod(json.loads(line)["object"])
            except Exception:  # The API server ends a watch after a while, and the proxy ends with the scenario.
                time.sleep(1)

    def _on_pod(self, pod):
        self.on_pod(pod)
        name = pod["metadata"]["name"]
        for status in pod["status"].get("containerStatuses", []) + pod["status"].get("initContainerStatuses", []):
            for state in (status["state"], status["lastState"]):
                if (ended := state.get("terminated")) and "containerID" in ended and status["name"] == "paddock":
                    self.exits[ended["containerID"]] = {"pod": name, "image": pod["spec"]["containers"][0]["image"], **ended}
            if "waiting" not in status["state"] and (container := status.get("containerID")) and container not in self._followed:
                self._followed.add(container)
                file = self.results / f"{name}-{time.strftime('%H%M%S', time.gmtime())}-{status['name']}.log"
                threading.Thread(target=self._save_log, args=(name, status["name"], file), daemon=True).start()

    def _save_log(self, pod, container, file):
        try:
            with HTTP.open(f"{self.api}/pods/{pod}/log?follow=true&container={container}") as lines, file.open("ab", buffering=0) as out:
                for line in lines:
                    out.write(line)
        except Exception as error:  # The pod or the proxy is gone.
            with file.open("a") as out:
                print(f"The log ends here: {error}", file=out)
