"""An operator who does what the steps of a remedy say, and nothing else."""
import collections
import contextlib
import functools
import re

import findings
import objects
from api import Unavailable
from cluster import printed_command
from faults import Skipped
from machine import Mount
from system import note

# A remedy that has not helped after so many tries is wrong.
TRIES_MAX = 3


class Operator:
    """One attempt to heal a cluster."""

    def __init__(self, cluster):
        self.cluster = cluster
        self.tries = collections.Counter()
        self.offered_before = []
        self.without_store = set()

    def act(self, reported, without_store):
        """Follows one remedy of the findings. Returns false if there is none to follow."""
        self.without_store = without_store
        # An upgrade can be resumed only once its step on another node has ended, for which that node says to wait.
        if any(finding.kind == "operationRunning" for finding in reported):
            reported = [finding for finding in reported if finding.kind != "operationUnfinished"]
        offered = findings.choices(reported, self._holds, self._is_useful)
        # A command is run only if its finding has lasted, since a node that is starting passes through several.
        ripe = [each for each in offered if each in self.offered_before or each.actions[0].action != "run"]
        self.offered_before = offered
        remedy = next((each for each in offered if self.tries[each.actions] < TRIES_MAX), None)
        if remedy not in ripe:
            return False
        self.tries[remedy.actions] += 1
        self.offered_before = []
        note(f"  following the remedy of {remedy.reporter} for {remedy.kind}: {', '.join(map(str, remedy.actions))}")
        self._follow(remedy)
        return True

    def act_unprompted(self):
        """Does what no status can ask for. Returns false if there is nothing of that kind."""
        cluster = self.cluster
        control_planes = [each for each in cluster.expected_machines if each.is_control_plane]
        if control_planes and not any(machine.is_awake for machine in control_planes):
            note(f"  no control plane can be asked, so {control_planes[0]} is brought back")
            cluster.bring_back(control_planes[0])
            return True
        for machine in cluster.expected_machines:
            if machine in cluster.deleted and not machine.is_awake:
                note(f"  no other machine knows of {machine} since its Node was deleted, so it is brought back")
                cluster.bring_back(machine)
                return True
        return False

    def repeat_unfinished(self):
        """The guide says to repeat a command that was interrupted. Returns false if there is none."""
        for machine, repeat in self.cluster.unfinished.items():
            if self.tries[machine] < TRIES_MAX and not machine.is_lost:
                self.tries[machine] += 1
                self.cluster.bring_back(machine)
                with contextlib.suppress(Skipped):
                    repeat()
                return True
        return False

    def _holds(self, remedy):
        machines = [self.cluster.by_name[name] for name in remedy.subjects if name in self.cluster.by_name]
        if remedy.condition == "machineLost":
            # A machine that has left the cluster will not come back either, and one without a store gives no quorum.
            gone = [machine.is_lost or not (machine.is_member or machine.has_node) for machine in machines]
            return all(gone) or remedy.kind == "quorumLost" and self.without_store.issuperset(machines)
        # An unfinished operation is resumed, and abandoned if that does not help.
        if remedy.condition in ("noTrial", "stillWanted", "noLongerWanted"):
            return True
        if remedy.condition == "clockRight":
            return not any(machine.clock_offset for machine in machines)
        if remedy.kind in findings.VOLUME_KINDS:
            is_all_there = all(each.is_on and not each.lacks_own_disk for each in self.cluster.ledger.places)
            return remedy.condition == "dataLost" and is_all_there and not self.cluster.ledger.has_newest_rows()
        return remedy.condition == "dataLost" and any(
            self.cluster.is_damaged(each) or ("unfinished", each) in self.cluster.marks and each.mount != Mount.AWAITED
            for each in machines
        )

    def _is_useful(self, remedy, action):
        if action.action == "run":
            return bool(self._console(remedy, action))
        return bool(self._repairs(remedy, action))

    def _console(self, remedy, action):
        """The machine on which a command is to be run; None if that is down."""
        if action.node:
            machine = self.cluster.by_name.get(action.node)
            return machine if machine and machine.is_awake else None
        return self.cluster.workload.working_control_plane(besides=self.cluster.by_name[remedy.reporter])

    def _repairs(self, remedy, action):
        """The functions that undo this tool's faults at the place that a physical action names."""
        cluster, machine = self.cluster, self.cluster.by_name.get(action.node)
        if action.action == "setClock":
            places = [machine] if action.node else cluster.control_planes
            wrong = [each for each in places if each and each.clock_offset and not each.is_lost]
            return [functools.partial(each.set_clock, 0) for each in wrong]
        if not machine or machine.is_lost:
            return []
        reporter, disk = cluster.by_name[remedy.reporter], machine.disk_of(action.path or "/")
        can_write = machine.is_on and not disk.is_hung
        is_about_own_disk = machine.own_disk and (action.path or "").startswith(machine.own_disk_path)
        repairs = {
            "freeSpace": [(can_write and disk.is_full, disk.free)],
            "restoreDisk": [
                (disk.is_hung, disk.resume),
                (can_write and machine.lacks_own_disk and is_about_own_disk, machine.mount_own_disk),
            ],
            "restoreMachine": [
                (not machine.is_awake or machine.is_partitioned, lambda: cluster.bring_back(machine)),
                # The machine is to be connected to the others, whichever end of the way is cut.
                (reporter.is_partitioned, lambda: reporter.set_partitioned(False)),
            ],
            "deleteObjects": [(cluster.has_junk, self._delete_junk)],
        }
        return [repair for is_needed, repair in repairs.get(action.action, []) if is_needed]

    def _delete_junk(self):
        try:
            self.cluster.workload.request("DELETE", objects.JUNK)
        except Unavailable as error:
            note(f"    {error}")

    def _follow(self, remedy):
        cluster, output = self.cluster, ""
        for action in remedy.actions:
            if action.action not in ("run", "runPrinted"):
                for repair in self._repairs(remedy, action):
                    repair()
                continue
            machine = self._console(remedy, action)
            command = action.command if action.action == "run" else printed_command(output)
            if not (command and machine):
                return note(f"    cannot {action}")
            command = f"{command} {action.arguments}".strip()
            if re.search(r"\bBACKUP\b", command):
                newest = cluster.backups.of_the_store[-1]
                command = command.replace("BACKUP", cluster.backups.bring(newest, machine))
            if command == "martlet up --detach" and action is remedy.actions[-1]:
                # It may wait for another machine, which the operator attends to in another terminal.
                machine.start_martlet()
                return cluster.marks.discard(("stop", machine))
            # Only a step with a condition may lose data.
            if remedy.condition and command.startswith("martlet volume revive"):
                cluster.ledger.revive()
            terminal = cluster.run(machine, command)
            if not terminal.has_succeeded:
                return None
            output = terminal.output
        return None
