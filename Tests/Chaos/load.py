"""Steps that put a healthy cluster under load, and judge their own outcome."""
import itertools
import subprocess
import threading
import time

import objects
import status
from api import Unavailable
from faults import need
from model import Violation
from moving import PATIENCE_SECONDS, ask, need_health
from system import WORLD
from waiting import wait_for
from watcher import Watcher

# Together the large ones are twice the store's quota, so that it has to compact while the watchers are behind.
OBJECTS = {"small": (200, 100), "large": (45, 900_000)}
SLOW_SYNC_MILLISECONDS = 1100


def churn(cluster, _, size="large"):
    """Creates and deletes objects, while a slow, a stalling and a lagging watcher follow them."""
    def insist(method, path, body=None):
        # An attempt that has timed out may have had its effect.
        def succeeds():
            try:
                return workload.request(method, path, body)
            except Unavailable as error:
                if error.is_for_full_store:
                    raise Violation("refused write", f"the store has little but old versions: {error}") from None
                return error.status in (404, 409) or time.sleep(0.2)

        if not wait_for(succeeds, PATIENCE_SECONDS):
            raise Violation("refused write", f"{method} {path} keeps failing")

    def wrong_watchers():
        listed = {item["metadata"]["name"] for item in (ask(cluster, "GET", path) or {"items": []})["items"]}
        return {pace: sorted(watcher.names ^ listed) for pace, watcher in watchers.items() if watcher.names != listed}

    need_health(cluster)
    need(not cluster.has_junk, "the store has been filled")
    workload, is_over = cluster.workload, threading.Event()
    path, (count, length) = objects.CHURN, OBJECTS[size]
    names = [f"churn-{workload.round}-{number}" for number in range(count)]
    insist("POST", path, {"metadata": {"name": names[0]}})
    watchers = {
        "slow": Watcher(path, workload.servers, before_event=lambda: is_over.wait(0.3)),
        "stalling": Watcher(path, workload.servers, before_event=is_over.wait),
        "lagging": Watcher(path, workload.servers, before_watch=is_over.wait),
    }
    wait_for(lambda: not wrong_watchers(), PATIENCE_SECONDS)
    for former, name in itertools.pairwise(names):
        insist("POST", path, {"metadata": {"name": name}, "data": {"padding": "x" * length}})
        insist("DELETE", f"{path}/{former}")
    is_over.set()
    if not wait_for(lambda: not wrong_watchers() or time.sleep(0.5), PATIENCE_SECONDS):
        raise Violation("lost event", f"these watchers stay wrong about some objects: {wrong_watchers()}")
    if size == "large" and not watchers["lagging"].expirations:
        raise Violation("lost event", "the lagging watcher was never overtaken, so the churn has proved nothing")
    for watcher in watchers.values():
        watcher.stop()
    insist("DELETE", f"{path}/{names[-1]}")


def slow_disk(cluster, machine):
    """Each sync of a store's log takes over a second, until the machine's status says so."""
    def is_reported():
        return any(finding.kind == "diskSlow" for finding in status.ask(machine, WORLD)) or time.sleep(1)

    need_health(cluster)
    threads = machine.threads("store-log")
    need(threads, f"{machine} runs no store")
    delay = f"inject=fdatasync:delay_exit={SLOW_SYNC_MILLISECONDS}ms"
    tracer = subprocess.Popen(["strace", "-qqo", WORLD / "syncs", "-p", threads[0], "-e", "fdatasync", "-e", delay])
    try:
        if not wait_for(is_reported, PATIENCE_SECONDS):
            raise Violation("unexplained", f"the status of {machine} does not name its slow disk")
    finally:
        tracer.terminate()
        tracer.wait()
