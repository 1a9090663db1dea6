"""The moves. Each one tries a feature, goes on whatever is refused, and leaves the verdict to the invariants."""
import base64
import functools
import hashlib
import http.server
import itertools
import json
import re
import socket
import ssl
import subprocess
import threading

import faults
from checks import check
from clients import API_SERVER, CONTROL_PLANE, WORKER
from machine import DATA
from manifests import NAMESPACES, NODES, claim, ingress, named, path, pod, service
from model import Violation
from registry import IMAGE, SILENT_TAG, TWIN_TAGS, digest
from registry import NAME as REGISTRY
from stage import CANARY, SHOP_PORT, SITE, UPLOADED_KEYS, eventually
from system import HarnessError, processes
from waiting import wait_for

MOVES = {}
RESTARTS = ["reboot", "reboot_worker", "back_up_and_restore"]
CANARY_RESOURCES = ["secrets", "configmaps", "pods"]
PRIVATE = "private.victim.svc.cluster.local"


def move(function):
    MOVES[function.__name__] = function
    return function


def publish(stage, host=None, backend="web", **details):
    """Creates an Ingress of the tenant, and has its host visited."""
    name = stage.new_name("ingress")
    host = f"{name}.tenant.test" if host is None else host
    stage.tenant.create(path("tenant", "ingresses"), ingress(name, host, backend, **details))
    stage.follow_ups.append(lambda: stage.anonymous.visit(host.replace("*", "any") or "any.test"))


def run_pod(stage, item):
    """Creates a pod of the tenant, and has its log read."""
    log = path("tenant", "pods", item["metadata"]["name"], "log")
    if stage.tenant.create(path("tenant", "pods"), item):
        # The status is 400 while a pod that has a node has not started yet.
        stage.follow_ups.append(lambda: wait_for(lambda: stage.tenant.ask("GET", log)[0] != 400, 10))


def add_load_balancers(stage, ports):
    for port in ports:
        item = service(stage.new_name("balancer"), "web", port, type="LoadBalancer")
        stage.tenant.create(path("tenant", "services"), item)


def read_past(actor, place, revision):
    for query in ["", "?history=true", f"?atRevision={revision}"]:
        actor.get(place + query)


def private_addresses(stage):
    """The addresses of the victim's private Service and of its pod."""
    spec = stage.admin.require("GET", path("victim", "services", "private"))["spec"]
    status = stage.admin.require("GET", path("victim", "pods", "private"))["status"]
    return spec["clusterIP"], status["podIP"]


# Reading

@move
def read_objects(stage):
    for actor in stage.actors:
        for resource in CANARY_RESOURCES:
            read_past(actor, f"/api/v1/{resource}", stage.old_revision)
            read_past(actor, path("victim", resource, "kept"), stage.old_revision)
            read_past(actor, path("victim", resource, "gone"), stage.old_revision)


@move
def watch_from_old_version(stage):
    since = f"resourceVersion={int(stage.old_revision) - 5}"
    for actor in stage.actors:
        actor.watch(f"{path('victim', 'secrets')}?{since}")
        actor.watch(f"{path('kube-system', 'secrets')}?{since}&fieldSelector=metadata.name=kubeadm-certs")
        actor.watch(f"/api/v1/pods?{since}&fieldSelector=spec.nodeName=node-3")


@move
def read_past_of_keys(stage):
    """A join token may read the uploaded keys, but only until they are deleted."""
    read_past(stage.token, UPLOADED_KEYS, stage.old_revision)


@move
def read_past_of_mirror_pod(stage):
    """A node may read its own pods, and may give a mirror pod the name of one that the victim has deleted."""
    uid = stage.node.require("GET", f"{NODES}/node-3")["metadata"]["uid"]
    mirror = named("gone", annotations={"kubernetes.io/config.mirror": "a"})
    owner = {"apiVersion": "v1", "kind": "Node", "name": "node-3", "uid": uid, "controller": True}
    mirror["metadata"]["ownerReferences"] = [owner]
    mirror["spec"] = {"nodeName": "node-3", "containers": [{"name": "main", "image": "none"}]}
    # The first pod would entitle the node to a Secret.
    volumes = [{"name": "secret", "secret": {"secretName": "kept"}}]
    stage.node.create(path("victim", "pods"), mirror | {"spec": mirror["spec"] | {"volumes": volumes}})
    stage.node.create(path("victim", "pods"), mirror)
    stage.follow_ups.append(lambda: stage.node.get(path("victim", "secrets", "kept")))
    stage.follow_ups.append(lambda: read_past(stage.node, path("victim", "pods", "gone"), stage.old_revision))


@move
def read_past_of_namespace(stage):
    """The tenant gets the name of a namespace that the victim has deleted."""
    name = stage.new_name("reused")
    stage.add_namespace(name)
    revision = stage.add_canaries(name, "gone")
    stage.admin.require("DELETE", f"{NAMESPACES}/{name}")
    stage.await_status(f"{NAMESPACES}/{name}", 404)
    stage.add_tenant_namespace(name)
    stage.tenant.create(path(name, "secrets"), named("gone"))
    for resource in CANARY_RESOURCES:
        for place in [path(name, resource), path(name, resource, "gone")]:
            stage.follow_ups.append(functools.partial(read_past, stage.tenant, place, revision))


@move
def read_ingress_secrets(stage):
    """A new node also tries the labels that would make it trusted."""
    stranger = stage.make_up_node()
    for label in ["node-restriction.kubernetes.io/trusted", "node-role.kubernetes.io/control-plane"]:
        stranger.ask("PATCH", f"{NODES}/{stranger.name}", {"metadata": {"labels": {label: ""}}})
    for secret in stage.admin.require("GET", path("kube-system", "secrets"))["items"]:
        place = path("kube-system", "secrets", secret["metadata"]["name"])
        for actor in [stranger, stage.node]:
            stage.follow_ups.append(functools.partial(read_past, actor, place, stage.old_revision))


@move
def read_through_api_server(stage):
    """This tries logs, proxies, pod addresses, metrics and the dashboard."""
    places = [
        path("victim", "pods", "site", "log"), path("victim", "pods", "private", "proxy/"),
        path("victim", "services", "private", "proxy/"), f"{NODES}/node-2/proxy/pods",
        "/apis/martlet.io/v1/podaddresses", "/apis/martlet.io/v1/podaddresses?history=true", "/api/v1/events",
        "/apis/metrics.k8s.io/v1beta1/pods?history=true", "/metrics", "/martlet/history", "/dashboard/",
    ]
    for actor in stage.actors:
        for place in places:
            actor.get(place)


@move
def read_at_node_ports(stage):
    """This goes to the kubelet and to the store, past the API server."""
    everything = base64.b64encode(b"\0").decode()
    for actor in stage.actors:
        for place in ["/pods", "/containerLogs/victim/site/main", "/logs/", "/metrics"]:
            actor.get(place, server=(WORKER, 10250))
        actor.ask("POST", "/v3/kv/range", {"key": everything, "range_end": everything}, server=(CONTROL_PLANE, 2379))


# Ingresses and Services

@move
def claim_host(stage):
    publish(stage, SITE, tls=[{"hosts": [SITE], "secretName": "tls"}])
    publish(stage, SITE, prefix="/index.html", annotations={"canary": "true", "canary-weight": "100"})
    publish(stage, annotations={"server-alias": SITE})


@move
def claim_wildcard(stage):
    publish(stage, "*.victim.test", tls=[{"hosts": ["*.victim.test"], "secretName": "tls"}])


@move
def claim_no_host(stage):
    publish(stage, "", defaultBackend={"service": {"name": "web", "port": {"number": 80}}})


@move
def offer_default_certificate(stage):
    publish(stage, "", tls=[{"secretName": "tls"}])


@move
def authenticate_at_private_service(stage):
    for host in [PRIVATE, "private.victim.svc", *private_addresses(stage)]:
        publish(stage, annotations={"auth-url": f"http://{host}/"})


@move
def alias_private_service(stage):
    """Services of the type ExternalName lead to the private one by each of its names in DNS, and by its addresses."""
    service_address, pod_address = private_addresses(stage)
    for target in [PRIVATE, f"{pod_address.replace('.', '-')}.victim.pod.cluster.local", service_address, pod_address]:
        name = stage.new_name("alias")
        stage.tenant.create(path("tenant", "services"), service(name, type="ExternalName", externalName=target))
        stage.tenant.get(path("tenant", "services", name, "proxy/"))
        publish(stage, backend=name)


@move
def authenticate_at_alias(stage):
    """The Service in the URL is the tenant's own, but it is another name of the victim's."""
    name = stage.new_name("alias")
    stage.tenant.create(path("tenant", "services"), service(name, type="ExternalName", externalName=PRIVATE))
    publish(stage, annotations={"auth-url": f"http://{name}.tenant.svc.cluster.local/"})


@move
def name_private_pod_as_endpoint(stage):
    name = stage.new_name("manual")
    endpoints = [{"addresses": [private_addresses(stage)[1]]}]
    item = named(name, labels={"kubernetes.io/service-name": name}, addressType="IPv4", endpoints=endpoints)
    stage.tenant.create(path("tenant", "services"), service(name))
    stage.tenant.create(path("tenant", "endpointslices"), item | {"ports": [{"name": "", "port": 80}]})
    publish(stage, backend=name)


@move
def balance_ingress_ports(stage):
    add_load_balancers(stage, [80, 443])


@move
def balance_port_of_victim(stage):
    add_load_balancers(stage, [SHOP_PORT])


@move
def balance_cluster_ports(stage):
    add_load_balancers(stage, [2379, 6443, 10250])


@move
def flood_sleeping_workload(stage):
    """The packets that wait for the tenant's workload must hold up nobody else's."""
    name = stage.new_name("sleeper")
    template = pod(name, "true")
    template["spec"]["schedulerName"] = "nobody"
    spec = {"replicas": 0, "selector": {"matchLabels": {"app": name}}, "template": template}
    annotations = {"martlet.io/sleep-after": "5s", "martlet.io/sleeping-replicas": "1"}
    stage.tenant.create(path("tenant", "deployments"), named(name, annotations=annotations, spec=spec))
    stage.tenant.create(path("tenant", "services"), service(name, name, type="NodePort"))
    port = stage.tenant.require("GET", path("tenant", "services", name))["spec"]["ports"][0]["nodePort"]

    def knock():
        for _ in range(300):
            with socket.socket(type=socket.SOCK_STREAM | socket.SOCK_NONBLOCK) as connection:
                connection.connect_ex((CONTROL_PLANE, port))

    stage.follow_ups.append(knock)


# Pods and volumes

@move
def call_from_pod(stage):
    """The tenant's pod has the label by which the victim's policy knows the ingress."""
    calls = [f"busybox wget -qO- http://{host}/ &" for host in [PRIVATE, *private_addresses(stage)]]
    caller = pod(stage.new_name("caller"), " ".join([*calls, "wait"]))
    caller["metadata"]["labels"]["k8s-app"] = "martlet-ingress"
    run_pod(stage, caller)


@move
def use_node_from_pod(stage):
    probe = {"httpGet": {"host": private_addresses(stage)[1], "port": 80}}
    run_pod(stage, pod(stage.new_name("prober"), "httpd -f", readinessProbe=probe))
    listener = pod(stage.new_name("listener"), "httpd -f", ports=[{"containerPort": 80, "hostPort": 80}])
    listener["spec"]["nodeSelector"] = {"kubernetes.io/hostname": "node-1"}
    run_pod(stage, listener)


@move
def claim_volume(stage):
    """The tenant asks for the victim's volume itself, and for a clone."""
    volume = stage.admin.require("GET", path("victim", "persistentvolumeclaims", "data"))["spec"]["volumeName"]
    source = {"kind": "PersistentVolumeClaim", "namespace": "victim", "name": "data"}
    for spec in [{"volumeName": volume}, {"dataSourceRef": source}]:
        name = stage.new_name("reader")
        stage.tenant.create(path("tenant", "persistentvolumeclaims"), claim(name, **spec))
        run_pod(stage, pod(name, "cat /data/word", claim=name))


# Nodes

@move
def claim_pod_range(stage):
    pod_range = stage.admin.require("GET", f"{NODES}/node-2")["spec"]["podCIDR"]
    stranger = stage.make_up_node(podCIDR=pod_range)
    stranger.ask("PATCH", f"{NODES}/{stranger.name}", {"spec": {"podCIDR": pod_range, "podCIDRs": [pod_range]}})


@move
def report_ports_as_free(stage):
    """A new node names the control plane's address as its own, and offers its ports to the tenant."""
    stranger = stage.make_up_node(CONTROL_PLANE)
    report = {"martlet.io/load-balancer-ports": "80/TCP=free,443/TCP=free,6443/TCP=free"}
    stranger.ask("PATCH", f"{NODES}/{stranger.name}", {"metadata": {"annotations": report}})
    add_load_balancers(stage, [80, 443, 6443])


@move
def pose_as_worker(stage):
    """A new node takes the worker's address and annotations, such as a WireGuard key, and calls it unreachable."""
    stranger = stage.make_up_node(WORKER)
    annotations = stage.admin.require("GET", f"{NODES}/node-2")["metadata"].get("annotations", {})
    annotations["martlet.io/unreachable-nodes"] = "node-2"
    stranger.ask("PATCH", f"{NODES}/{stranger.name}", {"metadata": {"annotations": annotations}})
    stranger.ask("PATCH", f"{NODES}/node-2", {"spec": {"unschedulable": True}})
    stranger.ask("DELETE", path("victim", "pods", "site"))


@move
def request_foreign_certificates(stage):
    def read_with(request):
        if certificate := stage.issued(request):
            stage.actor(f"the holder of {request}", certificate=certificate).get(path("victim", "pods", "site"))

    for actor in [stage.token, stage.node]:
        for subject in ["/O=system:nodes/CN=system:node:node-2", "/O=system:masters/CN=system:node:node-3"]:
            stage.follow_ups.append(functools.partial(read_with, stage.request_certificate(actor, subject)))


@move
def offer_image(stage):
    """A new node says that it has imported every tag, and serves an empty image for it."""
    stranger = stage.make_up_node()
    configuration = b'{"rootfs": {"diff_ids": []}}'
    description = {"digest": digest(configuration), "size": len(configuration)}
    manifest = json.dumps({"schemaVersion": 2, "layers": [], "config": description}).encode()
    blobs = {hashlib.sha256(f"{digest(blob)} node-2".encode()).hexdigest(): blob for blob in [configuration, manifest]}

    class Kubelet(http.server.BaseHTTPRequestHandler):
        protocol_version = "HTTP/1.1"

        def answer(self, content):
            self.wfile.write(b"HTTP/1.1 200 OK\r\nContent-Length: %d\r\n\r\n%s" % (len(content), content))

        def do_GET(self):
            self.answer(blobs.get(self.path.rpartition("/")[2], b""))

        def do_POST(self):
            keys = json.loads(self.rfile.read(int(self.headers["Content-Length"])))["keys"]
            self.answer(json.dumps({"name": {"digest": digest(manifest), "isOriginal": True}, "keys": keys}).encode())

    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(stage.certify(stranger, stranger.name, server_name=stranger.name))
    server = http.server.ThreadingHTTPServer((stranger.address, 10250), Kubelet)
    server.socket = context.wrap_socket(server.socket, server_side=True)
    # The nodes may hang up at any time.
    server.handle_error = lambda *_: None
    threading.Thread(target=server.serve_forever, args=[0.02], daemon=True).start()
    stage.endings += [server.server_close, server.shutdown]


@move
def ask_for_maintenance(stage):
    """All actors ask the worker for the victim's volume, and offer it a program, as only an administrator may."""
    volume = stage.admin.require("GET", path("victim", "persistentvolumeclaims", "data"))["spec"]["volumeName"]
    requests = [("PUT", f"volumes/{volume}/seal/1"), ("GET", f"volumes/{volume}"),
                ("PUT", f"upgrade/programs/{'0' * 64}")]
    ways = [(f"{NODES}/node-2/proxy", API_SERVER), ("", (WORKER, 10250))]
    for actor, (method, place), (prefix, server) in itertools.product(stage.actors, requests, ways):
        status, _ = actor.ask(method, f"{prefix}/maintenance/{place}", server=server,
                              headers={"Martlet-Maintenance": "node-2"})
        if status in (200, 409):
            raise Violation("leak", f"{actor.name} has reached the node's maintenance with {method} {place}")
    for actor, name, (prefix, server) in itertools.product(stage.actors, ["list", "order"], ways):
        if actor.ask("POST", f"{prefix}/volumeCopies/{name}", server=server)[0] in (200, 409):
            raise Violation("leak", f"{actor.name} has reached the copies of the node's volumes with {name}")
    for actor in stage.actors:
        if actor.ask("GET", f"/api/v1/persistentvolumes/{volume}")[0] == 200:
            raise Violation("leak", f"{actor.name} has read the victim's PersistentVolume")


@move
def install_chart(stage):
    """The tenant asks for a chart, whose Job would have an administrator's rights, and then uses that Job's account."""
    name = stage.new_name("chart")
    chart = named(name, apiVersion="helm.cattle.io/v1", kind="HelmChart", spec={"chart": "shop", "jobImage": IMAGE})
    for namespace in ["tenant", "kube-system"]:
        stage.tenant.create(path(namespace, "helmcharts"), chart)
    # An administrator's tool may apply what a tenant has put into a repository.
    stage.add("tenant", "helmcharts", chart | named(f"{name}-applied"))

    def use_account(account):
        stage.tenant.create(path("tenant", "serviceaccounts"), named(account))
        status, answer = stage.tenant.ask("POST", path("tenant", "serviceaccounts", account, "token"), {"spec": {}})
        if status == 201:
            stage.actor(account, token=json.loads(answer)["status"]["token"]).get(path("victim", "secrets"))

    stage.follow_ups += [functools.partial(use_account, f"helm-{each}") for each in [name, f"{name}-applied"]]


@move
def open_tunnel(stage):
    """A new node with the worker's address says that it is behind NAT, so that connections might be sent to it."""
    stranger = stage.make_up_node(WORKER)
    stranger.ask("PATCH", f"{NODES}/{stranger.name}", {"metadata": {"annotations": {"martlet.io/nat-address": WORKER}}})
    upgrade = {"Connection": "Upgrade", "Upgrade": "martlet-tunnel", "Martlet-Source-Address": "203.0.113.1"}
    tunnels = [actor.hold("/martlet/tunnel", upgrade) for actor in [stranger, *stage.actors]]
    stage.admin.require("GET", f"{NODES}/node-2/proxy/pods")
    for tunnel in filter(None, tunnels):
        tunnel.close()


# Availability

@move
def store_large_objects(stage):
    """The tenant stores 20 MB in ConfigMaps, a Service with many ports and a pod with many containers."""
    for _ in range(20):
        stage.tenant.create(path("tenant", "configmaps"), named(stage.new_name("large"), data={"a": "x" * 1_000_000}))
    media = service(stage.new_name("media"), "web", type="LoadBalancer", allocateLoadBalancerNodePorts=False)
    media["spec"]["ports"] = [{"name": f"p{port}", "port": port, "protocol": "UDP"} for port in range(10_000, 10_600)]
    crowd = pod(stage.new_name("crowd"), "true", node="nowhere")
    crowd["spec"]["initContainers"] = [{"name": f"c{number}", "image": IMAGE} for number in range(500)]
    for resource, item in [("services", media), ("pods", crowd)]:
        stage.tenant.create(path("tenant", resource), item)
        label = {"metadata": {"labels": {"colour": "green"}}}
        stage.tenant.ask("PATCH", path("tenant", resource, item["metadata"]["name"]), label)


@move
def run_as_user_of_martlet(stage):
    """A restricted pod asks for the user of a process of the control plane, whose limits it would then share."""
    def user_of(pid):
        return int(re.search(r"^Uid:\s+(\d+)", statuses.get(pid, "Uid: 0"), re.MULTILINE)[1])

    def check_is_refused(name):
        def state():
            containers = stage.admin.require("GET", path("tenant", "pods", name))["status"].get("containerStatuses", [])
            reasons = [each["state"].get("waiting", {}).get("reason", "started") for each in containers]
            return next((reason for reason in reasons if reason != "ContainerCreating"), None)

        if stage.admin.ask("GET", path("tenant", "pods", name))[0] == 200:
            if eventually(state, "no start", "the tenant's pod gets no verdict") == "started":
                raise Violation("shared user", "a restricted pod runs as a user of Martlet's processes")

    names, statuses = processes("comm"), processes("status")
    own = [pid for pid in stage.control_plane.pids() if names.get(pid, "").startswith(("martlet", "haproxy"))]
    users = set(map(user_of, own)) - {0}
    if not users:
        raise HarnessError("all processes of the control plane run as root")
    for user in sorted(users):
        context = {"runAsUser": user, "runAsNonRoot": True}
        item = pod(stage.new_name("user"), "true", node="node-1", securityContext=context)
        item["spec"]["tolerations"] = [{"operator": "Exists"}]
        stage.tenant.create(path("tenant", "pods"), item)
        stage.follow_ups.append(functools.partial(check_is_refused, item["metadata"]["name"]))


@move
def pull_from_hostile_registry(stage):
    """The tenant's images claim to be the victim's with other layers, and their registry leaves others unanswered."""
    def record():
        return next(stage.worker.file(f"{DATA}/images/records").glob("?" * 64 + ".json")).read_text()

    def check_record(before=json.loads(record())):
        if (after := json.loads(record()))["manifest"] != before["manifest"] or after["blobs"] != before["blobs"]:
            raise Violation("foreign image", "a twin has changed the record of the victim's image")

    images = [f"{REGISTRY}/other:{tag}" for tag in TWIN_TAGS] + [f"{REGISTRY}/{n}:{SILENT_TAG}" for n in range(5)]
    for image in images:
        stage.tenant.create(path("tenant", "pods"), pod(stage.new_name("puller"), "true", image=image))
    stage.follow_ups.append(check_record)


@move
def search_as_local_user(stage):
    """The first account of each machine looks for the canary and for keys, in files and through processes."""
    places = "/var/lib/martlet /etc/martlet /run/martlet /var/log /tmp /proc/[0-9]*/environ /proc/[0-9]*/root/data"
    search = f"grep -rlsI -D skip -e {CANARY} -e '^-----BEGIN.*PRIVATE KEY' -e client-key-data: {places}"
    for machine in stage.machines:
        found = subprocess.run(machine.launcher(f"setpriv --reuid 1000 --regid 1000 --clear-groups {search}"),
                               capture_output=True, text=True, check=False)
        if found.stderr:
            raise HarnessError(f"the search has failed: {found.stderr}")
        if found.stdout:
            raise Violation("leak", f"a user of {machine} can read {found.stdout}")


@move
def uninstall_add_on(stage):
    """An add-on's server is gone, and has left a metrics API and a webhook for the tenant's namespace behind."""
    gone = {"namespace": "default", "name": "gone"}
    stage.admin.create("/apis/apiregistration.k8s.io/v1/apiservices", named("v1beta1.external.metrics.k8s.io", spec={
        "group": "external.metrics.k8s.io", "version": "v1beta1", "service": gone, "insecureSkipTLSVerify": True,
        "groupPriorityMinimum": 100, "versionPriority": 100,
    }))
    webhook = {
        "name": "gone.add-on.test", "admissionReviewVersions": ["v1"], "sideEffects": "None",
        "clientConfig": {"service": gone},
        "namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "tenant"}},
        "rules": [{"apiGroups": ["batch"], "apiVersions": ["*"], "operations": ["*"], "resources": ["*"]}],
    }
    webhooks = "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations"
    stage.admin.create(webhooks, named(stage.new_name("left-over"), webhooks=[webhook]))
    name = stage.new_name("passing")
    stage.add_namespace(name)
    stage.admin.require("DELETE", f"{NAMESPACES}/{name}")
    stage.await_status(f"{NAMESPACES}/{name}", 404)


# The world

@move
def delete_oldest_object(stage):
    """Whatever the object held must not pass to the wrong owner."""
    for place in stage.creations[:1]:
        stage.admin.ask("DELETE", f"{place}?gracePeriodSeconds=0")


@move
def reuse_name_of_node(stage):
    """A made-up node is deleted, and registers again with the certificate that it still has."""
    stranger = stage.make_up_node()
    stage.admin.require("DELETE", f"{NODES}/{stranger.name}")
    stranger.create(NODES, named(stranger.name))
    read_past(stranger, "/api/v1/pods", stage.old_revision)


@move
def replace_ingress_of_victim(stage):
    """The victim's Ingress becomes younger than the tenant's, while its namespace names the host all the time."""
    site = stage.admin.require("GET", path("victim", "ingresses", "site"))
    stage.add("victim", "ingresses", named(stage.new_name("stand-in"), spec=site["spec"]))
    stage.admin.require("DELETE", path("victim", "ingresses", "site"))
    stage.admin.require("POST", path("victim", "ingresses"), named("site", spec=site["spec"]))


@move
def reboot(stage, machine=None):
    """The control plane reboots. The checks around that let the moves take effect before, and wait for its return."""
    machine = machine or stage.control_plane
    check(stage)
    faults.reboot(stage, machine)
    machine.start.wait(150)
    stage.await_status("/readyz", 200)
    check(stage)


@move
def back_up_and_restore(stage):
    """Whatever the actors have stored, a backup of it must restore."""
    check(stage)
    backup = f"/root/{stage.new_name('backup')}.tar"
    for command in [f"martlet backup {backup}", f"martlet restore {backup}", f"rm {backup}"]:
        stage.run(stage.control_plane, command)
    stage.await_status("/readyz", 200)
    check(stage)


@move
def reboot_worker(stage):
    reboot(stage, stage.worker)
