"""Runs the scenarios on the cluster of one context. The script "run" starts this program."""

import argparse
import os
import shutil
import signal
import subprocess
import sys
import time
import traceback
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1] / "python"))
import chart_docs
import manual
import namespace
import scenarios_data
import scenarios_image
import scenarios_recovery
import scenarios_rollouts
import test_rendering
from checks import Failure, interrupted
from images import Images

RESULTS = manual.ROOT / "target/kubernetes/results"

# The longest first.
SCENARIOS = {
    scenario.__name__: scenario
    for scenario in (
        scenarios_rollouts.scale,
        scenarios_rollouts.tls,
        scenarios_rollouts.upgrade,
        scenarios_data.backup,
        scenarios_rollouts.sasl,
        scenarios_recovery.recovery,
        scenarios_recovery.entrypoint,
        scenarios_data.volumes,
        scenarios_data.bitnami,
        scenarios_rollouts.install,
        scenarios_data.memory,
        scenarios_rollouts.manifest,
        scenarios_data.single,
        scenarios_image.container,
        test_rendering.rendering,
    )
}


def run(name, context, images):
    started = time.monotonic()
    space = namespace.Namespace(name, context, images, RESULTS)
    try:
        with space:
            space.create()
            SCENARIOS[name](space)
        failure = None
    except Failure as error:
        failure = str(error)
    except Exception:
        failure = traceback.format_exc()
    lines = [f"{'FAILED' if failure else 'passed'} {name} in {time.monotonic() - started:.0f} s", *space.notes]
    if failure:
        lines += [*failure.splitlines(), f"See {space.results}"]
    print("\n    ".join(lines), flush=True)
    return not failure


def main():
    parser = argparse.ArgumentParser(prog="src-test/kubernetes/run")
    parser.add_argument("--list", action="store_true")
    parser.add_argument("--context")
    for directory in ("--distribution", "--release", "--zookeeper"):
        parser.add_argument(directory, type=lambda text: Path(text).resolve())
    parser.add_argument("--build", default="docker build")
    parser.add_argument("--load")
    parser.add_argument("--repository", default="localhost/paddock")
    parser.add_argument("--jobs", type=int, default=max(3, os.cpu_count() // 2))
    parser.add_argument("scenarios", nargs="*")
    options = parser.parse_intermixed_args()
    if options.list:
        print("\n".join(f"{name:10} {scenario.__doc__}" for name, scenario in SCENARIOS.items()))
        return 0
    if not options.context:
        parser.error("--context is required")
    if unknown := set(options.scenarios) - SCENARIOS.keys():
        parser.error(f"there is no scenario {', '.join(sorted(unknown))}; see --list")
    if missing := [program for program in ("kubectl", "helm", "prometheus", "openssl", "javac") if not shutil.which(program)]:
        parser.exit(2, f"Error: install {', '.join(missing)}, which are not in PATH.\n")

    names = list(dict.fromkeys(options.scenarios or SCENARIOS))
    existing = subprocess.check_output(["kubectl", "--context", options.context, "get", "namespaces", "-oname"], text=True).split()
    if taken := [namespace.PREFIX + name for name in names if f"namespace/{namespace.PREFIX}{name}" in existing]:
        parser.exit(2, f"Error: another run uses or has left the namespaces {' '.join(taken)}. Wait for that run, or delete them.\n")

    signal.signal(signal.SIGTERM, signal.default_int_handler)
    started = time.monotonic()
    RESULTS.mkdir(parents=True, exist_ok=True)
    (RESULTS / "images.log").write_text("")
    images = Images(options, RESULTS / "images.log")
    print(f"The images were ready after {time.monotonic() - started:.0f} s. The logs go to {RESULTS}", flush=True)
    with ThreadPoolExecutor(options.jobs) as pool:
        try:
            results = list(pool.map(lambda name: run(name, options.context, images), names))
        except KeyboardInterrupt:
            print("Interrupted. Deleting the namespaces.", flush=True)
            interrupted.set()
            pool.shutdown(cancel_futures=True)
            return 130
    print(f"{sum(results)} of {len(results)} scenarios passed in {time.monotonic() - started:.0f} s")
    if all(results) and len(results) == len(SCENARIOS) and chart_docs.unused():
        print(f"FAILED: no scenario runs these blocks of the manual: {chart_docs.unused()}")
        return 1
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
