"""The workload's objects.

A DaemonSet `probe` serves the number of a round, which each node port shows for its own node. A new round thus tries
the API, the controllers, the scheduler, and each node's kubelet, runtime and proxy. A StatefulSet `ledger` keeps
rows in a volume, and is reached through any node. It has no template for its claim, so that nothing makes an empty one.
"""
import os

from registry import IMAGE

PROBE_PORT, LEDGER_PORT = 30080, 30081
WRITES = "/api/v1/namespaces/writes/configmaps"
JUNK = "/api/v1/namespaces/junk/configmaps"
CHURN = "/api/v1/namespaces/churn/configmaps"
PROBE = "/apis/apps/v1/namespaces/default/daemonsets/probe"
NAMESPACE = "/api/v1/namespaces/ledger"
CLAIM, POD = f"{NAMESPACE}/persistentvolumeclaims/data", f"{NAMESPACE}/pods/ledger-0"
LEDGER = "/apis/apps/v1/namespaces/ledger/statefulsets/ledger"
VOLUMES = "/api/v1/persistentvolumes"


def write_name(number):
    """The width is fixed, so that the name can be found among the bytes of a backup."""
    return f"write-{number:06}"


def template(name, command, volumes=(), **fields):
    container = {"name": name, "image": IMAGE, "command": ["sh", "-c", command], **fields}
    return {
        "metadata": {"labels": {"app": name}},
        "spec": {"containers": [container], "terminationGracePeriodSeconds": 1, "volumes": list(volumes)},
    }


def probe_template(number):
    root = f"/round-{number}"
    return template("probe", f"mkdir -p {root} && echo {number} > {root}/index.html && exec httpd -f -p 80 -h {root}")


def service(name, port, **spec):
    ports = [{"port": 80, "nodePort": port}]
    return {"metadata": {"name": name}, "spec": {"type": "NodePort", "selector": {"app": name}, "ports": ports, **spec}}


def all_objects():
    """Pairs of a collection's path and an object for it, without those of the ledger."""
    return [
        *(("/api/v1/namespaces", {"metadata": {"name": name}}) for name in ["writes", "junk", "churn"]),
        ("/api/v1/namespaces/default/secrets", {"metadata": {"name": "secret"}, "stringData": {"word": "martlet"}}),
        ("/api/v1/namespaces/default/services", service("probe", PROBE_PORT, externalTrafficPolicy="Local")),
        (os.path.dirname(PROBE), {"metadata": {"name": "probe"}, "spec": {
            "selector": {"matchLabels": {"app": "probe"}}, "template": probe_template(0),
            "updateStrategy": {"rollingUpdate": {"maxUnavailable": "100%"}},
        }}),
    ]


def ledger_objects(volume_node):
    ledger = template(
        "ledger", "exec httpd -f -p 80 -h /ledger", [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}],
        volumeMounts=[{"name": "data", "mountPath": "/data"}],
        env=[{"name": "NODE", "valueFrom": {"fieldRef": {"fieldPath": "spec.nodeName"}}}],
    )
    return [
        (os.path.dirname(NAMESPACE), {"metadata": {"name": "ledger"}}),
        (f"{NAMESPACE}/services", service("ledger", LEDGER_PORT)),
        (os.path.dirname(CLAIM), {
            "metadata": {"name": "data", "annotations": {"volume.kubernetes.io/selected-node": volume_node}},
            "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "100Mi"}}},
        }),
        (os.path.dirname(LEDGER), {"metadata": {"name": "ledger"}, "spec": {
            "selector": {"matchLabels": {"app": "ledger"}}, "template": ledger,
        }}),
    ]
