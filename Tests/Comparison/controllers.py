"""The controllers beside kube-controller-manager. There is no scheduler and no kubelet: the test plays their parts."""
import collections
import json
import re
import time

from side import Subject, wait_for
from workloads import NODES, STEPS, Workload

GROUPS = {
    **dict.fromkeys(["Pod", "Service", "Endpoints", "PersistentVolumeClaim", "ConfigMap", "Secret", "ServiceAccount"], "/api/v1"),
    **dict.fromkeys(["Namespace", "Node"], "/api/v1"),
    **dict.fromkeys(["Deployment", "ReplicaSet", "StatefulSet", "DaemonSet", "ControllerRevision"], "/apis/apps/v1"),
    **dict.fromkeys(["ResourceClaim", "ResourceClaimTemplate"], "/apis/resource.k8s.io/v1"),
    "Job": "/apis/batch/v1", "PodDisruptionBudget": "/apis/policy/v1", "EndpointSlice": "/apis/discovery.k8s.io/v1",
    "ClusterRole": "/apis/rbac.authorization.k8s.io/v1",
}
CLUSTER_KINDS = ["Namespace", "Node", "ClusterRole"]
OBSERVED = ["Pod", "Endpoints", "EndpointSlice", "PersistentVolumeClaim", "PodDisruptionBudget", "Deployment", "ReplicaSet",
            "StatefulSet", "DaemonSet", "ControllerRevision", "Job"]
# No node ever sends a heartbeat.
PATIENT = "--node-monitor-grace-period 10h --node-startup-grace-period 10h"
# These are on in the release that Martlet follows.
GATES = "--feature-gates DeploymentReplicaSetTerminatingReplicas=true"
NOW = "2026-01-01T00:00:00Z"


def path_of(kind, namespace=None, name=None):
    plural = kind.lower() + "s" * (kind != "Endpoints")
    return "/".join([GROUPS[kind], *(["namespaces", namespace] if namespace else []), plural, *([name] if name else [])])


def version_of(spec):
    return spec["containers"][0]["image"]


def node_of(pod):
    """The node of a pod, or the one that a DaemonSet has made it for."""
    affinity = pod["spec"].get("affinity", {}).get("nodeAffinity", {}).get("requiredDuringSchedulingIgnoredDuringExecution")
    return affinity["nodeSelectorTerms"][0]["matchFields"][0]["values"][0] if affinity else "node-a"


def is_ready(pod):
    return any(each["type"] == "Ready" and each["status"] == "True" for each in pod["status"].get("conditions", []))


def membership(metadata):
    owners = sorted(owner["kind"] for owner in metadata.get("ownerReferences", []))
    return f"owners={owners} finalizers={sorted(metadata.get('finalizers', []))}" + " deleted" * ("deletionTimestamp" in metadata)


def pod_outline(pod):
    """Pods with the same outline are interchangeable."""
    labels = pod["metadata"].get("labels", {})
    index = labels.get("apps.kubernetes.io/pod-index") or labels.get("batch.kubernetes.io/job-completion-index")
    return (f"{index} {node_of(pod)} {version_of(pod['spec'])} {pod['status']['phase']} ready={is_ready(pod)} "
            f"labels={sorted(labels)} {membership(pod['metadata'])}")


def status_outline(status):
    """Leaves out times, and the names that have a hash or a random part."""
    def condition(each):
        message = re.sub(r"\bw(-[a-z0-9]+)+", "w-…", each.get("message", ""))
        return f"{each['type']}={each['status']} {each.get('reason')}: {message}"

    facts = {key: key.endswith("Time") or value for key, value in status.items() if not key.endswith("Revision")}
    facts["conditions"] = sorted(map(condition, status.get("conditions", [])))
    # Only since 1.36 does a suspended Job lose this.
    if any(each.startswith("Suspended=True") for each in facts["conditions"]):
        facts.pop("startTime", None)
    if "updateRevision" in status:
        facts["isCurrent"] = status["updateRevision"] == status["currentRevision"]
    return facts


def outline(kind, value):
    """Returns the lines that are compared of an object."""
    metadata, status = value["metadata"], value.get("status", {})
    if kind == "Pod":
        return [pod_outline(value)]
    if kind == "EndpointSlice":
        ports = sorted((port["name"], port["port"]) for port in value["ports"] or [])
        return [f"{ports} {each.get('hostname')} {each['nodeName']} {sorted(each['conditions'].items())}" for each in value["endpoints"] or []]
    if kind == "Endpoints":
        return [f"{sorted((port.get('name'), port['port']) for port in subset.get('ports', []))} {each.get('hostname')} {state}"
                for subset in value.get("subsets", []) for state in ["addresses", "notReadyAddresses"] for each in subset.get(state, [])]
    if kind == "ControllerRevision":
        return [f"{version_of(value['data']['spec']['template']['spec'])} {value['revision']} {membership(metadata)}"]
    if kind == "PersistentVolumeClaim":
        return [f"{metadata['name']} {metadata.get('labels')} {membership(metadata)}"]
    facts = {**status_outline(status), **metadata.get("annotations", {})}
    # The number of writes that it has taken to get there is no matter.
    facts["observedGeneration"] = status.get("observedGeneration") == metadata.get("generation")
    if kind == "ReplicaSet":
        facts.update(version=version_of(value["spec"]["template"]["spec"]), wanted=value["spec"]["replicas"])
    return [f"{json.dumps(facts, sort_keys=True, ensure_ascii=False)} {membership(metadata)}"]


class Controllers(Subject):
    """The seeds of a batch take their steps together, each in a namespace of its own."""

    batch_size = 100
    # This is longer than a Job waits after its second failure, which is the most that a seed has.
    quiet_seconds = 22

    @classmethod
    def input_of(cls, seed):
        workload = Workload(seed)
        return {"objects": workload.objects, "steps": workload.steps}

    def start(self, programs):
        if not self.is_martlet:
            self.start_apiserver(programs, GATES)
            self.run(f"start_controllers {PATIENT} {GATES} --kube-api-qps 1000 --kube-api-burst 1000 "
                     "--service-account-private-key-file $D/key")
            return self.connect()
        self.run(f"""address=192.0.2.1 && . "$ROOT/Tests/Benchmarks/real-kubernetes.sh" && make_credentials && {{
            $M apiserver --data-dir $D/store --tls-cert-file $D/certificate --tls-private-key-file $D/key \\
                --client-ca-file $D/certificate --service-account-signing-key-file $D/key > $D/apiserver.log 2>&1 &
            }} && until_true kubectl get --raw /readyz && {{
            $M controller-manager --kubeconfig $KUBECONFIG --root-ca-file $D/certificate {PATIENT} > $D/controllers.log 2>&1 &
            }}""")
        self.connect()

    def add_nodes(self):
        for name, (labels, effects) in NODES.items():
            ready = {"type": "Ready", "status": "True", "lastHeartbeatTime": NOW, "lastTransitionTime": NOW}
            taints = [{"key": "special", "effect": effect} for effect in effects]
            node = {"metadata": {"name": name, "labels": labels}, "spec": {"taints": taints}, "status": {"conditions": [ready]}}
            self.require("POST", "/api/v1/nodes", node)
        wait_for(lambda: "not-ready" not in self.request("GET", "/api/v1/nodes").text, "nodes without that taint")

    def create(self, namespace, objects):
        *others, workload = objects
        for value in others:
            self.require("POST", path_of(value["kind"], namespace), value)
        wait_for(lambda: self.request("GET", f"/api/v1/namespaces/{namespace}/serviceaccounts/default").status == 200, "an account")
        self.require("POST", path_of(workload["kind"], namespace), workload)

    def report(self, pod, phase, is_pod_ready=False):
        """Gives a pod a node, and the status that a kubelet would."""
        path = path_of("Pod", pod["metadata"]["namespace"], pod["metadata"]["name"])
        if "nodeName" not in pod["spec"]:
            self.request("POST", f"{path}/binding", {"metadata": {"name": pod["metadata"]["name"]}, "target": {"name": node_of(pod)}})
        self.addresses += 1
        address = pod["status"].get("podIP", f"10.244.{self.addresses // 250}.{self.addresses % 250 + 1}")
        now = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
        end = {"terminated": {"exitCode": 7 * (phase == "Failed"), "finishedAt": now}}
        container = {"name": "c", "image": "v", "imageID": "", "ready": is_pod_ready, "restartCount": 0,
                     "state": {"running": {}} if phase == "Running" else end}
        conditions = [{"type": "Ready", "status": str(is_pod_ready), "lastTransitionTime": now}]
        status = {"phase": phase, "podIP": address, "conditions": conditions, "containerStatuses": [container]}
        self.request("PATCH", f"{path}/status", {"status": status})

    def take(self, step, namespace, kind, pods):
        """`pods` are those that the step before has left. The controllers may delete one before its turn comes."""
        def path(pod):
            return path_of("Pod", namespace, pod["metadata"]["name"])

        live = [pod for pod in pods if "deletionTimestamp" not in pod["metadata"] and pod["status"]["phase"] in ["Pending", "Running"]]
        ready, unready = [pod for pod in live if is_ready(pod)], [pod for pod in live if not is_ready(pod)]
        if isinstance(step, dict):
            self.request("PATCH", path_of(kind, namespace, "w"), {"spec": step})
        elif step in ["Orphan", "Foreground", "Background"]:
            self.request("DELETE", path_of(kind, namespace, "w"), {"propagationPolicy": step})
        elif step == "finish":
            for pod in [pod for pod in pods if "deletionTimestamp" in pod["metadata"]]:
                if pod["status"]["phase"] in ["Pending", "Running"]:
                    self.report(pod, "Failed")
                self.request("DELETE", path(pod), {"gracePeriodSeconds": 0})
        elif step in ["ready-all", "ready-one"]:
            for pod in unready if step == "ready-all" else unready[:1]:
                self.report(pod, "Running", is_pod_ready=True)
        elif step == "unready-one" and ready:
            self.report(ready[0], "Running")
        elif step in ["fail-one", "succeed-one"] and live:
            self.report(live[0], "Failed" if step == "fail-one" else "Succeeded")
        elif step == "delete-one" and live:
            self.request("DELETE", path(live[0]))
        elif step == "relabel-one" and live:
            self.request("PATCH", path(live[0]), {"metadata": {"labels": {"app": None}}})

    def observe(self, title_of):
        """Returns the answers of all seeds, and notes their pods."""
        found = collections.defaultdict(dict)
        self.pods = collections.defaultdict(list)
        for kind in OBSERVED:
            lines = collections.defaultdict(list)
            for value in self.get(path_of(kind))["items"]:
                if (namespace := value["metadata"]["namespace"]).startswith("seed-"):
                    seed = int(namespace.removeprefix("seed-"))
                    lines[seed] += outline(kind, value)
                    self.pods[seed] += [value] * (kind == "Pod")
            for seed in (seed for seed in lines if lines[seed]):
                found[seed][f"{title_of(seed)}: {kind}"] = " | ".join(sorted(lines[seed]))
        return found

    def await_rest(self, inputs, title_of):
        """Martlet is not waited for any longer once all its answers have been right for two looks."""
        former, changed_at = None, time.monotonic()
        while True:
            time.sleep(2)
            seen = self.observe(title_of)
            if seen != former:
                former, changed_at = seen, time.monotonic()
            elif self.is_martlet and all(self.is_right(seed, f"{title_of(seed)}: ", seen[seed]) for seed in inputs):
                return seen
            elif time.monotonic() - changed_at > self.quiet_seconds:
                return seen

    def answers(self, inputs):
        self.addresses = 0
        self.add_nodes()
        for seed in inputs:
            self.require("POST", "/api/v1/namespaces", {"metadata": {"name": f"seed-{seed}"}})
        for seed, value in inputs.items():
            self.create(f"seed-{seed}", value["objects"])
        kinds = {seed: value["objects"][-1]["kind"] for seed, value in inputs.items()}
        answers = {seed: {} for seed in inputs}
        for index in range(STEPS + 1):
            steps = {seed: ["create", *value["steps"]][index] for seed, value in inputs.items()}
            for seed in inputs if index else []:
                self.take(steps[seed], f"seed-{seed}", kinds[seed], sorted(self.pods[seed], key=pod_outline))
            seen = self.await_rest(inputs, lambda seed: f"step {index} of a {kinds[seed]}, {json.dumps(steps[seed])}")
            for seed in inputs:
                answers[seed].update(sorted(seen[seed].items()))
        return answers
