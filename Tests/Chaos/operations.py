"""The steps that an operator takes unprompted. Each must succeed unless it is interrupted or meets a fault."""
import functools

from cluster import COMMAND_SECONDS, ETCD, printed_command, required
from faults import need, need_awake
from machine import Mount
from model import Violation
from waiting import wait_for

ROTATIONS = {
    "secrets": "secrets rotate", "ca": "certs rotate-ca", "store-ca": "certs rotate-store-ca",
    "sa-key": "certs rotate-sa-key",
}
# Martlet has to refuse the last two, and to start as before afterwards.
SETTINGS = {
    "valid": "--pod-max-pids 2048", "port-in-use": "--kubelet-port 10053", "immutable": "--service-cidr 10.7.0.0/16",
}
# While something is wrong, a command may wait for minutes. The operator then loses patience, and interrupts it.
IMPATIENT_SECONDS = 60
# A rotation waits for each node that is down, and takes a few seconds otherwise.
IMPATIENT_ROTATION_SECONDS = 15
# The operator follows this advice of a join that finds the node running, as after an interrupted leave.
STOP_ADVICE = "to join anew, run `martlet stop` first"
# With these words, an operation is refused because another one owns the node.
OWNED = "nothing was changed, because"


def attempt(cluster, machine, command, interrupted=None, may_fail=False, changes_node=True):
    """Runs a command, and returns its terminal."""
    need_awake(machine)
    is_troubled = bool(cluster.causes())
    cluster.background.commands += 1
    moment = interrupted or (IMPATIENT_SECONDS if is_troubled or cluster.background.has_caller else COMMAND_SECONDS)
    answer = cluster.run(machine, command, moment)
    # A later step may have begun meanwhile.
    is_troubled = is_troubled or bool(cluster.causes())
    if not (interrupted or may_fail or is_troubled):
        return required(answer, machine, command)
    if STOP_ADVICE in answer.output and not interrupted and cluster.run(machine, "martlet stop").has_succeeded:
        answer = cluster.run(machine, command, moment)
    if changes_node and (interrupted or is_troubled) and not (answer.has_succeeded or answer.was_refused):
        cluster.marks.add(("unfinished", machine))
    return answer


def attempt_refused(cluster, machine, command, interrupted=None):
    """Runs a command that Martlet has to refuse unless something is wrong, and returns its terminal."""
    is_troubled = bool(cluster.causes())
    answer = attempt(cluster, machine, command, interrupted, may_fail=True)
    if answer.has_succeeded and not is_troubled:
        raise Violation("accepted command", f"`{command}` succeeded on {machine}, although it had to be refused")
    return answer


def need_member(cluster, machine, *, as_control_plane=False):
    need(machine in cluster.expected_machines, f"{machine} is not in the cluster")
    need(machine.is_control_plane or not as_control_plane, f"{machine} is a worker")


def stop(cluster, machine, interrupted=None):
    need_member(cluster, machine)
    attempt(cluster, machine, "martlet stop", interrupted)
    cluster.marks.add(("stop", machine))


def start(cluster, machine):
    need_member(cluster, machine)
    need_awake(machine)
    machine.start_martlet()
    # From now on, "Martlet is not running" does not explain why it is not.
    cluster.marks.discard(("stop", machine))


def backup(cluster, machine, volumes="no", interrupted=None):
    need_member(cluster, machine, as_control_plane=volumes == "no")
    workload, ledger, path = cluster.workload, cluster.ledger, cluster.backups.next_path()
    need(machine not in workload.superseded, f"{machine} is left behind")
    need(not (cluster.may_use_etcd and machine.is_control_plane), "this tool cannot read the snapshot of an etcd")
    has_volumes = volumes == "yes"
    is_crossed = bool(workload.rewrites)
    writes, rows, was_held = workload.writes.required, ledger.rows.required, ledger.rows.is_held
    must_have_rows = has_volumes and ledger.is_serving and ledger.machine is machine
    command = f"martlet backup {path}{' --volumes' * has_volumes}"
    has_succeeded = attempt(cluster, machine, command, interrupted, changes_node=False).has_succeeded
    # A backup gets its name only once it is verified, so one that was interrupted after that counts too.
    if machine.is_on and (has_succeeded or machine.file(path).exists()):
        is_crossed = is_crossed or workload.rewrites
        cluster.backups.keep(
            machine, path, frozenset() if is_crossed else writes & workload.writes.required, rows,
            has_volumes=has_volumes, must_have_rows=must_have_rows and ledger.is_serving and not is_crossed,
            is_held=was_held and ledger.rows.is_held, is_reported=has_succeeded,
        )


def restore(cluster, machine, age=0, volumes="no", disks="same", interrupted=None):
    """Restores the newest backup, or one that is `age` backups older."""
    need_member(cluster, machine)
    need_awake(machine)
    if disks == "new" and len(cluster.machines) > 1:
        return restore_beside_quorum(cluster, machine)
    # An operator who goes on without the disk that has the volume takes a backup that has it.
    lacks_volume = machine is cluster.ledger.machine and machine.lacks_own_disk and cluster.shape.own_disk == "data"
    with_volumes = volumes == "yes" or disks == "new" or lacks_volume
    # A backup's volumes are bound to the name of their node.
    kept = [each for each in cluster.backups.kept if each.has_volumes and each.machine is machine]
    kept = kept if with_volumes or not machine.is_control_plane else cluster.backups.of_the_store
    need(kept, f"no backup has the volumes of {machine}")
    chosen = kept[-1 - age % len(kept)]
    if disks == "new":
        replace_disks(cluster, machine)
    # The flag is refused for the backup of a node that had no volume.
    flag = " --volumes" if with_volumes and chosen.rows else ""
    command = f"martlet restore {cluster.backups.bring(chosen, machine)}{flag}"
    # It must be refused while other control planes have a quorum.
    has_peers = machine.is_control_plane and sum(each.is_control_plane for each in cluster.expected_machines) > 1
    run = attempt_refused if has_peers else functools.partial(attempt_restore, may_fail=cluster.may_use_etcd)
    if run(cluster, machine, command, interrupted).has_succeeded:
        cluster.unfinished.pop(machine, None)
    elif disks == "new":
        # An empty machine cannot know what it is meant to become.
        cluster.unfinished[machine] = lambda: finish_restore(cluster, machine, command)


def attempt_restore(cluster, machine, command, interrupted, may_fail):
    """A verified backup restores on a sound machine, whatever other commands have left undone or are doing there."""
    def is_sound():
        own = {cause for cause, node in cluster.causes() if node in (None, machine.name)}
        # A worker does not finish its start without a control plane.
        return own <= {"stop", "unfinished", "left-behind", "crossed"} and machine.is_control_plane

    boot, was_sound = machine.pid, is_sound()
    answer = attempt(cluster, machine, command, interrupted, may_fail)
    if was_sound and is_sound() and machine.pid == boot and not (interrupted or may_fail):
        if not (answer.has_succeeded or OWNED in answer.output):
            raise Violation("bad backup", f"`{command}` has failed on {machine}:\n{answer.output}")
    return answer


def restore_beside_quorum(cluster, machine):
    """The operator replaces one of three control planes, and tries a restore where a join is due."""
    need(machine.is_control_plane and machine not in cluster.ledger.places, f"{machine} cannot be replaced")
    need(not cluster.causes() and set(cluster.control_planes) <= set(cluster.expected_machines), "something is wrong")
    backup = cluster.backups.of_the_store[-1]
    replace_disks(cluster, machine)
    cluster.workload.writes.held_by.pop(machine.name, None)
    wait_for(lambda: any(each.holds_virtual_ip() for each in cluster.expected_machines), IMPATIENT_SECONDS)
    command = f"martlet restore {cluster.backups.bring(backup, machine)} --control-plane-endpoint {machine.address}"
    # A backup from before a rotation cannot tell its cluster.
    if not cluster.rotates_keys:
        attempt_refused(cluster, machine, command)
    cluster.unfinished[machine] = functools.partial(join, cluster, machine)


def replace_disks(cluster, machine):
    with cluster.workload.lock, cluster.ledger.lock:
        machine.power_off(syncs=False)
        for disk in machine.disks:
            disk.erase()
        machine.install_after_erasure()
        cluster.backups.forget_disk_of(machine)
        if machine is cluster.ledger.machine:
            cluster.ledger.rows.go_back(frozenset(), is_certain=True)
        machine.is_member, machine.mount = False, Mount.MOUNTED
        machine.power_on()


def finish_restore(cluster, machine, command):
    if cluster.run(machine, command).has_succeeded:
        del cluster.unfinished[machine]


def recover(cluster, machine, interrupted=None):
    need_member(cluster, machine, as_control_plane=True)
    attempt_refused(cluster, machine, "martlet recover", interrupted)


def leave(cluster, machine, interrupted=None):
    need(machine.is_member or machine in cluster.unfinished, f"{machine} is not in the cluster")
    need(machine not in cluster.ledger.places, f"{machine} has the volume")
    others = set(cluster.expected_machines) & set(cluster.control_planes) - set(cluster.workload.superseded) - {machine}
    need(others, "no control plane would be left")
    is_repeated = machine in cluster.unfinished
    if attempt(cluster, machine, "martlet leave", interrupted).has_succeeded or is_repeated and not machine.has_node:
        machine.is_member = False
        cluster.unfinished.pop(machine, None)
        cluster.workload.superseded.pop(machine, None)
    else:
        cluster.unfinished[machine] = functools.partial(leave, cluster, machine)


def join(cluster, machine, interrupted=None):
    need_awake(machine)
    sponsor = cluster.workload.working_control_plane(besides=machine)
    need(sponsor, "no other control plane works")
    invitation = "certs upload" if machine.is_control_plane else "token create --print-join-command"
    answer = cluster.run(sponsor, f"martlet {invitation}", IMPATIENT_SECONDS)
    if not answer.has_succeeded and not cluster.causes():
        raise Violation("failed command", f"`martlet {invitation}` failed on {sponsor} without a fault")
    need(answer.has_succeeded, "there is no invitation")
    if attempt(cluster, machine, printed_command(answer.output), interrupted).has_succeeded:
        machine.is_member = True
        cluster.unfinished.pop(machine, None)
    elif not machine.is_member or machine in cluster.unfinished:
        cluster.unfinished[machine] = functools.partial(join, cluster, machine)


def rotate(cluster, machine, key="secrets", interrupted=None):
    need_member(cluster, machine, as_control_plane=True)
    patience = IMPATIENT_ROTATION_SECONDS if cluster.causes() else None
    attempt(cluster, machine, f"martlet {ROTATIONS[key]}", interrupted or patience)


def upgrade(cluster, machine, interrupted=None):
    need_member(cluster, machine)
    need_awake(machine)
    machine.install("current")
    attempt(cluster, machine, "martlet upgrade apply", interrupted)


def move_store(cluster, _, to="etcd", interrupted=None):
    """Moves the store. That also goes on with a move that was interrupted."""
    need(len(cluster.control_planes) == 1, "the other control planes would have to join anew")
    machine = cluster.control_planes[0]
    need_member(cluster, machine)
    if to == "etcd" and cluster.has_small_quota:
        # Martlet refuses an etcd while the file has a quota for the built-in store.
        need_awake(machine)
        need(not any(disk.is_full or disk.is_hung for disk in machine.disks), "the file cannot be edited")
        machine.remove_setting("store")
        cluster.has_small_quota = False
    cluster.may_use_etcd |= to == "etcd"
    cluster.ledger.can_be_undone = False
    command = f"martlet move-store {f'--etcd-servers {ETCD}' if to == 'etcd' else '--built-in'}"
    if attempt(cluster, machine, command, interrupted).has_succeeded:
        cluster.may_use_etcd = to == "etcd"


def change_setting(cluster, machine, setting="valid", interrupted=None):
    stop(cluster, machine)
    cluster.marks.discard(("stop", machine))
    run = attempt if setting == "valid" else attempt_refused
    if not run(cluster, machine, f"martlet up --detach {SETTINGS[setting]}", interrupted).has_succeeded:
        cluster.marks.add(("stop", machine))
