"""The image without the chart."""

import json

import manual
from checks import expect
from namespace import eventually


def container(ns):
    """The manual's read-only container in Docker or Podman, with the tools of the runbooks."""
    engine, name = ns.images.engine, ns.name
    labels = json.loads(ns.sh(f"{engine} image inspect --format '{{{{json .Config.Labels}}}}' {ns.images.current}"))
    expect(labels.get("org.opencontainers.image.licenses") == "Apache-2.0", f"the image has the labels {labels}")

    block = manual.blocks_by_heading("deploy/containers.md")["Run in a container (Docker, Podman)", 0]
    _, run, status = block.replace("\\\n", "").replace("docker ", f"{engine} ").splitlines()
    # The machine may have its own server, with the manual's port, name and volumes.
    for old, new in (("-p 127.0.0.1:2181:2181", "--network none"), ("-v paddock-", f"-v {name}-"), ("--name paddock", f"--name {name}")):
        expect(old in run, f"the manual's command lacks {old}")
        run = run.replace(old, new)
    ns.callback(ns.sh, f"{engine} rm -fv {name}; {engine} volume rm {name}-data {name}-datalog", check=False, cleanup=True)
    ns.sh(run.removesuffix("paddock") + ns.images.current)
    eventually("a serving container", lambda: "Mode: standalone" in ns.sh(status.replace("paddock", name), check=False))

    inside = f"{engine} exec {name}"
    ns.sh(f"{inside} ls /opt/paddock/LICENSE /conf/logback.xml")
    flags = ns.sh(f"{inside} jcmd 1 VM.flags").split()
    expect({f"-XX:MaxHeapSize={682 << 20}", "-XX:HeapDumpPath=/logs/paddock.hprof"} <= set(flags), f"the JVM has the flags {flags}")
    ns.sh(f"{inside} jcmd 1 GC.heap_dump /logs/paddock.hprof; {inside} test -s /logs/paddock.hprof")
    ns.sh(f"{engine} stop -t 60 {name}")
    expect(ns.sh(f"{engine} inspect --format '{{{{.State.ExitCode}}}}' {name}").split()[-1] == "0", "the graceful stop has an exit code")
    log = ns.sh(f"{engine} logs {name}")
    expect("Reading configuration from" in log and " ERROR " not in log, f"the server has logged:\n{log}")
