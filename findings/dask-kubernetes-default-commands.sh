#!/bin/bash
# dask-kubernetes 2026.3.0 with dask and distributed 2026.11.0, which its requirements allow: the pods that it describes by
# default run `dask-scheduler` and `dask-worker`, and none of the three packages installs these commands. So in an image made of
# these packages neither pod can start. `dask scheduler` and `dask worker` are there.
#
# Output seen:
#     dask-kubernetes 2026.3.0, dask 2026.11.0, distributed 2026.11.0
#     scheduler: the default `dask-scheduler` is not found; `dask scheduler` runs
#     worker: the default `dask-worker` is not found; `dask worker` runs
set -euo pipefail
directory=$(mktemp -d)
trap 'rm -rf "$directory"' EXIT
cd "$directory"
python3 -m venv venv
venv/bin/pip install --quiet --disable-pip-version-check \
    dask-kubernetes==2026.3.0 dask==2026.11.0 distributed==2026.11.0 kopf==1.45.2 kr8s==0.20.15
cat > check.py <<'PY'
import subprocess
from importlib.metadata import version
from dask_kubernetes.operator import make_cluster_spec

def attempt(*command):
    try:
        status = subprocess.run([*command, "--help"], stdout=subprocess.DEVNULL).returncode
    except FileNotFoundError:
        return "is not found"
    return f"ends with status {status}" if status else "runs"

print(", ".join(f"{name} {version(name)}" for name in ("dask-kubernetes", "dask", "distributed")))
# This only builds a dictionary: nothing is asked of a server.
spec = make_cluster_spec(name="example")["spec"]
for role in ("scheduler", "worker"):
    container = spec[role]["spec"]["containers"][0]
    program = (container.get("command", []) + container["args"])[0]
    print(f"{role}: the default `{program}` {attempt(program)}; `dask {role}` {attempt('dask', role)}")
PY
# Only what these packages install is on the path.
seen=$(PATH="$directory/venv/bin" venv/bin/python check.py)
echo "$seen"
# shellcheck disable=SC2016 # The backquotes are part of the expected text.
[ "$seen" = 'dask-kubernetes 2026.3.0, dask 2026.11.0, distributed 2026.11.0
scheduler: the default `dask-scheduler` is not found; `dask scheduler` runs
worker: the default `dask-worker` is not found; `dask worker` runs' ]
