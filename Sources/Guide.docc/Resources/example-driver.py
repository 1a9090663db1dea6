#!/usr/bin/env python3
"""A DRA driver whose devices are two directories. It needs the packages grpcio and kubernetes.

A container finds its devices in /scratch. A device is unhealthy while it holds a file named "broken".
"""

import argparse
import concurrent.futures
import json
import pathlib
import shutil
import time

import grpc
import kubernetes

DRIVER = "scratch.example.com"
DEVICES = ["small", "large"]
API = ("resource.k8s.io", "v1")
HEALTHY, UNHEALTHY = 1, 2


# A driver for real use would generate its messages from the kubelet's .proto files instead of these three functions.
def varint(number):
    return bytes([number]) if number < 128 else bytes([number & 127 | 128]) + varint(number >> 7)


def encode(*fields):
    """Encodes pairs of a field number and an integer, a string or an encoded message."""
    result = b""
    for number, value in fields:
        if isinstance(value, int):
            result += varint(number << 3) + varint(value)
        else:
            value = value.encode() if isinstance(value, str) else value
            result += varint(number << 3 | 2) + varint(len(value)) + value
    return result


def decode(message):
    """Yields the number and the bytes of each field of a message that has only strings and messages."""
    while message:
        start = next(index for index in range(1, len(message)) if message[index] < 128) + 1
        end = start + sum((byte & 127) << 7 * place for place, byte in enumerate(message[1:start]))
        yield message[0] >> 3, message[start:end]
        message = message[end:]


def for_each_claim(action):
    """Makes the gRPC method that calls action(namespace, uid, name), and answers by the claims' UIDs."""

    def method(request, _):
        claims = [[value.decode() for _, value in sorted(decode(claim))] for _, claim in decode(request)]
        return encode(*[(1, encode((1, claim[1]), (2, action(*claim)))) for claim in claims])

    return grpc.unary_unary_rpc_method_handler(method)


class Driver:
    def __init__(self, node, kubelet):
        self.node = node
        self.socket = kubelet / "plugins_registry" / "scratch.sock"
        self.devices = kubelet / "plugins" / DRIVER
        self.specs = pathlib.Path("/var/run/cdi")
        self.api = kubernetes.client.CustomObjectsApi()

    def publish(self):
        """Tells the scheduler of the devices, unless their ResourceSlice is there."""
        spec = {
            "driver": DRIVER,
            "nodeName": self.node,
            "pool": {"name": self.node, "generation": 1, "resourceSliceCount": 1},
            "devices": [{"name": name, "attributes": {"size": {"string": name}}} for name in DEVICES],
        }
        try:
            body = {"metadata": {"name": f"{self.node}-{DRIVER}"}, "spec": spec}
            self.api.create_cluster_custom_object(*API, "resourceslices", body)
        except Exception as error:  # The driver must outlive a restart of the API server.
            if getattr(error, "status", None) != 409:
                print("failed to publish the devices:", error, flush=True)

    def prepare(self, namespace, uid, name):
        """Makes a claim's directories, and describes them to the container runtime in a CDI specification."""
        claim = self.api.get_namespaced_custom_object(*API, namespace, "resourceclaims", name)
        spec, answer = {"cdiVersion": "0.6.0", "kind": f"{DRIVER}/directory", "devices": []}, []
        for result in claim["status"]["allocation"]["devices"]["results"]:
            if result["driver"] != DRIVER:
                continue
            device = result["device"]
            path = self.devices / uid / device
            path.mkdir(parents=True, exist_ok=True)
            path.chmod(0o777)
            mount = {"hostPath": str(path), "containerPath": f"/scratch/{device}", "options": ["bind", "rw"]}
            edits = {"mounts": [mount], "env": [f"SCRATCH={mount['containerPath']}"]}
            spec["devices"].append({"name": f"{device}-{uid}", "containerEdits": edits})
            cdi_name = f"{spec['kind']}={device}-{uid}"
            answer.append((1, encode((1, result["request"]), (2, result["pool"]), (3, device), (4, cdi_name))))
        self.specs.mkdir(exist_ok=True)
        (self.specs / f"{DRIVER}-{uid}.json").write_text(json.dumps(spec))
        return encode(*answer)

    def unprepare(self, _namespace, uid, _name):
        """Undoes prepare. The claim may be deleted by now, and the call may be repeated."""
        (self.specs / f"{DRIVER}-{uid}.json").unlink(missing_ok=True)
        shutil.rmtree(self.devices / uid, ignore_errors=True)
        return b""

    def health(self, device):
        is_broken = any(self.devices.glob(f"*/{device}/broken"))
        state = [(2, UNHEALTHY), (5, "marked as broken")] if is_broken else [(2, HEALTHY)]
        return encode((1, encode((1, self.node), (2, device))), *state)

    def watch(self, _, context):
        while context.is_active():
            yield encode(*[(1, self.health(device)) for device in DEVICES])
            time.sleep(1)

    def run(self):
        info = encode((1, "DRAPlugin"), (2, DRIVER), (4, "v1.DRAPlugin"), (4, "v1.DRAResourceHealth"))
        services = {
            "pluginregistration.Registration": {
                "GetInfo": grpc.unary_unary_rpc_method_handler(lambda *_: info),
                "NotifyRegistrationStatus": grpc.unary_unary_rpc_method_handler(lambda *_: b""),
            },
            "k8s.io.kubelet.pkg.apis.dra.v1.DRAPlugin": {
                "NodePrepareResources": for_each_claim(self.prepare),
                "NodeUnprepareResources": for_each_claim(self.unprepare),
            },
            "v1.DRAResourceHealth": {"NodeWatchResources": grpc.unary_stream_rpc_method_handler(self.watch)},
        }
        handlers = [grpc.method_handlers_generic_handler(*service) for service in services.items()]
        server = grpc.server(concurrent.futures.ThreadPoolExecutor(), handlers)
        server.add_insecure_port(f"unix://{self.socket}")
        server.start()
        try:
            # A kubelet that starts deletes its node's ResourceSlices.
            while True:
                self.publish()
                time.sleep(5)
        finally:
            server.stop(grace=None)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("node", help="the name of this node")
    parser.add_argument("--kubelet-dir", type=pathlib.Path, default="/var/lib/kubelet")
    arguments = parser.parse_args()
    kubernetes.config.load_config()
    Driver(arguments.node, arguments.kubelet_dir).run()
