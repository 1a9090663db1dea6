#!/bin/bash
# The Python client kubernetes 37.0.3: `utils.create_from_dict` raises pydantic's ValidationError for a manifest that writes a
# quantity as a number, such as `cpu: 1`, and sends nothing. Kubernetes accepts such a quantity, and 36.0.3 sends it. The error
# is not the FailToCreateError that callers of this function catch. With the number in quotes both versions send the manifest.
#
# Output seen:
#     36.0.3, cpu '1': sent
#     36.0.3, cpu 1: sent
#     37.0.3, cpu '1': sent
#     37.0.3, cpu 1: ValidationError, string_type at body.spec.containers.0.resources.limits.cpu
set -euo pipefail
directory=$(mktemp -d)
trap 'rm -rf "$directory"' EXIT
cd "$directory"
python3 -m venv venv
cat > check.py <<'PY'
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer
from importlib.metadata import version
from kubernetes import client, utils

class Echo(BaseHTTPRequestHandler):
    """Stands in for an API server: it answers with the object that it was sent."""

    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        self.send_response(201)
        self.send_header("Content-Type", "application/json")
        self.end_headers()
        # An API server writes every quantity as a string.
        self.wfile.write(body.replace(b'"cpu": 1', b'"cpu": "1"'))

    def log_message(self, *_):
        pass

server = HTTPServer(("127.0.0.1", 0), Echo)
threading.Thread(target=server.serve_forever, daemon=True).start()
configuration = client.Configuration(host=f"http://127.0.0.1:{server.server_port}")
configuration.proxy = None
for cpu in ("1", 1):
    container = {"name": "a", "image": "a", "resources": {"limits": {"cpu": cpu}}}
    pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "a"}, "spec": {"containers": [container]}}
    try:
        utils.create_from_dict(client.ApiClient(configuration), pod)
        result = "sent"
    except ValueError as error:
        [cause] = error.errors()
        result = f"{type(error).__name__}, {cause['type']} at {'.'.join(map(str, cause['loc']))}"
    print(f"{version('kubernetes')}, cpu {cpu!r}: {result}")
PY
for version in 36.0.3 37.0.3; do
    venv/bin/pip install --quiet --disable-pip-version-check --no-compile "kubernetes==$version" pydantic==2.14.4
    venv/bin/python check.py | tee -a seen
done
[ "$(cat seen)" = "36.0.3, cpu '1': sent
36.0.3, cpu 1: sent
37.0.3, cpu '1': sent
37.0.3, cpu 1: ValidationError, string_type at body.spec.containers.0.resources.limits.cpu" ]
