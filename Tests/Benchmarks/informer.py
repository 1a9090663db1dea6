"""Fills the API server with pods, and measures the programs in a directory. Run by client.sh."""
import hashlib, os, subprocess, sys, time, uuid
from pathlib import Path
from apiclient import Client, report

# The number of pods with one template.
REPLICAS = 10


def pod_requests(number):
    """The creation of a Deployment's pod, and its kubelet's report. The server adds a token volume and managed fields."""
    def digest(text): return hashlib.sha256(text.encode()).hexdigest()
    def moment(step): return time.strftime("%FT%TZ", time.gmtime(1_700_000_000 + number * 7 + step))
    group = number // REPLICAS
    app, node, address = f"service-{group}", number * 7 % 250, f"10.244.{number // 250 % 256}.{number % 250 + 2}"
    owner, image = f"{app}-{digest(app)[:10]}", f"registry.example.com/{app}"
    name, path = f"{owner}-{number:05}", "/api/v1/namespaces/default/pods"
    probe = {"httpGet": {"path": "/healthz", "port": 8000 + group % 10}}
    pod = {
        "metadata": {
            "name": name, "generateName": owner + "-", "labels": {"app": app, "pod-template-hash": owner[-10:]},
            "annotations": {"checksum/config": digest(owner)},
            "ownerReferences": [{"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": owner, "controller": True,
                                 "uid": str(uuid.UUID(digest(app)[:32]))}]},
        "spec": {"nodeName": f"node-{node}", "containers": [{
            "name": app, "image": f"{image}:1.{group}", "ports": [{"containerPort": 8000 + group % 10}],
            "env": [{"name": f"SETTING_{place}", "value": f"{app}.example.com/{place}"} for place in range(5)],
            "resources": {"requests": {"cpu": f"{100 + group % 50}m", "memory": "128Mi"}, "limits": {"memory": "256Mi"}},
            "livenessProbe": probe, "readinessProbe": probe}]}}
    conditions = ["PodScheduled", "Initialized", "PodReadyToStartContainers", "ContainersReady", "Ready"]
    status = {
        "phase": "Running", "hostIP": f"10.0.0.{node + 1}", "podIP": address, "startTime": moment(0),
        "conditions": [{"type": kind, "status": "True", "lastTransitionTime": moment(step)}
                       for step, kind in enumerate(conditions)],
        "containerStatuses": [{
            "name": app, "ready": True, "started": True, "image": f"{image}:1.{group}",
            "imageID": f"{image}@sha256:{digest(image)}", "containerID": "containerd://" + digest(name),
            "state": {"running": {"startedAt": moment(2)}}}]}
    return (("POST", f"{path}?fieldManager=kube-controller-manager", pod),
            ("PATCH", f"{path}/{name}/status?fieldManager=kubelet", {"status": status}))


def anonymous_mebibytes(process):
    return int(Path(f"/proc/{process.pid}/status").read_text().split("RssAnon:")[1].split()[0]) / 1024


def measure_informer(program, pods):
    """Returns the CPU milliseconds from the start to the sync, the memory then, and the memory without garbage."""
    with subprocess.Popen([program], stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0) as process:
        assert int(process.stdout.readline()) == pods
        # This is the ID that clock_getcpuclockid(3) gives for a process.
        cpu, synced = time.clock_gettime(~process.pid << 3 | 2) * 1000, anonymous_mebibytes(process)
        for _ in range(2):
            process.stdin.write(b"\n")
            process.stdout.readline()
        return cpu, synced, anonymous_mebibytes(process)


def measure_operator(program, client):
    """Returns the example operator's memory when it has served a Website, and has then been idle for half a minute."""
    client.apply("/apis/apiextensions.k8s.io/v1/customresourcedefinitions/websites.example.com",
                 subprocess.check_output([program, "crds"]))
    time.sleep(5)
    client.apply("/apis/example.com/v1/namespaces/default/websites/hello",
                 (Path(__file__).parent / "../../Sources/Examples/WebsiteOperator/website.yaml").read_bytes())
    process = subprocess.Popen([program], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    time.sleep(30)
    client.send("GET", "/apis/apps/v1/namespaces/default/deployments/website-hello")
    return anonymous_mebibytes(process)


programs, pods, client = sys.argv[1], int(sys.argv[2]), Client()
client.send("POST", "/api/v1/namespaces/default/serviceaccounts", {"metadata": {"name": "default"}})
for requests in zip(*map(pod_requests, range(pods))):
    client.send_all(requests)
informers = {os.environ["CONTENDER"]: f"{programs}/informer-bench", "client-go": os.environ.get("CLIENT_GO")}
titles = ["CPU to sync (ms)", "anonymous memory when synced (MiB)", "the same without Go's garbage (MiB)"]
for contender, program in [each for each in informers.items() if each[1]] * 5:
    for title, value in zip(titles, measure_informer(program, pods)):
        report(f"informer, {pods} pods", title, value, contender)
report("idle example operator", "anonymous memory (MiB)", measure_operator(f"{programs}/WebsiteOperator", client))
