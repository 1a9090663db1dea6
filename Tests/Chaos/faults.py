"""The steps that happen to a cluster. One that is impossible at the moment raises `Skipped`, so any script can run."""
import contextlib
import os
import random
import re
import shutil
import signal

import objects
from api import Unavailable
from machine import DATA, Mount
from system import note, processes, send
from waiting import wait_for

# Below these are the workload's own data, and files that an image has brought: Martlet cannot know what is right there.
FOREIGN = ("volumes/", "kubelet/pods/", "images/layers/", "containers/", "logs/")


class Skipped(Exception):
    """A step is impossible in the state that the steps before have left."""


def need(condition, otherwise):
    if not condition:
        raise Skipped(otherwise)


def need_awake(machine):
    need(machine.is_awake, f"{machine} is down")


def kill(cluster, machine, process="martlet"):
    need_awake(machine)
    names = processes("comm")
    victims = [pid for pid in machine.pids() if names.get(pid) == f"{process}\n"]
    need(victims, f"{machine} runs no {process}")
    send(signal.SIGKILL, victims)
    cluster.marks.add(("kill", machine))
    cluster.crash_causes.add("signal 9 ")


def pause(_, machine):
    need_awake(machine)
    machine.pause()


def partition(cluster, machine):
    need(len(cluster.machines) > 1, "there is no other machine")
    machine.set_partitioned(True)


def power_cut(cluster, machine):
    need(machine.is_on, f"{machine} is off")
    write_once_more(cluster, [machine])
    machine.power_off(syncs=False)


def blackout(cluster, _):
    """Cuts the power of all machines at one moment, so that no member can make up for another's lost data."""
    machines = [machine for machine in cluster.machines if machine.is_on]
    write_once_more(cluster, machines)
    for machine in machines:
        machine.pause()
    for machine in machines:
        machine.power_off(syncs=False)
    for machine in machines:
        machine.power_on()


def write_once_more(cluster, machines):
    """A write just before a power cut is the one that a skipped fsync loses."""
    for api in [api for api in cluster.workload.servers() if api.machine in machines][:1]:
        with contextlib.suppress(Unavailable):
            cluster.workload.write(api)


def lose(cluster, machine):
    others = [each for each in cluster.expected_machines if each.is_control_plane and each is not machine]
    need(set(others) - set(cluster.workload.superseded), "no control plane would be left")
    if machine.is_on:
        power_cut(cluster, machine)
    machine.is_lost = True


def come_back(cluster, machine):
    if machine.is_lost:
        cluster.marks.add(("left-behind", machine))
    cluster.bring_back(machine)


def reboot(_, machine):
    need_awake(machine)
    machine.power_off(syncs=True)
    machine.power_on()


def store_disk(machine):
    need(machine.is_on, f"{machine} is off")
    disk = machine.disk_of(f"{DATA}/store")
    need(not disk.is_hung, "the disk hangs")
    return disk


def fill_disk(_, machine):
    store_disk(machine).fill()


def hang_disk(cluster, machine):
    store_disk(machine).hang()
    # The supervisor rightly kills a process that has waited for two minutes.
    cluster.crash_causes.add("no heartbeat")


def unmount_disk(_, machine):
    """The machine boots without the disk, as it does with `nofail` in its fstab."""
    need(machine.own_disk, f"{machine} has only one disk")
    need(not machine.is_lost, f"{machine} is lost")
    if machine.is_on:
        machine.power_off(syncs=True)
    if not machine.lacks_own_disk:
        machine.mount = Mount.AWAITED
    machine.power_on()


def fill_store(cluster, _):
    def is_full():
        try:
            for _ in range(100):
                cluster.workload.request("POST", objects.JUNK, junk)
        except Unavailable as error:
            return error.is_for_full_store
        return False

    need(cluster.has_small_quota, "the store has moved, and lost its small quota")
    junk = {"metadata": {"generateName": "junk-"}, "data": {"padding": "x" * 900_000}}
    cluster.marks.add(("fill-store", None))
    need(wait_for(is_full, 10), "the API takes no writes")


def damage(cluster, machine, how="remove", files="store", pick=0):
    """Damages one of the files that match a pattern. For a directory, all files in it get the same treatment."""
    need(machine.is_on, f"{machine} is off")
    need(not any(disk.is_hung for disk in machine.disks), "a disk hangs")
    root = machine.file(DATA)
    is_pattern = "*" in files
    paths = [path for path in sorted(root.glob(files)) if not path.is_symlink() and (path.is_file() or not is_pattern)]
    paths = [path for path in paths if not str(path.relative_to(root)).startswith(FOREIGN)]
    need(paths, "there is no such file")
    path = paths[pick % len(paths)]
    name = f"{DATA}/{path.relative_to(root)}"
    note(f"  the file is {name}")
    cluster.damaged_files.add(name)
    if how in ("empty", "truncate"):
        # No program survives the truncation of a file that it has mapped.
        cluster.crash_causes.add("signal 7 ")
    if how != "remove" and (root / "store/state/state.mdb").is_relative_to(path):
        # LMDB trusts the pages of a file that it has open. The next start checks them.
        cluster.crash_causes |= {"signal 6 ", "signal 11 "}
    cluster.marks.add(("damage", machine))
    if path.is_relative_to(root / "store"):
        cluster.workload.writes.held_by.pop(machine.name, None)
    # Martlet may remove a file meanwhile, and a directory that is a mount point can only be emptied.
    with contextlib.suppress(FileNotFoundError):
        if how == "remove" and path.is_dir():
            shutil.rmtree(path, ignore_errors=True)
        else:
            for file in [path] if path.is_file() else [each for each in sorted(path.rglob("*")) if each.is_file()]:
                damage_file(file, how, random.Random(pick))


def damage_file(path, how, chance):
    if how == "remove":
        return path.unlink()
    # The zeros at the end of a file that was allocated in advance are not worth damaging.
    used = len(path.read_bytes().rstrip(b"\0"))
    with path.open("r+b") as file:
        if how != "flip":
            file.truncate(0 if how == "empty" else int(used * chance.random()))
        elif used:
            flip(file, int(used * chance.random()), chance.randrange(8))


def damage_value(cluster, machine, key="namespaces/default"):
    """Flips a bit in each value that the store's file has of a key that begins with /registry/ and `key`."""
    need(machine.is_on and not machine.runs("martlet-api"), f"{machine} is off, or has not been stopped")
    path = machine.file(f"{DATA}/store/state/state.mdb")
    pattern = re.escape(f"/registry/{key}".encode()) + rb'[ -~]*[^/]{1,30}?(k8s\0|\{")'
    offsets = [match.end() + 8 for match in re.finditer(pattern, path.read_bytes())]
    need(offsets, "there is no such value")
    cluster.marks.add(("damage", machine))
    with path.open("r+b") as file:
        for offset in offsets:
            flip(file, offset, bit=0)


def flip(file, offset, bit):
    byte = os.pread(file.fileno(), 1, offset) or b"\0"
    os.pwrite(file.fileno(), bytes([byte[0] ^ 1 << bit]), offset)


def jump_clock(_, machine, seconds=600):
    machine.set_clock(seconds)


def write(cluster, _, count=100):
    """Lets the revision advance, so that a backup or a member that is cut off falls behind."""
    servers = [api for api in cluster.workload.servers() if not api.machine.is_partitioned]
    need(servers, "no control plane is up")
    last = cluster.workload.writes.count + count

    def has_written():
        with contextlib.suppress(Unavailable):
            while cluster.workload.writes.count < last:
                cluster.workload.write(servers[0])
            return True

    need(wait_for(has_written, 8), "the API takes no writes")
