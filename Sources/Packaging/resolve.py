#!/usr/bin/python3
"""Writes Package.resolved for the versions in dependencies.txt, unless it has them.

Package.resolved itself is not committed, because its commit IDs do not hold for every mirror of the repositories.
"""
import json
import pathlib
import subprocess
import sys

RESOLVED = pathlib.Path("Package.resolved")
WANTED = pathlib.Path(__file__).with_name("dependencies.txt")


def pin(location, version):
    # An annotated tag has a second line, with its commit.
    command = ["git", "ls-remote", "--tags", location, version, version + "^{}"]
    lines = subprocess.run(command, stdout=subprocess.PIPE, text=True, check=False).stdout.splitlines()
    if not lines:
        sys.exit(f"Cannot find the version {version} at {location}: check the network, and {WANTED}.")
    state = {"revision": lines[-1].split()[0], "version": version}
    return {"identity": pathlib.Path(location).stem, "kind": "remoteSourceControl", "location": location, "state": state}


wanted = dict(line.split() for line in WANTED.read_text().splitlines() if line and not line.startswith("#"))
try:
    pins = json.loads(RESOLVED.read_text())["pins"]
except (FileNotFoundError, ValueError):
    pins = []
if {each["location"]: each["state"].get("version") for each in pins} != wanted:
    RESOLVED.write_text(json.dumps({"pins": [pin(*each) for each in wanted.items()], "version": 3}, indent=2) + "\n")
