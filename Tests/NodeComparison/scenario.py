"""A scenario is a generated pod and what happens in its life. All of it follows from a seed.

The pods of a batch go through the same steps together, and share an outage.
"""
import copy
import hashlib
import json
import random
import shutil
import typing

from node import path_of
from pods import IMAGE, SECOND_IMAGE, PodGenerator, encoded
from waiting import until

BATCH_SIZE = 25
STEPS = ["start", "change", "fault", "recovery", "deletion", "release"]
FINALIZER = "compare.martlet.io/final-status"


class Outage(typing.NamedTuple):
    name: str
    takes_away: typing.Optional[str] = None
    # The functions of node.sh that run before the pods take these steps.
    commands: dict = {}


OUTAGES = [
    Outage("no outage"),
    Outage("the kubelet restarts", commands={"fault": "restart_kubelet"}),
    Outage("the API server is away", "api", {"fault": "block_api_server", "recovery": "unblock_api_server"}),
    Outage("the registry is away", "registry", {"fault": "stop_registry", "recovery": "start_registry"}),
    Outage("a share hangs", "share", {"start": "hang_share", "recovery": "mend_share"}),
    Outage("the CSI driver is away", "driver", {"fault": "stop_driver", "release": "start_driver"}),
]


def batch_of(seed):
    return seed // BATCH_SIZE


def outage_of(seed):
    return OUTAGES[batch_of(seed) % len(OUTAGES)]


class Scenario:
    def __init__(self, seed):
        dice = random.Random(seed)
        generated = PodGenerator(seed, dice, outage_of(seed).takes_away)
        self.seed, self.name, self.folder, self.spec = seed, generated.name, generated.folder, generated.spec
        self.namespace = f"batch-{batch_of(seed)}"
        self.objects = {value["kind"]: {**value, "metadata": {"name": self.name}} for value in generated.objects}
        self.containers = self.spec["initContainers"] + self.spec["containers"]
        self.victim = dice.choice([each for each in self.containers if "init" not in each["name"]])
        self.obstacle = dice.choice([None] * 12 + [*OBSTACLES])
        # Half of the pods that meet an obstacle are deleted while they still wait.
        self.change = dice.choice(["nothing", "obstacle goes"] if self.obstacle else [*CHANGES][2:])
        self.fault = dice.choice([name for name in FAULTS if self.can_suffer(name)])
        if self.change == "image changes":
            self.victim |= {"image": IMAGE, "imagePullPolicy": "IfNotPresent"}
        self.deletion = {"propagationPolicy": dice.choice(["Background", "Foreground", "Orphan"])}
        self.deletion |= dice.choice([{}, {}, {"gracePeriodSeconds": 5}])
        if self.obstacle == "image is missing":
            self.victim |= {"image": "martlet.local/absent:1", "imagePullPolicy": dice.choice(["Never", "IfNotPresent"])}
        if self.obstacle == "command is missing":
            self.victim |= {"command": ["/bin/absent"], "restartPolicy": None}
            # A sidecar has become an ordinary init container.
            if self.victim in self.spec["initContainers"]:
                self.victim |= dict.fromkeys(["lifecycle", "startupProbe", "readinessProbe", "livenessProbe"])
            self.spec["restartPolicy"] = "Never"

    def can_suffer(self, fault):
        needs = {"readiness fails": "readinessProbe", "liveness fails": "livenessProbe"}
        if fault == "memory runs out":
            return "limits" in self.victim["resources"]
        return fault not in needs or needs[fault] in self.victim

    def __str__(self):
        deletion = " ".join(map(str, self.deletion.values()))
        facts = [self.obstacle, self.change, f"{self.victim['name']}: {self.fault}", outage_of(self.seed).name, deletion]
        return f"seed {self.seed} ({'; '.join(filter(None, facts))})"

    def fingerprint(self):
        """It changes when an edit of the generator gives the seed another meaning."""
        return hashlib.sha256(json.dumps([str(self), self.pod(), self.objects]).encode()).hexdigest()[:12]

    def is_healing(self, step):
        """True if the step removes what the pod may have been waiting for."""
        return step == "recovery" or (step == "change" and self.change == "obstacle goes")

    def path(self, kind="Pod"):
        return path_of(kind, self.namespace, self.name)

    def pod(self):
        metadata = {"name": self.name, "labels": {"color": "red"}, "finalizers": [FINALIZER]}
        return {"kind": "Pod", "apiVersion": "v1", "metadata": metadata, "spec": copy.deepcopy(self.spec)}

    def control_file(self, node, name):
        return node.file(f"{self.folder}/control/{name}")

    def prepare(self, node):
        """Makes all that the pod refers to, except for its obstacle."""
        for name in ["control", "host", "disk"]:
            make_directory(node, self, name)
        node.file(f"{self.folder}/control").chmod(0o777)
        for name in ["journal", *(f"{each['name']}.{probe}" for each in self.containers for probe in ["live", "ready"])]:
            self.control_file(node, name).touch()
            self.control_file(node, name).chmod(0o666)
        for value in self.objects.values():
            node.create(value, self.namespace)
        if self.obstacle:
            OBSTACLES[self.obstacle][0](node, self)

    def take(self, step, node):
        if step == "start":
            if "PersistentVolumeClaim" in self.objects:
                claim = self.path("PersistentVolumeClaim")
                until(lambda: node.get(claim)["status"]["phase"] == "Bound", claim)
            node.create(self.pod(), self.namespace)
        elif step == "change":
            CHANGES[self.change](node, self)
        elif step == "fault":
            FAULTS[self.fault](node, self)
        elif step == "deletion":
            node.require("DELETE", self.path(), self.deletion)
        elif step == "release":
            node.require("PATCH", self.path(), {"metadata": {"$deleteFromPrimitiveList/finalizers": [FINALIZER]}})


# Each of the following makes or is a function of the node and the scenario.


def nothing(_node, _scenario):
    pass


def make_directory(node, scenario, name="host"):
    directory = node.file(f"{scenario.folder}/{name}")
    directory.mkdir(parents=True, exist_ok=True)
    (directory / "private").touch(0o600)


def remove_directory(node, scenario):
    shutil.rmtree(node.file(f"{scenario.folder}/host"))


def delete(kind):
    return lambda node, scenario: kind in scenario.objects and node.require("DELETE", scenario.path(kind))


def create(kind):
    return lambda node, scenario: node.create(scenario.objects[kind], scenario.namespace)


def patch(kind, value):
    return lambda node, scenario: node.require("PATCH", scenario.path(kind), value)


def change_image(node, scenario):
    group = "containers" if scenario.victim in scenario.spec["containers"] else "initContainers"
    change = {"name": scenario.victim["name"], "image": SECOND_IMAGE}
    node.require("PATCH", scenario.path(), {"spec": {group: [change]}})


def add_ephemeral_container(node, scenario):
    name = f"{scenario.name}-debug"
    container = {"name": name, "image": IMAGE, "volumeMounts": [{"name": "control", "mountPath": "/control"}]}
    container["command"] = ["/bin/act.sh", "run", name, str(30000 + scenario.seed % 1000), "0", "stay"]
    node.require("PATCH", scenario.path() + "/ephemeralcontainers", {"spec": {"ephemeralContainers": [container]}})


def send(signal):
    def act(node, scenario):
        if process := node.containers().get(scenario.victim["name"]):
            node.run(f"kill -{signal} {process.name}")

    return act


def fail_probe(probe):
    return lambda node, scenario: scenario.control_file(node, f"{scenario.victim['name']}.{probe}").unlink()


# How an obstacle is put in the pod's way, and how it goes.
OBSTACLES = {
    "ConfigMap is missing": (delete("ConfigMap"), create("ConfigMap")),
    "Secret is missing": (delete("Secret"), create("Secret")),
    "key is missing": (patch("ConfigMap", {"data": {"a": None}}), patch("ConfigMap", {"data": {"a": "late"}})),
    "host path is missing": (remove_directory, make_directory),
    "image is missing": (nothing, change_image),
    "command is missing": (nothing, nothing),
}

CHANGES = {
    "nothing": nothing,
    "obstacle goes": lambda node, scenario: OBSTACLES[scenario.obstacle][1](node, scenario),
    "ConfigMap changes": patch("ConfigMap", {"data": {"a": "new", "c": "added"}}),
    "ConfigMap loses a key": patch("ConfigMap", {"data": {"b": None}}),
    "ConfigMap is deleted": delete("ConfigMap"),
    "Secret changes": patch("Secret", {"data": {"a": encoded("new"), "b": encoded("newer")}}),
    "Secret is deleted": delete("Secret"),
    "ServiceAccount is deleted": delete("ServiceAccount"),
    "claim is deleted": delete("PersistentVolumeClaim"),
    "label changes": patch("Pod", {"metadata": {"labels": {"color": "blue", "shape": "round"}}}),
    "deadline passes": patch("Pod", {"spec": {"activeDeadlineSeconds": 1}}),
    "host path vanishes": remove_directory,
    "image changes": change_image,
    "ephemeral container is added": add_ephemeral_container,
}

FAULTS = {
    "nothing": nothing,
    "is killed": send("KILL"),
    "exits with 5": send("USR1"),
    "memory runs out": send("USR2"),
    "is stopped": send("STOP"),
    "readiness fails": fail_probe("ready"),
    "liveness fails": fail_probe("live"),
}
