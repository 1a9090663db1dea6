"""Usage figures and eviction beside the kubelet: pods whose containers write files of all shapes to all places."""
import json
import time

from generator import Generator
from side import NodeSubject
from waiting import PATIENCE_SECONDS, until

MEBIBYTE = 1 << 20
# Each shape takes whole mebibytes and a multiple of 256 inodes, apart from a little that depends on the file system.
SHAPES = {
    "plain": "head -c 1048576 /dev/zero > a",
    "large": "head -c 2097152 /dev/zero > a",
    "allocated": "fallocate -l 1048576 a",
    "sparse": "truncate -s 1G a",
    "hard-links": "head -c 1048576 /dev/zero > a; ln a b; ln a c",
    "symbolic-links": "ln -s /bin/busybox a; ln -s /bin b; ln -s . c",
    "small-files": "for name in $(seq 256); do echo > $name; done",
    "empty-files": "touch $(seq 256)",
    "deep": "mkdir -p 1/2/3/4/5/6/7/8; head -c 1048576 /dev/zero > 1/2/3/4/5/6/7/8/a",
    "deleted": "exec 3> a; rm a; head -c 2097152 /dev/zero >&3",
    "pipe": "mkfifo a",
}
LOG = "head -c 1048576 /dev/zero | tr '\\0' a; echo"
HOSTS = ["head -c 1048576 /dev/zero >> /etc/hosts", "truncate -s 8M /etc/hosts"]
VOLUMES = {
    "disk": [{"emptyDir": {}}, {"emptyDir": {"sizeLimit": "64Mi"}}, {"emptyDir": {"sizeLimit": "0"}}],
    "memory": [{"emptyDir": {"medium": "Memory"}}, {"emptyDir": {"medium": "Memory", "sizeLimit": "32Mi"}}],
    "settings": [{"configMap": {"name": "large"}}, {"secret": {"secretName": "small"}},
                 {"projected": {"sources": [{"configMap": {"name": "large"}}]}}],
}
# These fields depend on the kernel's version of cgroups.
IGNORED_FIELDS = {"io", "psi", "swap"}
# The runtime measures layers every ten seconds, and the kubelet looks at the limits as often.
STEADY_SECONDS = 25


class Pod(Generator):
    """At most one limit of a pod can be exceeded, since the message would otherwise depend on which is noticed first."""

    def spec(self):
        self.volumes = self.maybe(0.6, **VOLUMES)
        names = [name for name in ["init", "sidecar", "first"] if self.random.random() < 0.3] + ["last"]
        self.tight = self.random.choice([None, "disk", *names])
        # A limit in megabytes lies just below a whole number of mebibytes.
        self.limit = self.random.choice(["1M", "2M", "3M"])
        if self.tight == "disk":
            self.volumes["disk"] = {"emptyDir": {"sizeLimit": self.limit}}
        return {
            "initContainers": [self.container(name) for name in names if name in ["init", "sidecar"]],
            "containers": [self.container(name) for name in names if name in ["first", "last"]],
            "volumes": [{"name": name, **source} for name, source in self.volumes.items()],
            # A pod starts sooner without a network of its own.
            "hostNetwork": self.random.random() < 0.9,
            **self.maybe(0.05, priorityClassName=["system-node-critical"]),
        }

    def container(self, name):
        limits = self.maybe(0.3, **{"ephemeral-storage": ["64Mi"], "memory": ["64Mi"]})
        if name == self.tight:
            limits["ephemeral-storage"] = self.limit
        steps = [self.step(name, number) for number in range(self.random.randint(1, 3))]
        return {
            "name": name, "image": NodeSubject.image, "resources": {"limits": limits},
            "command": ["sh", "-c", "; ".join([*steps, "true" if name == "init" else "exec sleep 86400"])],
            "volumeMounts": [{"name": volume, "mountPath": f"/{volume}"} for volume in self.volumes],
            **({"restartPolicy": "Always"} if name == "sidecar" else {}),
        }

    def step(self, name, number):
        places = ["/dev/shm"] + ["/disk"] * 3 * ("disk" in self.volumes) + ["/memory"] * ("memory" in self.volumes)
        # An init container's own files count only for the moment in which it runs.
        if name != "init" or self.tight in [None, "disk"]:
            places += ["/tmp", "/tmp", "log"]
        # The kubelet writes the hosts file anew for each container that it starts.
        if name == "last" and number == 0:
            places.append("hosts")
        place = self.random.choice(places)
        if place == "log":
            return LOG
        if place == "hosts":
            return self.random.choice(HOSTS)
        directory = f"{place}/{name}-{number}"
        return f"mkdir {directory}; cd {directory}; {self.random.choice(list(SHAPES.values()))}"


def fields_of(stats):
    """Names the fields of some stats, and those of their parts."""
    def described(value):
        return f"({' '.join(sorted(set(value) - IGNORED_FIELDS))})" if isinstance(value, dict) else ""

    return " ".join(name + described(stats[name]) for name in sorted(set(stats) - IGNORED_FIELDS))


def amounts_of(files, inode_step):
    return f"{files.get('usedBytes', -1) // MEBIBYTE} MiB, {files.get('inodesUsed', -1) // inode_step * inode_step} inodes"


def figures_of(stats):
    """The runtimes make different mount points in a layer, so its inodes are rounded."""
    figures = {"pod: network": fields_of(stats.pop("network", {})), "pod: fields": fields_of(stats)}
    figures["pod: storage"] = amounts_of(stats.get("ephemeral-storage", {}), 256)
    for container in stats["containers"]:
        name = f"container {container['name']}"
        figures[f"{name}: fields"] = fields_of(container)
        figures[f"{name}: layer"] = amounts_of(container.get("rootfs", {}), 256)
        figures[f"{name}: logs"] = amounts_of(container.get("logs", {}), 1)
    for volume in stats.get("volume", []):
        name = f"volume {volume['name']}"
        figures[f"{name}: fields"] = fields_of(volume)
        figures[f"{name}: files"] = amounts_of(volume, 1)
        figures[f"{name}: has 32 MiB"] = str(volume.get("capacityBytes") == 32 * MEBIBYTE)
    return figures


def fate_of(pod, events):
    status = pod["status"]
    conditions = {each["type"]: each["status"] for each in status.get("conditions", [])}
    messages = {event["message"] for event in events if event["involvedObject"]["name"] == pod["metadata"]["name"]}
    return {
        "phase": json.dumps([status.get(key) for key in ["phase", "reason", "message"]]),
        "conditions": json.dumps({kind: conditions.get(kind) for kind in ["Ready", "DisruptionTarget"]}),
        "events": json.dumps(sorted(messages)),
    }


class Usage(NodeSubject):
    # A node has room for 110 pods.
    batch_size = 100
    # Only on containerd's file system does the kubelet count a container's layer towards that container's own limit.
    kubelet_flags = "--root-dir /var/lib/kubelet --volume-stats-agg-period 5s"

    @classmethod
    def input_of(cls, seed):
        return Pod(seed).spec()

    def summary(self):
        """containerd fails to list the stats if a container is removed meanwhile."""
        responses = (self.request("GET", "/api/v1/nodes/node/proxy/stats/summary") for _ in range(20))
        return json.loads(next(response.text for response in responses if response.status == 200))

    def observe(self, seeds):
        pods = {pod["metadata"]["name"]: pod for pod in self.get(self.pods)["items"]}
        events = self.get("/api/v1/namespaces/default/events?fieldSelector=reason=Evicted")["items"]
        figures = {stats["podRef"]["name"]: figures_of(stats) for stats in self.summary()["pods"]}
        return {seed: fate_of(pods[f"seed-{seed}"], events) | figures.get(f"seed-{seed}", {}) for seed in seeds}

    def settled(self, seeds):
        """Returns the answers as soon as they are the recorded ones, or else when they no longer change."""
        answers, since = None, time.monotonic()
        while True:
            former, answers = answers, self.observe(seeds)
            if answers != former:
                since = time.monotonic()
            if self.is_martlet and all(self.is_right(seed, "", answers[seed]) for seed in seeds):
                return answers
            is_starting = any("Pending" in each["phase"] for each in answers.values())
            if time.monotonic() > since + (PATIENCE_SECONDS if is_starting else STEADY_SECONDS):
                return answers
            time.sleep(3)

    def await_eviction(self):
        """When a new pod has been evicted, the limits of all others have been looked at too."""
        container = {"name": "a", "image": self.image, "command": ["sh", "-c", f"{LOG}; exec sleep 86400"],
                     "resources": {"limits": {"ephemeral-storage": "1M"}}}
        self.create_pod("witness", {"containers": [container]})
        until(lambda: self.get(f"{self.pods}/witness")["status"]["phase"] == "Failed", "an eviction")

    def answers(self, inputs):
        namespace = "/api/v1/namespaces/default"
        self.require("POST", f"{namespace}/configmaps", {"metadata": {"name": "large"}, "data": {"a": "a" * (MEBIBYTE - 100)}})
        self.require("POST", f"{namespace}/secrets", {"metadata": {"name": "small"}, "stringData": {"a": "a"}})
        for seed, spec in inputs.items():
            self.create_pod(f"seed-{seed}", spec)
        answers = self.settled(inputs)
        if not self.is_martlet:
            return answers
        self.await_eviction()
        return self.settled(inputs)
