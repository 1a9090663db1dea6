"""The steps that delete, move and bring back the ledger's claim. The oracle judges what becomes of the rows."""
import contextlib
import random
import time

import objects
from api import Unavailable
from cluster import RETENTION_SECONDS
from faults import Skipped, need
from ledger import files_on
from machine import VOLUMES
from model import Violation
from operations import IMPATIENT_SECONDS, attempt
from waiting import wait_for

# This file makes a move last long enough to be interrupted.
CARGO = random.Random(0).randbytes(12 << 20)
# The time that a node gets beyond the retention, to notice it.
SWEEP_SECONDS = 8
# The time for which a step waits for an API server that another one may be starting.
API_SECONDS = 10


@contextlib.contextmanager
def console(cluster):
    """Yields a control plane that works. The step is skipped if the API fails."""
    machine = wait_for(lambda: cluster.workload.working_control_plane(besides=None), API_SECONDS)
    need(machine, "no control plane works")
    try:
        yield machine
    except Unavailable as error:
        raise Skipped(error) from None


def stop_pod(ledger):
    def is_gone():
        return not ledger.find(objects.POD, even_terminating=True)

    def is_node_stopped():
        return ("stop", ledger.machine) in ledger.cluster.marks

    ledger.scale(0)
    wait_for(lambda: is_gone() or is_node_stopped(), IMPATIENT_SECONDS)
    need(is_gone(), "the pod stays")


def retain(cluster, _):
    with console(cluster):
        claim = cluster.ledger.find(objects.CLAIM)
        need(claim and claim["spec"].get("volumeName"), "the claim is not bound")
        policy = {"spec": {"persistentVolumeReclaimPolicy": "Retain"}}
        cluster.workload.request("PATCH", f"{objects.VOLUMES}/{claim['spec']['volumeName']}", policy)


def delete(cluster, _, what="namespace", interrupted=None):
    ledger = cluster.ledger
    with console(cluster) as machine:
        need(ledger.find(objects.NAMESPACE if what == "namespace" else objects.CLAIM), f"the {what} is deleted")
        was_serving = ledger.is_serving
        listing = cluster.workload.request("GET", objects.VOLUMES)
        ledger.revision_before_deletion = listing["metadata"]["resourceVersion"]
        ledger.release()
        ledger.has_been_deleted, ledger.rows.is_held = True, False
        if what == "claim":
            stop_pod(ledger)
    command = "mctl delete namespace ledger" if what == "namespace" else "mctl delete pvc data -n ledger"
    answer = attempt(cluster, machine, command, interrupted, changes_node=False)
    ledger.can_be_undone = answer.has_succeeded and was_serving
    ledger.release()


def undo(cluster, _, interrupted=None):
    """Takes the last deletion back, or goes on as the guide says after an interruption."""
    ledger = cluster.ledger
    with console(cluster) as machine:
        need(ledger.has_been_deleted, "nothing was deleted")
        if not ledger.find(objects.NAMESPACE):
            command = "mctl undo namespace/ledger"
        elif not ledger.find(objects.LEDGER):
            command = f"mctl undo --deleted --to {ledger.revision_before_deletion} -n ledger"
        else:
            need(not ledger.find(objects.CLAIM), "nothing is deleted")
            command = "mctl undo pvc/data -n ledger"
    is_due, ledger.can_be_undone = ledger.can_be_undone and not cluster.forgets_soon, False
    attempt(cluster, machine, command, interrupted, may_fail=not is_due, changes_node=False)


def revive(cluster, _, interrupted=None):
    ledger = cluster.ledger
    with console(cluster) as machine:
        ledger.release()
        if ledger.find(objects.LEDGER):
            stop_pod(ledger)
    command = "martlet volume revive ledger/data"
    answer = attempt(cluster, machine, command, interrupted, may_fail=True, changes_node=False)
    if answer.is_confirmed:
        ledger.can_be_undone = False
        ledger.revive()


def move_volume(cluster, target, interrupted=None):
    """Moves the claim to a node. That goes on with an unfinished move, or cancels it."""
    ledger = cluster.ledger
    need(len(cluster.machines) > 1, "there is no other machine")
    need(target in cluster.expected_machines, f"{target} is not in the cluster")
    with console(cluster) as machine:
        need(ledger.find(objects.CLAIM), "the claim is deleted")
        is_due = ledger.has_newest_rows() and (ledger.is_serving or not cluster.has_rewritten_history)
        is_loaded = load_cargo(ledger)
        ledger.targets.add(target)
        ledger.release()
        stop_pod(ledger)
    command = f"martlet volume move data --namespace ledger --to {target}"
    answer = attempt(cluster, machine, command, interrupted, may_fail=not is_due, changes_node=False)
    ledger.release()
    if answer.has_succeeded and is_loaded and not cluster.causes():
        if not any(has_cargo(file) and ledger.rows.required <= rows for file, rows in files_on(target).items()):
            raise Violation("lost volume data", f"{target} has no whole copy after `{command}`")


def has_cargo(rows_file):
    cargo = rows_file.with_name("cargo")
    return cargo.exists() and cargo.read_bytes() == CARGO


def load_cargo(ledger):
    """Puts the cargo beside the rows that the pod is writing. Returns false if that is not possible."""
    machine = ledger.machine
    if not ledger.is_serving or ledger.cluster.causes():
        return False
    files = files_on(machine)
    newest = max(files, key=lambda file: max(files[file], default=0))
    if not has_cargo(newest):
        newest.with_name("cargo").write_bytes(CARGO)
        machine.disk_of(VOLUMES).sync()
    return True


def expire(cluster, _):
    """Waits until the nodes may erase what they keep of the last deletion or move."""
    ledger = cluster.ledger
    need(ledger.last_release, "no node keeps anything")
    while time.monotonic() < ledger.last_release + RETENTION_SECONDS + SWEEP_SECONDS:
        ledger.audit_disks()
        time.sleep(1)
