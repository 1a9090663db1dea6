#!/usr/bin/python3 -B
"""Prints what kube-controller-manager makes of seeded volumes and claims, as a line of JSON for each seed.

It needs root, and changes nothing outside of namespaces of its own. README.md explains the lines.
"""
import argparse
import collections
import itertools
import json
import os
import pathlib
import random
import sys
import time

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(ROOT / "Tests" / folder) for folder in ["Harness", "Comparison", "NodeComparison"]]

from node import Node, path_of
from side import parse_seeds, prepare_environment

# More claims would overflow the controller's queue of events.
BATCH_SIZE = 500
# Only its periodic pass takes the controller back to a claim whose volumes have changed.
SYNC_SECONDS = 6
NAMESPACE = "default"
BETA_CLASS = "volume.beta.kubernetes.io/storage-class"
BOUND_BY_CONTROLLER = "pv.kubernetes.io/bound-by-controller"
SELECTED_NODE = "volume.kubernetes.io/selected-node"
SOURCES = [
    {"csi": {"driver": "example.com", "volumeHandle": "1"}},
    {"iscsi": {"targetPortal": "192.0.2.9", "iqn": "iqn.2001-04.com.example:disk", "lun": 0}},
]


class Scenario:
    """A claim with its volumes, in three steps: the volumes are created, then the claim, and then something changes.

    Kubernetes chooses at random among equals, so no two volumes have the same size, volumes with as many access modes
    have the same ones, and only one is reserved for the claim by name.
    """

    def __init__(self, seed):
        self.seed, self.random = seed, random.Random(seed)
        self.claim_name = f"claim-{seed}"
        self.modes = self.random.sample(["ReadWriteOnce", "ReadOnlyMany", "ReadWriteMany"], 3)
        self.sizes = self.random.sample(["1Gi", "1900Mi", "2G", "2Gi", "2049Mi", "3Gi", "5Gi", "1Ti"], 5)
        self.class_name = self.usually(f"class-{seed}", "", chance=0.25)
        self.volume_mode = self.usually("Filesystem", "Block", chance=0.25)
        self.names = [f"volume{index}-{seed}" for index in range(self.random.choice([0, 1, 1, 2, 2, 3, 3]))]
        self.reserved = self.random.choice([None, None, *self.names])
        volumes = [self.volume(name, self.reference() if name == self.reserved else self.stranger()) for name in self.names]
        deleted = [delete(volume) for volume in volumes if self.usually(False, True, chance=0.05)]
        self.claim = self.new_claim(self.claim_name)
        self.steps = [self.classes() + list(map(create, volumes)) + deleted, [create(self.claim)], self.change(volumes)]

    def usually(self, value, *others, chance=0.12):
        return self.random.choice(others) if self.random.random() < chance else value

    def classes(self):
        return self.usually([create({
            "kind": "StorageClass",
            "metadata": {"name": f"class-{self.seed}"},
            "provisioner": self.usually("example.com/disks", "kubernetes.io/no-provisioner", chance=0.4),
            "volumeBindingMode": self.usually("Immediate", "WaitForFirstConsumer", chance=0.3),
        })], [])

    def reference(self, **fields):
        return {"namespace": NAMESPACE, "name": self.claim_name, **fields}

    def stranger(self):
        others = [self.reference(name=f"other-{self.seed}"), self.reference(namespace="other"), self.reference(uid="1")]
        return self.usually(None, *others, chance=0.15)

    def set_class(self, value, name):
        """The beta annotation counts even if the field names another class."""
        if self.usually(False, True):
            value["metadata"]["annotations"][BETA_CLASS] = name
            name = self.usually(None, name, f"unused-{self.seed}", chance=0.5)
        value["spec"]["storageClassName"] = name or self.random.choice([name, None])

    def volume(self, name, reference):
        source = self.usually(*SOURCES, chance=0.3)
        volume = {
            "kind": "PersistentVolume",
            "metadata": {
                "name": name,
                "labels": {"seed": str(self.seed), "tier": self.usually("fast", "slow", chance=0.3)},
                "annotations": self.usually({}, {"pv.kubernetes.io/provisioned-by": "example.com/disks"}, chance=0.3),
                "finalizers": self.usually([], ["example.com/keep"], chance=0.5),
            },
            "spec": {
                **source,
                "capacity": {"storage": self.sizes.pop()},
                "accessModes": self.modes[:self.random.randint(1, 3)],
                "volumeMode": self.usually(self.volume_mode, "Filesystem", "Block", chance=0.25),
                "persistentVolumeReclaimPolicy": self.random.choice(["Retain", "Retain", "Delete", "Delete", "Recycle"]),
                "volumeAttributesClassName": self.usually(None, "gold") if "csi" in source else None,
                "claimRef": reference,
            },
        }
        self.set_class(volume, self.usually(self.class_name, "", f"other-{self.seed}", chance=0.3 if reference else 0.15))
        return volume

    def new_claim(self, name):
        claim = {
            "kind": "PersistentVolumeClaim",
            "metadata": {"name": name, "namespace": NAMESPACE, "annotations": self.usually({}, {SELECTED_NODE: "node"})},
            "spec": {
                "resources": {"requests": {"storage": self.random.choice(["1Gi", "1Gi", "2G", "2Gi"])}},
                "accessModes": self.usually(self.modes[:1], self.modes[:2], self.modes[1:2], ["ReadWriteOncePod"], chance=0.25),
                "volumeMode": self.volume_mode,
                "volumeAttributesClassName": self.usually(None, "gold", "", chance=0.08),
                "volumeName": self.usually(None, *self.names * 3, f"missing-{self.seed}", chance=0.25),
            },
        }
        # A claim without a class would take the volumes of other seeds.
        if not self.class_name or self.usually(False, True, chance=0.2):
            tier = self.usually([], [{"key": "tier", "operator": "NotIn", "values": ["slow"]}], chance=0.5)
            claim["spec"]["selector"] = {"matchLabels": {"seed": str(self.seed)}, "matchExpressions": tier}
        # Martlet differs on purpose for a claim that was bound before and whose volume is reserved for it by name.
        if self.usually(False, True, chance=0.06) and claim["spec"]["volumeName"] != (self.reserved or ""):
            claim["metadata"]["annotations"]["pv.kubernetes.io/bind-completed"] = "yes"
        self.set_class(claim, self.class_name)
        return claim

    def change(self, volumes):
        provisioned = self.volume(f"provisioned-{self.seed}", self.reference(uid="$UID"))
        provisioned["metadata"]["annotations"].update(self.usually({}, {BOUND_BY_CONTROLLER: "yes"}, chance=0.4))
        changes = [
            [delete(self.claim)],
            [delete(self.claim)],
            [create(provisioned)],
            [create(provisioned)],
            [create(self.volume(f"late-{self.seed}", self.random.choice([None, self.reference()])))],
            [create(self.new_claim(f"rival-{self.seed}"))],
            [patch(self.claim, {"metadata": {"annotations": {SELECTED_NODE: "node"}}})],
        ]
        if volumes:
            volume = self.random.choice(volumes)
            references = [None, self.reference(name=f"other-{self.seed}", uid=None)]
            changes += [[delete(volume)], *([patch(volume, {"spec": {"claimRef": each}})] for each in references)]
        return self.random.choice(changes)


def create(value):
    return {"verb": "create", "kind": value["kind"], "name": value["metadata"]["name"], "body": value}


def patch(value, body):
    return {**create(value), "verb": "patch", "body": body}


def delete(value):
    return {**create(value), "verb": "delete", "body": None}


def outline(kind, value, claim_uids):
    """The lines that are compared of a volume or a claim. `BindingOracleTests` makes the same ones."""
    spec, status = value["spec"], value["status"]
    facts = {**value["metadata"].get("annotations", {}), "phase": status.get("phase")}
    if kind == "PersistentVolume":
        reference = spec.get("claimRef", {})
        uid = reference.get("uid") and ("live" if reference["uid"] in claim_uids else "gone")
        facts.update(claim=reference.get("name"), uid=uid, message=status.get("message"))
    else:
        facts.update(volume=spec.get("volumeName"), capacity=status.get("capacity", {}).get("storage"),
                     modes=" ".join(status.get("accessModes", [])), attributes=status.get("currentVolumeAttributesClassName"))
    return [f"{value['metadata']['name']} {key}: {fact}" for key, fact in facts.items() if fact]


class ControlPlane(Node):
    """kube-apiserver and the binder, without a kubelet."""

    def start(self, programs):
        self.start_apiserver(programs, "--disable-admission-plugins StorageObjectInUseProtection")
        self.run(f"""start_controllers --controllers persistentvolume-binder --pvclaimbinder-sync-period {SYNC_SECONDS}s \\
                --kube-api-qps 1000 --kube-api-burst 1000 &&
            until_true grep 'Caches are synced' $D/controllers.log""")
        self.connect()
        self.uids = {}

    def take(self, action, claim_name):
        path = path_of(action["kind"], NAMESPACE, action["name"])
        body = json.loads(json.dumps(action["body"]).replace("$UID", self.uids.get(claim_name, "")))
        if action["verb"] == "create":
            self.uids[action["name"]] = self.create(body, NAMESPACE)["metadata"]["uid"]
        else:
            # A volume may have been deleted before.
            status, text = self.request(action["verb"].upper(), path, body)
            assert status in (200, 404), text

    def observe(self):
        """The lines of all objects and events, by the seeds at the ends of their names."""
        found = {kind: self.get(path_of(kind, NAMESPACE))["items"] for kind in ["PersistentVolume", "PersistentVolumeClaim"]}
        uids = {claim["metadata"]["uid"] for claim in found["PersistentVolumeClaim"]}
        lines = collections.defaultdict(set)
        for kind, values in found.items():
            for value in values:
                lines[seed_of(value["metadata"])].update(outline(kind, value, uids))
        for event in self.get(path_of("Event", NAMESPACE) + "?fieldSelector=source=persistentvolume-controller")["items"]:
            lines[seed_of(event["involvedObject"])].add(f"{event['reason']}: {event['message']}")
        return lines

    def await_rest(self):
        former = None
        while (seen := self.observe()) != former:
            former = seen
            time.sleep(2 * SYNC_SECONDS)
        return seen

    def play(self, scenarios):
        answers = {scenario: [] for scenario in scenarios}
        for index in range(len(scenarios[0].steps)):
            for scenario in scenarios:
                for action in scenario.steps[index]:
                    self.take(action, scenario.claim_name)
            seen = self.await_rest()
            for scenario in scenarios:
                answers[scenario].append({"actions": scenario.steps[index], "answer": sorted(seen[scenario.seed])})
        return [{"seed": scenario.seed, "steps": steps} for scenario, steps in answers.items()]


def seed_of(metadata):
    return int(metadata["name"].rpartition("-")[2])


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("seeds", metavar="SEEDS", help="a seed, or a range such as 0-1999")
    parser.add_argument("--kubernetes", metavar="DIRECTORY", required=True, help="the programs whose answers are right")
    parser.add_argument("--martlet", default=os.environ.get("MARTLET_PROGRAM", ROOT / ".build/make/debug/martlet"))
    options = parser.parse_args()
    prepare_environment(options.martlet)
    for _, seeds in itertools.groupby(parse_seeds([options.seeds]), lambda seed: seed // BATCH_SIZE):
        with ControlPlane("kubernetes").running(os.path.realpath(options.kubernetes)) as plane:
            for case in plane.submit(plane.play, list(map(Scenario, seeds))).result():
                print(json.dumps(case, separators=(",", ":")), flush=True)


if __name__ == "__main__":
    main()
