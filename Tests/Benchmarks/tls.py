"""Reports the API server's CPU time for a new TLS connection and a webhook call. Run by tls.sh."""
import base64
import http.client
import http.server
import json
import pathlib
import socket
import ssl
import subprocess
import threading

from apiclient import report

REQUESTS = 1000
ADDRESS = "192.0.2.1"
CONFIG_MAPS = "/api/v1/namespaces/default/configmaps?dryRun=All"
WEBHOOKS = "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations"


class Webhook(http.server.BaseHTTPRequestHandler):
    """Allows everything. At the path /close, it ends each connection after one call."""
    protocol_version, disable_nagle_algorithm = "HTTP/1.1", True
    calls = 0

    def do_POST(self):
        review = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        review["response"] = {"uid": review.pop("request")["uid"], "allowed": True}
        body = json.dumps(review).encode()
        Webhook.calls += 1
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.send_header("Connection", "close" if self.path.startswith("/close") else "keep-alive")
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_):
        pass


def run(command):
    return subprocess.run(command, shell=True, check=True, text=True, capture_output=True).stdout


def microseconds(action):
    """Returns the API server's CPU time for one run of `action`."""
    def used():
        threads = pathlib.Path("/proc", run("pgrep -x martlet-api").strip()).glob("task/*/schedstat")
        return sum(int(file.read_text().split()[0]) for file in threads)

    for _ in range(REQUESTS // 10):
        action()
    before = used()
    for _ in range(REQUESTS):
        action()
    return (used() - before) / REQUESTS / 1000


def serve_webhook():
    """Returns the port of a new webhook server, and its CA bundle."""
    make = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes"
    run(f"{make} -subj /CN=ca -keyout ca.key -out ca.crt")
    run(f"{make} -subj /CN=hook -keyout hook.key -out hook.crt -CA ca.crt -CAkey ca.key "
        f"-addext subjectAltName=IP:{ADDRESS} -addext basicConstraints=CA:false")
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain("hook.crt", "hook.key")
    server = http.server.ThreadingHTTPServer((ADDRESS, 0), Webhook)
    server.socket = context.wrap_socket(server.socket, server_side=True)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return server.server_port, base64.b64encode(pathlib.Path("ca.crt").read_bytes()).decode()


def measure():
    context = ssl.create_default_context(cafile="data/pki/ca.crt")
    context.load_cert_chain("data/pki/admin.crt", "data/pki/admin.key")

    def connect():
        connection = http.client.HTTPSConnection(ADDRESS, 6443, context=context)
        connection.connect()
        connection.sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        return connection

    def ask(connection, method, path, item=None):
        connection.request(method, path, item and json.dumps(item), {"Content-Type": "application/json"})
        response = connection.getresponse()
        body = response.read()
        assert response.status < 300, body

    report("new connection with a client certificate", "CPU (µs)", microseconds(lambda: ask(connect(), "GET", "/version")))
    kept, (port, bundle) = connect(), serve_webhook()

    def create():
        ask(kept, "POST", CONFIG_MAPS, {"metadata": {"name": "bench"}})

    for path, title in [("keep", "a webhook"), ("close", "a webhook on a new connection")]:
        rule = {"operations": ["CREATE"], "apiGroups": [""], "apiVersions": ["v1"], "resources": ["configmaps"]}
        hook = {"name": "a.example.com", "rules": [rule], "sideEffects": "None", "admissionReviewVersions": ["v1"],
                "clientConfig": {"url": f"https://{ADDRESS}:{port}/{path}", "caBundle": bundle}}
        ask(kept, "POST", WEBHOOKS, {"metadata": {"name": path}, "webhooks": [hook]})
        calls = Webhook.calls
        report(f"create with {title}", "CPU (µs)", microseconds(create))
        assert Webhook.calls - calls >= REQUESTS, "the webhook was not called"
        ask(kept, "DELETE", f"{WEBHOOKS}/{path}")


measure()
