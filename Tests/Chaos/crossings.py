"""The sequence of a crossing seed: operations that meet each other's unfinished work. It does no I/O.

It is a random walk without a heal. A rough idea of the cluster's state makes those steps likely that have something to
act on; where that idea is wrong, the player skips the step.
"""
import random

from script import Script, Shape, Step

# The seconds that a command takes at most, roughly. It is killed or crossed at some moment before.
DURATIONS = {
    "delete": 0.8, "undo": 0.7, "revive": 0.7, "move-volume": 1.5, "backup": 0.3, "restore": 3, "upgrade": 3,
    "roll-out": 30, "move-store": 3.5, "stop": 0.6,
}
# With this, the next step follows a command's end at once, before the cluster has come to rest.
AT_ONCE = 60.0


class Walk:
    """Each public method returns the steps of one move, and `draw` those of any that fits the state."""

    def __init__(self, chance, shape):
        self._chance = chance
        self._nodes = shape.nodes
        self._place = shape.volume
        self._backups = {"node-1": 1}
        self._stopped = []
        self._is_deleted = self._has_released = self._is_on_etcd = self._has_moved_store = False
        # The last move, and the last command that was killed.
        self._last = self._killed = None

    def _command(self, verb, node=None, **options):
        """A command that ends, is killed, or goes on in the background."""
        seconds = round(DURATIONS[verb] * self._chance.uniform(0.3, 1) ** 2, 2)
        endings = [{}, {"background": AT_ONCE}, {"background": seconds}, {"interrupted": seconds}]
        ending = self._chance.choices(endings, [4, 2, 2, 2])[0]
        if "interrupted" in ending:
            self._killed = Step(verb, node, options)
        return [Step(verb, node, options | ending)]

    def _node(self):
        return self._chance.choice([*self._nodes, self._place])

    def deletion(self):
        self._is_deleted = self._has_released = True
        retain = [Step("retain")] if self._chance.random() < 0.15 else []
        return retain + self._command("delete", what=self._chance.choice(["claim", "namespace"]))

    def undo(self):
        self._is_deleted = False
        return self._command("undo")

    def revival(self):
        return self._command("revive")

    def move(self):
        self._has_released = True
        self._place = next(node for node in self._nodes if node != self._place)
        return self._command("move-volume", self._place)

    def backup(self):
        node = self._node()
        self._backups[node] = self._backups.get(node, 0) + 1
        return self._command("backup", node, volumes=self._chance.choice(["no", "yes"]) if node == "node-1" else "yes")

    def restore(self):
        node = self._chance.choice(list(self._backups))
        self._is_deleted &= node != "node-1"
        self._stopped = [each for each in self._stopped if each != node]
        age, volumes = self._chance.randrange(self._backups[node]), self._chance.choice(["no", "no", "yes"])
        return self._command("restore", node, age=age, volumes=volumes)

    def upgrade(self):
        return self._command("upgrade", self._node())

    def roll_out(self):
        return self._command("roll-out")

    def store_move(self):
        self._is_on_etcd, self._has_moved_store = not self._is_on_etcd, True
        return self._command("move-store", to="etcd" if self._is_on_etcd else "built-in")

    def stop(self):
        self._stopped.append(self._node())
        return self._command("stop", self._stopped[-1])

    def start(self):
        return [Step("start", self._stopped.pop(0))]

    def power_cut(self):
        node = self._node()
        return [Step("power-cut", node), Step("come-back", node)]

    def repetition(self):
        step, self._killed = self._killed, None
        return [step]

    def expiry(self):
        """A node looks at what it keeps when it starts, if not before."""
        self._has_released = False
        return [Step("expire"), Step(self._chance.choice(["upgrade", "reboot"]), self._place)]

    def draw(self):
        has_api = "node-1" not in self._stopped
        has_claim = has_api and not self._is_deleted
        weights = {
            self.deletion: 5 * has_claim, self.undo: 8 * (has_api and self._is_deleted),
            self.move: 5 * (has_claim and len(self._nodes) > 1), self.revival: has_api and self._has_released,
            self.backup: 3 * (has_api and not self._is_on_etcd),
            self.restore: (2 + 5 * self._has_released) * (0.2 if self._is_on_etcd else 1),
            self.store_move: 3 if self._is_on_etcd else not self._has_moved_store,
            self.upgrade: 1, self.roll_out: 0.5 * (not self._stopped),
            self.stop: 1.5 * (not self._stopped), self.start: 6 * bool(self._stopped),
            self.power_cut: 1, self.repetition: 3 * bool(self._killed),
            # Erasure is most dangerous just after a kept copy has become wanted again.
            self.expiry: self._has_released * (12 if self._last in (self.restore, self.undo) else 2),
        }
        self._last = self._chance.choices(list(weights), list(weights.values()))[0]
        return self._last()


def generate(seed):
    chance = random.Random(f"crossing {seed}")
    workers = chance.choice([0, 1, 1, 1])
    shape = Shape(workers=workers, volume=f"node-{chance.randint(1, 1 + workers)}")
    walk = Walk(chance, shape)
    return Script(shape, [step for _ in range(chance.randint(3, 6)) for step in walk.draw()])
