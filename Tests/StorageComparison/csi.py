#!/usr/bin/python3 -B
"""Runs pods on a CSI driver that fails each call in turn, and prints how Martlet differs from Kubernetes' kubelet.

It needs root, and changes nothing outside of namespaces of its own. README.md explains the steps.
"""
import argparse
import difflib
import itertools
import os
import pathlib
import sys
import time

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parents[1]
sys.path[:0] = [str(ROOT / "Tests" / folder) for folder in ["Harness", "Comparison", "NodeComparison"]]

from node import Node, path_of
from side import prepare_environment
from waiting import PATIENCE_SECONDS, until

ANSWERS = HERE / "csi.txt"
DRIVER = "failing.martlet.io"
NAMESPACE = "default"
# This is longer than the kubelet's back-off has grown by the end of a step.
QUIET_SECONDS = 40
FINAL, TRANSIENT = "internal", "deadline-exceeded"
EXPANSION_CODES = [FINAL, TRANSIENT, "invalid-argument", "failed-precondition"]
# A volume's name has the call that fails, its code, and what else is special about the volume.
VOLUMES = [
    "none.ok",
    "none.ok.shared",
    *(f"{call}.{code}" for call in ["stage", "publish", "unpublish", "unstage"] for code in [FINAL, TRANSIENT]),
    *(f"{call}.{FINAL}.block" for call in ["stage", "publish"]),
    *(f"{call}.{code}.kept" for call, code in [("stage", FINAL), ("publish", FINAL), ("unstage", FINAL), ("unstage", TRANSIENT)]),
    *(f"none.ok.{when}" for when in ["offline", "online", "offline.read-only", "offline.old-resizer", "offline.too-early"]),
    *(f"expand.{code}.{when}" for code in EXPANSION_CODES for when in ["offline", "online"]),
    *(f"expand.{code}.offline.kept" for code in EXPANSION_CODES),
]
EVENTS = {"FailedMount", "FailedMapVolume", "VolumeResizeFailed", "FileSystemResizeFailed", "FileSystemResizeSuccessful"}


def having(trait):
    return [name for name in VOLUMES if trait in name.split(".")]


def create_volume(node, name):
    common = {"accessModes": ["ReadWriteOnce"], "storageClassName": "failing",
              "volumeMode": "Block" if name in having("block") else "Filesystem"}
    node.create({"kind": "PersistentVolume", "metadata": {"name": name},
                 "spec": {**common, "capacity": {"storage": "1Gi"}, "csi": {"driver": DRIVER, "volumeHandle": name}}})
    node.create({"kind": "PersistentVolumeClaim", "metadata": {"name": name},
                 "spec": {**common, "volumeName": name, "resources": {"requests": {"storage": "1Gi"}}}}, NAMESPACE)


def create_pod(node, volume, suffix=""):
    use = {"volumeMounts": [{"name": "data", "mountPath": "/data"}]}
    if volume in having("block"):
        use = {"volumeDevices": [{"name": "data", "devicePath": "/dev/data"}]}
    claim = {"claimName": volume, "readOnly": volume in having("read-only")}
    node.create({"kind": "Pod", "metadata": {"name": volume + suffix}, "spec": {
        "nodeName": "node", "hostNetwork": True, "automountServiceAccountToken": False, "terminationGracePeriodSeconds": 1,
        "volumes": [{"name": "data", "persistentVolumeClaim": claim}],
        "containers": [{"name": "main", "image": "martlet.local/actor:1", **use}],
    }}, NAMESPACE)


def grow(node, name):
    """Does what a driver's external-resizer does."""
    claim, size = path_of("PersistentVolumeClaim", NAMESPACE, name), {"storage": "2Gi"}
    status = {"conditions": [{"type": each, "status": "True"} for each in ["Resizing", "FileSystemResizePending"]]}
    if name not in having("old-resizer"):
        state = "ControllerResizeInProgress" if name in having("too-early") else "NodeResizePending"
        status.update(allocatedResources=size, allocatedResourceStatuses={"storage": state})
    node.require("PATCH", claim, {"spec": {"resources": {"requests": size}}})
    node.require("PATCH", f"{claim}/status", {"status": status})
    node.require("PATCH", path_of("PersistentVolume", "", name), {"spec": {"capacity": size}})


def start(node):
    node.run(f"touch $D/failing $D/calls; $PYTHON -B {HERE}/failing_driver.py $kubelet_root $D >> $D/failing.log 2>&1 &")
    node.run(f"until_true eval 'kubectl get csinode/node -o json | grep {DRIVER}'")
    node.create({"kind": "CSIDriver", "metadata": {"name": DRIVER}, "spec": {"attachRequired": False}})
    node.create({"kind": "StorageClass", "metadata": {"name": "failing"}, "provisioner": DRIVER, "allowVolumeExpansion": True})
    node.request("POST", path_of("ServiceAccount", NAMESPACE), {"metadata": {"name": "default"}})
    for name in VOLUMES:
        create_volume(node, name)
    claims = path_of("PersistentVolumeClaim", NAMESPACE)
    until(lambda: all(claim["status"]["phase"] == "Bound" for claim in node.get(claims)["items"]), "bound claims")
    for name in having("offline"):
        grow(node, name)
    for name in VOLUMES:
        create_pod(node, name)


def change(node):
    for name in having("online"):
        grow(node, name)
    for name in having("shared"):
        create_pod(node, name, ".second")


def delete(node, pods):
    for name in pods:
        node.require("DELETE", path_of("Pod", NAMESPACE, name))


def deletion(node):
    delete(node, [name for name in VOLUMES if name not in having("kept") or name in having("unstage")])


def replacement(node):
    delete(node, [f"{name}.second" for name in having("shared")])
    for name in set(having("kept")) & set(having("unstage")):
        create_pod(node, name, ".second")


def recovery(node):
    node.run("rm $D/failing")


STEPS = [start, change, deletion, replacement, recovery]


def observe(node):
    """Returns the lines about each volume. A call that is repeated after a failure counts once."""
    lines = {name: set() for name in VOLUMES}
    journal = [line.split() for line in (node.machine.directory / "calls").read_text().splitlines()]
    for name in VOLUMES:
        calls = [call.replace("Node", "").replace("Volume", "") for volume, call in journal if volume == name]
        if name in having("expand"):
            calls = list(dict.fromkeys(calls))
        lines[name].add("calls: " + " ".join(call for call, _ in itertools.groupby(calls)))
    for pod in node.get(path_of("Pod", NAMESPACE))["items"]:
        state = "Terminating" if "deletionTimestamp" in pod["metadata"] else pod["status"]["phase"]
        lines[pod["metadata"]["name"].removesuffix(".second")].add(f"pod {pod['metadata']['name']}: {state}")
    for claim in node.get(path_of("PersistentVolumeClaim", NAMESPACE))["items"]:
        name, status = claim["metadata"]["name"], claim["status"]
        if name in having("offline") + having("online"):
            lines[name].add(" ".join(["claim:", status["capacity"]["storage"], *status.get("allocatedResourceStatuses", {}).values()]))
            conditions = [each for each in status.get("conditions", []) if each["type"] != "Unused"]
            lines[name].update(f"condition: {each['type']} {each.get('message', '')}".strip() for each in conditions)
    for event in node.get(path_of("Event", NAMESPACE))["items"]:
        subject = event["involvedObject"]
        if event["reason"] in EVENTS:
            lines[subject["name"].removesuffix(".second")].add(f"event of {subject['kind']}: {event['reason']}: {event['message']}")
    return lines


def changes(step, before, after):
    """Returns the report of a step: the lines that have come and gone."""
    report = []
    for name in VOLUMES:
        gone = [line for line in before[name] - after[name] if not line.startswith(("calls", "claim"))]
        lines = [f"  - {line}" for line in sorted(gone)] + [f"  + {line}" for line in sorted(after[name] - before[name])]
        report += [f"{step.__name__}: {name}", *lines] if lines else []
    return report


def play(node, answers):
    """Returns the report of all steps. Without `answers`, a step ends when nothing has changed for a while."""
    report, before = [], {name: set() for name in VOLUMES}
    for step in STEPS:
        step(node)
        seen, changed_at = None, time.monotonic()
        while time.monotonic() - changed_at < (PATIENCE_SECONDS if answers else QUIET_SECONDS):
            time.sleep(2)
            former, seen = seen, observe(node)
            if seen != former:
                changed_at = time.monotonic()
            elif answers and changes(step, before, seen) == answers[step]:
                break
        report += changes(step, before, seen)
        before = seen
    return report


def by_step(report):
    steps = {step.__name__: [] for step in STEPS}
    for line in report:
        if not line.startswith(" "):
            lines = steps[line.partition(":")[0]]
        lines.append(line)
    return {step: steps[step.__name__] for step in STEPS}


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--record", metavar="DIRECTORY", help=f"only write {ANSWERS.name}, with Kubernetes' programs from there")
    parser.add_argument("--martlet", default=os.environ.get("MARTLET_PROGRAM", ROOT / ".build/make/debug/martlet"))
    options = parser.parse_args()
    prepare_environment(options.martlet)
    if options.record:
        with Node("kubernetes").running(os.path.realpath(options.record)) as node:
            ANSWERS.write_text("\n".join(node.submit(play, node, None).result()) + "\n")
        return
    right = ANSWERS.read_text().splitlines()
    with Node("martlet").running() as node:
        seen = node.submit(play, node, by_step(right)).result()
    for line in difflib.unified_diff(right, seen, "Kubernetes", "Martlet", lineterm=""):
        print(line)
    sys.exit(seen != right)


if __name__ == "__main__":
    main()
