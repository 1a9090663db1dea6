#!/usr/bin/env python3
"""The rows of `make bench-node` about what a running cluster does all day.

Usage: day.py ROW KUBECONFIG IMAGE, in a PID namespace that has nothing but a cluster of one node. IMAGE has BusyBox.
It prints a line with a measure and its value for each reading. kubectl must be on the PATH.
"""
import base64
import contextlib
import gzip
import http.client
import json
import os
import pathlib
import random
import ssl
import subprocess
import sys
import time
import urllib.parse

CORE, APPS = "/api/v1/namespaces/default", "/apis/apps/v1/namespaces/default"
DEFINITIONS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"
STREAM_BYTES = 500_000_000
# The time for which a cluster may go on working after its answer.
AFTERMATH_SECONDS = 2


def shell(command):
    return subprocess.run(command, shell=True, text=True, check=True, stdout=subprocess.PIPE).stdout.strip()


def cluster_files(name):
    """The text of a file in /proc of each of the cluster's processes, with the first one, which reaps the orphans."""
    for directory in pathlib.Path("/proc").glob("[0-9]*"):
        if int(directory.name) not in (os.getpid(), os.getppid()):
            with contextlib.suppress(OSError):
                yield (directory / name).read_text()


def cpu_milliseconds():
    """The CPU time of the cluster's processes, and of those that they have reaped."""
    ticks = sum(int(field) for text in cluster_files("stat") for field in text.rpartition(")")[2].split()[11:15])
    return ticks * 1000 / os.sysconf("SC_CLK_TCK")


def anonymous_mebibytes():
    lines = [line.split() for text in cluster_files("smaps_rollup") for line in text.splitlines()]
    return sum(int(words[1]) for words in lines if words[0] == "Pss_Anon:") / 1024


def report(measure, value):
    print(f"{measure}\t{value}", flush=True)


@contextlib.contextmanager
def timed(name):
    time.sleep(AFTERMATH_SECONDS)
    before = cpu_milliseconds()
    yield
    report(f"CPU of {name} (ms)", cpu_milliseconds() - before)


class Client:
    """One HTTP/1.1 connection with a service account's token. Like Go's clients, it accepts gzip."""

    def __init__(self):
        shell("kubectl create serviceaccount day --dry-run=client -o yaml | kubectl apply -f -")
        shell("kubectl create clusterrolebinding day --clusterrole cluster-admin --serviceaccount default:day"
              " --dry-run=client -o yaml | kubectl apply -f -")
        self.token = shell("kubectl create token day")
        server = urllib.parse.urlparse(shell("kubectl config view --minify -o jsonpath='{..server}'"))
        context = ssl.create_default_context()
        context.check_hostname = False
        context.verify_mode = ssl.CERT_NONE
        self.connection = http.client.HTTPSConnection(server.netloc, context=context)

    def send(self, method, path, body=None, accept="application/json"):
        headers = {
            "Authorization": f"Bearer {self.token}", "Content-Type": "application/json", "Accept": accept,
            "Accept-Encoding": "gzip",
        }
        self.connection.request(method, path, body and json.dumps(body), headers)
        answer = self.connection.getresponse()
        content = answer.read()
        if answer.status >= 300:
            sys.exit(f"{method} {path} was answered with {answer.status}: {content[:300]}")
        return gzip.decompress(content) if answer.getheader("Content-Encoding") else content


def pod_spec(script, **container):
    container |= {"name": "main", "image": IMAGE, "command": ["/bin/busybox", "sh", "-c", script]}
    return {"terminationGracePeriodSeconds": 1, "containers": [container]}


def idle(_):
    time.sleep(45)
    report("anonymous memory (MiB)", anonymous_mebibytes())


def streams(client):
    spec = pod_spec(f"busybox truncate -s {STREAM_BYTES} /tmp/large; exec busybox httpd -f -p 80 -h /tmp")
    client.send("POST", CORE + "/pods", {"metadata": {"name": "streams"}, "spec": spec})
    shell("kubectl wait --for condition=Ready pod/streams --timeout 2m")

    def carry(name, command):
        with timed(f"500 MB {name}"):
            if shell(command) != str(STREAM_BYTES):
                sys.exit(f"Not all bytes came {name}.")

    carry("out of an exec", "kubectl exec streams -- busybox cat /tmp/large | wc -c")
    # BusyBox's wc would take longer than the cluster.
    sink = "busybox sh -c 'busybox cat > /tmp/input && busybox stat -c %s /tmp/input'"
    carry("into an exec", f"head -c {STREAM_BYTES} /dev/zero | kubectl exec -i streams -- {sink}")
    download = "curl -s --noproxy '*' --retry 30 --retry-delay 1 --retry-connrefused 127.0.0.1:18080/large | wc -c"
    carry("by port-forward", f"kubectl port-forward streams 18080:80 > /dev/null & {download}; kill $!; wait")
    shell("kubectl delete pod streams")


def probes(client):
    kinds = {"HTTP": {"httpGet": {"port": 80, "path": "/passwd"}}, "exec": {"exec": {"command": ["/bin/busybox", "true"]}}}
    for kind, probe in kinds.items():
        labels = {"app": "probed"}
        spec = pod_spec("exec busybox httpd -f -p 80 -h /etc", readinessProbe=probe | {"periodSeconds": 2})
        template = {"metadata": {"labels": labels}, "spec": spec}
        deployment = {"replicas": 30, "selector": {"matchLabels": labels}, "template": template}
        client.send("POST", APPS + "/deployments", {"metadata": {"name": "probed"}, "spec": deployment})
        shell("kubectl rollout status deployment/probed")
        with timed(f"30 pods with {kind} probes for 30 s"):
            time.sleep(30)
        shell("kubectl delete deployment probed --cascade=foreground")
        client.connection.close()


def requests(client):
    path = CORE + "/serviceaccounts/day"
    with timed("10,000 gets with a token"):
        for _ in range(10_000):
            client.send("GET", path)
    with timed("1,000 new connections"):
        for _ in range(1000):
            client.connection.close()
            client.send("GET", path)


def secrets(client):
    time.sleep(AFTERMATH_SECONDS)
    before = anonymous_mebibytes()
    with timed("creating 200 of 200 kB"):
        for number in range(200):
            # Helm stores a compressed release in Base64, which the API encodes once more.
            release = base64.b64encode(base64.b64encode(os.urandom(150_000))).decode()
            metadata = {"name": f"release-{number}", "labels": {"owner": "helm", "name": f"release-{number % 20}"}}
            client.send("POST", CORE + "/secrets", {"metadata": metadata, "data": {"release": release}})
    time.sleep(AFTERMATH_SECONDS)
    report("growth of anonymous memory (MiB)", anonymous_mebibytes() - before)
    with timed("100 lists of 10 by label"):
        for number in range(100):
            client.send("GET", f"{CORE}/secrets?resourceVersion=0&labelSelector=name%3Drelease-{number % 20}")
    client.send("DELETE", CORE + "/secrets")


def schema(depth, words):
    """A schema with ten properties at each level. Its descriptions compress about as well as real ones."""
    description = " ".join(random.choices(words, k=26))
    if not depth:
        return {"type": "string", "description": description}
    properties = {f"field{number}": schema(depth - 1, words) for number in range(10)}
    return {"type": "object", "description": description, "properties": properties}


def crds(client):
    random.seed(1)
    words = "the of a is to if this field name value must be set default which container volume selector".split()
    words += ["specifies", "references", "configuration", "namespace", "optional", "represents"] * 4
    with timed("installing 60 of 250 kB, and 15 s"):
        for number in range(60):
            group, plural = f"group{number % 6}.example.com", f"kind{number}s"
            root = {"type": "object", "properties": {"spec": schema(3, words)}}
            version = {"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": root}}
            names = {"plural": plural, "kind": f"Kind{number}"}
            spec = {"group": group, "scope": "Namespaced", "names": names, "versions": [version]}
            client.send("POST", DEFINITIONS, {"metadata": {"name": f"{plural}.{group}"}, "spec": spec})
        time.sleep(15)
    with timed("5 reads of OpenAPI v2"):
        for _ in range(5):
            client.send("GET", "/openapi/v2", accept="application/com.github.proto-openapi.spec.v2@v1.0+protobuf")
    with timed("300 reads of a group's OpenAPI v3"):
        for number in range(300):
            client.send("GET", "/openapi/v3")
            client.send("GET", f"/openapi/v3/apis/group{number % 6}.example.com/v1")
    with timed("5 lists"):
        for _ in range(5):
            client.send("GET", DEFINITIONS + "?resourceVersion=0")


def rest(_):
    time.sleep(75)
    report("anonymous memory (MiB)", anonymous_mebibytes())


ROW, os.environ["KUBECONFIG"], IMAGE = sys.argv[1:]
{row.__name__: row for row in [idle, streams, probes, requests, secrets, crds, rest]}[ROW](Client())
