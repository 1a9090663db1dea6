"""The operator's backups, and the checks on them. Archives are read here without Martlet's help."""
import contextlib
import dataclasses
import hashlib
import io
import os
import re
import tarfile

from model import Violation, rows_in, some
from system import WORLD

DIRECTORY = "/var/backups"
SCHEDULED = f"{DIRECTORY}/scheduled"


def writes_in(archive):
    """The numbers of the workload's writes in the bytes of a backup; None if it is not whole."""
    try:
        with tarfile.open(fileobj=io.BytesIO(archive)) as files:
            snapshot = files.extractfile("store.db").read()
            files.getmember("SHA256SUMS")
    except (tarfile.TarError, KeyError):
        return None
    if hashlib.sha256(snapshot[:-32]).digest() != snapshot[-32:]:
        return None
    return frozenset(map(int, re.findall(rb"/registry/configmaps/writes/write-(\d{6})", snapshot)))


@dataclasses.dataclass
class Backup:
    machine: object
    # The file on the machine that has made it.
    path: str
    content: bytes
    has_volumes: bool
    # The rows that it has of those that had been synced before it; None if it has no copy of the workload's volume.
    rows: frozenset | None
    # True if that volume was bound or retained while the backup was made.
    is_held: bool
    # True if its machine has to keep it.
    is_on_machine: bool


class Backups:
    """The operator copies each backup to a safe place as soon as Martlet has reported it."""

    def __init__(self):
        self.kept = []
        self.attempts = 0
        self.has_had_scheduled = set()

    def next_path(self):
        self.attempts += 1
        return f"{DIRECTORY}/{self.attempts}.tar"

    def keep(self, machine, path, writes, rows, *, has_volumes, must_have_rows, is_held, is_reported):
        """`writes` and `rows` are those that had been acknowledged before the backup."""
        content = machine.file(path).read_bytes()
        # A worker's backup has only volumes.
        if machine.is_control_plane:
            saved = writes_in(content)
            if saved is None:
                raise Violation("bad backup", f"{path} on {machine} is not whole")
            if writes - saved:
                raise Violation("bad backup", f"{path} on {machine} lacks acknowledged writes: {some(writes - saved)}")
        saved = rows & rows_in(content)
        if must_have_rows and rows - saved:
            raise Violation("bad backup", f"{path} on {machine} lacks synced rows: {some(rows - saved)}")
        self.kept.append(Backup(machine, path, content, has_volumes, saved or None, is_held, is_reported))

    @property
    def of_the_store(self):
        return [backup for backup in self.kept if backup.machine.is_control_plane]

    @staticmethod
    def bring(backup, machine):
        """Returns a path on the machine that has the backup. It is not on a disk, since that may be full."""
        name = f"backup-{os.path.basename(backup.path)}"
        # Another restore may be reading it.
        if not (file := WORLD / machine.name / "local" / name).exists():
            file.write_bytes(backup.content)
        return f"/usr/local/{name}"

    def forget_disk_of(self, machine):
        self.has_had_scheduled.discard(machine)
        for backup in self.kept:
            if backup.machine is machine:
                backup.is_on_machine = False

    def audit(self, machine):
        """Checks that the machine still has the backups that it has reported, even after a power cut."""
        for backup in (each for each in self.kept if each.machine is machine and each.is_on_machine):
            file = machine.file(backup.path)
            if not file.exists() or file.read_bytes() != backup.content:
                raise Violation("bad backup", f"{backup.path} on {machine} is gone or has changed")
        files = sorted(machine.file(SCHEDULED).glob("*.tar"))
        # The schedule may remove a file at any time, and the next audit then looks again.
        with contextlib.suppress(FileNotFoundError):
            # The first writes are older than the operator's first backup, so no restore takes all of them back.
            if any(writes_in(file.read_bytes()) for file in files):
                self.has_had_scheduled.add(machine)
            elif machine in self.has_had_scheduled:
                raise Violation("displaced backup", f"none of {len(files)} scheduled backups on {machine} is good now")
