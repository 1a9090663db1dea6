"""A CSI driver that stages and expands. A volume's handle names the call that fails for it, and the gRPC code.

Usage: failing_driver.py KUBELET_ROOT DIRECTORY. Calls fail while DIRECTORY has a file `failing`, and are noted in `calls`.
"""
import pathlib
import sys

import grpc

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "NodeComparison"))

import driver

DIRECTORY = pathlib.Path(sys.argv[2])


def noted(method, function):
    def call(request):
        failing, code, *_ = request["volumeId"].split(".")
        fails = method == f"Node{failing.capitalize()}Volume" and (DIRECTORY / "failing").exists()
        with (DIRECTORY / "calls").open("a") as calls:
            print(request["volumeId"], method + ("(fails)" if fails else ""), file=calls)
        if fails:
            raise driver.DriverError(grpc.StatusCode[code.upper().replace("-", "_")], "as planned")
        return function(request)

    return call


def publish(request):
    if "block" in request["volumeCapability"]:
        raise driver.DriverError(grpc.StatusCode.INVALID_ARGUMENT, "there are no devices")
    driver.publish(request)


VOLUME_METHODS = {
    "NodeStageVolume": lambda _: {},
    "NodeUnstageVolume": lambda _: {},
    "NodePublishVolume": publish,
    "NodeUnpublishVolume": driver.unpublish,
    "NodeExpandVolume": lambda _: {},
}
CAPABILITIES = [{"rpc": {"type": name}} for name in ["STAGE_UNSTAGE_VOLUME", "EXPAND_VOLUME"]]

driver.serve("failing.martlet.io", {
    **driver.NODE_METHODS,
    **{method: noted(method, function) for method, function in VOLUME_METHODS.items()},
    "NodeGetCapabilities": lambda _: {"capabilities": CAPABILITIES},
})
