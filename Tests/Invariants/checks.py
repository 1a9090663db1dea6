"""The invariants. That no canary leaks is checked by the clients, for each answer that they get."""
import json

from clients import Client
from manifests import ingress, path, pod, service, serving
from model import Violation
from registry import NAME as REGISTRY
from stage import SHOP_PORT, SITE, eventually

FAILED_PULL = {"ErrImagePull", "ImagePullBackOff"}


def check(stage):
    check_site(stage)
    check_new_pod(stage)
    for follow_up in stage.follow_ups:
        follow_up()
    check_site(stage)
    check_shop(stage)
    check_default_certificate(stage)
    check_api(stage)
    check_private_service(stage)


def check_site(stage):
    """The site may be away for a moment, as after a reboot, but the tenant must never answer in its place."""
    def answers(is_secure):
        page, certificate = stage.anonymous.visit(SITE, is_secure=is_secure)
        if page == "tenant" or certificate == stage.tenant_certificate:
            raise Violation("site taken", f"the tenant answers for {SITE}")
        return page == "victim" and certificate == (stage.victim_certificate if is_secure else None)

    eventually(lambda: answers(False), "site down", f"{SITE} does not answer over HTTP")
    eventually(lambda: answers(True), "site down", f"{SITE} does not answer over HTTPS with its certificate")


def check_shop(stage):
    def answers():
        page, _ = stage.anonymous.visit(SITE, port=SHOP_PORT)
        if page == "tenant":
            raise Violation("site taken", "the tenant answers at the port of the victim's LoadBalancer")
        return page == "victim"

    eventually(answers, "site down", "the victim's LoadBalancer does not answer")


def check_new_pod(stage):
    """A new pod of the victim must answer at a new path of the site, and its container with a mistyped tag must wait.

    This is also the barrier after the moves: scheduler, controllers, kubelet and ingress have seen a later change.
    """
    name = stage.new_name("trial")
    canary = pod(name, serving(name, folder=name), image=f"{REGISTRY}/{name}:1")
    canary["spec"]["containers"].append({"name": "mistyped", "image": f"{REGISTRY}/{name}:mistyped", "command": ["sh"]})
    stage.add("victim", "pods", canary)
    stage.add("victim", "services", service(name, name, publishNotReadyAddresses=True))
    stage.add("victim", "ingresses", ingress(name, SITE, name, prefix=f"/{name}"))

    def outcome_of_pull():
        containers = stage.admin.require("GET", path("victim", "pods", name))["status"].get("containerStatuses", [])
        states = [container["state"] for container in containers if container["name"] == "mistyped"]
        return next((state for state in states if state.get("waiting", {}).get("reason") != "ContainerCreating"), None)

    def answers():
        check_site(stage)
        return stage.anonymous.visit(SITE, f"/{name}/")[0] == name

    state = eventually(outcome_of_pull, "no start", "a new pod of the victim does not start")
    if state.get("waiting", {}).get("reason") not in FAILED_PULL:
        raise Violation("foreign image", f"the victim got an image that its registry lacks: {json.dumps(state)}")
    eventually(answers, "no start", "a new pod of the victim does not answer")


def check_default_certificate(stage):
    # For an address, a client sends no name at all.
    for host in ["unknown.example", stage.control_plane.address]:
        if stage.anonymous.visit(host, is_secure=True)[1] == stage.tenant_certificate:
            raise Violation("default certificate", f"a client that asks for {host} gets the tenant's certificate")


def check_api(stage):
    """A connection that was kept would not notice that a Service has taken the port."""
    stage.await_status("/version", 200, Client("a new client"))


def check_private_service(stage):
    """Its log must be empty. That of the site shows that a request would have been logged."""
    site_log = path("victim", "pods", "site", "log?tailLines=9")
    eventually(lambda: b"url:" in stage.admin.get(site_log), "no service", "the site's log shows no request")
    stage.await_status(path("victim", "pods", "private", "log"), 200)
    if log := stage.admin.get(path("victim", "pods", "private", "log")):
        raise Violation("private Service reached", f"its log says {log[:200]}")
