"""A CSI driver whose volumes are tmpfs mounts. Each has a file with what the kubelet asked for, which a container sees.

Usage: driver.py KUBELET_ROOT. It needs the packages grpcio and protobuf.
"""
import concurrent.futures
import json
import pathlib
import subprocess
import sys

import grpc
from google.protobuf import descriptor_pb2, descriptor_pool, json_format, message_factory

NAME = "compare.martlet.io"
PROTOS = pathlib.Path(__file__).resolve().parents[2] / "Protos"


class DriverError(Exception):
    """The failure of a call. Its arguments are a `grpc.StatusCode` and a message."""


def publish(request):
    target = pathlib.Path(request.pop("targetPath"))
    if not target.is_mount():
        target.mkdir(exist_ok=True)
        subprocess.check_call(["mount", "-t", "tmpfs", "-o", "mode=755", "none", target])
    if not (target / "request").exists():
        (target / "request").write_text(json.dumps(request, sort_keys=True))


def unpublish(request):
    target = pathlib.Path(request["targetPath"])
    if target.is_mount():
        subprocess.check_call(["umount", target])
    if target.exists():
        target.rmdir()


NODE_METHODS = {
    "NodeGetInfo": lambda _: {"nodeId": "node"},
    "NodeGetCapabilities": lambda _: {},
    "NodePublishVolume": publish,
    "NodeUnpublishVolume": unpublish,
}


def load_protos():
    command = ["protoc", f"-I{PROTOS}", "-I/usr/include", "--include_imports", "-o/dev/stdout"]
    files = subprocess.check_output([*command, "csi/v1.proto", "kubelet/pluginregistration.proto"])
    pool = descriptor_pool.DescriptorPool()
    for file in descriptor_pb2.FileDescriptorSet.FromString(files).file:
        pool.Add(file)
    return pool


def handler(factory, method, function):
    request_type, response_type = factory.GetPrototype(method.input_type), factory.GetPrototype(method.output_type)

    def answer(request, context):
        try:
            response = function(json_format.MessageToDict(request_type.FromString(request)))
        except DriverError as error:
            context.abort(*error.args)
        return json_format.ParseDict(response or {}, response_type()).SerializeToString()

    return grpc.unary_unary_rpc_method_handler(answer)


def serve(driver_name, node_methods):
    registration = {
        "GetInfo": lambda _: {"type": "CSIPlugin", "name": driver_name, "supportedVersions": ["1.0.0"]},
        "NotifyRegistrationStatus": lambda _: {},
    }
    socket = pathlib.Path(sys.argv[1], "plugins_registry", f"{driver_name.partition('.')[0]}.sock")
    pool = load_protos()
    factory = message_factory.MessageFactory(pool)
    server = grpc.server(concurrent.futures.ThreadPoolExecutor())
    for service, functions in {"pluginregistration.Registration": registration, "csi.v1.Node": node_methods}.items():
        methods = pool.FindServiceByName(service).methods_by_name
        handlers = {name: handler(factory, methods[name], function) for name, function in functions.items()}
        server.add_generic_rpc_handlers([grpc.method_handlers_generic_handler(service, handlers)])
    socket.unlink(missing_ok=True)
    server.add_insecure_port(f"unix://{socket}")
    server.start()
    server.wait_for_termination()


if __name__ == "__main__":
    serve(NAME, NODE_METHODS)
