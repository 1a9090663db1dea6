"""One side of a comparison: a machine that runs Martlet or the original, and the ways to reach its API."""
import base64
import concurrent.futures
import contextlib
import ctypes
import http.client
import json
import os
import pathlib
import re
import socket
import ssl
import sys
import typing

from machine import Machine, MachineError
from waiting import PATIENCE_SECONDS, WaitError

ROOT = pathlib.Path(__file__).resolve().parents[2]
CLONE_NEWNET = 0x40000000


class Response(typing.NamedTuple):
    status: int
    text: str


def parse_seeds(texts):
    """Reads seeds and ranges of them, such as `7` and `0-499`."""
    seeds = set()
    for text in texts:
        ends = re.fullmatch(r"([0-9]+)(?:-([0-9]+))?", text)
        named = ends and range(int(ends[1]), int(ends[2] or ends[1]) + 1)
        if not named:
            sys.exit(f"`{text}` is neither a seed nor a rising range: write seeds as in `7 10-19`.")
        seeds.update(named)
    return sorted(seeds)


def prepare_environment(martlet):
    """Sets the variables that a machine's shell needs."""
    os.environ.update(ROOT=str(ROOT), MARTLET_PROGRAM=os.path.realpath(martlet))
    os.environ["PATH"] += ":/usr/sbin:/sbin"


class Side:
    """The methods must run in the side's own thread, which is in the machine's network namespace: use `submit`."""

    def __init__(self, side):
        self.side = side
        self.machine = Machine()
        self.submit = concurrent.futures.ThreadPoolExecutor(1).submit
        # The headers of the last response.
        self.headers = None

    @property
    def is_martlet(self):
        return self.side == "martlet"

    @contextlib.contextmanager
    def running(self, programs=""):
        """Starts the side, and removes its machine afterwards. This method is for the caller's thread."""
        try:
            self.submit(self.enter).result()
            self.submit(self.start, programs).result()
            yield self
        except (MachineError, WaitError):
            print(*self.machine.init.run("tail $D/*.log; node_logs").lines, sep="\n", file=sys.stderr)
            raise
        finally:
            self.machine.remove()

    def start(self, programs):
        """Starts an API server: that of Martlet's node, or kube-apiserver from the directory `programs`."""
        if self.is_martlet:
            self.run("quietly $M up $F --detach")
        else:
            self.start_apiserver(programs)
        self.connect()

    def start_apiserver(self, programs, flags=""):
        self.run(f"""peers='{programs}' address=192.0.2.1 && . "$ROOT/Tests/Benchmarks/real-kubernetes.sh" &&
            make_credentials && mkdir $D/etcd && mount -t tmpfs none $D/etcd && start_etcd && start_apiserver {flags} &&
            until_true kubectl get --raw /readyz && until_true kubectl get --raw /api/v1/namespaces/default""")

    def enter(self):
        with open(f"/proc/{self.machine.pid}/ns/net") as namespace:
            if ctypes.CDLL(None).setns(namespace.fileno(), CLONE_NEWNET):
                raise MachineError("cannot enter the machine's network namespace")

    def connect(self):
        self.run("kubectl config view --raw --flatten -o json > $D/access.json")
        access = json.loads((self.machine.directory / "access.json").read_text())
        cluster, user = access["clusters"][0]["cluster"], access["users"][0]["user"]
        pem = self.machine.directory / "client.pem"
        pem.write_bytes(b"".join(base64.b64decode(user[f"client-{part}-data"]) for part in ["certificate", "key"]))
        self.client_tls = ssl.create_default_context(cadata=base64.b64decode(cluster["certificate-authority-data"]).decode())
        self.client_tls.load_cert_chain(pem)
        server = cluster["server"].removeprefix("https://")
        self.connection = http.client.HTTPSConnection(server, context=self.client_tls, timeout=60)

    def open_socket(self):
        """Returns a TLS connection of its own to the API server, for a client that speaks HTTP itself."""
        connection = socket.create_connection((self.connection.host, self.connection.port), PATIENCE_SECONDS)
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        return self.client_tls.wrap_socket(connection, server_hostname=self.connection.host)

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
                self.connection.request(method, path, None if body is None else json.dumps(body), {"Content-Type": kind})
                response = self.connection.getresponse()
                self.headers = response.headers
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


class Subject(Side):
    """A part of Martlet that stands in for a known program. `compare.py` lists the subclasses."""

    # The programs that the directory of the originals must hold.
    originals = ["kube-apiserver"]
    # The number of seeds that one start of a side serves.
    batch_size = 500
    # On Martlet's side, `is_right(seed, prefix, answers)` judges the answers to the questions with that beginning.
    is_right = None

    @classmethod
    def input_of(cls, seed):
        """Returns the input of a seed, as a value that JSON can hold."""
        raise NotImplementedError

    def answers(self, inputs):
        """Takes a batch of inputs by their seeds. Returns for each seed a dictionary of questions and answers, as texts
        without anything that differs between two runs of the same program."""
        raise NotImplementedError


class NodeSubject(Subject):
    """A subject that runs pods on the node `node`: Martlet's, or one of kube-apiserver, the kubelet and containerd.

    There is no scheduler beside the kubelet, so `create_pod` names the node.
    """

    originals = ["kube-apiserver", "kube-controller-manager", "kubelet"]
    # This image has all of busybox's programs in /bin, and sleeps by default.
    image = "martlet.local/actor:1"
    # Further flags for the original.
    kubelet_flags = ""
    pods = "/api/v1/namespaces/default/pods"

    def start(self, programs):
        side = "martlet" if self.is_martlet else "kubernetes"
        self.run(f"""side={side} peers='{programs}' subject_flags='{self.kubelet_flags}' &&
            . "$ROOT/Tests/NodeComparison/node.sh" && start_plain_node""")
        self.connect()
        # No controller makes this account for the original.
        self.request("POST", "/api/v1/namespaces/default/serviceaccounts", {"metadata": {"name": "default"}})

    def create_pod(self, name, spec):
        defaults = {"nodeName": "node", "automountServiceAccountToken": False, "terminationGracePeriodSeconds": 1}
        return self.require("POST", self.pods, {"metadata": {"name": name}, "spec": {**defaults, **spec}})
