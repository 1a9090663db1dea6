#!/usr/bin/env python3
"""`make bench NAME=client`: the CPU time and memory of an informer on a kube-apiserver's pods, and of an idle operator."""
import argparse, base64, hashlib, json, os, shutil, statistics, subprocess, sys, tempfile, time, uuid
from pathlib import Path

sys.dont_write_bytecode = True
from apiclient import Client

parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("programs", help="the directory with informer-bench and WebsiteOperator")
parser.add_argument("--kubernetes", help="the directory with kube-apiserver, if that is not on the PATH")
parser.add_argument("--client-go", help="the program that was built from informer.go")
parser.add_argument("--pods", type=int, default=10_000)
parser.add_argument("--replicas", type=int, default=10, help="the number of pods with one template")
parser.add_argument("--rounds", type=int, default=5)
parser.add_argument("--data", help="a directory that keeps the pods for further runs")


def start_servers(program, directory):
    """Starts etcd and kube-apiserver, which end with this PID namespace, and returns a client."""
    key, certificate = f"{directory}/key", f"{directory}/certificate"
    subprocess.run("ip link set lo up".split(), check=True)
    subprocess.run(
        "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=bench/O=system:masters".split()
        + ["-addext", "subjectAltName=IP:127.0.0.1", "-keyout", key, "-out", certificate], check=True, capture_output=True)

    def data(path): return base64.b64encode(Path(path).read_bytes()).decode()
    os.environ["KUBECONFIG"] = f"{directory}/kubeconfig"
    Path(directory, "kubeconfig").write_text(json.dumps({
        "apiVersion": "v1", "kind": "Config", "current-context": "bench",
        "contexts": [{"name": "bench", "context": {"cluster": "bench", "user": "bench"}}],
        "clusters": [{"name": "bench", "cluster": {
            "server": "https://127.0.0.1:6443", "certificate-authority-data": data(certificate)}}],
        "users": [{"name": "bench", "user": {"client-certificate-data": data(certificate), "client-key-data": data(key)}}]}))
    log = open(f"{directory}/log", "w")
    subprocess.Popen(["etcd", "--data-dir", f"{directory}/etcd"], stderr=log)
    server = subprocess.Popen([
        program, "--etcd-servers=http://localhost:2379", "--advertise-address=192.0.2.1", "--authorization-mode=RBAC",
        f"--tls-cert-file={certificate}", f"--tls-private-key-file={key}", f"--client-ca-file={certificate}",
        f"--service-account-key-file={key}", f"--service-account-signing-key-file={key}",
        "--service-account-issuer=bench"], stderr=log)
    while server.poll() is None:
        try:
            client = Client(directory)
            client.send("GET", "/api/v1/namespaces/default")
            return client
        except (OSError, AssertionError):
            time.sleep(1)
    sys.exit(Path(log.name).read_text()[-2000:])


def pod_requests(number, replicas):
    """The creation of a Deployment's pod, and its kubelet's report. The server adds a token volume and managed fields."""
    def digest(text): return hashlib.sha256(text.encode()).hexdigest()
    def moment(step): return time.strftime("%FT%TZ", time.gmtime(1_700_000_000 + number * 7 + step))
    group = number // replicas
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


def run(options, server, directory):
    client = start_servers(server, directory)
    if not client.send("GET", "/api/v1/pods?limit=1")["items"]:
        client.send("POST", "/api/v1/namespaces/default/serviceaccounts", {"metadata": {"name": "default"}})
        for requests in zip(*(pod_requests(number, options.replicas) for number in range(options.pods))):
            client.send_all(requests)
    programs = [f"{options.programs}/informer-bench"] + ([options.client_go] if options.client_go else [])
    rounds = [[measure_informer(program, options.pods) for program in programs] for _ in range(options.rounds)]
    print(f"An informer on {options.pods} pods, {options.replicas} of each template (medians of {options.rounds} runs)")
    rows = [("CPU time to sync, ms", 1 / 2), ("anonymous memory when synced, MiB", 1 / 3),
            ("the same after Go's garbage is returned, MiB", 1 / 3)]
    for row, (title, aim) in enumerate(rows):
        ours, *others = [statistics.median(result[row] for result in side) for side in zip(*rounds)]
        beside = "".join(f"   client-go {other:7.1f}   ratio {ours / other:.2f} (aim: {aim:.2f})" for other in others)
        print(f"  {title:45} Swift {ours:7.1f}{beside}", flush=True)
    idle = measure_operator(f"{options.programs}/WebsiteOperator", client)
    print(f"The example operator idles in {idle:.1f} MiB of anonymous memory (aim: 10)")


if __name__ == "__main__":
    arguments = parser.parse_args()
    os.environ["PATH"] += ":/usr/sbin:/sbin"
    found = shutil.which("kube-apiserver", path=arguments.kubernetes)
    if not found: sys.exit("kube-apiserver was not found: name its directory with KUBERNETES=")
    if os.getpid() != 1:
        os.execvp("unshare", "unshare --mount --net --pid --fork --mount-proc --kill-child".split() + sys.orig_argv)
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as scratch: run(arguments, found, arguments.data or scratch)
