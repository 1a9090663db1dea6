"""A KMS plugin at kms.sock in the working directory, whose cipher reverses the bytes.

Each of its messages has only short strings, which are simple to encode.
"""
import concurrent.futures
import os

import grpc


def message(*values):
    return b"".join(bytes([8 * index + 10, len(value)]) + value for index, value in enumerate(values))


def reversed_first(request):
    return request[2:2 + request[1]][::-1]


methods = {
    "Status": lambda request, _: message(b"v2", b"ok", b"key-1"),
    "Encrypt": lambda request, _: message(reversed_first(request), b"key-1"),
    "Decrypt": lambda request, _: message(reversed_first(request)),
}
handlers = {name: grpc.unary_unary_rpc_method_handler(method) for name, method in methods.items()}
plugin = grpc.server(concurrent.futures.ThreadPoolExecutor())
plugin.add_generic_rpc_handlers([grpc.method_handlers_generic_handler("v2.KeyManagementService", handlers)])
plugin.add_insecure_port(f"unix://{os.getcwd()}/kms.sock")
plugin.start()
plugin.wait_for_termination()
