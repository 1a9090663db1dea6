"""The load and the probes of services.sh. Every proxy is measured in the same way: by its metrics and by packets."""
import http.client, ipaddress, os, signal, socket, statistics, struct, subprocess, sys, time
from apiclient import Client, report

QUICK = bool(os.environ.get("QUICK"))
SYNC_TIMEOUT = int(os.environ.get("SYNC_TIMEOUT", 120 if QUICK else 600))
SERVICES = "/api/v1/namespaces/default/services"
SLICES = "/apis/discovery.k8s.io/v1/namespaces/default/endpointslices"


def cluster_ip(number):
    return str(ipaddress.ip_address("10.96.1.0") + number)


def pod_ips(number):
    return [str(ipaddress.ip_address("10.241.0.0") + number * 10 + index) for index in range(10)]


def endpoint_slice(number, addresses):
    return {
        "metadata": {"name": f"s{number}", "labels": {"kubernetes.io/service-name": f"s{number}"}},
        "addressType": "IPv4",
        "ports": [{"name": "", "port": 8080}],
        "endpoints": [{"addresses": [address], "nodeName": "other"} for address in addresses],
    }


def wait(condition, pause):
    deadline = time.monotonic() + SYNC_TIMEOUT
    while time.monotonic() < deadline:
        try:
            if condition():
                return
        except OSError:
            pass
        time.sleep(pause)
    raise TimeoutError


def load(first, end):
    api = Client()
    node = {"metadata": {"name": "node"}, "status": {"addresses": [{"type": "InternalIP", "address": "192.0.2.2"}]}}
    if first == 0:
        api.send("POST", "/api/v1/nodes", node)

    def requests(number):
        spec = {"clusterIP": cluster_ip(number), "ports": [{"port": 80}]}
        yield "POST", SERVICES, {"metadata": {"name": f"s{number}"}, "spec": spec}
        yield "POST", SLICES, endpoint_slice(number, pod_ips(number))

    api.send_all(request for number in range(first, end) for request in requests(number))


def serve():
    """Stands for all pods, and tells each client which one it has reached."""
    server = socket.create_server(("", 8080), backlog=4096)
    while True:
        with server.accept()[0] as client:
            try:
                client.send(client.getsockname()[0].encode())
            except OSError:
                pass


def connect(number, timeout=1):
    """The pod that answers for a Service, and the seconds that the handshake took."""
    with socket.socket() as client:
        client.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
        client.settimeout(timeout)
        address = (cluster_ip(number), 80)
        start = time.perf_counter()
        client.connect(address)
        seconds = time.perf_counter() - start
        return client.recv(16).decode(), seconds


def sync_time():
    """The seconds and the number of the proxy's syncs so far."""
    connection = http.client.HTTPConnection("127.0.0.1", 10249)
    connection.request("GET", "/metrics")
    lines = connection.getresponse().read().decode().splitlines()
    name = "kubeproxy_sync_proxy_rules_duration_seconds_"
    return [sum(float(line.split()[-1]) for line in lines if line.startswith(name + end)) for end in ("sum", "count")]


def change(api, number, addresses):
    """The seconds of the proxy's sync, and those from the request until a connection reaches the new endpoint."""
    # kube-proxy syncs at most once a second.
    time.sleep(1.1)
    before = sync_time()
    start = time.monotonic()
    api.send("PUT", f"{SLICES}/s{number}", endpoint_slice(number, addresses))
    wait(lambda: any(connect(number)[0] == addresses[-1] for _ in range(10)), 0.0005)
    seen = time.monotonic() - start
    wait(lambda: sync_time()[1] > before[1], 0.05)
    return sync_time()[0] - before[0], seen


def measure(count, log, name, command):
    start, last, api = time.monotonic(), count - 1, Client()
    proxy = subprocess.Popen(command, stdout=open(log, "w"), stderr=subprocess.STDOUT, start_new_session=True)
    try:
        wait(lambda: connect(last, timeout=0.02), 0.01)
        ready = time.monotonic() - start
        wait(lambda: sync_time()[1] > 0, 0.05)
        full = sync_time()[0]
        # Every Service in turn, since a list of rules is quick for its first ones.
        first = statistics.median(connect(turn * 7919 % count)[1] for turn in range(300 if QUICK else 3000))
        # An endpoint is added, or takes the place of another.
        turns = range(3 if QUICK else 11)
        changes = [change(api, last, pod_ips(last)[turn % 2 :] + [f"10.255.0.{turn + 1}"]) for turn in turns]
        sync, seen = (statistics.median(values) * 1e3 for values in zip(*changes))
        memory = next(int(line.split()[1]) for line in open(f"/proc/{proxy.pid}/status") if "RssAnon" in line) / 1024
        readings = {
            "full sync (ms)": full * 1e3, "start to last Service (ms)": ready * 1e3, "one change (ms)": sync,
            "PUT to packet (ms)": seen, "first packet (µs)": first * 1e6, "anonymous memory (MiB)": memory,
        }
        for title, value in readings.items():
            report(f"proxy, {count} Services", title, value, name)
    except TimeoutError:
        sys.exit(f"{name} has not programmed {count} Services within {SYNC_TIMEOUT} s")
    finally:
        os.killpg(proxy.pid, signal.SIGKILL)
        proxy.wait()
        Client().send("PUT", f"{SLICES}/s{last}", endpoint_slice(last, pod_ips(last)))


if sys.argv[1] == "serve":
    serve()
elif sys.argv[1] == "load":
    load(int(sys.argv[2]), int(sys.argv[3]))
else:
    measure(int(sys.argv[2]), sys.argv[3], sys.argv[4], sys.argv[5:])
