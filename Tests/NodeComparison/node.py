"""One side of the comparison: a machine with a node and its control plane."""
import contextlib
import pathlib

from side import Side

HERE = pathlib.Path(__file__).resolve().parent
PATHS = {
    "Namespace": "/api/v1/namespaces",
    "PersistentVolume": "/api/v1/persistentvolumes",
    "CSIDriver": "/apis/storage.k8s.io/v1/csidrivers",
    "StorageClass": "/apis/storage.k8s.io/v1/storageclasses",
}


def path_of(kind, namespace, name=""):
    collection = PATHS.get(kind, f"/api/v1/namespaces/{namespace}/{kind.lower()}s")
    return f"{collection}/{name}" if name else collection


class Node(Side):
    is_api_away = False

    def start(self, programs):
        self.run(f"side={self.side} peers='{programs}' && . '{HERE}/node.sh' && start_node")
        self.kubelet_root = self.machine.init.run("echo $kubelet_root").lines[0].replace("$D", str(self.machine.directory))
        self.connect()
        self.allocatable = self.get("/api/v1/nodes/node")["status"]["allocatable"]
        driver = {"attachRequired": False, "podInfoOnMount": True, "volumeLifecycleModes": ["Ephemeral", "Persistent"]}
        self.create({"kind": "CSIDriver", "metadata": {"name": "compare.martlet.io"}, "spec": driver})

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
