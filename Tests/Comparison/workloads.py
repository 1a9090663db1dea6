"""Workloads with their histories, for `controllers.py`. A seed has one workload, a Service and a budget."""
from generator import Generator

STEPS = 7
# A pod that loses the first label leaves its workload, but stays with the Service and the budget.
OWNED, SERVING = {"app": "a"}, {"tier": "t"}
# What the test does to pods in the place of the scheduler and the kubelets, with the weight of each.
POD_STEPS = ["ready-all"] * 5 + ["ready-one", "ready-one", "unready-one", "delete-one", "finish", "finish", "relabel-one"]


def container(version):
    return {"name": "c", "image": f"v{version}", "ports": [{"name": "web", "containerPort": 8000 + version}]}


class Workload(Generator):
    """The objects of a seed, and the steps that follow their creation. A step is a word, or a patch of the workload."""

    def __init__(self, seed):
        super().__init__(seed)
        self.kind = ["Deployment", "StatefulSet", "DaemonSet", "Job", "Deployment", "ReplicaSet", "Job"][seed % 7]
        self.template = {"metadata": {"labels": OWNED | SERVING}, "spec": {"containers": [container(1)]}}
        spec, changes = getattr(self, self.kind.lower())()
        if self.kind != "Job":
            spec["selector"] = {"matchLabels": OWNED}
        workload = {"kind": self.kind, "metadata": {"name": "w"}, "spec": {**spec, "template": self.template}}
        self.objects = [self.service(), self.budget(), workload]
        self.steps = ["ready-all"] + [self.random.choice(self.random.choice([changes, POD_STEPS])) for _ in range(STEPS - 2)]
        self.steps.append(self.random.choice(["ready-all", "ready-all", "Orphan", "Foreground", "Background"]))

    def scalings(self):
        return [{"replicas": count} for count in self.random.sample([0, 1, 2, 3, 5, 8], 2)]

    @staticmethod
    def rollouts():
        return [{"template": {"spec": {"containers": [container(version)]}}} for version in [2, 2, 2, 3, 1]]

    def replicaset(self):
        return {"replicas": self.random.randint(1, 4)}, self.scalings() + ["fail-one"]

    def deployment(self):
        surge, unavailable = self.random.choice([(1, 0), (0, 1), ("25%", "25%"), ("50%", 0), (2, "40%"), (0, "10%")])
        rolling = {"type": "RollingUpdate", "rollingUpdate": {"maxSurge": surge, "maxUnavailable": unavailable}}
        spec = {"replicas": self.random.randint(1, 6), "strategy": self.random.choice([rolling] * 3 + [{"type": "Recreate"}])}
        spec.update(self.maybe(0.2, revisionHistoryLimit=[0, 1], minReadySeconds=[3600], progressDeadlineSeconds=[7200]))
        spec.setdefault("progressDeadlineSeconds", 7200)
        return spec, self.scalings() + self.rollouts() + [{"paused": True}, {"paused": False}, "fail-one"]

    def statefulset(self):
        strategies = [{"type": "OnDelete"}, {"rollingUpdate": {"partition": 1}}, {"rollingUpdate": {"partition": 2}}]
        spec = {"replicas": self.random.randint(1, 3), "serviceName": "s"}
        spec.update(self.maybe(podManagementPolicy=["Parallel"], updateStrategy=strategies))
        spec.update(self.maybe(0.2, ordinals=[{"start": 2}], revisionHistoryLimit=[0], minReadySeconds=[3600]))
        if self.random.random() < 0.5:
            claim = {"accessModes": ["ReadWriteOnce"], "storageClassName": "", "resources": {"requests": {"storage": "1Gi"}}}
            spec["volumeClaimTemplates"] = [{"metadata": {"name": "data"}, "spec": claim}]
            spec["persistentVolumeClaimRetentionPolicy"] = self.maybe(0.6, whenDeleted=["Delete"], whenScaled=["Delete"])
        return spec, self.scalings() + self.rollouts() + [{"ordinals": {"start": 1}}, "fail-one"]

    def daemonset(self):
        limits = [{"maxUnavailable": "100%"}, {"maxSurge": "100%", "maxUnavailable": 0}]
        spec = {"updateStrategy": self.random.choice([{"type": "OnDelete"}, *({"rollingUpdate": each} for each in limits)])}
        spec.update(self.maybe(0.2, revisionHistoryLimit=[0], minReadySeconds=[3600]))
        places = [{"nodeSelector": {"zone": "x"}}, {"nodeSelector": None}, {"tolerations": [{"operator": "Exists"}]}]
        self.template["spec"].update(self.random.choice([{}, places[0], places[2]]))
        return spec, self.rollouts() + [{"template": {"spec": place}} for place in places]

    def job(self):
        self.template["spec"]["restartPolicy"] = "Never"
        spec = {"parallelism": self.random.randint(1, 3), "backoffLimit": self.random.choice([0, 0, 6])}
        spec.update(self.maybe(0.8, completions=[1, 2, 4]))
        if "completions" in spec and self.random.random() < 0.6:
            spec["completionMode"] = "Indexed"
            spec.update(self.maybe(0.3, successPolicy=[{"rules": [rule]} for rule in [{"succeededCount": 1}, {"succeededIndexes": "0"}]]))
            if self.random.random() < 0.4:
                spec.update(backoffLimitPerIndex=0, backoffLimit=6, **self.maybe(maxFailedIndexes=[0, 1]))
        if self.random.random() < 0.3:
            rule = {"action": self.random.choice(["FailJob", "Ignore", "Count"]), "onExitCodes": {"operator": "In", "values": [7]}}
            spec["podFailurePolicy"] = {"rules": [rule]}
        else:
            spec.update(self.maybe(podReplacementPolicy=["Failed"]))
        spec.update(self.maybe(0.15, suspend=[True], ttlSecondsAfterFinished=[0]))
        changes = [{"parallelism": count} for count in [0, 1, 4]] + [{"suspend": True}, {"suspend": False}]
        return spec, changes + ["succeed-one"] * 5 + ["fail-one"] * 2

    def service(self):
        ports = self.random.choice([[{"port": 80, "targetPort": "web"}], [{"name": "a", "port": 80}, {"name": "b", "port": 81}]])
        spec = {"selector": SERVING, "ports": ports, **self.maybe(clusterIP=["None"], publishNotReadyAddresses=[True])}
        return {"kind": "Service", "metadata": {"name": "s"}, "spec": spec}

    def budget(self):
        # Only these kinds have a scale, from which a budget can take its percentages.
        has_scale = self.kind in ["Deployment", "StatefulSet", "ReplicaSet"]
        limits = [{"minAvailable": 1}, {"minAvailable": 2}] + [{"minAvailable": "50%"}, {"maxUnavailable": 1}] * has_scale
        spec = {"selector": {"matchLabels": SERVING}, **self.random.choice(limits)}
        return {"kind": "PodDisruptionBudget", "metadata": {"name": "b"}, "spec": spec}
