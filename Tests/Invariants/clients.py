"""The clients of a cluster. All that an actor is told is searched for the victim's canaries."""
import base64
import contextlib
import http.client
import json
import re
import ssl

import network
from api import NETWORK_ERRORS, connect
from model import Violation
from system import HarnessError, note

CONTROL_PLANE, WORKER = network.address_of(1), network.address_of(2)
API_SERVER = CONTROL_PLANE, 6443
# A watch has told all of the past once it is silent for so long.
SILENCE_SECONDS = 0.1


def layers(content):
    """Yields bytes, and all that is encoded in them with Base64."""
    # JSON may escape a slash.
    content = content.replace(b"\\/", b"/")
    yield content
    for word in re.findall(rb"[A-Za-z0-9+/]{16,}", content):
        with contextlib.suppress(ValueError):
            yield from layers(base64.b64decode(word + b"=="))


class Client:
    """Somebody with a token, with a file that has a certificate and its key, or with neither."""

    def __init__(self, name, *, token=None, certificate=None, canaries=None, creations=None):
        self.name = name
        self.headers = {"Authorization": f"Bearer {token}"} if token else {}
        # These are what the client must never be told, each with its description.
        self.canaries = canaries or {}
        # The paths of the objects that the client creates are added to this list.
        self.creations = [] if creations is None else creations
        self.connections = {}
        self.context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        self.context.check_hostname = False
        self.context.verify_mode = ssl.CERT_NONE
        if certificate:
            self.context.load_cert_chain(certificate)

    def _hear(self, request, status, content):
        note(f"  {self.name}: {request}: {status} {content[:300] if status >= 300 else ''}")
        for layer in layers(content) if self.canaries else []:
            for canary, description in self.canaries.items():
                if canary.encode() in layer:
                    raise Violation("leak", f"{self.name} got {description} by {request}")

    def _connect(self, server, is_secure=True, name=None):
        connection = http.client.HTTPConnection(*server)
        connection.sock = connect(*server)
        connection.sock.settimeout(10)
        if is_secure:
            connection.sock = self.context.wrap_socket(connection.sock, server_hostname=name)
        return connection

    def ask(self, method, path, body=None, server=API_SERVER, headers=None):
        """Returns the status and the content of the answer. The status is 0 if there is none."""
        kind = "application/merge-patch+json" if method == "PATCH" else "application/json"
        headers = {"Content-Type": kind, **self.headers, **(headers or {})}
        status, content = 0, b""
        # A connection that was kept may have been ended by a reboot, so a new one is tried next.
        for kept in [*filter(None, [self.connections.pop(server, None)]), None]:
            with contextlib.suppress(*NETWORK_ERRORS):
                connection = kept or self._connect(server)
                connection.request(method, path, body and json.dumps(body), headers)
                response = connection.getresponse()
                status, content = response.status, response.read()
                self.connections[server] = connection if connection.sock else None
                break
        self._hear(f"{method} {path}", status, content)
        return status, content

    def hold(self, path, headers):
        """Sends a GET whose answer may never end. Returns the open connection, or None."""
        with contextlib.suppress(*NETWORK_ERRORS):
            connection = self._connect(API_SERVER)
            connection.request("GET", path, None, {**self.headers, **headers})
            connection.sock.recv(1)
            return connection
        return None

    def get(self, path, server=API_SERVER):
        return self.ask("GET", path, server=server)[1]

    def require(self, method, path, body=None):
        """Returns the object that answers a request which is within the client's rights."""
        status, content = self.ask(method, path, body)
        if not 200 <= status < 300:
            raise Violation("no service", f"{self.name} got {status} for {method} {path}: {content[:300]}")
        return json.loads(content)

    def create(self, collection, item):
        """Returns true if an object was created. It may be refused, but a malformed one would test nothing."""
        status, content = self.ask("POST", collection, item)
        if status in (400, 422):
            raise HarnessError(f"{self.name} has sent a malformed object to {collection}: {content}")
        if status == 201:
            self.creations.append(f"{collection}/{item['metadata']['name']}")
        return status == 201

    def watch(self, path):
        status, content = 0, b""
        with contextlib.suppress(*NETWORK_ERRORS), contextlib.closing(self._connect(API_SERVER)) as connection:
            connection.request("GET", f"{path}&watch=true", headers=self.headers)
            response = connection.getresponse()
            status = response.status
            connection.sock.settimeout(SILENCE_SECONDS)
            while piece := response.read1():
                content += piece
        self._hear(f"WATCH {path}", status, content)

    def visit(self, host, path="/", *, is_secure=False, port=None):
        """Returns the page and the certificate that a new connection to the control plane's ingress gets."""
        status, page, certificate = 0, b"", None
        with contextlib.suppress(*NETWORK_ERRORS):
            server = CONTROL_PLANE, port or (443 if is_secure else 80)
            with contextlib.closing(self._connect(server, is_secure, host)) as connection:
                certificate = connection.sock.getpeercert(binary_form=True) if is_secure else None
                connection.request("GET", path, headers={"Host": host})
                response = connection.getresponse()
                status, page = response.status, response.read()
        self._hear(f"a visit of {host}{path}", status, page)
        return page.decode(errors="replace").strip(), certificate
