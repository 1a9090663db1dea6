"""A sequence as text: a line that describes the cluster, and a line for each step. It does no I/O."""
import dataclasses


def moment(text):
    """The time at which a command is killed: a number of seconds, or a phrase of its output, with dashes for spaces."""
    return float(text) if text[:1].isdigit() else text


# For each verb, whether it names a machine, and its options with their choices. `int` and `float` stand for any number,
# and `str` for any word. README.md says what the steps do.
INTERRUPTED = {"interrupted": moment}
UNFINISHED = {**INTERRUPTED, "background": float}
VERBS = {
    "kill": (True, {"process": ["martlet", "martlet-api", "martlet-ctrl", "martlet-node", "containerd-shim"]}),
    "pause": (True, {}),
    "partition": (True, {}),
    "power-cut": (True, {}),
    "blackout": (False, {}),
    "lose": (True, {}),
    "fill-disk": (True, {}),
    "hang-disk": (True, {}),
    "unmount-disk": (True, {}),
    "fill-store": (False, {}),
    "damage": (True, {"how": ["empty", "truncate", "flip", "remove"], "files": str, "pick": int}),
    "damage-value": (True, {"key": str}),
    "jump-clock": (True, {"seconds": int}),
    "fail-backup-command": (False, {}),
    "come-back": (True, {}),
    "reboot": (True, {}),
    "stop": (True, UNFINISHED),
    "start": (True, {}),
    "backup": (True, {"volumes": ["no", "yes"], **UNFINISHED}),
    "restore": (True, {"age": int, "volumes": ["no", "yes"], "disks": ["same", "new"], **UNFINISHED}),
    "recover": (True, INTERRUPTED),
    "leave": (True, INTERRUPTED),
    "join": (True, INTERRUPTED),
    "rotate": (True, {"key": ["secrets", "ca", "store-ca", "sa-key"], **INTERRUPTED}),
    "upgrade": (True, UNFINISHED),
    "roll-out": (False, UNFINISHED),
    "set": (True, {"setting": ["valid", "port-in-use", "immutable"], **INTERRUPTED}),
    "upgrade-all": (True, {"cut": ["copy", "trial", "install"]}),
    "move-store": (False, {"to": ["etcd", "built-in"], **UNFINISHED}),
    "move-volume": (True, UNFINISHED),
    "delete": (False, {"what": ["claim", "namespace"], **UNFINISHED}),
    "undo": (False, UNFINISHED),
    "revive": (False, UNFINISHED),
    "retain": (False, {}),
    "expire": (False, {}),
    "fail-chart": (False, {}),
    "hang-credentials": (True, {}),
    "remap": (True, {}),
    "churn": (False, {"size": ["small", "large"]}),
    "slow-disk": (True, {}),
    "write": (False, {"count": int}),
    "heal": (False, {}),
}
CLUSTER_OPTIONS = {
    "control-planes": ["1", "3"], "workers": ["0", "1", "2"], "own-disk": ["none", "store", "data"],
    "backups": ["manual", "scheduled"], "volume": str,
}


class ScriptError(Exception):
    """A line of a script cannot be understood."""


def parse_options(words, allowed):
    options = {}
    for name, _, value in (word.partition("=") for word in words):
        form = allowed.get(name)
        if form is None:
            raise ValueError(f"{name} is none of its options: {', '.join(allowed) or 'it has none'}")
        if isinstance(form, list) and value not in form:
            raise ValueError(f"{name} is one of {', '.join(form)}")
        options[name] = value if isinstance(form, list) else form(value)
    return options


@dataclasses.dataclass(frozen=True)
class Step:
    verb: str
    node: str | None = None
    options: dict = dataclasses.field(default_factory=dict)

    @classmethod
    def parse(cls, line, nodes):
        verb, *words = line.split()
        if verb not in VERBS:
            raise ValueError(f"there is no step {verb}")
        names_node, allowed = VERBS[verb]
        if names_node and not (words and words[0] in nodes):
            raise ValueError(f"it needs one of {', '.join(nodes)}")
        return cls(verb, words.pop(0) if names_node else None, parse_options(words, allowed))

    def __str__(self):
        options = [f"{name}={value}" for name, value in self.options.items()]
        return " ".join(filter(None, [self.verb, self.node, *options]))


@dataclasses.dataclass(frozen=True)
class Shape:
    """The cluster on which a sequence is played."""

    control_planes: int = 1
    workers: int = 0
    # The directory that has a disk of its own on the control planes.
    own_disk: str = "none"
    backups: str = "manual"
    # The node that has the workload's volume at first.
    volume: str = "node-1"

    @classmethod
    def parse(cls, line):
        verb, *words = line.split()
        if verb != "cluster":
            raise ValueError("a script begins with the word cluster")
        options = parse_options(words, CLUSTER_OPTIONS)
        shape = cls(**{name.replace("-", "_"): int(text) if text.isdigit() else text for name, text in options.items()})
        if shape.volume not in shape.nodes:
            raise ValueError(f"volume is one of {', '.join(shape.nodes)}")
        return shape

    @property
    def nodes(self):
        """The names of the machines, beginning with the control planes."""
        return [f"node-{number + 1}" for number in range(self.control_planes + self.workers)]

    def __str__(self):
        return " ".join(["cluster", *(f"{name.replace('_', '-')}={value}" for name, value in vars(self).items())])


@dataclasses.dataclass(frozen=True)
class Script:
    shape: Shape
    steps: list

    @classmethod
    def parse(cls, text):
        shape, steps = None, []
        for line in filter(None, (line.partition("#")[0].strip() for line in text.splitlines())):
            try:
                if shape:
                    steps.append(Step.parse(line, shape.nodes))
                else:
                    shape = Shape.parse(line)
            except ValueError as error:
                raise ScriptError(f"{line}: {error}") from None
        if not shape:
            raise ScriptError("the script is empty")
        return cls(shape, steps)

    def has(self, verb):
        return any(step.verb == verb for step in self.steps)

    def __str__(self):
        return "".join(f"{line}\n" for line in [self.shape, *self.steps])
