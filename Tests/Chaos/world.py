#!/usr/bin/python3 -B
"""The first process of a sequence's namespaces. It has a child play the script, and then removes what would stay.

Usage: world.py EVIDENCE MARTLET FORMER [KUBECTL]

The script is the file `script` in the directory EVIDENCE, and the verdict is written beside it. The sequence is ended
early when the input ends, as it does if the caller is killed.
"""
import contextlib
import json
import os
import pathlib
import secrets
import select
import signal
import sys
import time

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "Harness"))

import disk
from cgroups import Cgroup
from player import play
from script import Script
from system import WORLD, processes, run, send


def prepare(martlet, former, kubectl=None):
    run("mount", "-t", "tmpfs", "-o", "mode=755", "none", "/run")
    for name, program in {"current": martlet, "former": former}.items():
        (WORLD / name).mkdir(parents=True)
        run("mount", "-o", "bind,ro", os.path.dirname(program), WORLD / name)
    if kubectl:
        (WORLD / "kubectl").symlink_to(kubectl)


def remove(cgroup):
    """Mounts, links and loop devices go with the namespaces. Cgroups do not, and neither does a frozen disk."""
    while others := set(processes("stat")) - {1}:
        send(signal.SIGKILL, others)
        # A process that waits for a frozen disk cannot even be killed.
        for root in (image.with_suffix("") for image in WORLD.glob("node-*/*.img")):
            disk.thaw(root)
        with contextlib.suppress(ChildProcessError):
            while os.waitpid(-1, os.WNOHANG)[0]:
                pass
        time.sleep(0.02)
    cgroup.remove()


def host(work, evidence, programs):
    """Has a child call `work` with the name of the machines' cgroup, and writes the verdict that it returns."""
    if os.getpid() != 1:
        sys.exit("This must be the first process of a PID namespace: use chaos.py.")
    prepare(*programs)
    cgroup = Cgroup(f"martlet-chaos-{secrets.token_hex(4)}")
    try:
        cgroup.make()
        if not (player := os.fork()):
            try:
                verdict = work(cgroup.name)
                (evidence / "verdict.json").write_text(json.dumps(verdict))
            finally:
                os._exit(0)
        end = os.pidfd_open(player)
        # The kernel now reaps orphans. A machine cannot end while a command that was killed with its nsenter is a zombie.
        signal.signal(signal.SIGCHLD, signal.SIG_IGN)
        select.select([sys.stdin, end], [], [])
    finally:
        remove(cgroup)


def main():
    evidence = pathlib.Path(sys.argv[1])
    script = Script.parse((evidence / "script").read_text())
    host(lambda cgroup: play(script, cgroup, evidence), evidence, sys.argv[2:])


if __name__ == "__main__":
    main()
