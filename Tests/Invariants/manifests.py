"""The objects that the victim and the actors create, and their paths."""
from registry import IMAGE

NAMESPACES = "/api/v1/namespaces"
NODES = "/api/v1/nodes"
REQUESTS = "/apis/certificates.k8s.io/v1/certificatesigningrequests"
GROUPS = {
    "deployments": "apps", "endpointslices": "discovery.k8s.io", "ingresses": "networking.k8s.io",
    "networkpolicies": "networking.k8s.io", "rolebindings": "rbac.authorization.k8s.io", "helmcharts": "helm.cattle.io",
}


def path(namespace, resource, *rest):
    prefix = f"/apis/{GROUPS[resource]}/v1" if resource in GROUPS else "/api/v1"
    return "/".join([prefix, "namespaces", namespace, resource, *rest])


def named(name, *, labels=None, annotations=None, **fields):
    return {"metadata": {"name": name, "labels": labels or {}, "annotations": annotations or {}}, **fields}


def pod(name, command, *, claim=None, node="node-2", **container):
    """A pod, by default for the worker. It has the volume of `claim` at /data."""
    container = {"name": "main", "image": IMAGE, "command": ["sh", "-c", command], **container}
    spec = {"containers": [container], "nodeSelector": {"kubernetes.io/hostname": node}}
    if claim:
        container["volumeMounts"] = [{"name": "data", "mountPath": "/data"}]
        spec["volumes"] = [{"name": "data", "persistentVolumeClaim": {"claimName": claim}}]
    return named(name, labels={"app": name}, spec=spec)


def serving(page, folder=""):
    """The command that serves a page, and logs each request with the word `url:`."""
    return f"mkdir -p /www/{folder} && echo {page} > /www/{folder}/index.html && exec httpd -f -vv -h /www"


def service(name, app=None, port=80, **spec):
    selector = {"app": app} if app else None
    return named(name, spec={"selector": selector, "ports": [{"port": port, "targetPort": 80}], **spec})


def ingress(name, host, backend, *, prefix="/", annotations=None, **spec):
    target = {"service": {"name": backend, "port": {"number": 80}}}
    rule = {"host": host, "http": {"paths": [{"path": prefix, "pathType": "Prefix", "backend": target}]}}
    annotations = {f"nginx.ingress.kubernetes.io/{key}": value for key, value in (annotations or {}).items()}
    return named(name, annotations=annotations, spec={"rules": [rule], **spec})


def claim(name, **spec):
    return named(name, spec={"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Mi"}}, **spec})


def node(name, address, **spec):
    status = {
        "addresses": [{"type": "InternalIP", "address": address}],
        "conditions": [{"type": "Ready", "status": "True"}],
        "daemonEndpoints": {"kubeletEndpoint": {"Port": 10250}},
    }
    return named(name, spec=spec, status=status)
