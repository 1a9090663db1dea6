"""The playing of one script, in the namespaces that world.py has made."""
import contextlib
import shutil
import traceback

import claims
import faults
import load
import moving
import network
import operations
import registry
from cluster import Cluster
from machine import DATA
from model import Violation
from oracle import Oracle
from system import note

STEPS = {
    "kill": faults.kill, "pause": faults.pause, "partition": faults.partition, "power-cut": faults.power_cut,
    "blackout": faults.blackout, "lose": faults.lose, "come-back": faults.come_back, "reboot": faults.reboot,
    "fill-disk": faults.fill_disk, "hang-disk": faults.hang_disk, "unmount-disk": faults.unmount_disk,
    "fill-store": faults.fill_store, "damage": faults.damage, "jump-clock": faults.jump_clock, "write": faults.write,
    "damage-value": faults.damage_value,
    "stop": operations.stop, "start": operations.start, "backup": operations.backup, "restore": operations.restore,
    "recover": operations.recover, "leave": operations.leave, "join": operations.join, "rotate": operations.rotate,
    "upgrade": operations.upgrade, "set": operations.change_setting,
    "move-store": operations.move_store, "move-volume": claims.move_volume, "delete": claims.delete,
    "undo": claims.undo, "revive": claims.revive, "retain": claims.retain, "expire": claims.expire,
    "upgrade-all": moving.upgrade_all, "roll-out": moving.roll_out,
    "fail-chart": moving.fail_chart, "hang-credentials": moving.hang_credentials, "remap": moving.remap,
    "churn": load.churn, "slow-disk": load.slow_disk,
}


@contextlib.contextmanager
def skipping(step):
    try:
        yield
    except faults.Skipped as reason:
        note(f"  {step.verb} is skipped, since {reason}")


def take(step, cluster, oracle):
    def act():
        STEPS[step.verb](cluster, cluster.by_name.get(step.node), **options)

    note(str(step))
    options = dict(step.options)
    background = options.pop("background", None)
    with skipping(step):
        if step.verb == "heal":
            oracle.heal()
        elif step.verb == "fail-backup-command":
            oracle.check_failing_backup_command()
        elif background is not None:
            cluster.background.start(skipping(step)(act), background)
        else:
            act()
            if step.verb not in ("write", "retain", "expire"):
                oracle.check()


def save_logs(cluster, evidence):
    for machine in cluster.machines:
        with contextlib.suppress(OSError):
            shutil.copy(machine.system_disk.files / "var/log/martlet/martlet.log", evidence / f"{machine}.log")
        with contextlib.suppress(OSError):
            shutil.copytree(machine.file(f"{DATA}/crashes"), evidence / f"{machine}.crashes")
        if machine.start:
            (evidence / f"{machine}.start.txt").write_text(machine.start.output)


def play(script, cgroup, evidence):
    """Returns the verdict, which says for a failure which rule was broken, and how many steps had been begun."""
    begun, cluster = 0, None
    try:
        network.make()
        registry.serve()
        cluster = Cluster(script, cgroup)
        oracle = Oracle(cluster, evidence)
        note(str(script.shape))
        cluster.set_up()
        oracle.check()
        # Any operator has one backup, whatever the script says.
        operations.backup(cluster, cluster.machines[0], volumes="yes")
        for begun, step in enumerate(script.steps, 1):
            take(step, cluster, oracle)
        note("heal, since the script has ended")
        oracle.heal()
        return {}
    except Violation as violation:
        note(str(violation))
        return {"rule": violation.rule, "text": str(violation), "steps": begun}
    except Exception:
        note(traceback.format_exc())
        return {"rule": "fault of the tool", "text": traceback.format_exc(), "steps": begun}
    finally:
        if cluster:
            save_logs(cluster, evidence)
