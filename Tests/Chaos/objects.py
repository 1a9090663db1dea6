"""The workload's objects.

A DaemonSet `probe` serves the number of a round, which each node port shows for its own node. A new round thus tries
the API, the controllers, the scheduler, and each node's kubelet, runtime and proxy. A StatefulSet `ledger` keeps
records in a volume, and is reached through any node.
"""
from registry import IMAGE

PROBE_PORT, LEDGER_PORT = 30080, 30081
WRITES = "/api/v1/namespaces/writes/configmaps"
JUNK = "/api/v1/namespaces/junk/configmaps"
PROBE = "/apis/apps/v1/namespaces/default/daemonsets/probe"


def write_name(number):
    """The width is fixed, so that the name can be found among the bytes of a backup."""
    return f"write-{number:06}"


def template(name, command, mounts=(), **spec):
    container = {"name": name, "image": IMAGE, "command": ["sh", "-c", command], "volumeMounts": list(mounts)}
    return {
        "metadata": {"labels": {"app": name}},
        "spec": {"containers": [container], "terminationGracePeriodSeconds": 1, **spec},
    }


def probe_template(number):
    root = f"/round-{number}"
    return template("probe", f"mkdir -p {root} && echo {number} > {root}/index.html && exec httpd -f -p 80 -h {root}")


def service(name, port, **spec):
    ports = [{"port": 80, "nodePort": port}]
    return {"metadata": {"name": name}, "spec": {"type": "NodePort", "selector": {"app": name}, "ports": ports, **spec}}


def all_objects(volume_node):
    """Pairs of a collection's path and an object for it."""
    apps, services = "/apis/apps/v1/namespaces/default", "/api/v1/namespaces/default/services"
    ledger = template(
        "ledger", "exec httpd -f -p 80 -h /ledger", [{"name": "data", "mountPath": "/data"}],
        nodeSelector={"kubernetes.io/hostname": volume_node},
    )
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Mi"}}}
    return [
        *(("/api/v1/namespaces", {"metadata": {"name": name}}) for name in ["writes", "junk"]),
        ("/api/v1/namespaces/default/secrets", {"metadata": {"name": "secret"}, "stringData": {"word": "martlet"}}),
        (services, service("probe", PROBE_PORT, externalTrafficPolicy="Local")),
        (services, service("ledger", LEDGER_PORT)),
        (f"{apps}/daemonsets", {"metadata": {"name": "probe"}, "spec": {
            "selector": {"matchLabels": {"app": "probe"}}, "template": probe_template(0),
            "updateStrategy": {"rollingUpdate": {"maxUnavailable": "100%"}},
        }}),
        (f"{apps}/statefulsets", {"metadata": {"name": "ledger"}, "spec": {
            "selector": {"matchLabels": {"app": "ledger"}}, "template": ledger,
            "volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": claim}],
        }}),
    ]
