"""Renders the chart with the real helm."""

import json
import subprocess
from pathlib import Path

import yaml

ROOT = Path(__file__).resolve().parents[2]
CHART = ROOT / "deploy/helm/paddock"


class Refused(Exception):
    """helm failed. The message is its error output."""


def helm(*arguments, values=None):
    result = subprocess.run(
        ["helm", *arguments, "--values", "-"],
        input=json.dumps(values or {}, ensure_ascii=False),
        capture_output=True,
        encoding="utf-8",
    )
    if result.returncode != 0:
        raise Refused(result.stdout + result.stderr)
    return result.stdout


def parse(text):
    """Returns the objects of a manifest by "Kind/name"."""
    return {f"{item['kind']}/{item['metadata']['name']}": item for item in yaml.safe_load_all(text) if item}


def render(values=None, release="paddock", chart=CHART):
    return parse(helm("template", release, chart, values=values))


def released_manifest():
    """The first released plain manifest, which users have applied."""
    return parse(subprocess.check_output(["git", "-C", ROOT, "show", "b4e16af:deploy/kubernetes/paddock.yaml"]))
