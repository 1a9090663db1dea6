"""What the comparisons with kube-controller-manager share: a control plane without a scheduler and kubelets, on which
the seeds of a batch take their steps together."""
import collections
import re
import time

from side import Subject
from waiting import until

KINDS = {
    "/api/v1": "ConfigMap Endpoints Namespace Node PersistentVolume PersistentVolumeClaim Pod ReplicationController ResourceQuota "
               "Secret Service ServiceAccount",
    "/apis/admissionregistration.k8s.io/v1": "ValidatingAdmissionPolicy",
    "/apis/apps/v1": "ControllerRevision DaemonSet Deployment ReplicaSet StatefulSet",
    "/apis/autoscaling/v2": "HorizontalPodAutoscaler",
    "/apis/batch/v1": "CronJob Job",
    "/apis/certificates.k8s.io/v1": "CertificateSigningRequest",
    "/apis/discovery.k8s.io/v1": "EndpointSlice",
    "/apis/networking.k8s.io/v1": "ServiceCIDR",
    "/apis/policy/v1": "PodDisruptionBudget",
    "/apis/rbac.authorization.k8s.io/v1": "ClusterRole",
    "/apis/resource.k8s.io/v1": "ResourceClaim ResourceClaimTemplate",
    "/apis/storage.k8s.io/v1": "VolumeAttachment VolumeAttributesClass",
}
GROUPS = {kind: group for group, kinds in KINDS.items() for kind in kinds.split()}
CLUSTER_KINDS = ["CertificateSigningRequest", "ClusterRole", "Namespace", "Node", "PersistentVolume",
                 "ServiceCIDR", "ValidatingAdmissionPolicy", "VolumeAttachment", "VolumeAttributesClass"]
NODES = {"node-a": ({"zone": "x"}, []), "node-b": ({"zone": "y"}, []), "node-c": ({"zone": "x"}, ["NoSchedule"])}
# No node ever sends a heartbeat.
FLAGS = ("--node-monitor-grace-period 10h --node-startup-grace-period 10h --cluster-cidr 10.128.0.0/9 "
         "--cluster-signing-cert-file $D/certificate --cluster-signing-key-file $D/key")
# These are on in the release that Martlet follows.
GATES = "--feature-gates DeploymentReplicaSetTerminatingReplicas=true"
SERVICES = "--service-cluster-ip-range 10.96.0.0/16"
NOW = "2026-01-01T00:00:00Z"


def path_of(kind, namespace=None, name=None):
    plural = "endpoints" if kind == "Endpoints" else re.sub("ys$", "ies", re.sub("sss$", "sses", kind.lower() + "s"))
    scope = ["namespaces", namespace] if namespace and kind not in CLUSTER_KINDS else []
    return "/".join([GROUPS[kind], *scope, plural, *([name] if name else [])])


def seed_of(value):
    """A seed has a namespace of its own. Its other objects have the seed in their names, or in that of their volume."""
    names = [value["metadata"].get("namespace", value["metadata"]["name"]), str(value.get("spec", {}).get("source"))]
    match = re.search(r"seed-(\d+)", " ".join(names))
    return match and int(match[1])


class History(Subject):
    """An input has a list of `steps`. The answers are the outlines of the objects when all has come to rest after each."""

    originals = ["kube-apiserver", "kube-controller-manager"]
    batch_size = 250
    # The kinds that are looked at.
    kinds = []
    # The time without a change after which the controllers are taken to have finished.
    quiet_seconds = None

    def title(self, value, index):
        """Returns the beginning of the questions about a step, of which the setting up is the first."""
        raise NotImplementedError

    def outline(self, seed, kind, value):
        """Returns the lines that are compared of an object."""
        raise NotImplementedError

    def set_up(self, seed, value):
        raise NotImplementedError

    def take(self, seed, value, step):
        raise NotImplementedError

    def start(self, programs):
        if not self.is_martlet:
            self.start_apiserver(programs, f"{GATES} {SERVICES}")
            self.run(f"start_controllers {FLAGS} {GATES} --kube-api-qps 1000 --kube-api-burst 1000 --allocate-node-cidrs "
                     "--service-account-private-key-file $D/key")
            return self.connect()
        self.run(f"""address=192.0.2.1 && . "$ROOT/Tests/Benchmarks/real-kubernetes.sh" && make_credentials && {{
            $M apiserver --data-dir $D/store --tls-cert-file $D/certificate --tls-private-key-file $D/key \\
                --client-ca-file $D/certificate --service-account-signing-key-file $D/key {SERVICES} > $D/apiserver.log 2>&1 &
            }} && until_true kubectl get --raw /readyz && {{
            $M controller-manager --kubeconfig $KUBECONFIG --root-ca-file $D/certificate {FLAGS} > $D/controllers.log 2>&1 &
            }}""")
        self.connect()

    def add_nodes(self):
        for name, (labels, effects) in NODES.items():
            ready = {"type": "Ready", "status": "True", "lastHeartbeatTime": NOW, "lastTransitionTime": NOW}
            taints = [{"key": "special", "effect": effect} for effect in effects]
            node = {"metadata": {"name": name, "labels": labels}, "spec": {"taints": taints}, "status": {"conditions": [ready]}}
            self.require("POST", "/api/v1/nodes", node)
        until(lambda: "not-ready" not in self.request("GET", "/api/v1/nodes").text, "nodes without that taint")

    def add_namespaces(self, seeds):
        for seed in seeds:
            self.require("POST", path_of("Namespace"), {"metadata": {"name": f"seed-{seed}"}})
        for seed in seeds:
            for kind, name in [("ServiceAccount", "default"), ("ConfigMap", "kube-root-ca.crt")]:
                until(lambda: self.request("GET", path_of(kind, f"seed-{seed}", name)).status == 200, name)

    def observe(self, titles):
        """Returns the answers of all seeds, and keeps their objects by seed and kind."""
        self.objects = collections.defaultdict(list)
        for kind in self.kinds:
            for value in self.get(path_of(kind))["items"]:
                self.objects[seed_of(value), kind].append(value)
        found = {seed: {} for seed in titles}
        for (seed, kind), values in self.objects.items():
            if seed in titles and (lines := [line for value in values for line in self.outline(seed, kind, value)]):
                found[seed][f"{titles[seed]}: {kind}"] = " | ".join(sorted(lines))
        return found

    def await_rest(self, titles):
        """Martlet is not waited for any longer once all its answers have been right for two looks."""
        former, changed_at = None, time.monotonic()
        while True:
            time.sleep(2)
            seen = self.observe(titles)
            if seen != former:
                former, changed_at = seen, time.monotonic()
            elif self.is_martlet and all(self.is_right(seed, f"{title}: ", seen[seed]) for seed, title in titles.items()):
                return seen
            elif time.monotonic() - changed_at > self.quiet_seconds:
                return seen

    def answers(self, inputs):
        self.inputs = inputs
        self.add_nodes()
        self.add_namespaces(inputs)
        answers = {seed: {} for seed in inputs}
        for index in range(max(len(value["steps"]) for value in inputs.values()) + 1):
            for seed, value in inputs.items():
                if index:
                    self.take(seed, value, value["steps"][index - 1])
                else:
                    self.set_up(seed, value)
            seen = self.await_rest({seed: self.title(value, index) for seed, value in inputs.items()})
            for seed in inputs:
                answers[seed].update(sorted(seen[seed].items()))
        return answers
