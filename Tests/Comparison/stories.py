"""Objects with their histories, for `housekeeping.py`. A seed tells one story, about one or two small controllers."""
from generator import Generator

STEPS = 5
HOLD = "example.com/hold"
# This stands for the UID of the object whose name follows.
UID_OF = "uid-of:"


def create(kind, name, metadata=None, **body):
    return ["POST", kind, name, {"metadata": {"name": name, **(metadata or {})}, **body}]


def patch(kind, name, **body):
    return ["PATCH", kind, name, body]


def delete(kind, name, **options):
    return ["DELETE", kind, name, options]


def release(kind, name):
    return patch(kind, name, metadata={"$deleteFromPrimitiveList/finalizers": [HOLD]})


def pod(name, metadata=None, **spec):
    return create("Pod", name, metadata, spec={"containers": [{"name": "c", "image": "v"}], **spec})


class Story(Generator):
    """The requests that set a seed up, and those that follow one at a time. Each is [method, kind, name, body]."""

    def __init__(self, seed):
        super().__init__(seed)
        self.namespace = f"seed-{seed}"
        topics = [self.mirroring, self.garbage, self.aggregation, self.accounts, self.volumes, self.device_claims,
                  self.namespace_deletion, self.taints, self.mirroring, self.garbage]
        topic = topics[seed % len(topics)]
        self.topic = topic.__name__
        self.setup, changes = topic()
        self.steps = [self.random.choice(changes) for _ in range(STEPS)]

    def some(self, values, least=0):
        return self.random.sample(values, self.random.randint(least, len(values)))

    def held(self, chance=0.3):
        return self.maybe(chance, finalizers=[[HOLD]])

    def subsets(self):
        """Two subsets share no address and no port. Kubernetes would regroup those, and Martlet does not yet."""
        def address(ip):
            return {"ip": ip, **self.maybe(0.3, hostname=["a", "b"], nodeName=["node-a"], targetRef=[{"kind": "Pod", "name": "p"}])}

        def subset(number):
            first, *others = map(address, self.some([f"10.1.{number}.1", f"10.1.{number}.2", f"fd00:{number}::1"], 1))
            ports = [{"name": f"{name}{number}", "port": port, **self.maybe(0.2, protocol=["UDP"], appProtocol=["h2c"])}
                     for name, port in self.some([("a", 80), ("b", 81)], number - 1)]
            return {"addresses": [first, *others[1:]], "notReadyAddresses": others[:1], "ports": ports}

        return [subset(number + 1) for number in range(self.random.randint(0, 2))]

    def mirroring(self):
        skip, leader = "endpointslice.kubernetes.io/skip-mirror", "control-plane.alpha.kubernetes.io/leader"
        service = create("Service", "s", spec={"ports": [{"port": 80}], **self.maybe(clusterIP=["None"])})
        metadata = self.maybe(labels=[{"team": "x"}], annotations=[{"note": "y"}, {"kubectl.kubernetes.io/last-applied-configuration": "{}"}])
        endpoints = create("Endpoints", "s", metadata, subsets=self.subsets())
        marks = [{"labels": {skip: "true"}}, {"labels": {skip: None, "team": "z"}}, {"annotations": {leader: "me"}}, {"annotations": None}]
        return [service, endpoints], [
            *(patch("Endpoints", "s", subsets=self.subsets()) for _ in range(5)), *(patch("Endpoints", "s", metadata=mark) for mark in marks),
            patch("Service", "s", spec={"selector": {"app": "none"}}), patch("Service", "s", spec={"selector": None}),
            delete("Service", "s"), delete("Endpoints", "s"), service, endpoints]

    def garbage(self):
        def owner(name, blocks=True):
            return {"apiVersion": "v1", "kind": "ConfigMap", "name": name, "uid": UID_OF + name, "blockOwnerDeletion": blocks}

        def owners(earlier):
            # With owners that go together, the result would depend on the order in which they are looked at.
            first = self.random.choice(earlier)
            return self.random.choice([[owner(first)], [owner(first, blocks=False)], [owner(first), owner("z")]])

        names = list("abcde")
        setup = [create("ConfigMap", name, self.held()) for name in "az"]
        setup += [create("ConfigMap", name, {"ownerReferences": owners(names[:index]), **self.held()})
                  for index, name in enumerate(names) if index]
        deletions = [delete("ConfigMap", name, propagationPolicy=policy) for name in "aabcz" for policy in ["Background", "Foreground", "Orphan"]]
        return setup, deletions + [release("ConfigMap", name) for name in names] + [
            patch("ConfigMap", self.random.choice("cde"), metadata={"ownerReferences": [owner(name)]}) for name in ["z", "absent"]]

    def aggregation(self):
        def rules():
            return [{"apiGroups": [""], "resources": [resource], "verbs": self.some(["get", "list"], 1)}
                    for resource in self.some(["pods", "secrets", "nodes"])]

        def labels():
            return {self.namespace: self.random.choice("xyz")}

        def rule():
            return {"clusterRoleSelectors": [{"matchLabels": labels()} for _ in range(self.random.randint(1, 2))]}

        *parts, whole = [f"{self.namespace}-{letter}" for letter in "cabd"]
        setup = [create("ClusterRole", name, {"labels": labels()}, rules=rules()) for name in parts]
        setup.append(create("ClusterRole", whole, self.maybe(labels=[labels()]), aggregationRule=rule(), rules=rules()))
        changes = [patch("ClusterRole", name, rules=rules()) for name in [*parts, whole]] + [delete("ClusterRole", parts[0])]
        changes += [patch("ClusterRole", name, metadata={"labels": labels()}) for name in parts]
        return setup, changes + [patch("ClusterRole", whole, aggregationRule=rule()) for _ in range(2)]

    def accounts(self):
        def token(name, account):
            annotations = {"kubernetes.io/service-account.name": account, **self.maybe(0.2, **{"kubernetes.io/service-account.uid": ["other"]})}
            return create("Secret", name, {"annotations": annotations}, type="kubernetes.io/service-account-token")

        account = create("ServiceAccount", "robot", **self.maybe(secrets=[[{"name": "t"}, {"name": "other"}]]))
        root = "kube-root-ca.crt"
        return [account, token("t", "robot")], [
            account, token("t", "robot"), token("u", "default"), token("v", "absent"), delete("Secret", "t"),
            delete("ServiceAccount", "robot"), delete("ServiceAccount", "default"), delete("ConfigMap", root),
            patch("Secret", "t", data={"token": None}),
            patch("ConfigMap", root, data={"more": "x"}), patch("ConfigMap", root, metadata={"labels": {"a": "b"}})]

    def pod_changes(self):
        return [patch("Pod", "p/status", status={"phase": "Succeeded"}), delete("Pod", "p"), delete("Pod", "p", gracePeriodSeconds=0),
                create("Pod", "p/binding", {"name": "p"}, target={"name": "node-a"}), release("Pod", "p")]

    def volumes(self):
        spec = {"accessModes": ["ReadWriteOnce"], "storageClassName": "", "resources": {"requests": {"storage": "1Gi"}}}
        template = {"metadata": self.maybe(labels=[{"a": "b"}], annotations=[{"c": "d"}]), "spec": spec}
        volumes = [{"name": "own", "ephemeral": {"volumeClaimTemplate": template}}, {"name": "shared", "persistentVolumeClaim": {"claimName": "data"}}]
        user = pod("p", self.held(), volumes=self.some(volumes, 1), **self.maybe(0.6, nodeName=["node-a"]))
        claims = [create("PersistentVolumeClaim", name, spec=spec) for name in ["data", *self.some(["p-own"])]]
        return [*claims, user], self.pod_changes() + [user] + [delete("PersistentVolumeClaim", name) for name in ["data", "p-own"] * 2]

    def device_claims(self):
        spec = {"devices": {"requests": [{"name": "r", "exactly": {"deviceClassName": "gpu"}}]}}
        template = create("ResourceClaimTemplate", "t", spec={"metadata": self.maybe(labels=[{"a": "b"}], annotations=[{"c": "d"}]), "spec": spec})
        claims = [{"name": name, "resourceClaimTemplateName": "t"} for name in self.some(["x", "y"], 1)]
        user = pod("p", self.held(), resourceClaims=claims, **self.maybe(nodeName=["node-a"]))
        return [*self.some([template]), user], self.pod_changes() + [user, template, template, delete("ResourceClaimTemplate", "t")]

    def namespace_deletion(self):
        content = [create("ConfigMap", "a", self.held(0.6)), create("ConfigMap", "b", self.held(0.6)), create("Secret", "c", self.held(0.6)),
                   create("Service", "s", self.held(), spec={"ports": [{"port": 80}]}), pod("p", self.held())]
        setup = self.some(content, 2)
        return [*setup, delete("Namespace", self.namespace)], [release(kind, name) for _, kind, name, _ in setup]

    def taints(self):
        def taint(key):
            return {"key": key, "effect": self.random.choice(["NoExecute", "NoExecute", "NoSchedule"]), **self.maybe(value=["v"])}

        def toleration(key):
            match = self.random.choice([{"operator": "Exists"}, {"value": "v"}])
            return {"key": key, "effect": "NoExecute", **match, **self.maybe(tolerationSeconds=[0, 3600])}

        node = self.namespace
        status = {"conditions": [{"type": "Ready", "status": "True"}]}
        pods = [pod(name, nodeName=node, tolerations=[*map(toleration, self.some(["a", "b"]))]) for name in "pqr"]
        changes = [patch("Node", node, spec={"taints": [*map(taint, self.some(["a", "b"]))]}) for _ in range(4)]
        changes += [patch("Node", node, spec={"unschedulable": value}) for value in [True, False]]
        changes += [patch("Node", f"{node}/status", status={"conditions": [{"type": kind, "status": self.random.choice(["True", "False"])}]})
                    for kind in ["MemoryPressure", "DiskPressure", "PIDPressure", "NetworkUnavailable"]]
        return [create("Node", node, status=status), *pods], changes
