"""A client of one control plane's API server. kubectl would cost more processor time than the cluster."""
import contextlib
import http.client
import json
import socket
import ssl

from machine import DATA

TIMEOUT_SECONDS = 2
NETWORK_ERRORS = (OSError, http.client.HTTPException, json.JSONDecodeError)


class Unavailable(Exception):
    """A part of the workload does not work at the moment."""

    def __init__(self, text, status=None):
        super().__init__(text)
        self.status = status

    @property
    def is_for_full_store(self):
        return "database space exceeded" in str(self)


def connect(address, port):
    # A machine that is off would take the whole timeout, while the kernel of one that is on answers at once.
    connection = socket.create_connection((address, port), timeout=0.5)
    connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, True)
    connection.settimeout(TIMEOUT_SECONDS)
    return connection


def fetch(address, port, path):
    """Returns the text of a page of the workload."""
    try:
        with contextlib.closing(http.client.HTTPConnection(address, port)) as connection:
            connection.sock = connect(address, port)
            connection.request("GET", path)
            return connection.getresponse().read().decode(errors="replace")
    except NETWORK_ERRORS as error:
        raise Unavailable(f"{address}:{port} does not answer: {error}") from None


class API:
    def __init__(self, machine):
        self.machine = machine
        self.context = None
        self.idle = []

    def _take_credentials(self):
        """Takes the administrator's certificate from the machine. The copy serves until a server refuses it."""
        # Whether the server belongs to the cluster shows in its objects, so its certificate is not verified.
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
        with contextlib.suppress(OSError):
            context.load_cert_chain(*(self.machine.file(f"{DATA}/pki/admin.{end}") for end in ["crt", "key"]))
            self.context = context

    def _connect(self, address):
        if not self.context:
            self._take_credentials()
        if not self.context:
            raise Unavailable(f"{self.machine} has no credentials")
        connection = http.client.HTTPConnection(address, 6443)
        connection.sock = self.context.wrap_socket(connect(address, 6443))
        return connection

    def _send(self, connection, method, path, body):
        kind = "application/merge-patch+json" if method == "PATCH" else "application/json"
        connection.request(method, path, body and json.dumps(body), {"Content-Type": kind})
        response = connection.getresponse()
        if response.status < 300:
            return response
        if response.status == 401:
            self._take_credentials()
        text = response.read().decode(errors="replace")[:300]
        raise Unavailable(f"{self.machine} answers {method} {path} with {response.status}: {text}", response.status)

    @contextlib.contextmanager
    def _explaining(self):
        try:
            yield
        except NETWORK_ERRORS as error:
            self.idle.clear()
            if isinstance(error, (ssl.SSLError, ConnectionResetError, BrokenPipeError)):
                self._take_credentials()
            raise Unavailable(f"the API of {self.machine} does not answer: {error}") from None

    def request(self, method, path, body=None):
        with self._explaining():
            try:
                connection = self.idle.pop()
            except IndexError:
                connection = self._connect(self.machine.address)
            answer = json.load(self._send(connection, method, path, body))
            if connection.sock:
                self.idle.append(connection)
            return answer

    def request_at(self, address, path):
        """Reads a path at another address than the machine's own."""
        with self._explaining(), contextlib.closing(self._connect(address)) as connection:
            return json.load(self._send(connection, "GET", path, None))

    def watch(self, path):
        """Yields events until the server ends the watch or falls silent."""
        with self._explaining(), contextlib.closing(self._connect(self.machine.address)) as connection:
            yield from map(json.loads, self._send(connection, "GET", path, None))
