"""What a cluster must still have, given what it has acknowledged and announced. It does no I/O."""
import collections
import dataclasses
import re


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

    def violation(self, seen):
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
        violations = [history.violation(seen) for history in self.histories]
        if all(violations):
            raise Violation(violations[0].rule, f"at {node}, {str(violations[0]).partition(': ')[2]}")
        self.held_by[node] = frozenset(seen)

    def decide(self, seen):
        """Settles on what all control planes have agreed on. What they have shown must stay from now on."""
        history = next(history for history in self.histories if not history.violation(seen))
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


def rows_in(content):
    """The numbers of the rows among some bytes, which may be those of an archive."""
    return frozenset(map(int, re.findall(rb"<row (\d+)>", content)))


class Rows:
    """The numbered rows that the workload has synced to its volume."""

    def __init__(self, can_expire):
        """Unless they `can_expire`, a node has to keep the rows of a deleted volume until the sequence ends."""
        self.can_expire = can_expire
        self.count = 0
        # All that were acknowledged, apart from those whose loss was announced, or that were rightly erased.
        self.required = frozenset()
        # True if the volume has been bound or retained ever since the rows were last seen on the disks.
        self.is_held = True
        # True from a rightful erasure of the newest rows until the next write.
        self.has_expired = False

    def begin(self):
        self.count += 1
        return self.count

    def acknowledge(self, number):
        self.required |= {number}
        self.has_expired = False

    def audit_pod(self, seen, copies):
        """Holds what the pod reads against the past. `copies` has the rows of each copy by its place."""
        if not (lacking := self.required - seen):
            return
        if places := sorted(place for place, rows in copies.items() if rows & lacking):
            raise Violation("old rows", f"the pod lacks the rows {some(lacking)}, which are in {', '.join(places)}")
        raise Violation("lost volume data", f"synced rows are gone: {some(lacking)}")

    def audit_disks(self, on_disks, is_held):
        """Returns true if rows have rightly been erased. `is_held` is what the API has said before, or None."""
        erased = self.required - on_disks
        if erased and not self.can_expire:
            raise Violation("erased copy", f"no disk has the rows {some(erased)}, within the history's retention")
        if erased and self.is_held and is_held is not False:
            raise Violation("erased copy", f"no disk has the rows {some(erased)} of a bound or retained volume")
        self.required -= erased
        self.has_expired |= bool(erased)
        self.is_held = self.is_held if is_held is None else is_held
        return bool(erased)

    def go_back(self, rows, is_certain):
        """Notes a confirmed return to a copy that has these rows, which may not have taken place."""
        self.required = rows if is_certain else self.required & rows
