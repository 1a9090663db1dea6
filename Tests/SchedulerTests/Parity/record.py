#!/usr/bin/env python3
"""Records what kube-scheduler 1.37 makes of random clusters, for `SchedulerParityTests`.

Usage: record.py KUBE-SCHEDULER URL SEED CLUSTERS > answers.jsonl
URL is that of `kubectl proxy` to an empty API server without controllers. Each cluster is a line with its objects, and
then a line for each pod that was tried on it, with the FailedScheduling message or the total score of each node.
Every other cluster has devices, and the lines of its pods also have their claims and allocations.
"""
import json, queue, random, re, subprocess, sys, tempfile, threading, time, urllib.request

program, server, seed, clusters = sys.argv[1], sys.argv[2], int(sys.argv[3]), int(sys.argv[4])
random.seed(seed)
HOST, ZONE = "kubernetes.io/hostname", "topology.kubernetes.io/zone"
PATHS = {
    "Namespace": "api/v1/namespaces", "Node": "api/v1/nodes", "PersistentVolume": "api/v1/persistentvolumes",
    "Pod": "api/v1/namespaces/{}/pods", "Service": "api/v1/namespaces/{}/services",
    "ServiceAccount": "api/v1/namespaces/{}/serviceaccounts",
    "PersistentVolumeClaim": "api/v1/namespaces/{}/persistentvolumeclaims",
    "StorageClass": "apis/storage.k8s.io/v1/storageclasses", "CSINode": "apis/storage.k8s.io/v1/csinodes",
    "CSIDriver": "apis/storage.k8s.io/v1/csidrivers",
    "CSIStorageCapacity": "apis/storage.k8s.io/v1/namespaces/{}/csistoragecapacities",
    "DeviceClass": "apis/resource.k8s.io/v1/deviceclasses", "ResourceSlice": "apis/resource.k8s.io/v1/resourceslices",
    "ResourceClaim": "apis/resource.k8s.io/v1/namespaces/{}/resourceclaims",
}
PROFILES = [{"schedulerName": "default-scheduler"}] + [
    {"schedulerName": name, "plugins": plugins, "pluginConfig": [{"name": k, "args": v} for k, v in args.items()]}
    for name, plugins, args in [
        ("packing", {"score": {"disabled": [{"name": "ImageLocality"}], "enabled": [{"name": "NodeAffinity", "weight": 7}]}}, {
            "NodeResourcesFit": {"scoringStrategy": {"type": "MostAllocated", "resources": [
                {"name": "cpu", "weight": 3}, {"name": "memory"}, {"name": "example.com/gpu", "weight": 2}]}},
            "InterPodAffinity": {"hardPodAffinityWeight": 30},
            "PodTopologySpread": {"defaultingType": "List", "defaultConstraints": [
                {"maxSkew": 1, "topologyKey": ZONE, "whenUnsatisfiable": "ScheduleAnyway"},
                {"maxSkew": 2, "topologyKey": HOST, "whenUnsatisfiable": "DoNotSchedule"}]}}),
        ("shaped", {"multiPoint": {"disabled": [{"name": "NodePorts"}, {"name": "DefaultPreemption"}]}}, {
            "NodeResourcesFit": {"ignoredResourceGroups": ["example.com"], "scoringStrategy": {
                "type": "RequestedToCapacityRatio", "requestedToCapacityRatio": {"shape": [
                    {"utilization": 10, "score": 0}, {"utilization": 60, "score": 10}, {"utilization": 95, "score": 3}]}}},
            "InterPodAffinity": {"ignorePreferredTermsOfExistingPods": True},
            "NodeAffinity": {"addedAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [
                {"matchExpressions": [{"key": ZONE, "operator": "NotIn", "values": ["c"]}]}]}}}})]]
CONFIGURATION = {"apiVersion": "kubescheduler.config.k8s.io/v1", "kind": "KubeSchedulerConfiguration", "profiles": PROFILES}


def call(method, path, body=None):
    kind = "application/merge-patch+json" if method == "PATCH" else "application/json"
    request = urllib.request.Request(f"{server}/{path}", body and json.dumps(body, separators=(",", ":")).encode(), {"Content-Type": kind}, method=method)
    try:
        return json.load(urllib.request.urlopen(request))
    except urllib.error.HTTPError as error:
        if error.code not in (404, 409):
            sys.exit(error.read().decode())


def path(made, named=True):
    return PATHS[made["kind"]].format(made["metadata"].get("namespace")) + ("/" + made["metadata"]["name"] if named else "")


def create(made):
    call("POST", path(made, named=False), made)
    if made["kind"] == "Node":
        call("PATCH", path(made), {"spec": {"taints": made["spec"].get("taints")}})
    if made["kind"] == "PersistentVolume":
        call("PATCH", path(made) + "/status", {"status": made["status"]})


def delete(made):
    call("DELETE", path(made) + "?gracePeriodSeconds=0")
    if made["kind"].startswith(("Persistent", "ResourceClaim")):
        call("PATCH", path(made), {"metadata": {"finalizers": None}})


def new(kind, name, namespace=None, labels=None, annotations=None, **fields):
    return {"kind": kind, "metadata": some(name=name, namespace=namespace, labels=labels, annotations=annotations), **fields}


def some(**fields): return {key: value for key, value in fields.items() if value}
def pick(*values): return random.choice(values)
def maybe(chance, make): return make() if random.random() < chance else None
def selector(): return pick({"matchLabels": {"app": pick(*"xyz")}}, {"matchExpressions": [{"key": "app", "operator": pick("In", "NotIn"), "values": ["x", "y"]}]})
def zones(): return {"matchExpressions": [{"key": ZONE, "operator": pick("In", "In", "NotIn"), "values": [pick(*"abc")]}]}
def term(): return {"topologyKey": pick(HOST, ZONE), "labelSelector": selector(), **pick({}, {}, {"namespaces": ["two"]}, {"namespaceSelector": {}})}


def terms(chance):
    return some(requiredDuringSchedulingIgnoredDuringExecution=maybe(chance, lambda: [term() for _ in range(pick(1, 1, 2))]),
                preferredDuringSchedulingIgnoredDuringExecution=maybe(0.2, lambda: [{"weight": pick(5, 60), "podAffinityTerm": term()}]))


def node(name):
    amounts = some(cpu=pick("1", "2", "3500m"), memory=pick("2Gi", "7Gi"), pods=pick("3", "9", "9"), **{"example.com/gpu": pick("", "1", "4")})
    taints = maybe(0.3, lambda: [{"key": "k", "value": pick(*"vw"), "effect": pick("NoSchedule", "PreferNoSchedule")}])
    images = maybe(0.4, lambda: [{"names": ["big:latest"], "sizeBytes": 900_000_000}])
    return new("Node", name, labels=some(**{HOST: name, ZONE: pick("a", "a", "b", "b", "c", "")}),
               spec=some(taints=taints, unschedulable=random.random() < 0.1), status=some(allocatable=amounts, images=images, declaredFeatures=maybe(0.5, lambda: ["RestartAllContainersOnContainerExits"])))


def pod(name, node=None):
    gpu = some(**{"example.com/gpu": maybe(0.15, lambda: "1")})
    requests = some(cpu=pick("", "100m", "700m", "1500m"), memory=pick("", "300Mi", "1Gi", "3Gi"), **gpu)
    container = some(name="c", image=pick("big", "small"), resources=some(requests=requests, limits=gpu),
                     ports=maybe(0.2, lambda: [{"containerPort": 80, "hostPort": 80}]))
    affinity = some(podAffinity=terms(0.15), podAntiAffinity=terms(0.06 if node else 0.2))
    claims = maybe(0.3, lambda: random.sample(["zonal", "labelled", "single", "late", "static", "tight"] + ([] if node else ["immediate", "missing", "dangling"]), pick(1, 1, 2)))
    volumes = [{"name": name, "persistentVolumeClaim": {"claimName": name}} for name in claims or []]
    volumes += maybe(0.08, lambda: [{"name": "disk", "iscsi": {"targetPortal": "t", "iqn": "iqn.2001-04.com.example:d", "lun": 0, "readOnly": pick(True, False)}}]) or []
    volumes += maybe(0.1, lambda: [{"name": "image", "image": {"reference": "big"}}]) or []
    sidecar = {"name": "s", "image": "small", "restartPolicy": "Always", **pick(
        {"ports": [{"containerPort": 81, "hostPort": 81}]},
        {"restartPolicyRules": [{"action": "RestartAllContainers", "exitCodes": {"operator": "In", "values": [1]}}]})}
    spec = some(nodeName=node, containers=[container], volumes=volumes, affinity=affinity, initContainers=maybe(0.2, lambda: [sidecar]),
                resources=maybe(0.07, lambda: {"requests": {"cpu": "1600m", "memory": "3Gi"}}))
    if not node:
        named = lambda: {"matchFields": [{"key": "metadata.name", "operator": "In", "values": [pick("n0", "n1", "n9")]} for _ in range(pick(1, 1, 1, 2))]}
        affinity.update(some(nodeAffinity=some(
            requiredDuringSchedulingIgnoredDuringExecution=maybe(0.25, lambda: {"nodeSelectorTerms": [pick(zones, zones, named)()]}),
            preferredDuringSchedulingIgnoredDuringExecution=maybe(0.3, lambda: [{"weight": pick(3, 40), "preference": zones()} for _ in "12"]))))
        spread = [some(topologyKey=key, maxSkew=pick(1, 2), whenUnsatisfiable=when, labelSelector=selector(),
                       minDomains=when == "DoNotSchedule" and pick(0, 0, 4), nodeAffinityPolicy=pick("", "Ignore"), nodeTaintsPolicy=pick("", "Honor"))
                  for key in (HOST, ZONE) for when in ("DoNotSchedule", "ScheduleAnyway") if random.random() < 0.15]
        spec.update(some(affinity=affinity, topologySpreadConstraints=spread, tolerations=maybe(0.4, lambda: [{"key": "k", "value": "v"}]),
                         schedulerName=pick("", "", "packing", "shaped"), volumes=maybe(0.02, lambda: [{"name": "e", "ephemeral": {"volumeClaimTemplate": {"spec": claim("e")["spec"]}}}])))
    return new("Pod", name, pick("one", "one", "two") if node and not claims else "one", {"app": pick(*"xyz")}, spec=spec)


def claim(name, storage_class="", volume=None, mode="ReadWriteOnce"):
    spec = some(accessModes=[mode], resources={"requests": {"storage": "2Gi"}}, storageClassName=storage_class, volumeName=volume)
    return new("PersistentVolumeClaim", name, "one", annotations=volume and {"pv.kubernetes.io/bind-completed": "yes"}, spec=spec)


def volume(name, labels=None, phase="Bound", **spec):
    spec = {"accessModes": ["ReadWriteOnce"], "capacity": {"storage": "2Gi"}, "csi": {"driver": "disks.example", "volumeHandle": name}, **spec}
    return new("PersistentVolume", name, labels=labels, spec=spec, status={"phase": phase})


def cluster():
    names = [f"n{number}" for number in range(pick(3, 5, 7))]
    late = lambda name, provisioner, **more: new("StorageClass", name, provisioner=provisioner, volumeBindingMode="WaitForFirstConsumer", **more)
    in_zones = lambda: {"required": {"nodeSelectorTerms": [zones()]}}
    return [node(name) for name in names] + [
        new("Service", "web", "one", spec={"selector": {"app": pick(*"xy")}, "clusterIP": "None"}),
        late("late", "disks.example", allowedTopologies=[{"matchLabelExpressions": [{"key": ZONE, "values": [pick(*"ab"), "c"]}]}]),
        late("static", "kubernetes.io/no-provisioner"), late("tight", "tight.example"),
        new("CSIDriver", "tight.example", spec={"storageCapacity": True}),
        new("CSIStorageCapacity", "room", "one", storageClassName="tight", capacity=pick("1Gi", "5Gi", "5Gi"), nodeTopology={"matchLabels": {ZONE: "a"}}),
        volume("zonal", nodeAffinity=in_zones()), volume("labelled", {ZONE: pick("a", "b__c")}), volume("single"),
        volume("free", phase="Available", storageClassName="static", nodeAffinity=in_zones()),
        claim("zonal", volume="zonal"), claim("labelled", volume="labelled"), claim("dangling", volume="gone"), claim("immediate"),
        claim("single", volume="single", mode="ReadWriteOncePod"), claim("late", "late"), claim("static", "static"), claim("tight", "tight"),
    ] + [new("CSINode", name, spec={"drivers": [{"name": "disks.example", "nodeID": name, "allocatable": {"count": pick(1, 2)}}]}) for name in names[:3]
    ] + [pod(f"old{number}", pick(*names)) for number in range(2 * len(names))]


def cel(expression): return [{"cel": {"expression": expression}}]
def opaque(tag): return {"opaque": {"driver": "d.io", "parameters": {"tag": tag}}}
def counters(amount): return {"counters": {"cores": {"value": amount}}}


def device(name, partitioned):
    made = {"name": name, "attributes": {"numa": {"int": pick(0, 1, 2)}}, "capacity": {"memory": {"value": pick("4Gi", "8Gi")}}}
    if partitioned:
        return {**made, "consumesCounters": [{"counterSet": "card", **counters(pick("1", "2", "4"))}]}
    if random.random() < 0.3:
        made["allowMultipleAllocations"] = True
        made["capacity"]["memory"].update(some(requestPolicy=pick(
            None, {"default": "1Gi", "validValues": ["1Gi", "3Gi"]}, {"default": "1Gi", "validRange": {"min": "1Gi", "step": "1Gi", "max": "4Gi"}})))
    return {**made, **some(taints=maybe(0.2, lambda: [{"key": "k", "effect": pick("NoSchedule", "NoExecute", "None")}]), bindsToNode=random.random() < 0.1)}


def pool(name, partitioned, **reach):
    devices = [device(f"d{number}", partitioned) for number in range(pick(2, 4, 6))]
    for made in devices if "perDeviceNodeSelection" in reach else []:
        made.update(pick({"nodeName": "n0"}, {"allNodes": True}, {"nodeSelector": {"nodeSelectorTerms": [zones()]}}))
    parts = [{"devices": devices}] + [{"sharedCounters": [{"name": "card", **counters("6")}]}] * partitioned
    count = len(parts) + (not partitioned and random.random() < 0.05)
    return [new("ResourceSlice", f"{name}-{number}", spec={"driver": "d.io", "pool": {"name": name, "resourceSliceCount": count}, **reach, **part})
            for number, part in enumerate(parts)]


def device_cluster(partitioned):
    names = ["n0", "n1", "n2"]
    shared = pick({"allNodes": True}, {"nodeSelector": {"nodeSelectorTerms": [zones()]}}, {"perDeviceNodeSelection": True})
    return [{**node(name), "spec": {}} for name in names] + [
        new("DeviceClass", "any", spec={"extendedResourceName": "example.com/gpu", "config": [opaque("class")]}),
        new("DeviceClass", "near", spec={"selectors": cel("device.attributes['d.io'].numa < 2")}),
    ] + [part for name in names for part in pool(name, partitioned, nodeName=name)] + pool("fabric", partitioned, **shared)


def option(**more):
    amount = maybe(0.08, lambda: {"allocationMode": "All"}) or {"allocationMode": "ExactCount", "count": maybe(0.02, lambda: 33) or pick(1, 1, 1, 2)}
    test = maybe(0.02, lambda: "other") or f"numa == {pick(0, 1, 2)}"
    return some(deviceClassName=maybe(0.02, lambda: "gone") or pick("any", "any", "near"), selectors=maybe(0.3, lambda: cel(f"device.attributes['d.io'].{test}")),
                tolerations=maybe(0.3, lambda: [{"key": "k", "operator": "Exists"}]), capacity=maybe(0.3, lambda: {"requests": {"memory": pick("500Mi", "1500Mi", "6Gi")}}), **amount, **more)


def device_pod(name, partitioned):
    """A pod with extended resources, or a pod and its claim. Partitions get no constraints and no admin access, with which
    kube-scheduler counts them twice. Only requests for single devices get distinctAttribute."""
    if random.random() < 0.2:
        def container(name):
            amounts = {pick("example.com/gpu", "example.com/gpu", "deviceclass.resource.kubernetes.io/near"): pick("1", "1", "2")}
            return {"name": name, "image": "small", "resources": {"requests": amounts, "limits": amounts}}
        initial = [{**container(f"i{number}"), **some(restartPolicy=pick("", "", "Always"))} for number in range(pick(0, 1, 2))]
        return new("Pod", name, "one", spec=some(containers=[container("c")], initContainers=initial, schedulerName=pick("", "packing"))), None
    requests = [{"name": f"r{number}", **pick({"exactly": option(adminAccess=not partitioned and random.random() < 0.15)}, {"firstAvailable": [option(name=sub) for sub in "ab"]})}
                for number in range(pick(1, 1, 2))]
    kind = "matchAttribute" if re.search('"All"|"count": 2', json.dumps(requests)) else pick("matchAttribute", "distinctAttribute")
    devices = some(requests=requests, constraints=not partitioned and maybe(0.4, lambda: [{kind: "d.io/numa"}]),
                   config=maybe(0.3, lambda: [{"requests": ["r0" if "exactly" in requests[0] else "r0/b"], **opaque("claim")}]))
    spec = {"containers": [{"name": "c", "image": "small"}], "resourceClaims": [{"name": "c", "resourceClaimName": name}]}
    return new("Pod", name, "one", spec=spec), new("ResourceClaim", name, "one", spec={"devices": devices})


def resource_claims(): return [{**made, "kind": "ResourceClaim"} for made in call("GET", PATHS["ResourceClaim"].format("one"))["items"]]


def allocations(probe):
    bound = call("GET", path(probe))
    own = [made["status"]["allocation"] for made in resource_claims() if bound["metadata"]["uid"] in json.dumps(made["status"])]
    mappings = bound["status"].get("extendedResourceClaimStatus", {}).get("requestMappings", [])
    return some(node=bound["spec"]["nodeName"], allocations=[some(**{**made, "allocationTimestamp": None}) for made in own],
                mappings=[f'{entry["containerName"]}={entry["requestName"]}' for entry in mappings])


def waits(pod): return re.search('"(late|static|tight)"', json.dumps(pod))


def answer(probe, log):
    """Reads the scheduler's log up to its word about the pod."""
    create(probe)
    scores, last = {}, "AssumePodVolumes" if waits(probe) else "Successfully bound pod to node"
    for line in log:
        if f'pod="one/{probe["metadata"]["name"]}"' not in line:
            continue
        if match := re.search(r'final score for pod".* node="(\w+)" score=(\d+)', line):
            scores[match[1]] = int(match[2])
        elif match := re.search(r'(?:Unable to schedule pod|Error scheduling pod).* err=("(?:[^"\\]|\\.)*")', line):
            return {"message": json.loads(match[1])}
        elif match := re.search(rf'"{last}".* node="(\w+)"', line):
            return {"scores": scores or {match[1]: 0}}


with tempfile.TemporaryDirectory() as directory:
    with open(f"{directory}/kubeconfig", "w") as file:
        json.dump({"clusters": [{"name": "c", "cluster": {"server": server}}], "contexts": [{"name": "c", "context": {"cluster": "c"}}], "current-context": "c"}, file)
    with open(f"{directory}/config", "w") as file:
        json.dump({**CONFIGURATION, "leaderElection": {"leaderElect": False}, "clientConnection": {"kubeconfig": f"{directory}/kubeconfig", "qps": -1}}, file)
    for namespace in "one", "two":
        create(new("Namespace", namespace, labels={"resource.kubernetes.io/admin-access": "true"}))
        create(new("ServiceAccount", "default", namespace))
    write = lambda line: print(json.dumps(line, separators=(",", ":")), flush=True)
    write(CONFIGURATION)
    for place in range(clusters):
        has_devices, partitioned = place % 2 == 1, place % 6 == 3
        objects = device_cluster(partitioned) if has_devices else cluster()
        for made in objects:
            create(made)
        write({"cluster": objects})
        scheduler = subprocess.Popen([program, "--config", f"{directory}/config", "--secure-port=0", "-v=10"], stderr=subprocess.PIPE, text=True)
        lines = queue.Queue()
        threading.Thread(target=lambda source, lines: [lines.put(line) for line in source], args=(scheduler.stderr, lines)).start()
        log = iter(lambda: lines.get(timeout=60), None)
        for number in range(10 if has_devices else 20):
            probe, wish = device_pod(f"new{number}", partitioned) if has_devices else (pod(f"new{number}"), None)
            if wish:
                create(wish)
            result = answer(probe, log)
            write({**some(pod=probe, claim=wish), **result, **(allocations(probe) if has_devices and "scores" in result else {})})
            delete(probe)
            state = "scheduled" if "scores" in result else "unscheduled"
            # It has assumed volumes now, or forgets a host port that two pods shared: its cluster is no longer ours.
            if "scores" in result and (waits(probe) or re.search('hostPort.*"shaped"', json.dumps(probe))):
                break
            next(line for line in log if f"Delete event for {state} pod" in line and f'pod="one/new{number}"' in line)
            time.sleep(0.1)
        scheduler.kill()
        scheduler.wait()
        for made in objects + resource_claims():
            delete(made)
