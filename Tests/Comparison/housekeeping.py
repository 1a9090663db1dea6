"""The controllers that run no workload, beside kube-controller-manager."""
import collections
import json
import re

from controllers import CLUSTER_KINDS, Controllers, path_of
from side import wait_for
from stories import STEPS, UID_OF, Story

# The kinds that are looked at in the story of each topic.
OBSERVED = {
    "mirroring": ["EndpointSlice"], "garbage": ["ConfigMap"], "aggregation": ["ClusterRole"],
    "accounts": ["ServiceAccount", "Secret", "ConfigMap"], "volumes": ["Pod", "PersistentVolumeClaim"],
    "device_claims": ["Pod", "ResourceClaim"], "namespace_deletion": ["Namespace", "ConfigMap", "Secret", "Pod", "Service"],
    "taints": ["Node", "Pod"],
}
# Only the presence of these fields is compared.
VOLATILE = {"uid", "creationTimestamp", "deletionTimestamp", "lastTransitionTime", "timeAdded", "ca.crt", "token", "clusterIP",
            "clusterIPs", "kubernetes.io/service-account.uid"}
# The number of writes is no matter, and the wording of a description is Martlet's own.
IGNORED = {"resourceVersion", "generation", "generateName", "managedFields", "kubernetes.io/description"}


def normalized(value):
    if isinstance(value, list):
        return [normalized(each) for each in value]
    if isinstance(value, dict):
        return {key: key in VOLATILE or normalized(each) for key, each in value.items() if key not in IGNORED}
    return re.sub(r"^(s|p-[xy])-[a-z0-9]{5}$", r"\1-…", value) if isinstance(value, str) else value


def outline(kind, value):
    """Returns what is compared of an object."""
    if kind == "Pod":
        value["status"].get("resourceClaimStatuses", []).sort(key=lambda status: status["name"])
        value = {"metadata": value["metadata"], "status": value["status"]}
    if kind == "EndpointSlice":
        # The slices of a Service that has got a selector are compared in `controllers.py`.
        if "mirroring" not in value["metadata"]["labels"]["endpointslice.kubernetes.io/managed-by"]:
            return "not mirrored"
        value["endpoints"] = sorted(value["endpoints"] or [], key=lambda each: json.dumps(each, sort_keys=True))
        value["ports"] = sorted(value["ports"] or [], key=lambda port: port["name"])
    if kind == "ResourceClaim":
        # Only since 1.36 does a claim not block the deletion of its pod.
        value["metadata"]["ownerReferences"][0].pop("blockOwnerDeletion", None)
    if kind == "Node":
        value = {"taints": sorted(value["spec"].get("taints", []), key=lambda taint: taint["key"])}
    return json.dumps(normalized(value), sort_keys=True, ensure_ascii=False)


class Housekeeping(Controllers):
    """The seeds of a batch take their steps together. Objects outside of namespaces have their seed in their names."""

    quiet_seconds = 12

    @classmethod
    def input_of(cls, seed):
        story = Story(seed)
        return {"topic": story.topic, "setup": story.setup, "steps": story.steps}

    def send(self, seed, method, kind, name, body):
        namespace = None if kind in CLUSTER_KINDS else f"seed-{seed}"

        def uid(match):
            status, text = self.request("GET", path_of(kind, namespace, match[1]))
            return json.loads(text)["metadata"]["uid"] if status == 200 else "absent"

        body = json.loads(re.sub(UID_OF + r"(\w+)", uid, json.dumps(body)))
        is_creation = method == "POST" and "/" not in name
        self.request(method, path_of(kind, namespace, None if is_creation else name), body)

    def observe(self, title_of):
        found = collections.defaultdict(dict)
        for kind in {kind for kinds in OBSERVED.values() for kind in kinds}:
            lines = collections.defaultdict(list)
            for value in self.get(path_of(kind))["items"]:
                metadata = value["metadata"]
                if match := re.match(r"seed-(\d+)", metadata.get("namespace", metadata["name"])):
                    lines[int(match[1])].append(outline(kind, value))
            for seed in (seed for seed in lines if kind in OBSERVED[self.topics[seed]]):
                found[seed][f"{title_of(seed)}: {kind}"] = " | ".join(sorted(lines[seed]))
        return found

    def answers(self, inputs):
        self.topics = {seed: value["topic"] for seed, value in inputs.items()}
        self.add_nodes()
        for seed in inputs:
            self.require("POST", path_of("Namespace"), {"metadata": {"name": f"seed-{seed}"}})
        for seed, value in inputs.items():
            for kind, name in [("ServiceAccount", "default"), ("ConfigMap", "kube-root-ca.crt")]:
                wait_for(lambda: self.request("GET", path_of(kind, f"seed-{seed}", name)).status == 200, name)
        answers = {seed: {} for seed in inputs}
        for index in range(STEPS + 1):
            for seed, value in inputs.items():
                for request in [value["steps"][index - 1]] if index else value["setup"]:
                    self.send(seed, *request)
            steps = {seed: ["set up", *value["steps"]][index] for seed, value in inputs.items()}
            seen = self.await_rest(inputs, lambda seed: f"step {index} of {self.topics[seed]}, {json.dumps(steps[seed])}")
            for seed in inputs:
                answers[seed].update(sorted(seen[seed].items()))
        return answers
