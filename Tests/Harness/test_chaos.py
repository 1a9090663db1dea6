"""The parts of Tests/Chaos that do no I/O. A fault in them would let chaos.py pass what it should report."""
import itertools
import pathlib
import re
import sys
import unittest

TESTS = pathlib.Path(__file__).resolve().parents[1]
sys.path.append(str(TESTS / "Chaos"))

import crossings
import findings
from generator import generate
from model import Rows, Violation, Writes
from script import UNFINISHED, VERBS, Script, ScriptError
from shrinker import shrink


class ScriptTests(unittest.TestCase):
    def test_a_seed_always_gives_the_same_script_which_can_be_read_back(self):
        for script_of, seed in itertools.product([generate, crossings.generate], range(300)):
            self.assertEqual(Script.parse(str(script_of(seed))), script_of(seed))

    def test_200_seeds_take_every_step_on_both_shapes(self):
        verbs = {1: set(), 3: set()}
        for script in map(generate, range(200)):
            verbs[script.shape.control_planes] |= {step.verb for step in script.steps}
        usual = set(VERBS) - {"delete", "undo", "revive", "retain", "expire", "roll-out"}
        self.assertEqual(verbs[3], usual - {"move-store"})
        with_others = {"partition", "lose", "recover", "leave", "join", "move-volume", "remap"}
        self.assertEqual(verbs[1], usual - with_others)

    def test_300_crossings_leave_each_operation_unfinished_in_both_ways_and_never_heal(self):
        steps = [step for script in map(crossings.generate, range(1, 301)) for step in script.steps]
        for ending in UNFINISHED:
            unfinished = {step.verb for step in steps if step.options.get(ending, 60) < 60}
            self.assertEqual(unfinished, {verb for verb, (_, options) in VERBS.items() if "background" in options})
        self.assertEqual({"heal", "retain", "expire"} & {step.verb for step in steps}, {"retain", "expire"})

    def test_the_fixed_sequences_can_be_read(self):
        scripts = [Script.parse(file.read_text()) for file in (TESTS / "Chaos/Sequences").iterdir()]
        self.assertTrue(scripts and all(script.steps for script in scripts))

    def test_a_mistake_names_its_line(self):
        for line in ["explode node-1", "pause node-2", "pause", "damage node-1 how=gently", "write count=many"]:
            with self.assertRaisesRegex(ScriptError, f"^{line}: "):
                Script.parse(f"cluster # one node\n{line}")


class ShrinkerTests(unittest.TestCase):
    SCRIPT = Script.parse("""cluster control-planes=3 workers=1 own-disk=store backups=scheduled volume=node-4
        pause node-1
        backup node-2 interrupted=0.5
        heal
        stop node-3
        restore node-2
        blackout""")

    def test_only_what_the_failure_needs_is_left(self):
        def fails(script):
            return script.has("backup") and script.has("restore") and script.shape.own_disk == "store"

        expected = Script.parse("cluster own-disk=store\nbackup node-1\nrestore node-1")
        self.assertEqual(shrink(self.SCRIPT, fails, 100), expected)

    def test_the_effort_is_bounded(self):
        for tries in [0, 3]:
            played = []
            self.assertEqual(shrink(self.SCRIPT, played.append, tries), self.SCRIPT)
            self.assertEqual(len(played), tries)


class ModelTests(unittest.TestCase):
    def setUp(self):
        """Two writes are acknowledged, and the third has timed out."""
        self.writes = Writes()
        self.writes.acknowledge(self.writes.begin(), "node-1", revision=10)
        self.writes.acknowledge(self.writes.begin(), "node-2", revision=11)
        self.writes.begin()

    def broken_rule(self, *seen):
        try:
            return self.writes.audit("node-3", frozenset(seen))
        except Violation as violation:
            return violation.rule

    def test_only_an_acknowledged_write_must_stay(self):
        self.assertEqual([self.broken_rule(1, 2), self.broken_rule(1, 2, 3)], [None, None])
        self.assertEqual(self.broken_rule(1, 3), "lost write")

    def test_a_restore_goes_back_to_exactly_its_backup(self):
        self.writes.restore({1}, is_certain=True)
        rules = [self.broken_rule(1), self.broken_rule(), self.broken_rule(1, 3)]
        self.assertEqual(rules, [None, "lost write", "undone write"])

    def test_an_interrupted_restore_has_happened_or_not_until_that_is_decided(self):
        self.writes.restore({1}, is_certain=False)
        self.assertEqual([self.broken_rule(1), self.broken_rule(1, 2)], [None, None])
        self.assertIsNotNone(self.broken_rule(1, 3))
        self.writes.decide({1, 2})
        self.assertEqual(self.broken_rule(1), "lost write")

    def test_a_recovery_keeps_what_its_member_had(self):
        self.writes.recover("node-1", is_certain=True)
        self.assertEqual([self.broken_rule(1), self.broken_rule(2)], [None, "lost write"])

    def test_no_revision_comes_twice_even_after_a_restore(self):
        self.writes.restore({1}, is_certain=True)
        with self.assertRaisesRegex(Violation, "repeated revision"):
            self.writes.acknowledge(self.writes.begin(), "node-1", revision=11)


class RowTests(unittest.TestCase):
    BOTH, FIRST = frozenset({1, 2}), frozenset({1})

    def setUp(self):
        self.rows = Rows(can_expire=True)
        for _ in self.BOTH:
            self.rows.acknowledge(self.rows.begin())

    def test_a_pod_must_read_the_newest_rows_of_any_disk(self):
        self.rows.audit_pod(self.BOTH, {"old": self.FIRST, "new": self.BOTH})
        with self.assertRaisesRegex(Violation, r"^old rows: .*\[2\], which are in new$"):
            self.rows.audit_pod(self.FIRST, {"old": self.FIRST, "new": self.BOTH})
        with self.assertRaisesRegex(Violation, "^lost volume data"):
            self.rows.audit_pod(self.FIRST, {"old": self.FIRST})

    def test_a_volume_loses_only_what_was_announced(self):
        self.rows.go_back(self.FIRST, is_certain=True)
        self.rows.audit_pod(self.FIRST, {"replaced": self.BOTH})
        self.assertRaises(Violation, self.rows.audit_pod, frozenset(), {})

    def test_a_volume_that_was_bound_again_in_time_is_not_erased(self):
        for is_held in [False, True]:
            self.assertFalse(self.rows.audit_disks(self.BOTH, is_held))
        for is_held in [True, None]:
            with self.assertRaisesRegex(Violation, "^erased copy"):
                self.rows.audit_disks(self.FIRST, is_held)

    def test_a_deleted_volume_is_kept_for_the_retention(self):
        self.rows.can_expire = False
        self.rows.audit_disks(self.BOTH, is_held=False)
        with self.assertRaisesRegex(Violation, "^erased copy"):
            self.rows.audit_disks(self.FIRST, is_held=False)

    def test_a_deleted_volume_may_be_erased_before_it_is_bound_again(self):
        self.rows.audit_disks(self.BOTH, is_held=False)
        self.assertTrue(self.rows.audit_disks(self.FIRST, is_held=True))
        self.rows.audit_pod(self.FIRST, {})


class FindingTests(unittest.TestCase):
    SILENT = findings.Finding("node-1", {"kind": "memberSilent", "what": "node-2 does not answer", "steps": [
        {"action": "restoreMachine", "node": "node-2"},
        {"action": "run", "command": "mctl delete node node-2", "condition": "machineLost"},
    ]})
    STOPPED = findings.Finding("node-3", {"kind": "stopped", "what": "", "steps": [{"action": "run", "command": "up"}]})

    def first_actions(self, lost):
        def is_useful(_, action):
            return action.node not in lost

        remedies = findings.choices([self.STOPPED, self.SILENT], lambda remedy: remedy.subjects <= lost, is_useful)
        return [str(remedy.actions[0]) for remedy in remedies]

    def test_a_remedy_with_a_condition_comes_last_and_only_if_that_holds(self):
        self.assertEqual(self.first_actions(set()), ["restoreMachine on node-2", "run `up` on node-3"])
        removal = "run `mctl delete node node-2` on node-1"
        self.assertEqual(self.first_actions({"node-2"}), ["run `up` on node-3", removal])

    def explanation(self, *causes, depends_on=("node-1", "node-2"), is_of_volume=False):
        missing = findings.Finding("node-2", {"kind": "volumeMissing", "what": ""})
        outage = findings.Outage("", frozenset(depends_on), is_of_volume)
        found = findings.explanation(outage, [self.STOPPED, self.SILENT, missing], causes)
        return found and found.kind

    def test_a_finding_explains_only_its_own_causes(self):
        self.assertEqual(self.explanation(("pause", "node-2")), "memberSilent")
        self.assertIsNone(self.explanation(("fill-disk", "node-2"), ("damage", "node-2")))

    def test_a_finding_explains_only_what_depends_on_its_own_machine(self):
        self.assertEqual(self.explanation(("kill", "node-3"), depends_on=["node-3"]), "stopped")
        self.assertIsNone(self.explanation(("kill", "node-3")))
        self.assertIsNone(self.explanation(("kill", "node-2")))

    def test_a_finding_about_a_volume_explains_only_that_a_pod_waits_for_it(self):
        self.assertEqual([self.explanation(is_of_volume=True), self.explanation()], ["volumeMissing", None])

    def test_the_kinds_are_those_of_the_program(self):
        source = (TESTS.parent / "Sources/Assembly/Reporting/Findings/Finding+Kind.swift").read_text()
        kinds = set(re.findall(r"\w+", " ".join(re.findall(r"^ +case (.*)", source, re.MULTILINE))))
        self.assertEqual(findings.VOLUME_KINDS.union(*findings.FITTING_KINDS.values()) - kinds, set())
