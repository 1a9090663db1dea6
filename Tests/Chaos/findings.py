"""What the oracle and the operator make of the findings of `martlet status -o json`. It does no I/O."""
import dataclasses
import re

UNREACHABLE = {"machineOff", "memberSilent", "quorumLost", "nodeNotReady"}
NO_START = {"stopped", "startRefused"}
DAMAGE = {"storeDamaged", "storeMissing", "diskMissing", "credentialsInvalid"}
LEFT_BEHIND = {"storeSuperseded", "memberRemoved", "nodeNotReady", "nodeDeleted", "credentialsInvalid"}
# The kinds of finding that name each cause. Those that any fault leads to, such as apiUnavailable, name none.
FITTING_KINDS = {
    "off": UNREACHABLE,
    "pause": UNREACHABLE,
    "partition": UNREACHABLE,
    "stop": NO_START | UNREACHABLE - {"machineOff"},
    "kill": {"crashed", "stopped"},
    "fill-disk": {"diskFull"},
    "hang-disk": {"diskHung"},
    "unmount-disk": {"storeMissing", "diskMissing"},
    "fill-store": {"storeFull"},
    "damage": DAMAGE,
    "jump-clock": {"clockWrong", "certificateExpiring"},
    "crossed": set(),
    "left-behind": LEFT_BEHIND | {"startRefused"},
    "unfinished": NO_START | LEFT_BEHIND | {"storeMissing", "memberSilent", "operationRunning", "operationUnfinished"},
}
# These kinds are about the whole cluster, and need not name a machine.
GENERAL_KINDS = {"quorumLost", "storeFull"}
# These kinds say why a pod waits for its volume.
VOLUME_KINDS = {"volumeMissing", "volumeOutdated", "volumeWaiting"}
PHYSICAL_ACTIONS = {"freeSpace", "restoreDisk", "restoreMachine", "setClock", "deleteObjects"}


@dataclasses.dataclass(frozen=True)
class Outage:
    """A part of the workload that does not work."""

    text: str
    # The names of the machines that it depends on.
    machines: frozenset
    is_of_volume: bool = False


@dataclasses.dataclass(frozen=True)
class Action:
    """A step of a remedy, with the machine on which it is taken."""

    action: str
    # None stands for any control plane that works.
    node: str | None
    command: str | None = None
    path: str | None = None
    # The words to add to a printed command.
    arguments: str = ""

    @classmethod
    def of(cls, step, reporter):
        node = None if step.get("isOnControlPlane") else step.get("node", reporter)
        return cls(step["action"], node, step.get("command"), step.get("path"), step.get("arguments", ""))

    def __str__(self):
        place = f"on {self.node or 'a control plane'}"
        return " ".join(filter(None, [self.action, self.command and f"`{self.command}`", self.path, place]))


@dataclasses.dataclass(frozen=True)
class Remedy:
    """The steps of a finding that have the same condition."""

    reporter: str
    kind: str
    condition: str | None
    # The machines that the finding is about.
    subjects: frozenset
    actions: tuple


@dataclasses.dataclass(frozen=True)
class Finding:
    reporter: str
    fields: dict

    @property
    def kind(self):
        return self.fields["kind"]

    @property
    def subjects(self):
        """The names of the machines that it is about."""
        return re.findall(r"\bnode-\d+", self.fields["what"]) or [self.reporter]

    @property
    def remedies(self):
        steps = self.fields.get("steps", [])
        named = {step["node"] for step in steps if step["action"] == "restoreMachine" and "node" in step}
        subjects = frozenset(named or self.subjects)
        groups = {}
        for step in steps:
            groups.setdefault(step.get("condition"), []).append(Action.of(step, self.reporter))
        return [Remedy(self.reporter, self.kind, key, subjects, tuple(actions)) for key, actions in groups.items()]

    def is_about(self, node):
        return node is None or self.kind in GENERAL_KINDS or node in re.findall(r"\bnode-\d+", str(self))

    def __str__(self):
        words = "; ".join(self.fields[key] for key in ["what", "cause", "remedy"] if key in self.fields)
        return f"{self.reporter} says {self.kind}: {words}"


def explanation(outage, findings, causes, damaged_files=()):
    """Returns a finding that names a cause of an outage, or None.

    `causes` are pairs of a key of FITTING_KINDS and a machine's name, or None for the cluster. One counts only if the
    outage depends on its machine. The finding must be about that machine, and fit by its kind or by a damaged path.
    """
    def fits(finding, cause, node):
        names_file = cause == "damage" and any(path in str(finding) for path in damaged_files)
        return finding.is_about(node) and (finding.kind in FITTING_KINDS[cause] or names_file)

    relevant = [(cause, node) for cause, node in causes if node is None or node in outage.machines]
    for finding in findings:
        if outage.is_of_volume and finding.kind in VOLUME_KINDS or any(fits(finding, *each) for each in relevant):
            return finding
    return None


def choices(findings, holds, is_useful):
    """The remedies that an operator can follow, beginning with those that risk the least.

    `holds(remedy)` says whether its condition is true. `is_useful(remedy, action)` is false for an action that cannot
    be taken, and for a physical one that would change nothing, as when a disk that is to be brought back is there.
    """
    def can_follow(remedy):
        if remedy.condition and not holds(remedy):
            return False
        # What follows a physical action depends on it: there is no point in a start if no disk has come back.
        first = [action for action in remedy.actions if action.action in PHYSICAL_ACTIONS] or remedy.actions[:1]
        return any(is_useful(remedy, action) for action in first)

    remedies = [remedy for finding in findings for remedy in finding.remedies if can_follow(remedy)]
    return sorted(remedies, key=lambda each: (bool(each.condition), each.actions[0].action not in PHYSICAL_ACTIONS))
