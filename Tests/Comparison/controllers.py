"""The controllers beside kube-controller-manager. There is no scheduler and no kubelet: the test plays their parts."""
import json
import re
import time

from history import History, path_of
from workloads import Workload

OBSERVED = ["Pod", "Endpoints", "EndpointSlice", "PersistentVolumeClaim", "PodDisruptionBudget", "Deployment", "ReplicaSet",
            "StatefulSet", "DaemonSet", "ControllerRevision", "Job"]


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


class Controllers(History):
    kinds = OBSERVED
    addresses = 0
    # This is longer than a Job waits after its second failure, which is the most that a seed has.
    quiet_seconds = 22

    @classmethod
    def input_of(cls, seed):
        workload = Workload(seed)
        return {"objects": workload.objects, "steps": workload.steps}

    def title(self, value, index):
        return f"step {index} of a {value['objects'][-1]['kind']}, {json.dumps(['create', *value['steps']][index])}"

    def outline(self, seed, kind, value):
        return outline(kind, value)

    def set_up(self, seed, value):
        for each in value["objects"]:
            self.require("POST", path_of(each["kind"], f"seed-{seed}"), each)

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

    def take(self, seed, value, step):
        """Acts on the pods that the step before has left. The controllers may delete one before its turn comes."""
        namespace, kind = f"seed-{seed}", value["objects"][-1]["kind"]
        pods = sorted(self.objects[seed, "Pod"], key=pod_outline)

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
                # Without a finalizer, the pod would be gone too soon for every controller to see its failure.
                if pod["status"]["phase"] in ["Pending", "Running"] and "finalizers" in pod["metadata"]:
                    self.report(pod, "Failed")
                self.request("DELETE", path(pod), {"gracePeriodSeconds": 0})
        elif step in ["ready-all", "ready-one"]:
            for pod in unready if step == "ready-all" else unready[:1]:
                self.report(pod, "Running", is_pod_ready=True)
        elif step == "unready-one" and ready:
            self.report(ready[0], "Running")
        elif step in ["fail-one", "succeed-one"] and live:
            # Kubernetes' endpoints notice the end of a pod only if that has been ready, or is replaced.
            if kind == "Job" and live[0]["status"]["phase"] == "Running":
                self.report(live[0], "Running", is_pod_ready=True)
            self.report(live[0], "Failed" if step == "fail-one" else "Succeeded")
        elif step == "delete-one" and live:
            self.request("DELETE", path(live[0]))
        elif step == "relabel-one" and live and kind != "Job":
            # A Job would keep that pod, and choose at random between it and the others.
            self.request("PATCH", path(live[0]), {"metadata": {"labels": {"app": None}}})
