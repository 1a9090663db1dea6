"""The sequence of a seed. It does no I/O.

Steps that are drawn one by one would seldom set the stage for each other: a `recover` is refused unless a majority is
down. So a sequence is made of short incidents, which often begin before the one before has been healed.
"""
import random

from script import VERBS, Script, Shape, Step

WORKER_FILES = ["pki/**/*", "*", "images/**/*", "**/*"]
# The store and the files that a start depends on are drawn more often than their number would have it.
FILES = ["store", "store/log", "store/state", "store/log/*", "store/state/*", "store/*", *WORKER_FILES]
# A start needs some of these values, and goes on without the others.
VALUE_KEYS = ["namespaces/default", "flowschemas/", "services/", "minions/", "leases/", "pods/", "storageclasses/"]
CLOCK_JUMPS = [-86_400, -600, 600, 2 * 86_400, 400 * 86_400]


class Incidents:
    """Each public method returns the steps of one incident, and `draw` those of any that fits the cluster."""

    def __init__(self, chance, shape):
        self._chance = chance
        self._shape = shape
        self._control_planes = shape.nodes[:shape.control_planes]

    def _step(self, verb, node=None, **options):
        """A step whose other options are left to chance, as far as they have choices."""
        choices = {name: form for name, form in VERBS[verb][1].items() if isinstance(form, list)}
        return Step(verb, node, {name: self._chance.choice(form) for name, form in choices.items()} | options)

    def _operation(self, verb, node, **options):
        """An operator's command, which may be interrupted, repeated, or both."""
        step = self._step(verb, node, **options)
        seconds = round(self._chance.uniform(0.2, 1.5) ** 2, 2)
        interrupted = Step(verb, node, step.options | {"interrupted": seconds})
        return self._chance.choices([[step], [step, step], [interrupted], [interrupted, step]], [6, 1, 1, 2])[0]

    def _node(self):
        return self._chance.choice(self._shape.nodes)

    def _control_plane(self):
        return self._chance.choice(self._control_planes)

    def _maybe(self, probability, steps):
        return steps if self._chance.random() < probability else []

    def _without_the_others(self, survivor, operation):
        others = [node for node in self._control_planes if node != survivor]
        outages = [Step(self._chance.choice(["stop", "power-cut", "lose"]), node) for node in others]
        return outages + operation + self._maybe(0.5, [Step("come-back", node) for node in others])

    def crash(self):
        node = self._node()
        if node in self._control_planes:
            return [self._step("kill", node)]
        return [Step("kill", node, {"process": self._chance.choice(["martlet", "martlet-node", "containerd-shim"])})]

    def outage(self):
        verb = self._chance.choice(["pause", "power-cut", "partition" if len(self._shape.nodes) > 1 else "power-cut"])
        node = self._node()
        return [Step(verb, node), *self._maybe(0.4, [Step("come-back", node)])]

    def blackout(self):
        return [Step("blackout")]

    def lost_machine(self):
        node = self._node()
        return [Step("lose", node), *self._maybe(0.6, [Step("heal"), Step("come-back", node)])]

    def bad_disk(self):
        node = self._node()
        verb = self._chance.choice(["fill-disk", "hang-disk"])
        return [Step(verb, node), *self._maybe(0.3, [Step(self._chance.choice(["reboot", "power-cut"]), node)])]

    def missing_disk(self):
        return [Step("unmount-disk", self._control_plane())]

    def full_store(self):
        return [Step("fill-store")]

    def damaged_file(self):
        node = self._node()
        files = self._chance.choice(FILES if node in self._control_planes else WORKER_FILES)
        pick = self._chance.randrange(1000)
        damage = while_stopped = self._step("damage", node, files=files, pick=pick)
        # A bit that flips anywhere in the store seldom hits a present value.
        if files.startswith("store") and pick % 2:
            while_stopped = Step("damage-value", node, {"key": VALUE_KEYS[pick % len(VALUE_KEYS)]})
        return self._chance.choice([
            [damage], [damage, Step("reboot", node)], [Step("stop", node), while_stopped, Step("start", node)],
        ])

    def wrong_clock(self):
        node = self._node()
        jump = Step("jump-clock", node, {"seconds": self._chance.choice(CLOCK_JUMPS)})
        return [jump, *self._maybe(0.3, [Step("reboot", node)])]

    def failing_backup_command(self):
        return [Step("fail-backup-command")]

    def backup(self):
        return self._operation("backup", self._control_plane())

    def restore(self):
        node = self._control_plane()
        steps = self._maybe(0.6, [self._step("backup", node), Step("write", None, {"count": 30})])
        is_replaced = len(self._shape.nodes) == 1 and self._chance.random() < 0.25
        restores = []
        for age in range(self._chance.choice([1, 1, 2])):
            age += self._chance.randrange(2)
            restores += self._operation("restore", node, age=age, disks="new" if is_replaced else "same")
        return steps + (self._without_the_others(node, restores) if self._chance.random() < 0.85 else restores)

    def restored_worker(self):
        node = self._shape.volume
        backup = Step("backup", node, {"volumes": "yes"})
        return [backup, *self._operation("restore", node, volumes="yes", disks="same")]

    def replaced_control_plane(self):
        return [Step("restore", self._control_plane(), {"disks": "new"})]

    def recovery(self):
        node = self._control_plane()
        lag = self._maybe(0.5, [Step("partition", node), Step("write", None, {"count": 100})])
        return lag + self._without_the_others(node, self._operation("recover", node))

    def departure(self):
        node = self._chance.choice([node for node in self._shape.nodes if node != self._shape.volume])
        return self._operation("leave", node) + self._maybe(0.8, self._operation("join", node))

    def rotation(self):
        first = self._operation("rotate", self._control_plane())
        key = first[0].options["key"]
        return first + [Step("rotate", self._control_plane(), {"key": key}) for _ in range(self._chance.randrange(3))]

    def upgrade(self):
        nodes = self._shape.nodes[:self._chance.randint(1, 4)]
        return [step for node in nodes for step in self._operation("upgrade", node)]

    def changed_setting(self):
        return self._operation("set", self._node())

    def upgrade_of_all(self):
        return [Step("heal"), self._step("upgrade-all", self._node())]

    def moved_data(self):
        """A machine loses its power during a move, which is then repeated. What it reports must survive a blackout."""
        cut = {"background": round(self._chance.uniform(0.2, 1.5) ** 2, 2)}
        if len(self._shape.nodes) == 1:
            victim, moves = "node-1", [Step("move-store", None, {"to": place}) for place in ["etcd", "built-in"]]
        else:
            victim = self._node()
            moves = [Step("move-volume", [node for node in self._shape.nodes if node != self._shape.volume][-1])]
        return [Step("heal")] + [step for move in moves for step in [
            Step(move.verb, move.node, move.options | cut), Step("power-cut", victim), Step("come-back", victim),
            Step(move.verb, move.node, move.options | {"background": 60.0}), Step("blackout"),
        ]]

    def failing_part(self):
        workers = self._shape.nodes[len(self._control_planes):]
        steps = [Step("fail-chart"), Step("hang-credentials", self._node()), *(Step("remap", each) for each in workers)]
        return [self._chance.choice(steps)]

    def load(self):
        return [Step("heal"), self._chance.choice([self._step("churn"), Step("slow-disk", self._control_plane())])]

    def _weights(self):
        shape = self._shape
        has_peers = shape.control_planes > 1
        return {
            self.crash: 2, self.outage: 3, self.blackout: 2, self.lost_machine: 2 * has_peers, self.bad_disk: 3,
            self.missing_disk: 3 * (shape.own_disk != "none"), self.full_store: 1, self.damaged_file: 5,
            self.wrong_clock: 1, self.failing_backup_command: shape.backups == "scheduled", self.backup: 1,
            self.restore: 3, self.recovery: 2 * has_peers, self.departure: 2 * has_peers, self.rotation: 2,
            self.replaced_control_plane: has_peers, self.upgrade_of_all: 1, self.moved_data: 1, self.failing_part: 1,
            self.load: 4,
            self.upgrade: 1, self.changed_setting: 1, self.restored_worker: shape.volume not in self._control_planes,
        }

    def draw(self):
        weights = self._weights()
        return self._chance.choices(list(weights), list(weights.values()))[0]()


def generate(seed):
    chance = random.Random(seed)
    # Odd seeds have one node, which costs a fraction of the time.
    control_planes, workers = (1, 0) if seed % 2 else (3, chance.choice([1, 1, 1, 2]))
    shape = Shape(
        control_planes, workers,
        own_disk=chance.choice(["none", "store", "store", "data"]),
        backups=chance.choice(["manual", "manual", "scheduled"]),
        volume=f"node-{chance.choice([1, control_planes + workers])}",
    )
    incidents = Incidents(chance, shape)
    steps = incidents.draw()
    for _ in range(chance.choice([1, 1, 2, 3])):
        if chance.random() < 0.35:
            steps.append(Step("heal"))
        steps += incidents.draw()
    return Script(shape, steps)
