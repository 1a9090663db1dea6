"""One side of the comparison: a machine with a node and its control plane, and the ways to reach them."""
import base64
import concurrent.futures
import contextlib
import ctypes
import http.client
import json
import pathlib
import ssl
import sys
import typing

from machine import Machine, MachineError

HERE = pathlib.Path(__file__).resolve().parent
CLONE_NEWNET = 0x40000000
PATHS = {
    "Namespace": "/api/v1/namespaces",
    "PersistentVolume": "/api/v1/persistentvolumes",
    "CSIDriver": "/apis/storage.k8s.io/v1/csidrivers",
    "StorageClass": "/apis/storage.k8s.io/v1/storageclasses",
}


class Response(typing.NamedTuple):
    status: int
    text: str


def path_of(kind, namespace, name=""):
    collection = PATHS.get(kind, f"/api/v1/namespaces/{namespace}/{kind.lower()}s")
    return f"{collection}/{name}" if name else collection


class Node:
    """The methods must run in the node's own thread, which is in the machine's network namespace: use `submit`."""

    def __init__(self, side):
        self.side = side
        self.machine = Machine()
        self.submit = concurrent.futures.ThreadPoolExecutor(1).submit
        self.is_api_away = False

    @contextlib.contextmanager
    def running(self, programs=""):
        """Starts the node, and removes its machine afterwards. This method is for the caller's thread."""
        try:
            self.submit(self.start, programs).result()
            yield self
        except MachineError:
            print(*self.machine.init.run("tail $D/*.log; node_logs").lines, sep="\n", file=sys.stderr)
            raise
        finally:
            self.machine.remove()

    def enter(self):
        with open(f"/proc/{self.machine.pid}/ns/net") as namespace:
            if ctypes.CDLL(None).setns(namespace.fileno(), CLONE_NEWNET):
                raise MachineError("cannot enter the machine's network namespace")

    def start(self, programs):
        self.enter()
        self.run(f"side={self.side} peers='{programs}' && . '{HERE}/node.sh' && start_node")
        self.kubelet_root = self.machine.init.run("echo $kubelet_root").lines[0].replace("$D", str(self.machine.directory))
        self.connection = self.connect()
        self.allocatable = self.get("/api/v1/nodes/node")["status"]["allocatable"]
        driver = {"attachRequired": False, "podInfoOnMount": True, "volumeLifecycleModes": ["Ephemeral", "Persistent"]}
        self.create({"kind": "CSIDriver", "metadata": {"name": "compare.martlet.io"}, "spec": driver})

    def connect(self):
        access = json.loads((self.machine.directory / "access.json").read_text())
        cluster, user = access["clusters"][0]["cluster"], access["users"][0]["user"]
        pem = self.machine.directory / "client.pem"
        pem.write_bytes(b"".join(base64.b64decode(user[f"client-{part}-data"]) for part in ["certificate", "key"]))
        context = ssl.create_default_context(cadata=base64.b64decode(cluster["certificate-authority-data"]).decode())
        context.load_cert_chain(pem)
        return http.client.HTTPSConnection(cluster["server"].removeprefix("https://"), context=context, timeout=60)

    def run(self, command):
        self.machine.init.require(command)

    def file(self, path):
        """A path of the machine, as this process reaches it."""
        return pathlib.Path(f"/proc/{self.machine.pid}/root{path}")

    def request(self, method, path, body=None):
        """Sends a request, whose failure is an answer like any other. The status is 0 if there was no answer."""
        kind = "application/strategic-merge-patch+json" if method == "PATCH" else "application/json"
        # The first try may meet a connection that the server has closed.
        for _ in range(2):
            with contextlib.suppress(OSError, http.client.HTTPException):
                self.connection.request(method, path, body and json.dumps(body), {"Content-Type": kind})
                response = self.connection.getresponse()
                return Response(response.status, response.read().decode(errors="replace"))
            self.connection.close()
        return Response(0, "no answer")

    def require(self, method, path, body=None):
        status, text = self.request(method, path, body)
        if not 200 <= status < 300:
            raise MachineError(f"{self.side} answers {method} {path} with {status}: {text}")
        return json.loads(text)

    def get(self, path):
        return self.require("GET", path)

    def create(self, value, namespace=None):
        return self.require("POST", path_of(value["kind"], namespace), value)

    def containers(self):
        """The directories in /proc of the containers' main processes, by the names of the containers."""
        found = {}
        for process in sorted(self.file("/proc").glob("[0-9]*"), key=lambda path: int(path.name)):
            with contextlib.suppress(OSError):
                words = (process / "cmdline").read_text(errors="replace").split("\0")
                if words[1:3] == ["/bin/act.sh", "run"]:
                    found.setdefault(words[3], process)
        return found
