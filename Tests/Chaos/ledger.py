"""The pod that keeps numbered rows in a volume, and the search for those rows on the disks.

Nothing here reads Martlet's records of volumes: a copy is a file of the right name, anywhere below a node's volumes.
"""
import contextlib
import os
import pathlib
import threading
import time

import objects
from api import Unavailable, fetch
from machine import VOLUMES
from model import Rows, rows_in
from system import note

WRITE_INTERVAL_SECONDS = 0.5
# A copy that is renamed or moved during a search may be missed by it.
SEARCHES_MAX = 3


def files_on(machine):
    """The rows of each copy on a machine, by the path at which this process finds it."""
    copies = {}
    for directory, _, names in os.walk(machine.file(VOLUMES)):
        if "rows" in names:
            with contextlib.suppress(OSError):
                file = pathlib.Path(directory, "rows")
                copies[file] = rows_in(file.read_bytes())
    return copies


class Ledger:
    def __init__(self, cluster):
        self.cluster = cluster
        self.rows = Rows(can_expire=cluster.forgets_soon)
        # Whoever holds this lock is the only one who writes, audits or changes the model.
        self.lock = threading.RLock()
        # The machine on which the pod has last answered, and all that have been asked to take its volume.
        self.machine = cluster.by_name[cluster.shape.volume]
        self.targets = set()
        # False while the claim or its StatefulSet is deleted.
        self.is_wanted = True
        # True if the pod has answered its last check, and no step has touched its claim since.
        self.is_serving = False
        self.has_been_deleted = False
        # The time of the last step after which a node may keep a copy that it is going to erase.
        self.last_release = None
        # The revision before the last deletion, and whether `undo` still has to be able to take that back.
        self.revision_before_deletion = None
        self.can_be_undone = False

    def create(self):
        """Call it once the volume's node has joined."""
        for path, item in objects.ledger_objects(self.machine.name):
            self.cluster.workload.request("POST", path, item)
        threading.Thread(target=self._keep_writing, daemon=True).start()

    # The pod

    def ask(self, machine, query=""):
        """Returns the pod's answer through a machine's Service proxy."""
        text = fetch(machine.address, objects.LEDGER_PORT, f"/cgi-bin/rows?{query}")
        rows, is_done, node = text.rpartition("done on ")
        if not is_done or node.strip() not in self.cluster.by_name:
            raise Unavailable(f"the ledger cannot use its volume: {text[-100:]}")
        self.machine = self.cluster.by_name[node.strip()]
        return rows

    def _add_row(self):
        with self.lock:
            number = self.rows.begin()
            self.ask(self.machine, number)
            self.rows.acknowledge(number)

    def _keep_writing(self):
        """Writes while the steps happen. A pod that has failed is spared for a while, as it may block the lock."""
        while True:
            start = time.monotonic()
            with contextlib.suppress(Unavailable):
                if self.machine.is_awake:
                    self._add_row()
            time.sleep(WRITE_INTERVAL_SECONDS + 2 * (time.monotonic() - start))

    def try_pod(self):
        """Raises Unavailable if the pod should answer and does not, and a Violation if it lacks rows."""
        self.is_serving = False
        self.audit_disks()
        if not self.machine.is_awake:
            return
        with contextlib.suppress(Unavailable):
            self._start_if_wanted()
        try:
            with self.lock:
                seen = rows_in(self.ask(self.machine).encode())
                self.rows.audit_pod(seen, self.copies())
                self._add_row()
        except Unavailable:
            if self.is_wanted:
                raise
        else:
            self.is_serving = self.is_wanted

    def _start_if_wanted(self):
        """The owner scales the StatefulSet up again after a move, also if a restore has brought that moment back."""
        claim, workload = self.find(objects.CLAIM), self.find(objects.LEDGER)
        # An `undo` that comes too late says so, and leaves a claim that is never bound.
        has_volume = claim and (claim["spec"].get("volumeName") or not self.rows.has_expired)
        self.is_wanted = bool(has_volume and workload and self.find(objects.NAMESPACE)) or not self.has_been_deleted
        if self.is_wanted and workload and not workload["spec"]["replicas"]:
            self.scale(1)

    def scale(self, replicas):
        self.cluster.workload.request("PATCH", objects.LEDGER, {"spec": {"replicas": replicas}})

    # The API

    def find(self, path, even_terminating=False):
        """Returns an object, or None if it is deleted."""
        try:
            found = self.cluster.workload.request("GET", path)
        except Unavailable as error:
            if error.status != 404:
                raise
            return None
        return found if even_terminating or "deletionTimestamp" not in found["metadata"] else None

    def _is_held(self):
        """True if the volume is bound or retained, and None if the API does not say."""
        with contextlib.suppress(Unavailable):
            claim = self.find(objects.NAMESPACE) and self.find(objects.CLAIM)
            return any(
                claim and claim["spec"].get("volumeName") == volume["metadata"]["name"]
                or volume["spec"]["persistentVolumeReclaimPolicy"] == "Retain"
                for volume in self.cluster.workload.request("GET", objects.VOLUMES)["items"]
            )
        return None

    # The disks

    def copies(self, machines=None):
        """The rows of each copy, by its machine's name and its path there."""
        return {
            f"{machine}:{VOLUMES}{str(file).partition(VOLUMES)[2]}": rows
            for machine in machines or self.cluster.machines if machine.is_on
            for file, rows in files_on(machine).items()
        }

    @property
    def places(self):
        """The machines whose faults can keep the pod from its volume."""
        return {self.machine, *self.targets, *(each for each in self.cluster.machines if self.copies([each]))}

    def has_newest_rows(self, machines=None):
        with self.lock:
            copies = self.copies(machines).values()
            return not self.rows.has_expired and any(self.rows.required <= rows for rows in copies)

    def audit_disks(self):
        """Looks for the rows on all disks, unless one is away or a restore may be about to announce their loss."""
        cluster = self.cluster
        if cluster.workload.rewrites or any(not each.is_on or each.lacks_own_disk for each in cluster.machines):
            return
        is_held = self._is_held()
        with self.lock:
            on_disks = frozenset()
            for _ in range(SEARCHES_MAX):
                if not self.rows.required <= on_disks:
                    on_disks = on_disks.union(*self.copies().values())
            if not cluster.workload.rewrites and self.rows.audit_disks(on_disks, is_held):
                note("  the newest rows have been erased, after the deletion of their volume")

    def revive(self):
        """Notes a confirmed revival, by which any one of the copies may come back."""
        with self.lock:
            for rows in self.copies().values():
                self.rows.go_back(rows, is_certain=False)

    def release(self):
        """Notes that a step is about to take the claim away from the pod."""
        self.is_serving = False
        self.last_release = time.monotonic()
