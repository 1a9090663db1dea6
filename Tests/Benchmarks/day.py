#!/usr/bin/env python3
"""The rows of `make bench NAME=node` about what a running cluster does all day.

Usage: day.py ROW KUBECONFIG IMAGE, in a PID namespace that has nothing but a cluster of one node. IMAGE has BusyBox.
It prints a line with a measure and its value for each reading. kubectl must be on the PATH.
"""
import base64
import contextlib
import copy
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
JSON, PROTOBUF = "application/json", "application/vnd.kubernetes.protobuf"
# What Go's clients send and accept for the built-in kinds.
TYPED = {"content_type": PROTOBUF, "accept": f"{PROTOBUF},{JSON}"}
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
        self.server = urllib.parse.urlparse(shell("kubectl config view --minify -o jsonpath='{..server}'")).netloc
        self.context = ssl.create_default_context()
        self.context.check_hostname = False
        self.context.verify_mode = ssl.CERT_NONE
        self.connection = http.client.HTTPSConnection(self.server, context=self.context)

    def another(self):
        """A client with the same token, and an open connection of its own."""
        other = copy.copy(self)
        other.connection = http.client.HTTPSConnection(self.server, context=self.context)
        other.send("GET", "/version")
        return other

    def send(self, method, path, body=None, **formats):
        self.ask(method, path, body, **formats)
        return self.receive()

    def ask(self, method, path, body=None, accept=JSON, content_type=JSON):
        headers = {
            "Authorization": f"Bearer {self.token}", "Content-Type": content_type, "Accept": accept,
            "Accept-Encoding": "gzip",
        }
        self.request = f"{method} {path}"
        self.connection.request(method, path, json.dumps(body) if isinstance(body, dict) else body, headers)

    def receive(self, statuses=range(200, 300)):
        answer = self.connection.getresponse()
        content = answer.read()
        if answer.status not in statuses:
            sys.exit(f"{self.request} was answered with {answer.status}: {content[:300]}")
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


def varint(number):
    return bytes([number]) if number < 128 else bytes([number & 127 | 128]) + varint(number >> 7)


def message(fields):
    """Encodes integers, strings and further messages in protobuf. The keys are the field numbers in Protos/."""
    encoded = b""
    for number, value in fields.items():
        if isinstance(value, int):
            encoded += varint(number << 3) + varint(value)
        else:
            content = message(value) if isinstance(value, dict) else value.encode()
            encoded += varint(number << 3 | 2) + varint(len(content)) + content
    return encoded


def envelope(version, kind, fields):
    return b"k8s\0" + message({1: {1: version, 2: kind}, 2: fields})


def collection(version, plural):
    """The path of a kind's objects in the namespace of the row `addons`."""
    return f"/{'api' if version == 'v1' else 'apis'}/{version}/namespaces/addons/{plural}"


def chart(name):
    """The objects of a small Helm release, by their paths. Its Deployment has no pods."""
    labels = {"app.kubernetes.io/name": "web", "app.kubernetes.io/instance": name}
    probe = {"httpGet": {"path": "/", "port": "http"}}
    spec = pod_spec("true", ports=[{"name": "http", "containerPort": 80}], livenessProbe=probe, readinessProbe=probe)
    template = {"metadata": {"labels": labels}, "spec": spec}
    kinds = [
        ("apps/v1", "Deployment", {"spec": {"replicas": 0, "selector": {"matchLabels": labels}, "template": template}}),
        ("v1", "Service", {"spec": {"selector": labels, "ports": [{"port": 80, "targetPort": "http"}]}}),
        ("v1", "ConfigMap", {"data": {"settings": "key: value\n" * 100}}),
        ("v1", "Secret", {"data": {"key": base64.b64encode(random.Random(name).randbytes(3000)).decode()}}),
    ]
    metadata = {"name": name, "labels": labels, "annotations": {"meta.helm.sh/release-name": name}}
    for version, kind, content in kinds:
        head = {"apiVersion": version, "kind": kind, "metadata": metadata}
        yield collection(version, f"{kind.lower()}s/{name}"), head | content


def apply(client, objects):
    for path, body in objects:
        query = "?fieldManager=helm&fieldValidation=Strict&force=false"
        client.send("PATCH", path + query, body, content_type="application/apply-patch+yaml")


def addon_reads(client):
    # Helm and k9s begin with this, and the controller manager repeats it twice a minute.
    accept = f"{JSON};g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList,{JSON}"
    with timed("1,500 aggregated discoveries"):
        for _ in range(1500):
            client.send("GET", "/api", accept=accept)
            client.send("GET", "/apis", accept=accept)
    # Helm makes sure that an object does not exist before it installs it.
    with timed("1,500 gets of a missing object"):
        for number in range(1500):
            client.ask("GET", collection("apps/v1", f"deployments/missing-{number}"))
            client.receive(statuses=[404])
    # The garbage collector lists custom resources in this form, and cert-manager lists Secrets.
    form = "as=PartialObjectMetadataList;g=meta.k8s.io;v=v1"
    path = collection("v1", "secrets?limit=500&resourceVersion=0")
    with timed("2,000 lists of 50 Secrets' metadata"):
        for _ in range(2000):
            client.send("GET", path, accept=f"{PROTOBUF};{form},{JSON};{form},{JSON}")
    # k9s asks for a table every two seconds while it shows a kind for which it has no columns of its own.
    path = collection("addons.example.com/v1", "routes?includeObject=Metadata")
    with timed("200 tables of 50 custom resources"):
        for _ in range(200):
            client.send("GET", path, accept=f"{JSON};as=Table;v=v1;g=meta.k8s.io,{JSON}")


def addon_informers(client):
    """Traefik lists and then watches these kinds when it starts, as Prometheus and every controller do with theirs."""
    paths = [f"/api/v1/{plural}" for plural in ["services", "secrets", "configmaps", "namespaces", "nodes"]]
    paths += [f"/apis/networking.k8s.io/v1/{plural}" for plural in ["ingresses", "ingressclasses"]]
    paths += ["/apis/discovery.k8s.io/v1/endpointslices"]
    formats = dict.fromkeys(paths, TYPED) | {"/apis/addons.example.com/v1/routes": {}}
    versions = {path: json.loads(client.send("GET", path))["metadata"]["resourceVersion"] for path in formats}
    # A watch occupies its connection. The server ends it after a second, so that no handshakes are measured.
    informers = [(client.another(), path) for path in list(formats) * 25]
    with timed("100 starts of 9 informers"):
        for _ in range(4):
            for informer, path in informers:
                informer.send("GET", path + "?limit=500&resourceVersion=0", **formats[path])
                query = f"?watch=true&allowWatchBookmarks=true&timeoutSeconds=1&resourceVersion={versions[path]}"
                informer.ask("GET", path + query, **formats[path])
            for informer, _ in informers:
                if b"ERROR" in informer.receive():
                    sys.exit(f"{informer.request} ended with an error.")
    for informer, _ in informers:
        informer.connection.close()


def addon_reviews(client):
    """The controller manager has Prometheus' token and rights checked when it is scraped."""
    groups = ["system:serviceaccounts", "system:serviceaccounts:default", "system:authenticated"]
    access = {"user": "system:serviceaccount:default:day", "groups": groups}
    access["nonResourceAttributes"] = {"verb": "get", "path": "/metrics"}
    with timed("1,000 reviews of a token and its access"):
        for _ in range(1000):
            client.send("POST", "/apis/authentication.k8s.io/v1/tokenreviews", {"spec": {"token": client.token}})
            client.send("POST", "/apis/authorization.k8s.io/v1/subjectaccessreviews", {"spec": access})


def addon_writes(client, objects):
    # Helm 4 applies all objects of a release at each upgrade, and most of them have not changed.
    with timed("600 applies that change nothing"):
        apply(client, objects * 3)
    # The controller manager, like every elected leader, sends its Lease back with a later time.
    now = int(time.time())
    path = collection("coordination.k8s.io/v1", "leases")
    lease = envelope("coordination.k8s.io/v1", "Lease", {1: {1: "leader"}, 2: {1: "holder", 2: 15, 4: {1: now}}})
    lease = client.send("POST", path, lease, **TYPED)
    with timed("600 renewals of a Lease"):
        for second in range(now, now + 600):
            # The last time in a Lease is that of its renewal.
            before, after = lease.rsplit(varint(second), 1)
            lease = client.send("PUT", path + "/leader", before + varint(second + 1) + after, **TYPED)
    # The controller manager creates an Event, and patches it when the same thing happens again.
    path = collection("v1", "events")
    text = "Error creating: the service account of the pod was not found"
    event = {2: {1: "Deployment", 2: "addons", 3: "web-0"}, 3: "FailedCreate", 4: text, 5: {1: "day"}}
    event |= {6: {1: now}, 7: {1: now}, 8: 1, 9: "Warning"}
    formats = TYPED | {"content_type": "application/strategic-merge-patch+json"}
    with timed("200 Events that happen 3 times"):
        for number in range(200):
            client.send("POST", path, envelope("v1", "Event", {1: {1: f"event-{number}"}} | event), **TYPED)
            for count in [2, 3]:
                patch = {"count": count, "lastTimestamp": time.strftime("%FT%TZ", time.gmtime()), "message": text}
                client.send("PATCH", f"{path}/event-{number}", patch, **formats)
    # Traefik reports like this on the objects of the Gateway API, and cert-manager on its Certificates.
    path = collection("addons.example.com/v1", "routes/web-0")
    route = json.loads(client.send("GET", path))
    with timed("400 updates of a custom resource's status"):
        for number in range(400):
            route["status"] = {"conditions": [{"type": "Accepted", "status": "True", "message": f"Attempt {number}"}]}
            route = json.loads(client.send("PUT", path + "/status", route))


def route_definition():
    def record(**properties):
        return {"type": "object", "properties": properties}

    text = {"type": "string"}
    conditions = {"type": "array", "items": record(type=text, status=text, message=text)}
    root = record(spec=record(host=text, service=text), status=record(conditions=conditions))
    version = {
        "name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": root},
        "subresources": {"status": {}},
        "additionalPrinterColumns": [{"name": "Host", "type": "string", "jsonPath": ".spec.host"}],
    }
    names = {"plural": "routes", "kind": "Route"}
    spec = {"group": "addons.example.com", "scope": "Namespaced", "names": names, "versions": [version]}
    return {"metadata": {"name": "routes.addons.example.com"}, "spec": spec}


def addons(client):
    """Ten kinds of request from an audit log of Helm, Traefik, Prometheus, k9s and kube-controller-manager."""
    client.send("POST", "/api/v1/namespaces", {"metadata": {"name": "addons"}})
    client.send("POST", DEFINITIONS, route_definition())
    names = [f"web-{number}" for number in range(50)]
    objects = [each for name in names for each in chart(name)]
    apply(client, objects)
    shell("kubectl wait --for condition=Established crd/routes.addons.example.com")
    for name in names:
        route = {"apiVersion": "addons.example.com/v1", "kind": "Route", "metadata": {"name": name}}
        route["spec"] = {"host": f"{name}.example.com", "service": name}
        client.send("POST", collection("addons.example.com/v1", "routes"), route)
    # The controllers must be done with the new objects.
    time.sleep(10)
    addon_reads(client)
    addon_informers(client)
    addon_reviews(client)
    addon_writes(client, objects)
    shell("kubectl delete namespace addons && kubectl delete crd routes.addons.example.com")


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
    with timed("deleting all 200 at once"):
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
{row.__name__: row for row in [idle, streams, probes, requests, addons, secrets, crds, rest]}[ROW](Client())
