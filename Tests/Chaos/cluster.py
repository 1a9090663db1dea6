"""The machines of a sequence, what is wrong with them, and the commands that are run on them."""
import json
import re
import subprocess

import network
from background import Background
from backups import SCHEDULED, Backups, writes_in
from ledger import Ledger
from machine import Machine, Mount
from model import Violation, some
from system import WORLD, note
from waiting import wait_for
from workload import Workload

# Martlet's commands give up by themselves after two minutes without progress.
COMMAND_SECONDS = 150
# The history's retention in a script that waits for it to pass.
RETENTION_SECONDS = 30
ETCD = f"http://{network.GATEWAY}:32379"
# While this file exists on a machine, the command that copies its scheduled backups away fails.
REMOTE_IS_DOWN = "/run/remote-is-down"
# With these words, a restore announces that it gives up a data disk that is not mounted.
WITHOUT_DISK = "will go on without the data and volumes"


def wants_small_quota(script):
    return script.has("fill-store") or script.has("churn")


def configuration(script, name):
    """A machine's configuration file. It shortens the waits that would otherwise take most of a sequence's time."""
    settings = {
        "apiVersion": "martlet.io/v1", "kind": "ClusterConfiguration",
        "controllers": {"nodeMonitorPeriod": "2s", "nodeMonitorGracePeriod": "25s"},
        "kubelet": {"evictionPressureTransitionPeriod": "5s", "crashLoopBackOff": {"maxContainerRestartPeriod": "5s"}},
    }
    if wants_small_quota(script):
        settings["store"] = {"quotaBytes": 20_000_000}
    if script.has("expire") and script.shape.nodes.index(name) < script.shape.control_planes:
        settings["history"] = {"retention": f"{RETENTION_SECONDS}s"}
    if script.has("hang-credentials"):
        settings["kubelet"]["imageCredentialProviderConfig"] = "/etc/martlet/providers.json"
        settings["kubelet"]["imageCredentialProviderBinDir"] = "/bin"
    if script.shape.backups == "scheduled" and name == "node-1":
        command = f"test ! -e {REMOTE_IS_DOWN}"
        settings["backups"] = {"directory": SCHEDULED, "interval": "8s", "retention": 2, "command": command}
    return json.dumps(settings)


def printed_command(output):
    """The last command that another one has printed, or None."""
    lines = re.findall(r"^\s*(?:sudo )?(martlet .*)$", output.replace("\\\n", " "), re.MULTILINE)
    return lines[-1] if lines else None


def required(terminal, machine, command):
    """Returns the terminal of a command that had to succeed."""
    if not terminal.has_succeeded:
        raise Violation("failed command", f"`{command}` failed on {machine} without a fault:\n{terminal.output}")
    return terminal


class Cluster:
    def __init__(self, script, cgroup):
        self.shape = shape = script.shape
        # Only a cluster of `martlet init` can do so.
        self.rotates_keys = script.has("rotate")
        # A deletion may end half way, and a restore may bring the junk back, so it can be there at any time.
        self.has_junk = script.has("fill-store")
        self.has_small_quota = wants_small_quota(script)
        self.has_own_clocks = script.has("jump-clock")
        self.forgets_soon = script.has("expire")
        self.has_etcd = script.has("move-store")
        self.machines = [
            Machine(
                name, is_control_plane=index < shape.control_planes,
                own_disk=shape.own_disk if index < shape.control_planes else None, cgroup=cgroup,
                configuration=configuration(script, name), has_own_clock=self.has_own_clocks,
                gibibytes=3 if script.has("upgrade-all") or script.has("roll-out") else 1,
            )
            for index, name in enumerate(shape.nodes)
        ]
        self.by_name = {machine.name: machine for machine in self.machines}
        self.control_planes = self.machines[:shape.control_planes]
        self.workload = Workload(self)
        self.ledger = Ledger(self)
        self.backups = Backups()
        self.background = Background()
        self.has_rewritten_history = False
        # True from the beginning of a move to the etcd until one back has succeeded.
        self.may_use_etcd = False
        # The causes that cannot be read off the machines, as pairs of a key of FITTING_KINDS and a machine.
        self.marks = set()
        # For each machine that is halfway into or out of the cluster, the function that repeats its command.
        self.unfinished = {}
        self.damaged_files = set()
        # The words by which a status names the crashes that this tool has caused.
        self.crash_causes = set()
        # The machines whose Nodes the operator has deleted, and that have not been set up again.
        self.deleted = set()

    def is_damaged(self, machine):
        """True if files of a machine were damaged, and not merely hidden by a disk that is not mounted."""
        return ("damage", machine) in self.marks and machine.mount != Mount.AWAITED

    def without_store(self, reported):
        """The machines that have lost their stores for good, as their findings show."""
        reporters = {self.by_name[each.reporter] for each in reported if each.kind in ("storeMissing", "storeDamaged")}
        return set(filter(self.is_damaged, reporters))

    @property
    def expected_machines(self):
        """The machines on which the workload has to work."""
        return [each for each in self.machines if each.is_member and not each.is_lost and each not in self.unfinished]

    @property
    def has_unfinished_work(self):
        return any(not machine.is_lost for machine in self.unfinished)

    def causes(self):
        """All that may be wrong at the moment, as pairs of a key of FITTING_KINDS and a machine's name or None."""
        causes = {(cause, machine and machine.name) for cause, machine in list(self.marks)}
        for machine in self.machines:
            facts = {
                "off": not machine.is_on, "pause": machine.is_paused, "partition": machine.is_partitioned,
                "fill-disk": any(disk.is_full for disk in machine.disks), "jump-clock": machine.clock_offset,
                "hang-disk": any(disk.is_hung for disk in machine.disks), "unmount-disk": machine.lacks_own_disk,
                "left-behind": machine in self.workload.superseded,
            }
            causes |= {(cause, machine.name) for cause, holds in facts.items() if holds and machine.is_member}
        causes |= {("unfinished", machine.name) for machine in list(self.unfinished)}
        return causes | ({("crossed", None)} if self.background.is_busy else set())

    def bring_back(self, machine):
        machine.is_lost = False
        machine.set_partitioned(False)
        if machine.is_paused:
            machine.resume()
        if not machine.is_on:
            machine.power_on()

    def set_up(self):
        """Makes the cluster as the guide says."""
        first, *others = self.machines
        if self.has_etcd:
            urls = [f"--{kind}-client-urls={ETCD}" for kind in ["listen", "advertise"]]
            words = ["etcd", f"--data-dir={WORLD}/etcd", "--listen-peer-urls=http://127.0.0.1:32380", *urls]
            subprocess.Popen(words, stderr=subprocess.DEVNULL, stdout=subprocess.DEVNULL)
        for machine in self.machines:
            machine.power_on()
        vip = f" --control-plane-vip {network.VIRTUAL_IP}" if len(self.control_planes) > 1 else ""
        command = f"martlet init --upload-certs{vip}" if others or self.rotates_keys else "martlet up --detach"
        output = self.require(first, command).output
        first.is_member = True
        self.workload.create()
        for machine in others:
            lines = re.findall(r"martlet join .*", output.replace("\\\n", " "))
            self.require(machine, lines[0 if machine.is_control_plane else -1])
            machine.is_member = True
        self.ledger.create()

    def require(self, machine, command):
        return required(self.run(machine, command), machine, command)

    def run(self, machine, command, moment=COMMAND_SECONDS):
        """Runs a command, kills it at the `script.moment`, and tells the model what it has announced."""
        note(f"  {machine}$ {command}")
        if match := re.search(r"\bmartlet (?:restore (?:-\S+ )*(\S+)|recover\b|up .*--force-new-cluster)", command):
            return self._rewrite_history(machine, command, moment, path=match[1])
        return self._run(machine, command, moment)

    def _run(self, machine, command, moment):
        terminal = machine.terminal(command)
        if isinstance(moment, str):
            terminal.last_words = moment.replace("-", " ")
        if not terminal.wait(COMMAND_SECONDS if terminal.last_words else moment):
            terminal.kill()
        status = "" if terminal.has_succeeded else f"[status {terminal.process.returncode}]"
        if text := (terminal.output + status).strip():
            note(f"    {text}" if not self.background.is_busy else f"  `{command}` has ended:\n{text}")
        self._note_effect(machine, command, terminal)
        return terminal

    def _note_effect(self, machine, command, terminal):
        if terminal.has_succeeded and command.startswith("kubectl delete node "):
            self.deleted |= {each for each in self.machines if each.name in command.split()}
        # A command that is interrupted while it starts the node has already set it up.
        is_set_up = terminal.has_succeeded or "Starting a " in terminal.output
        if is_set_up and command.startswith(("martlet restore", "martlet join")):
            self.deleted.discard(machine)
            if machine.lacks_own_disk:
                machine.mount = Mount.GIVEN_UP

    def _rewrite_history(self, machine, command, moment, path):
        """Runs a restore of the file `path`, or a recovery if that is None."""
        workload, ledger = self.workload, self.ledger
        file = path and machine.file(path.strip("'"))
        content = file.read_bytes() if file and file.is_file() else b""
        backup = next((each for each in self.backups.kept if each.content == content), None)
        ledger.audit_disks()
        had_copies = bool(ledger.copies())
        # A node that runs may rightly erase what it keeps, up to the moment at which the store is replaced.
        is_safe = ledger.rows.is_held or not any(each.runs("martlet-node") for each in ledger.places)
        with workload.rewriting():
            terminal = self._run(machine, command, moment)
            if terminal.was_refused:
                return terminal
            with workload.lock, ledger.lock:
                self.has_rewritten_history, ledger.is_serving = True, False
                if path:
                    self._note_restored_volume(machine, backup, "--volumes" in command, terminal, had_copies)
                if machine.is_control_plane:
                    self._note_new_store(machine, command, path, content, terminal.has_succeeded)
                    is_held = backup and backup.is_held and is_safe and (terminal.has_succeeded or ledger.rows.is_held)
                    ledger.rows.is_held, ledger.can_be_undone = bool(is_held) or not ledger.has_been_deleted, False
        return terminal

    def _note_new_store(self, machine, command, path, content, is_certain):
        workload = self.workload
        if not path:
            if "--force-new-cluster" in command:
                workload.writes.held_by.pop(machine.name, None)
            workload.writes.recover(machine.name, is_certain)
        elif (saved := writes_in(content)) is not None:
            workload.writes.restore(saved, is_certain)
        elif is_certain:
            raise Violation("bad backup", f"{path} was restored, although it is not whole")
        self.marks |= {("left-behind", each) for each in self.machines if each is not machine}
        if is_certain:
            machine.is_member = True
            workload.supersede(machine)
        else:
            self.marks.add(("unfinished", machine))
        workload.begin_round()

    def _note_restored_volume(self, machine, backup, replaces, terminal, had_copies):
        ledger, saved = self.ledger, backup.rows if backup and backup.machine is machine else None
        is_certain = terminal.has_succeeded and machine is ledger.machine
        if WITHOUT_DISK in terminal.output and machine is ledger.machine:
            ledger.rows.go_back(saved or frozenset(), is_certain)
        elif saved and (replaces and terminal.is_confirmed or terminal.has_succeeded and not had_copies):
            ledger.rows.go_back(saved, is_certain)
            lacking = saved.difference(*ledger.copies([machine]).values())
            if lacking and terminal.has_succeeded and machine.is_on:
                raise Violation("bad backup", f"the restore has not brought back the rows {some(lacking)}")

    def await_starts(self, seconds):
        wait_for(lambda: not any(machine.is_starting for machine in self.machines if machine.is_awake), seconds)
