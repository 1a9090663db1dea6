"""What a cluster must still have, given what it has acknowledged and announced. It does no I/O."""
import collections
import dataclasses


class Violation(Exception):
    """Martlet has broken a rule. The shrinker takes two violations of one rule for the same failure."""

    def __init__(self, rule, details):
        super().__init__(f"{rule}: {details}")
        self.rule = rule


def some(numbers):
    numbers = sorted(numbers)
    return f"{numbers}" if len(numbers) <= 6 else f"{len(numbers)} from {numbers[0]} to {numbers[-1]}"


@dataclasses.dataclass(frozen=True)
class History:
    """One past that the store may have. A write in neither set may or may not be there, as after a timeout."""

    present: frozenset = frozenset()
    absent: frozenset = frozenset()

    def objection(self, seen):
        if lost := self.present - seen:
            return Violation("lost write", f"acknowledged writes are gone: {some(lost)}")
        if back := self.absent & seen:
            return Violation("undone write", f"writes that a restore has taken back are there: {some(back)}")
        return None


class Writes:
    """The numbered writes to the API. They are made one after the other."""

    def __init__(self):
        self.count = 0
        self.revision = 0
        # There are several after a restore or a recovery that has not said whether it took place.
        self.histories = [History()]
        # The writes that each control plane has shown to have, and must therefore keep if it recovers alone.
        self.held_by = collections.defaultdict(frozenset)

    @property
    def is_decided(self):
        return len(self.histories) == 1

    @property
    def required(self):
        return frozenset.intersection(*(history.present for history in self.histories))

    def begin(self):
        self.count += 1
        return self.count

    def acknowledge(self, number, node, revision):
        # Until the outcome of a restore is known, so is not which control planes are the cluster.
        if not self.is_decided:
            return
        if revision <= self.revision:
            raise Violation("repeated revision", f"{node} gave a write the revision {revision} after {self.revision}")
        self.revision = revision
        self.histories = [History(history.present | {number}, history.absent) for history in self.histories]
        self.held_by[node] |= {number}

    def audit(self, node, seen):
        """Holds the writes that a control plane lists against the past."""
        objections = [history.objection(seen) for history in self.histories]
        if all(objections):
            raise Violation(objections[0].rule, f"at {node}, {str(objections[0]).partition(': ')[2]}")
        self.held_by[node] = frozenset(seen)

    def decide(self, seen):
        """Settles on what all control planes have agreed on. What they have shown must stay from now on."""
        history = next(history for history in self.histories if not history.objection(seen))
        self.histories = [History(frozenset(seen), history.absent)]

    def restore(self, saved, is_certain):
        """Takes the store back to a backup that has the writes `saved`."""
        self._branch(History(frozenset(saved), frozenset(range(1, self.count + 1)) - saved), is_certain)

    def recover(self, node, is_certain):
        """Goes on from one control plane's store, which may lack what it had not shown to have."""
        self._branch(History(self.held_by[node]), is_certain)

    def fall_back(self, node):
        """Goes on from a former store, which never learned of its successor's revisions."""
        self.recover(node, is_certain=True)
        self.revision = 0

    def _branch(self, history, is_certain):
        self.histories = [history] if is_certain else [*self.histories, history]


class Records:
    """The numbered records that the workload has synced to its volume."""

    def __init__(self):
        self.count = 0
        self.required = frozenset()

    def begin(self):
        self.count += 1
        return self.count

    def acknowledge(self, number):
        self.required |= {number}

    def audit(self, seen):
        if lost := self.required - seen:
            raise Violation("lost volume data", f"synced records are gone: {some(lost)}")

    def restore(self, saved, is_certain):
        self.required = saved if is_certain else self.required & saved
