"""Reports the time from a new Ingress to its first answer, beside many that each have a Service. Run by ingress.sh."""
import http.client, sys, time
from apiclient import Client, report

client, count, rounds = Client(), int(sys.argv[1]), int(sys.argv[2])
INGRESSES = "/apis/networking.k8s.io/v1/namespaces/default/ingresses"


def backend(name):
    yield "POST", "/api/v1/namespaces/default/services", {
        "metadata": {"name": name}, "spec": {"clusterIP": "None", "ports": [{"port": 80}]}}
    yield "POST", "/apis/discovery.k8s.io/v1/namespaces/default/endpointslices", {
        "metadata": {"name": name, "labels": {"kubernetes.io/service-name": name}}, "addressType": "IPv4",
        "ports": [{"name": "", "port": 8080}], "endpoints": [{"addresses": ["192.0.2.1"]}]}


def ingress(name, service):
    path = {"path": "/", "pathType": "Prefix", "backend": {"service": {"name": service, "port": {"number": 80}}}}
    rule = {"host": name + ".test", "http": {"paths": [path]}}
    return "POST", INGRESSES, {"metadata": {"name": name}, "spec": {"rules": [rule]}}


def is_served(name):
    proxy = http.client.HTTPConnection("192.0.2.1")
    proxy.request("GET", "/", headers={"host": name + ".test", "connection": "close"})
    return proxy.getresponse().status == 200


def wait(condition, interval):
    deadline = time.monotonic() + 600
    while not condition():
        assert time.monotonic() < deadline, "an Ingress is not served"
        time.sleep(interval)


names = [f"many-{number}" for number in range(count)]
client.send_all(request for name in names for request in backend(name))
client.send_all(ingress(name, name) for name in names)
wait(lambda: all(item["status"]["loadBalancer"] for item in client.send("GET", INGRESSES)["items"]), 3)
wait(lambda: all(map(is_served, names)), 1)
for number in range(rounds):
    # The former change's status and worker come to rest.
    time.sleep(3)
    start = time.monotonic()
    client.send(*ingress(f"new-{number}", "web"))
    wait(lambda: is_served(f"new-{number}"), 0.01)
    report(f"ingress, beside {count:,}", "a new one is served (s)", time.monotonic() - start)
