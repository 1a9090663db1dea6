"""Objects with their histories, for `housekeeping.py`. A seed tells one story, about one or two small controllers."""
from generator import Generator

STEPS = 5
HOLD = "example.com/hold"
# This stands for the UID of the object whose kind and name follow.
UID_OF = "uid-of:"
# This stands for a certificate signing request with the subject that follows.
REQUEST_OF = "request-of:"
FAMILIES = ["10.1.{}.{}", "fd00:{}::{}"]
PAST = "2020-06-01T00:00:00Z"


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


def node(name, metadata=None):
    return create("Node", name, metadata, status={"conditions": [{"type": "Ready", "status": "True"}]})


def replication_controller(replicas):
    template = {"metadata": {"labels": {"app": "w"}}, "spec": {"containers": [{"name": "c", "image": "v"}]}}
    return create("ReplicationController", "w", spec={"replicas": replicas, "template": template})


class Story(Generator):
    """The requests that set a seed up, and those that follow one at a time. Each is [method, kind, name, body]."""

    def __init__(self, seed):
        super().__init__(seed)
        self.seed, self.namespace = seed, f"seed-{seed}"
        topics = [self.mirroring, self.garbage, self.aggregation, self.accounts, self.volumes, self.device_claims,
                  self.namespace_deletion, self.taints, self.quotas, self.cron_jobs, self.autoscalers, self.certificates,
                  self.pod_garbage, self.attachments, self.replication, self.protection, self.service_ranges, self.policies,
                  self.quotas, self.garbage]
        topic = topics[seed % len(topics)]
        self.topic = topic.__name__
        self.setup, changes = topic()
        self.steps = [self.random.choice(changes) for _ in range(STEPS)]

    def some(self, values, least=0):
        return self.random.sample(values, self.random.randint(least, len(values)))

    def held(self, chance=0.3):
        return self.maybe(chance, finalizers=[[HOLD]])

    def service(self, metadata=None, **spec):
        """An address that the API server chose could be one of another seed's ServiceCIDR."""
        address = f"10.96.{1 + self.seed // 256 % 250}.{self.seed % 256}"
        return create("Service", "s", metadata, spec={"ports": [{"port": 80}], "clusterIP": address, **spec})

    def subsets(self, families):
        """Two subsets share no address and no port. Kubernetes would regroup those, and Martlet does not."""
        def address(ip):
            return {"ip": ip, **self.maybe(0.3, hostname=["a", "b"], nodeName=["node-a"], targetRef=[{"kind": "Pod", "name": "p"}])}

        def subset(number):
            first, *others = map(address, self.some([family.format(number, host) for family in families for host in [1, 2]], 1))
            ports = [{"name": f"{name}{number}", "port": port, **self.maybe(0.2, protocol=["UDP"], appProtocol=["h2c"])}
                     for name, port in self.some([("a", 80), ("b", 81)], number - 1)]
            return {"addresses": [first, *others[1:]], "notReadyAddresses": others[:1], "ports": ports}

        return [subset(number + 1) for number in range(self.random.randint(0, 2))]

    def mirroring(self):
        skip, leader = "endpointslice.kubernetes.io/skip-mirror", "control-plane.alpha.kubernetes.io/leader"
        service = self.service(**self.maybe(clusterIP=["None"]))
        metadata = self.maybe(labels=[{"team": "x"}], annotations=[{"note": "y"}, {"kubectl.kubernetes.io/last-applied-configuration": "{}"}])
        endpoints = create("Endpoints", "s", metadata, subsets=self.subsets(FAMILIES))
        marks = [{"labels": {skip: "true"}}, {"labels": {skip: None, "team": "z"}}, {"annotations": {leader: "me"}}, {"annotations": None}]
        # Kubernetes can fail for a long time at a change that needs new slices in both families.
        return [service, endpoints], [
            *(patch("Endpoints", "s", subsets=self.subsets([self.random.choice(FAMILIES)])) for _ in range(5)), *(patch("Endpoints", "s", metadata=mark) for mark in marks),
            patch("Service", "s", spec={"selector": {"app": "none"}}), patch("Service", "s", spec={"selector": None}),
            delete("Service", "s"), delete("Endpoints", "s"), service, endpoints]

    def garbage(self):
        def owner(name, blocks=True):
            return {"apiVersion": "v1", "kind": "ConfigMap", "name": name, "uid": f"{UID_OF}ConfigMap/{name}", "blockOwnerDeletion": blocks}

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
        # Kubernetes would notice a template that comes after its pod only at its next, ever later try.
        return [*self.random.choice([[template]] * 3 + [[]]), user], self.pod_changes() + [user, user, delete("ResourceClaimTemplate", "t")]

    def namespace_deletion(self):
        content = [create("ConfigMap", "a", self.held(0.6)), create("ConfigMap", "b", self.held(0.6)), create("Secret", "c", self.held(0.6)),
                   self.service(self.held()), pod("p", self.held())]
        setup = self.some(content, 2)
        return [*setup, delete("Namespace", self.namespace)], [release(kind, name) for _, kind, name, _ in setup]

    def taints(self):
        def taint(key):
            return {"key": key, "effect": self.random.choice(["NoExecute", "NoExecute", "NoSchedule"]), **self.maybe(value=["v"])}

        def toleration(key):
            match = self.random.choice([{"operator": "Exists"}, {"value": "v"}])
            return {"key": key, "effect": "NoExecute", **match, **self.maybe(tolerationSeconds=[0, 3600])}

        name = self.namespace
        pods = [pod(letter, nodeName=name, tolerations=[*map(toleration, self.some(["a", "b"]))]) for letter in "pqr"]
        changes = [patch("Node", name, spec={"taints": [*map(taint, self.some(["a", "b"]))]}) for _ in range(4)]
        changes += [patch("Node", name, spec={"unschedulable": value}) for value in [True, False]]
        changes += [patch("Node", f"{name}/status", status={"conditions": [{"type": kind, "status": self.random.choice(["True", "False"])}]})
                    for kind in ["MemoryPressure", "DiskPressure", "PIDPressure", "NetworkUnavailable"]]
        return [node(name), *pods], changes

    def quotas(self):
        def container(name):
            amounts = [{"cpu": "100m"}, {"cpu": "1", "memory": "1Gi"}, {"memory": "100M", "ephemeral-storage": "1Gi"}]
            return {"name": name, "image": "v", "resources": self.maybe(0.6, requests=amounts) or self.maybe(0.7, limits=amounts)}

        def user(name):
            first = [[container("i")], [{**container("i"), "restartPolicy": "Always"}]]
            more = self.maybe(0.3, initContainers=first, activeDeadlineSeconds=[3600])
            return create("Pod", name, self.held(), spec={"containers": [*map(container, self.some(["a", "b"], 1))], **more})

        def hard(names):
            return {name: self.random.choice(["2", "10", "5Gi"]) for name in self.some(names, 1)}

        names = ["pods", "count/pods", "cpu", "requests.memory", "limits.cpu", "limits.memory", "requests.ephemeral-storage"]
        scope = self.random.choice([None, None, None, "Terminating", "NotTerminating", "BestEffort", "NotBestEffort"])
        if scope:
            names = ["pods"] if scope == "BestEffort" else [names[0], *names[2:6]]
        else:
            names += ["services", "services.nodeports", "services.loadbalancers", "configmaps", "count/secrets",
                      "persistentvolumeclaims", "requests.storage", "slow.storageclass.storage.k8s.io/requests.storage"]
        ports = [{"name": "a", "port": 80}, {"name": "b", "port": 81}]
        claim = {"accessModes": ["ReadWriteOnce"], "storageClassName": self.random.choice(["", "slow"]), "resources": {"requests": {"storage": "1500m"}}}
        objects = [user("p"), user("q"), create("Secret", "t"), create("ConfigMap", "m"), create("PersistentVolumeClaim", "data", spec=claim),
                   self.service(ports=ports, **self.maybe(0.7, type=["NodePort", "LoadBalancer"]))]
        quota = create("ResourceQuota", "q", spec={"hard": hard(names), "scopes": [scope] if scope else []})
        changes = [delete(kind, name) for _, kind, name, _ in objects] + [patch("ResourceQuota", "q", spec={"hard": hard(names)})]
        changes += [patch("Service", "s", spec={"type": "ClusterIP"}), patch("Pod", "p", spec={"activeDeadlineSeconds": 1800})]
        changes += [patch("Pod", "p/status", status={"phase": "Succeeded"}), release("Pod", "p")]
        return [*self.some(objects, 2), quota], objects + changes

    def cron_jobs(self):
        # Since another controller is said to manage these Jobs, the test can end them.
        job = {"managedBy": "example.com/test", "template": {"spec": {"restartPolicy": "Never", "containers": [{"name": "c", "image": "v"}]}}}
        owner = {"apiVersion": "batch/v1", "kind": "CronJob", "name": "w", "uid": f"{UID_OF}CronJob/w", "controller": True}

        def end(name, year):
            types, times = self.random.choice([(["SuccessCriteriaMet", "Complete"], ["startTime", "completionTime"]),
                                               (["FailureTarget", "Failed"], ["startTime"])])
            conditions = [{"type": kind, "status": "True"} for kind in types]
            return patch("Job", f"{name}/status", status={"conditions": conditions, **dict.fromkeys(times, f"{year}-01-01T00:00:00Z")})

        metadata = self.maybe(labels=[{"a": "b"}], annotations=[{"c": "d"}])
        spec = {"schedule": "0 0 1 1 *", "jobTemplate": {"metadata": metadata, "spec": job}}
        spec.update(self.maybe(concurrencyPolicy=["Forbid", "Replace"], successfulJobsHistoryLimit=[0, 1], failedJobsHistoryLimit=[0, 2]))
        spec.update(self.maybe(0.2, suspend=[True], timeZone=["Asia/Tokyo"], startingDeadlineSeconds=[0]))
        active = {"apiVersion": "batch/v1", "kind": "Job", "namespace": self.namespace, "name": "a", "uid": f"{UID_OF}Job/a"}
        setup = [create("CronJob", "w", spec=spec), *(create("Job", name, {"ownerReferences": [owner]}, spec=job) for name in "abc")]
        setup += self.some([patch("CronJob", "w/status", status={"active": [active]})])
        changes = [*map(end, "abc", self.random.sample(range(2021, 2025), 3))] * 2 + [delete("Job", "a", propagationPolicy="Background")]
        # A last run long ago makes the next one due.
        return setup, changes + [patch("CronJob", "w/status", status={"lastScheduleTime": PAST})] * 3 + [patch("CronJob", "w", spec={"suspend": False})]

    def autoscalers(self):
        def autoscaler(name):
            target = {"apiVersion": "v1", "kind": "ReplicationController", "name": "w"}
            return create("HorizontalPodAutoscaler", name, spec={"scaleTargetRef": target, "maxReplicas": 3, **self.maybe(minReplicas=[2])})

        setup = [replication_controller(self.random.choice([0, 1, 2, 5])), autoscaler("h")]
        changes = [patch("ReplicationController", "w", spec={"replicas": count}) for count in [0, 1, 4]]
        changes += [patch("HorizontalPodAutoscaler", "h", spec={"minReplicas": least, "maxReplicas": most}) for least, most in [(1, 1), (4, 5)]]
        return setup, changes + [delete("ReplicationController", "w"), setup[0]]

    def certificates(self):
        def request(name):
            subject, signer, usage = self.random.choice([
                ("/CN=ada/O=team", "kube-apiserver-client", "client auth"), ("/CN=ada/O=team", "elsewhere", "client auth"),
                ("/O=system:nodes/CN=system:node:n", "kube-apiserver-client-kubelet", "client auth"),
                ("/O=system:nodes/CN=system:node:n DNS:n,IP:192.0.2.9", "kubelet-serving", "server auth")])
            subject = self.random.choice([subject] * 6 + ["/CN=ada", "/O=system:nodes/CN=ada", subject.split()[0] + " email:ada@example.com"])
            usages = [usage, "digital signature"] + self.random.choice([[], [], ["key encipherment"], ["key encipherment"], ["code signing"]])
            spec = {"request": REQUEST_OF + subject, "signerName": f"kubernetes.io/{signer}", "usages": usages}
            return create("CertificateSigningRequest", name, spec=spec)

        def decide(name, verdict):
            return patch("CertificateSigningRequest", f"{name}/approval", status={"conditions": [{"type": verdict, "status": "True", "reason": "Test"}]})

        names = [f"{self.namespace}-{letter}" for letter in "abc"]
        return [*map(request, names)], [decide(name, verdict) for name in names for verdict in ["Approved"] * 3 + ["Denied"]]

    def pod_garbage(self):
        name = self.namespace
        setup = [node(name), pod("p", self.held(0.6)), pod("q", self.held(), nodeName=name)]
        setup.append(patch("Pod", "q/status", status={"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}))
        broken = patch("Node", name, spec={"taints": [{"key": "node.kubernetes.io/out-of-service", "effect": "NoSchedule"}]})
        states = [patch("Node", f"{name}/status", status={"conditions": [{"type": "Ready", "status": status}]}) for status in ["False", "False", "True"]]
        return setup, [broken, broken, *states, delete("Pod", "p"), delete("Pod", "q"), release("Pod", "q")]

    def attachments(self):
        def volume(name):
            spec = {"accessModes": [mode], "storageClassName": "", "capacity": {"storage": "1Gi"}, "claimRef": {"namespace": self.namespace, "name": name}}
            claim = {"accessModes": [mode], "storageClassName": "", "resources": {"requests": {"storage": "1Gi"}}}
            source = {"driver": "disks.example.com", "volumeHandle": self.namespace}
            return [create("PersistentVolume", f"{self.namespace}-{name}", spec={**spec, "csi": source}), create("PersistentVolumeClaim", name, spec=claim)]

        def user(name, claim, place):
            return pod(name, nodeName=place, volumes=[{"name": "v", "persistentVolumeClaim": {"claimName": claim}}])

        mode = self.random.choice(["ReadWriteOnce", "ReadWriteOnce", "ReadWriteMany"])
        first, second = places = [f"{self.namespace}-{letter}" for letter in "ab"]
        managed = {"annotations": {"volumes.kubernetes.io/controller-managed-attach-detach": "true"}}
        users = [user("p", "x", first), user("q", self.random.choice("xy"), first), user("r", self.random.choice("xy"), second)]
        changes = [delete("Pod", name, gracePeriodSeconds=0) for name in "ppqr"] + [patch("Pod", "p/status", status={"phase": "Succeeded"})]
        changes += [patch("Node", f"{first}/status", status={"volumesInUse": names}) for names in [None, [f"kubernetes.io/csi/disks.example.com^{self.namespace}"]]]
        return [*(node(place, managed) for place in places), *volume("x"), *volume("y")], users * 3 + changes

    def replication(self):
        changes = [patch("ReplicationController", "w", spec={"replicas": count}) for count in [1, 2, 3]]
        changes += [delete("ReplicationController", "w", propagationPolicy=policy) for policy in ["Orphan", "Background"]]
        return [replication_controller(self.random.randint(0, 3))], changes + [replication_controller(2)] * 2

    def protection(self):
        name = self.namespace
        attributes = create("VolumeAttributesClass", name, driverName="disks.example.com", parameters={"speed": "high"})
        common = {"accessModes": ["ReadWriteOnce"], "storageClassName": name, **self.maybe(0.7, volumeAttributesClassName=[name])}
        source = {"driver": "disks.example.com", "volumeHandle": name}
        volume = create("PersistentVolume", name, spec={**common, "capacity": {"storage": "1Gi"}, "csi": source})
        claim = create("PersistentVolumeClaim", "data", spec={**common, "resources": {"requests": {"storage": "1Gi"}}})
        return [attributes, volume, *self.some([claim])], [claim] + [delete(kind, each) for _, kind, each, _ in [attributes, volume, claim]]

    def service_ranges(self):
        prefix = f"172.{16 + self.seed // 256 % 16}.{self.seed % 256}"
        ranges = [create("ServiceCIDR", f"{self.namespace}-{size}", spec={"cidrs": [f"{prefix}.0/{size}"]}) for size in [24, 26]]
        services = [create("Service", name, spec={"clusterIP": f"{prefix}.{number}", "ports": [{"port": 80}]}) for name, number in [("a", 5), ("b", 200)]]
        return ranges, services * 2 + [delete(kind, name) for _, kind, name, _ in ranges + services]

    def policies(self):
        def spec():
            group, resource = self.random.choice([("apps", "deployments"), ("", "pods"), ("", "configmaps"), ("apps", "*")])
            rule = {"apiGroups": [group], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": [resource]}
            expressions = ["object.spec.replicas > 1", "object.spec.replicas > '1'", "object.metadata.name.startsWith('a')", "has(object.data)",
                           "object.spec.containers.all(c, c.imag != '')", "oldObject.metadata.labels['a'] == 1"]
            return {"matchConstraints": {"resourceRules": [rule]}, "validations": [{"expression": text} for text in self.some(expressions, 1)]}

        return [create("ValidatingAdmissionPolicy", self.namespace, spec=spec())], [patch("ValidatingAdmissionPolicy", self.namespace, spec=spec()) for _ in range(4)]
