"""What helm makes of the chart."""

import shutil
import tempfile
import unittest
from pathlib import Path

from chart import CHART, ROOT, Refused, helm, parse, released_manifest, render

EVERYTHING = {
    "tls": {"secretName": "123", "plaintextClients": True},
    "serviceMonitor": {"enabled": True, "labels": {"release": "true"}},
    "backup": {"claimName": "123"},
    "restore": {"pod": 0},
    "storage": {"className": "123"},
    "antiAffinity": "required",
    "imagePullSecrets": [{"name": "registry"}],
    "nodeSelector": {"disk": "ssd"},
    "nodeAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": []},
    "tolerations": [{"operator": "Exists"}],
    "topologySpreadConstraints": [{"maxSkew": 1, "topologyKey": "zone", "whenUnsatisfiable": "DoNotSchedule"}],
    "priorityClassName": "high",
    "podLabels": {"app": "other", "team": "no"},
    "podAnnotations": {"note": 'a: "b"\n{{ .Release.Name }} # c'},
    "extraEnv": [{"name": "ZOO_LOG_FORMAT", "value": "json"}],
    "extraVolumes": [{"name": "jaas", "secret": {"secretName": "jaas"}}],
    "extraVolumeMounts": [{"name": "jaas", "mountPath": "/jaas"}],
}


def selects(selector, metadata):
    return selector.items() <= metadata["labels"].items()


def upgrade(live, values):
    """Without a cluster lookup finds nothing, so a copy of the chart takes the live StatefulSet from its values."""
    chart = shutil.copytree(CHART, Path(tempfile.mkdtemp()) / "paddock")
    template = chart / "templates/statefulset.yaml"
    template.write_text(template.read_text().replace('lookup "apps/v1" "StatefulSet" .Release.Namespace $name', ".Values.global"))
    return render({**values, "global": live}, chart=chart)


class RenderingTest(unittest.TestCase):
    def test_lint_passes(self):
        for values in ({}, EVERYTHING):
            self.assertIn("0 chart(s) failed", helm("lint", "--strict", CHART, values=values))

    def test_plain_manifest_is_the_rendered_chart(self):
        self.assertEqual(
            parse((ROOT / "deploy/kubernetes/paddock.yaml").read_text()),
            render(),
            "Run: helm template paddock deploy/helm/paddock > deploy/kubernetes/paddock.yaml",
        )

    def test_immutable_fields_are_those_of_the_released_manifest(self):
        old, new = released_manifest(), render()
        self.assertEqual(old.keys(), new.keys())
        for objects in (old, new):
            del objects["StatefulSet/paddock"]["spec"]["template"]
        ports = new["Service/paddock"]["spec"]["ports"]
        ports.remove({"name": "metrics", "port": 7000})
        for name in old:
            self.assertEqual(old[name]["spec"], new[name]["spec"])

    def test_values_reach_the_pod_unchanged(self):
        objects = render(EVERYTHING)
        template = objects["StatefulSet/paddock"]["spec"]["template"]
        spec = template["spec"]
        for field in ("imagePullSecrets", "nodeSelector", "tolerations", "topologySpreadConstraints", "priorityClassName"):
            self.assertEqual(spec[field], EVERYTHING[field])
        self.assertEqual(spec["affinity"]["nodeAffinity"], EVERYTHING["nodeAffinity"])
        self.assertEqual(list(spec["affinity"]["podAntiAffinity"]), ["requiredDuringSchedulingIgnoredDuringExecution"])
        self.assertEqual(template["metadata"]["annotations"], EVERYTHING["podAnnotations"])
        self.assertTrue(selects({"app": "paddock", "team": "no"}, template["metadata"]))
        self.assertIn(EVERYTHING["extraEnv"][0], spec["containers"][0]["env"])
        self.assertIn(EVERYTHING["extraVolumeMounts"][0], spec["containers"][0]["volumeMounts"])
        self.assertEqual([volume["secret"]["secretName"] for volume in spec["volumes"] if "secret" in volume], ["123", "jaas"])

    def test_selectors_match_only_their_own_objects(self):
        objects = render(EVERYTHING, release="one") | render(EVERYTHING, release="two")
        pods = {
            "server": objects["StatefulSet/one-paddock"]["spec"]["template"],
            "other release": objects["StatefulSet/two-paddock"]["spec"]["template"],
            "backup": objects["CronJob/one-paddock-backup"]["spec"]["jobTemplate"]["spec"]["template"],
        }
        for selector in (
            objects["Service/one-paddock"]["spec"]["selector"],
            objects["Service/one-paddock-client"]["spec"]["selector"],
            objects["PodDisruptionBudget/one-paddock"]["spec"]["selector"]["matchLabels"],
        ):
            self.assertEqual([name for name, pod in pods.items() if selects(selector, pod["metadata"])], ["server"])
        monitored = objects["ServiceMonitor/one-paddock"]["spec"]["selector"]["matchLabels"]
        self.assertEqual([name for name in objects if selects(monitored, objects[name]["metadata"])], ["Service/one-paddock"])
        (endpoint,) = objects["ServiceMonitor/one-paddock"]["spec"]["endpoints"]
        self.assertIn({"action": "replace", "replacement": "one-paddock", "targetLabel": "paddock_ensemble"}, endpoint["relabelings"])

    def test_wrong_values_are_refused_by_name(self):
        for values, message in (
            ({"replica": 3}, "replica"),
            ({"replicas": 0}, "replicas"),
            ({"heapMb": "1g"}, "heapMb"),
            ({"storage": {"size": "10GB"}}, "size"),
            ({"tls": {"quorum": True}}, "quorum"),
            ({"jvmFlags": ["-Da=b c"]}, "jvmFlags"),
            ({"config": {"snapCount": "1\ndataDir=/tmp"}}, "snapCount"),
            ({"config": {"a b": "1"}}, "a b"),
            ({"config": {"forceSync": False}}, "forceSync"),
            ({"config": {"dataDir": "/tmp"}}, "config.dataDir cannot be set"),
            ({"config": {"server.4": "a:1:2"}}, "config.server.4 cannot be set"),
            ({"config": {"reconfigEnabled": True}}, "Change replicas instead"),
            ({"backup": {"claimName": "backups", "pod": 3}}, "ordinals 0 to 2"),
            ({"backup": {"schedule": "daily"}}, "schedule"),
            ({"restore": {"pod": 0}}, "needs backup.claimName"),
            ({"fullnameOverride": "a" * 46}, "at most 45"),
        ):
            with self.subTest(values), self.assertRaisesRegex(Refused, message):
                render(values)

    def test_backups_can_be_suspended_and_their_jobs_selected(self):
        for suspend in (False, True):
            spec = render({"backup": {"claimName": "backups", "suspend": suspend}})["CronJob/paddock-backup"]["spec"]
            self.assertEqual(spec.get("suspend", False), suspend)
            self.assertTrue(selects({"app": "paddock-backup"}, spec["jobTemplate"]["metadata"]))

    def test_replacing_the_only_client_port_is_refused(self):
        plaintext = {}
        both = {"tls": {"secretName": "tls", "plaintextClients": True}}
        tls = {"tls": {"secretName": "tls"}}

        def change(old, new, replicas=3):
            live = render(old)["StatefulSet/paddock"]
            live["spec"]["replicas"] = replicas
            return upgrade(live, new)

        for old, new in ((plaintext, both), (both, tls), (tls, tls), (tls, both), (both, plaintext)):
            self.assertEqual(change(old, new), render(new))
        self.assertEqual(change(plaintext, tls, replicas=0), render(tls))
        self.assertEqual(upgrade(released_manifest()["StatefulSet/paddock"], plaintext), render(plaintext))
        for old, new in ((plaintext, tls), (tls, plaintext)):
            with self.subTest(new), self.assertRaisesRegex(Refused, "tls.plaintextClients"):
                change(old, new)

    def test_unsafe_scaling_is_refused(self):
        def scale(old, new, revision="a"):
            live = render()["StatefulSet/paddock"] | {"status": {"currentRevision": "a", "updateRevision": revision}}
            live["spec"]["replicas"] = old
            return upgrade(live, {"replicas": new})["StatefulSet/paddock"]["spec"]["replicas"]

        self.assertEqual([scale(3, 4), scale(5, 4), scale(0, 3), scale(3, 3, "b")], [4, 4, 3, 3])
        for change, message in (((3, 5), "one per"), ((5, 3), "one per"), ((1, 2), "standalone"), ((4, 5, "b"), "has finished")):
            with self.subTest(change), self.assertRaisesRegex(Refused, message):
                scale(*change)
