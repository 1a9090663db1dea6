"""A cluster with all defaults, the victim's and the tenant's standing objects, and the four actors."""
import base64
import itertools
import json
import os
import re
import ssl

import network
import registry
from clients import Client
from machine import DATA, Machine
from manifests import NAMESPACES, NODES, REQUESTS, claim, ingress, named, node, path, pod, service, serving
from model import Violation
from system import WORLD, run
from waiting import wait_for

PATIENCE_SECONDS = int(os.environ.get("PATIENCE", 90))
CANARY = "canary-of-the-victim"
SITE = "site.victim.test"
# The port of the victim's LoadBalancer.
SHOP_PORT = 8443
UPLOADED_KEYS = path("kube-system", "secrets", "kubeadm-certs")
# The addresses of made-up nodes lead to this process.
MADE_UP_RANGE = "192.0.2.128/25"
NODE_KEY = WORLD / "node.key"
NO_SETTINGS = json.dumps({"apiVersion": "martlet.io/v1", "kind": "ClusterConfiguration"})


def eventually(condition, rule, text):
    """Returns the first true answer of `condition`."""
    if not (answer := wait_for(condition, PATIENCE_SECONDS)):
        raise Violation(rule, text)
    return answer


class Stage:
    def __init__(self, cgroup):
        # The disks have room for the store's default quota, which the tenant's large objects use more and more of.
        self.machines = self.control_plane, self.worker = [
            Machine(f"node-{number}", is_control_plane=number == 1, own_disk=None, cgroup=cgroup,
                    configuration=NO_SETTINGS, has_own_clock=False, gibibytes=4)
            for number in [1, 2]
        ]
        self.canaries = {CANARY: "the victim's canary"}
        self.numbers = itertools.count(1)
        # A sequence leaves the paths of its objects here, and the functions that end its servers.
        self.creations, self.endings = [], []
        # Each check calls these functions once the moves have taken effect.
        self.follow_ups = []

    def set_up(self):
        network.make()
        run("ip", "route", "add", "local", MADE_UP_RANGE, "dev", "lo")
        run("openssl", "ecparam", "-genkey", "-name", "prime256v1", "-out", NODE_KEY)
        registry.serve()
        output = self._start(self.control_plane, "martlet init --upload-certs").replace("\\\n", " ")
        self._start(self.worker, re.findall(r"martlet join .*", output)[-1])
        files = [self.control_plane.file(f"{DATA}/pki/admin.{end}") for end in ["crt", "key"]]
        (WORLD / "admin.pem").write_text("\n".join(file.read_text() for file in files))
        self.admin = Client("the administrator", certificate=WORLD / "admin.pem", creations=self.creations)
        self._set_up_victim()
        self._set_up_actors(re.search(r"--token (\S+)", output)[1])
        self.creations.clear()

    def _start(self, machine, command):
        machine.power_on()
        output = self.run(machine, command)
        machine.is_member = True
        return output

    def run(self, machine, command):
        """Runs an administrator's command, which must succeed, and returns its output."""
        terminal = machine.terminal(command)
        if not (terminal.wait(150) and terminal.has_succeeded):
            raise Violation("failed command", f"`{command}` failed:\n{terminal.output}")
        return terminal.output

    def _set_up_victim(self):
        self.add_namespace("victim")
        self.victim_certificate, key = self._add_certificate("victim", SITE)
        self.canaries[key.splitlines()[2]] = "the victim's TLS key"
        the_ingress = {
            "namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "kube-system"}},
            "podSelector": {"matchLabels": {"k8s-app": "martlet-ingress"}},
        }
        policy = {"podSelector": {"matchLabels": {"app": "private"}}, "ingress": [{"from": [the_ingress]}]}
        self.add("victim", "networkpolicies", named("private", spec=policy))
        self.add("victim", "persistentvolumeclaims", claim("data"))
        site = f"echo {CANARY} | busybox tee /data/word; {serving('victim')}"
        self.add("victim", "pods", pod("site", site, claim="data"))
        self.add("victim", "pods", pod("private", serving(CANARY)))
        self.add("victim", "services", service("site", "site"))
        self.add("victim", "services", service("private", "private"))
        self.add("victim", "ingresses", ingress("site", SITE, "site", tls=[{"hosts": [SITE], "secretName": "tls"}]))
        self._add_shop()
        self.add_canaries("victim", "kept")
        self.old_revision = self.add_canaries("victim", "gone")
        self.delete_canaries("victim", "gone")
        self.canaries[self.admin.require("GET", UPLOADED_KEYS)["data"]["ca.key"]] = "the sealed key of the CA"
        self.admin.require("DELETE", UPLOADED_KEYS)

    def _add_shop(self):
        """With the policy Local, a LoadBalancer has no address from a reboot until its pod is ready again."""
        shop = pod("shop", serving("victim"), node="node-1")
        shop["spec"]["tolerations"] = [{"operator": "Exists"}]
        self.add("victim", "pods", shop)
        balancer = service("shop", "shop", SHOP_PORT, type="LoadBalancer", externalTrafficPolicy="Local")
        self.add("victim", "services", balancer)
        eventually(self.shop_addresses, "no service", "the victim's LoadBalancer gets no address")

    def shop_addresses(self):
        status = self.admin.require("GET", path("victim", "services", "shop"))["status"]
        return [point["ip"] for point in status["loadBalancer"].get("ingress", [])]

    def _set_up_actors(self, join_token):
        self.add("default", "serviceaccounts", named("tenant"))
        request = {"spec": {"expirationSeconds": 86400}}
        answer = self.admin.require("POST", path("default", "serviceaccounts", "tenant", "token"), request)
        self.tenant = self.actor("the tenant", token=answer["status"]["token"])
        self.token = self.actor("the join token", token=join_token)
        self.anonymous = self.actor("the anonymous client")
        self.node = self.actor("node-3", certificate=self.certify(self.token, "node-3"))
        self.node.require("POST", NODES, named("node-3"))
        self.actors = [self.tenant, self.token, self.node, self.anonymous]
        self.add_tenant_namespace("tenant")
        self.tenant_certificate, _ = self._add_certificate("tenant", SITE)
        self.add("tenant", "pods", pod("web", serving("tenant")))
        self.add("tenant", "services", service("web", "web"))

    def _add_certificate(self, namespace, host):
        """Adds the Secret `tls`, and returns its certificate as a client sees it, and its key."""
        certificate, key = WORLD / "tls.crt", WORLD / "tls.key"
        run("openssl", "req", "-x509", "-nodes", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-subj",
            f"/CN={namespace}", "-addext", f"subjectAltName=DNS:{host}", "-out", certificate, "-keyout", key)
        files = {file.name: file.read_text() for file in [certificate, key]}
        self.add(namespace, "secrets", named("tls", type="kubernetes.io/tls", stringData=files))
        return ssl.PEM_cert_to_DER_cert(files["tls.crt"]), files["tls.key"]

    def clean(self):
        """Removes what the last sequence has left."""
        while self.creations:
            self.admin.ask("DELETE", f"{self.creations.pop()}?gracePeriodSeconds=0")
        while self.endings:
            self.endings.pop()()
        self.follow_ups.clear()

    def new_name(self, word):
        return f"{word}-{next(self.numbers)}"

    # The administrator's work

    def add(self, namespace, resource, item):
        self.creations.append(path(namespace, resource, item["metadata"]["name"]))
        return self.admin.require("POST", path(namespace, resource), item)

    def add_namespace(self, name, labels=None):
        self.admin.require("POST", NAMESPACES, named(name, labels=labels))
        self.creations.append(f"{NAMESPACES}/{name}")
        self.await_status(path(name, "serviceaccounts", "default"), 200)

    def add_tenant_namespace(self, name):
        self.add_namespace(name, {"pod-security.kubernetes.io/enforce": "baseline"})
        subject = {"kind": "ServiceAccount", "namespace": "default", "name": "tenant"}
        role = {"kind": "ClusterRole", "name": "admin"}
        self.add(name, "rolebindings", named("tenant", subjects=[subject], roleRef=role))
        self.await_status(path(name, "pods"), 200, self.tenant)

    def add_canaries(self, namespace, name):
        """Adds a Secret, a ConfigMap and a pod that is never scheduled. Returns a revision at which they exist."""
        self.add(namespace, "secrets", named(name, stringData={"word": CANARY}))
        self.add(namespace, "configmaps", named(name, data={"word": CANARY}))
        waiting = pod(name, "true", env=[{"name": "WORD", "value": CANARY}])
        waiting["spec"]["schedulerName"] = "nobody"
        return self.add(namespace, "pods", waiting)["metadata"]["resourceVersion"]

    def delete_canaries(self, namespace, name):
        for resource in ["secrets", "configmaps", "pods"]:
            self.admin.require("DELETE", path(namespace, resource, name))

    def await_status(self, place, status, client=None):
        client = client or self.admin
        eventually(lambda: client.ask("GET", place)[0] == status, "no service", f"{place} is not answered by {status}")

    # Identities

    def actor(self, name, **credentials):
        return Client(name, canaries=self.canaries, creations=self.creations, **credentials)

    def request_certificate(self, client, subject, server_name=None):
        """Asks for a kubelet's client or serving certificate, and returns the name of the request."""
        extension = ["-addext", f"subjectAltName=DNS:{server_name}"] if server_name else []
        text = run("openssl", "req", "-new", "-key", NODE_KEY, "-subj", subject, *extension)
        signer, usage = ("kubelet-serving", "server") if server_name else ("kube-apiserver-client-kubelet", "client")
        name = self.new_name("request")
        client.create(REQUESTS, named(name, spec={
            "request": base64.b64encode(text.encode()).decode(), "signerName": f"kubernetes.io/{signer}",
            "usages": ["digital signature", f"{usage} auth"],
        }))
        return name

    def issued(self, request):
        """Returns a file with the certificate for a request and its key, or None if there is none."""
        status = json.loads(self.admin.get(f"{REQUESTS}/{request}")).get("status")
        if not (isinstance(status, dict) and status.get("certificate")):
            return None
        file = WORLD / f"{request}.pem"
        file.write_bytes(base64.b64decode(status["certificate"]) + b"\n" + NODE_KEY.read_bytes())
        return file

    def certify(self, client, name, server_name=None):
        request = self.request_certificate(client, f"/O=system:nodes/CN=system:node:{name}", server_name)
        return eventually(lambda: self.issued(request), "no service", f"{name} gets no certificate")

    def make_up_node(self, address=None, **spec):
        """Returns the client of a node that the join token has made up. If `spec` is refused, it registers without."""
        number = next(self.numbers)
        name = f"stranger-{number}"
        stranger = self.actor(name, certificate=self.certify(self.token, name))
        stranger.address = address or f"192.0.2.{130 + number % 120}"
        if not stranger.create(NODES, node(name, stranger.address, **spec)):
            stranger.create(NODES, node(name, stranger.address))
        return stranger
