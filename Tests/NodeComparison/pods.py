"""Generates a pod, and the objects and host files that it refers to."""
import base64

IMAGE = "martlet.local/actor:1"
SECOND_IMAGE = "martlet.local/actor:2"
PULLED_IMAGE = "127.0.0.1:5000/actor:1"
DRIVER = "compare.martlet.io"


def field(path):
    return {"fieldRef": {"fieldPath": path}}


def resource(name, **more):
    return {"resourceFieldRef": {"resource": name, **more}}


def encoded(text):
    return base64.b64encode(text.encode()).decode()


class PodGenerator:
    """The pod and all of its objects have the same name, which is also the start of the containers' names."""

    def __init__(self, seed, dice, needs):
        """`needs` is what an outage will take away: "share", "driver", "registry", or None."""
        self.dice = dice
        self.name = f"s{seed}"
        self.folder = f"/mnt/{self.name}"
        self.ports = iter(range(10000 + seed % 1000 * 10, 20010))
        self.needs = needs if self.chance(0.6) else None
        self.objects = [
            {"kind": "ConfigMap", "data": {"a": "one", "b": "two\n", "1-odd.key": "three"},
             "binaryData": {"binary": encoded("\x01\x02")}},
            {"kind": "Secret", "data": {"a": encoded("secret one"), "b": encoded("secret two")}},
            {"kind": "ServiceAccount"},
        ]
        self.spec = {"nodeName": "node", "serviceAccountName": self.name, "terminationGracePeriodSeconds": 3}
        self.spec["restartPolicy"] = self.pick("Always", "Always", "OnFailure", "Never")
        self.spec["securityContext"] = self.pod_security()
        self.spec |= self.namespaces() | self.names()
        self.volumes = self.choose_volumes()
        roles = [self.pick("init", "sidecar") for _ in range(self.pick(0, 0, 0, 1, 1, 2))]
        self.spec["initContainers"] = [self.container(role, index) for index, role in enumerate(roles)]
        # The names do not come in alphabetical order.
        self.spec["containers"] = [self.container("main", 9 - index) for index in range(self.pick(1, 1, 1, 2, 3))]
        self.spec["volumes"] = [{"name": name, **source} for name, source in self.volumes.items()]
        self.spec["volumes"].append({"name": "control", "hostPath": {"path": f"{self.folder}/control"}})
        self.spec["volumes"] += self.some(0.1, {"name": "unused", "secret": {"secretName": "absent"}})

    def chance(self, probability):
        return self.dice.random() < probability

    def pick(self, *choices):
        return self.dice.choice(choices)

    def some(self, probability, *choices):
        return [choice for choice in choices if self.chance(probability)]

    def fields(self, probability, **choices):
        return dict(self.some(probability, *choices.items()))

    def pod_security(self):
        security = self.fields(0.3, fsGroup=2000, supplementalGroups=[60000, 50000], runAsUser=self.pick(1000, 4321))
        if "runAsUser" in security:
            security |= self.fields(0.5, runAsGroup=3000, runAsNonRoot=True)
        profile = {"type": self.pick("Unconfined", "RuntimeDefault")}
        return security | self.fields(0.15, seccompProfile=profile, fsGroupChangePolicy="OnRootMismatch")

    def namespaces(self):
        chosen = self.fields(0.1, hostNetwork=True, hostIPC=True, **{self.pick("shareProcessNamespace", "hostPID"): True})
        if not chosen and self.chance(0.1):
            self.spec["securityContext"]["sysctls"] = [{"name": "net.ipv4.tcp_syncookies", "value": "0"}]
        return chosen

    def names(self):
        dns = {"nameservers": ["192.0.2.53"], "searches": ["example.com"], "options": [{"name": "ndots", "value": "2"}]}
        aliases = [{"ip": "192.0.2.7", "hostnames": ["seven", "sieben"]}]
        policy = self.pick("Default", "ClusterFirstWithHostNet")
        return self.fields(0.15, hostname="given", subdomain="sub", setHostnameAsFQDN=True, hostAliases=aliases,
                           dnsConfig=dns, dnsPolicy=policy, automountServiceAccountToken=False, enableServiceLinks=False)

    def choose_volumes(self):
        def files():
            items = [{"key": "a", "path": "a", "mode": 0o400}, {"key": "b", "path": "deep/b"}]
            return self.fields(0.3, defaultMode=self.pick(0o600, 0o755), items=items, optional=True)

        facts = [{"path": "a", **field("metadata.labels")}, {"path": "deep/name", "mode": 0o440, **field("metadata.name")}]
        parts = [
            {"configMap": {"name": self.name, "items": [{"key": "a", "path": "a"}]}},
            {"secret": {"name": self.name, "items": [{"key": "b", "path": "b"}], "optional": self.chance(0.5)}},
            {"serviceAccountToken": {"path": "token", "audience": "someone"}},
            {"downwardAPI": {"items": [{"path": "labels", **field("metadata.labels")}]}},
        ]
        kind = self.pick("", "Directory", "DirectoryOrCreate")
        csi = {"driver": DRIVER, "volumeAttributes": {"size": "small"}}
        csi |= self.fields(0.4, readOnly=True, fsType="ext4", nodePublishSecretRef={"name": self.name})
        volumes = self.fields(
            0.22,
            empty={"emptyDir": self.fields(0.4, medium="Memory", sizeLimit="16Mi")},
            config={"configMap": {"name": self.name, **files()}},
            secret={"secret": {"secretName": self.name, **files()}},
            downward={"downwardAPI": {"items": facts}},
            projected={"projected": {"sources": parts, **self.fields(0.3, defaultMode=0o640)}},
            host={"hostPath": {"path": f"{self.folder}/host", "type": kind}},
            claim={"persistentVolumeClaim": {"claimName": self.name, **self.fields(0.2, readOnly=True)}},
        )
        if self.chance(0.1) or self.needs == "driver":
            volumes["csi"] = {"csi": csi}
        if self.needs == "share":
            volumes["share"] = {"hostPath": {"path": f"/mnt/share/{self.name}", "type": "DirectoryOrCreate"}}
        if "claim" in volumes:
            self.add_claim()
        return volumes

    def add_claim(self):
        source = self.pick(
            {"local": {"path": f"{self.folder}/disk"}, **self.fields(0.5, mountOptions=["noexec"])},
            {"hostPath": {"path": f"{self.folder}/disk"}},
            {"csi": {"driver": DRIVER, "volumeHandle": self.name, **self.fields(0.5, fsType="xfs")},
             **self.fields(0.5, mountOptions=["noatime"])},
        )
        common = {"accessModes": [self.pick("ReadWriteOnce", "ReadWriteMany")], "storageClassName": ""}
        anywhere = [{"matchExpressions": [{"key": "kubernetes.io/os", "operator": "Exists"}]}]
        volume = {"capacity": {"storage": "1Gi"}, "nodeAffinity": {"required": {"nodeSelectorTerms": anywhere}}}
        claim = {"volumeName": self.name, "resources": {"requests": {"storage": "1Gi"}}}
        self.objects.append({"kind": "PersistentVolume", "spec": common | volume | source})
        self.objects.append({"kind": "PersistentVolumeClaim", "spec": common | claim})

    def container(self, role, index):
        name, port = f"{self.name}-{role}{index}", next(self.ports)
        # No container fails for ever, so that each pod comes to rest.
        if role == "init":
            plan = self.pick("0", "0", "0", "1 0")
        else:
            plan = self.pick(*["stay"] * 6, "3 stay", *["0 stay"] * (role == "main"))
        on_term = self.pick("0", "0", "7", "ignore")
        words = ["/bin/act.sh", "run", name, str(port), on_term, *plan.split()]
        split = self.pick(1, 2, len(words))
        container = {"name": name, "image": IMAGE, "command": words[:split], "args": words[split:]}
        if self.chance(0.1) or self.needs == "registry":
            container |= {"image": PULLED_IMAGE, "imagePullPolicy": "Always"}
        container |= self.fields(0.1, workingDir=self.pick("/tmp", "/made/here"), stdin=True, tty=True)
        container |= {"resources": self.resources(), "securityContext": self.security(), "volumeMounts": self.mounts()}
        container |= self.environment(name)
        if self.chance(0.25):
            container["terminationMessagePath"] = self.pick("/dev/termination-log", "/tmp/message")
            container["env"].append({"name": "MESSAGE_FILE", "value": container["terminationMessagePath"]})
        container |= self.fields(0.2, terminationMessagePolicy="FallbackToLogsOnError")
        if role == "sidecar":
            container["restartPolicy"] = "Always"
        # A probe or a hook would race with a container that ends by itself.
        if plan == "stay":
            container |= self.probes(name, port) | {"lifecycle": self.hooks(name)}
        return container

    def resources(self):
        amounts = {"cpu": "500m", "memory": "64Mi"}
        chosen = self.pick(
            {}, {}, {"limits": amounts}, {"requests": {"cpu": "10m", "memory": "16Mi"}},
            {"requests": {"cpu": "20m", "memory": "32Mi"}, "limits": amounts | {"ephemeral-storage": "1Gi"}},
        ) | self.fields(0.5, requests={"cpu": "5m", "memory": "8Mi"})
        # A limit without a request is also the request, and all pods of a batch must fit on two cores.
        return {"limits": amounts | {"cpu": "80m"}} if chosen.keys() == {"limits"} else chosen

    def security(self):
        capabilities = self.pick({"drop": ["ALL"]}, {"add": ["NET_ADMIN"], "drop": ["CHOWN"]}, {"add": ["ALL"]},
                                 {"drop": ["ALL"], "add": ["NET_BIND_SERVICE"]})
        power = self.pick({"privileged": True}, {"allowPrivilegeEscalation": False}) if self.chance(0.25) else {}
        return power | self.fields(0.15, capabilities=capabilities, readOnlyRootFilesystem=True, runAsUser=1000)

    def mounts(self):
        mounts = [{"name": "control", "mountPath": "/control"}]
        for name in self.volumes:
            mount = {"name": name, "mountPath": f"/volumes/{name}", **self.fields(0.2, readOnly=True)}
            if name in ["config", "secret", "downward", "projected"]:
                mount |= self.fields(0.2, subPath="a")
            elif name in ["empty", "host", "claim"] and self.chance(0.25):
                mount |= self.pick({"subPath": "made/here"}, {"subPathExpr": "of-$(POD)"})
            mounts.append(mount)
        return mounts

    def environment(self, name):
        sources = self.fields(
            0.15,
            KEY={"configMapKeyRef": {"name": self.name, "key": "a"}},
            ABSENT={"configMapKeyRef": {"name": "absent", "key": "a", "optional": True}},
            SECRET={"secretKeyRef": {"name": self.name, "key": "b", "optional": self.chance(0.5)}},
            LABEL=field("metadata.labels['color']"),
            ADDRESS=field(self.pick("status.podIP", "status.podIPs", "status.hostIP")),
            ACCOUNT=field("spec.serviceAccountName"),
            MEMORY=resource("limits.memory"),
            CPU=resource(self.pick("limits.cpu", "requests.cpu"), divisor=self.pick("1", "1m")),
        )
        env = [{"name": "POD", "valueFrom": field("metadata.name")}, {"name": "NAME", "value": name}]
        env += [{"name": variable, "valueFrom": source} for variable, source in sources.items()]
        env += self.some(0.2, {"name": "TEXT", "value": "$(KEY) $$(POD) $(LATER) $(FROM_IMAGE) $(X_a)"},
                         {"name": "FROM_IMAGE", "value": "pod"}, {"name": "LATER", "value": ""})
        whole = self.some(0.1, {"configMapRef": {"name": self.name}, "prefix": "X_"}, {"secretRef": {"name": self.name}})
        return {"env": env, "envFrom": whole}

    def probes(self, name, port):
        def probe(file):
            command = ["/bin/act.sh", "probe", self.pick(name, name, "$(NAME)"), file]
            action = self.pick({"exec": {"command": command}}, {"httpGet": {"port": port, "path": f"/{name}.{file}"}},
                               {"httpGet": {"port": port, "path": f"/{name}.{file}"}}, {"tcpSocket": {"port": port}})
            return action | {"initialDelaySeconds": 2, "periodSeconds": 2, "timeoutSeconds": 10, "failureThreshold": 2}

        starting = probe("live") | {"failureThreshold": 30}
        return self.fields(0.25, readinessProbe=probe("ready"), livenessProbe=probe("live")) | self.fields(
            0.1, startupProbe=starting)

    def hooks(self, name):
        def hook(kind, exit_code):
            return {"exec": {"command": ["/bin/act.sh", "hook", name, kind, str(exit_code)]}}

        may_fail = self.spec["restartPolicy"] == "Never" and "main" in name
        before_stop = self.pick(hook("preStop", 0), hook("preStop", 1), {"sleep": {"seconds": 1}})
        return self.fields(0.2, postStart=hook("postStart", int(may_fail and self.chance(0.5))), preStop=before_stop)
