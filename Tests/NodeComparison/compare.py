#!/usr/bin/python3 -B
"""Runs seeded scenarios on Martlet and on Kubernetes' kubelet with containerd, and prints how the nodes differ.

It needs root, and changes nothing outside of namespaces of its own. README.md explains the steps and the report.
"""
import argparse
import gzip
import itertools
import json
import os
import pathlib
import sys
import time

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(ROOT / "Tests/Harness"), str(ROOT / "Tests/Comparison")]

from differences import RightAnswers
from node import Node, path_of
from observation import Snapshot
from scenario import STEPS, Scenario, batch_of, outage_of
from side import parse_seeds, prepare_environment
from waiting import PATIENCE_SECONDS, until

# This is longer than the kubelet's first back-off, than its period between two looks at a pod, and than a probe takes
# to fail.
QUIET_SECONDS = 14
# Later differences of a scenario mostly follow from its first ones.
REPORTED_KEYS_MAX = 12


def parse_options():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("seeds", nargs="+", metavar="SEEDS", help="a seed, or a range such as 0-499")
    parser.add_argument("--kubernetes", metavar="DIRECTORY", help="the programs whose answers are right")
    parser.add_argument("--answers", metavar="DIRECTORY", type=pathlib.Path, default=ROOT / ".build/node-answers",
                        help="where Kubernetes' answers are kept; seeds that have some there need no programs")
    parser.add_argument("--from-elsewhere", action="store_true",
                        help="the answers are from another machine, so leave out what depends on that")
    parser.add_argument("--martlet", default=os.environ.get("MARTLET_PROGRAM", ROOT / ".build/make/debug/martlet"))
    parser.add_argument("--record", action="store_true", help="only collect Kubernetes' answers")
    parser.add_argument("--show", action="store_true", help="only print the scenarios and their pods")
    options = parser.parse_args()
    options.seeds = parse_seeds(options.seeds)
    return options


def play(node, scenarios, conclude):
    """Takes a batch through its steps. After each, `conclude(step)` waits and returns the observations by scenario."""
    namespace, outage = scenarios[0].namespace, outage_of(scenarios[0].seed)
    node.create({"kind": "Namespace", "metadata": {"name": namespace}})
    root_ca = path_of("ConfigMap", namespace, "kube-root-ca.crt")
    until(lambda: node.request("GET", root_ca).status == 200, root_ca)
    for scenario in scenarios:
        scenario.prepare(node)
    lives = {scenario: {} for scenario in scenarios}
    for step in STEPS:
        if step in outage.commands:
            node.run(outage.commands[step])
        elif step == "recovery":
            continue
        node.is_api_away = outage.takes_away == "api" and step == "fault"
        for scenario in scenarios:
            scenario.take(step, node)
        for scenario, seen in conclude(step).items():
            lives[scenario][step] = seen
    return lives


def is_under_way(scenario, step, seen):
    """True if a pod may go on by itself after a back-off, even if it has been quiet for a while."""
    reasons = [value for key, value in seen.items() if key.endswith(".state.waiting.reason")]
    if step == "release":
        return seen.get("pod") != "gone"
    if step == "deletion":
        return bool(seen["running"])
    # Without its registry, a container would back off for ever.
    if step == "fault" and any("Failed to pull image" in key for key in seen):
        return False
    return "CrashLoopBackOff" in reasons or (scenario.is_healing(step) and bool(reasons))


def await_rest(step, quiet_seconds, look):
    """Calls `look` until no scenario is left in its answer, or the observations in it have come to rest."""
    start = changed_at = time.monotonic()
    former = None
    while True:
        time.sleep(2)
        seen, now = look(), time.monotonic()
        # A container that cannot be pulled shows two back-offs in turn, which would grow beyond any patience.
        steady = [(key, value) for each in seen.values() for key, value in each.items() if ".state.waiting." not in key]
        if steady != former:
            former, changed_at = steady, now
        is_busy = now - start < PATIENCE_SECONDS and any(is_under_way(each, step, seen[each]) for each in seen)
        is_quiet = now - changed_at > quiet_seconds or now - start > 3 * PATIENCE_SECONDS
        if not seen or (is_quiet and not is_busy):
            return


def ask_kubernetes(node, scenarios):
    def look():
        snapshot = Snapshot(node, scenarios[0].namespace)
        outlines = {scenario: snapshot.outline(scenario) for scenario in scenarios}
        return {scenario: outline for scenario, outline in outlines.items() if outline.get("pod") != "gone"}

    def conclude(step):
        await_rest(step, QUIET_SECONDS, look)
        snapshot = Snapshot(node, scenarios[0].namespace)
        return {scenario: snapshot.observe(scenario) for scenario in scenarios}

    return play(node, scenarios, conclude)


def ask_martlet(node, scenarios, answers):
    """A step ends as soon as each pod has given the right answer."""
    def conclude(step):
        seen, wrong = {}, set(scenarios)

        def look():
            snapshot = Snapshot(node, scenarios[0].namespace)
            seen.update({scenario: snapshot.observe(scenario) for scenario in wrong})
            wrong.difference_update([each for each in wrong if not answers[each].differences(step, seen[each])])
            return {scenario: seen[scenario] for scenario in wrong}

        await_rest(step, 2 * QUIET_SECONDS, look)
        return seen

    return play(node, scenarios, conclude)


class Answers:
    """Kubernetes' answers. Each scenario has a file with one or more lives of its pod."""

    def __init__(self, directory):
        self.directory = directory

    def file(self, scenario):
        return self.directory / f"{scenario.seed}-{scenario.fingerprint()}.json.gz"

    def load(self, scenario):
        return json.loads(gzip.decompress(self.file(scenario).read_bytes())) if self.file(scenario).exists() else []

    def add(self, scenario, life):
        self.directory.mkdir(parents=True, exist_ok=True)
        text = json.dumps([*self.load(scenario), life], indent=0)
        self.file(scenario).write_bytes(gzip.compress(text.encode(), mtime=0))


def record(scenarios, answers, programs):
    if not programs:
        sys.exit(f"{answers.directory} has no answers for {scenarios[0]}: name Kubernetes' programs with --kubernetes.")
    with Node("kubernetes").running(programs) as node:
        for scenario, life in node.submit(ask_kubernetes, node, scenarios).result().items():
            answers.add(scenario, life)


def faults(answers, life):
    """The first differences of a life as lines of a report. Each key is named only at the step at which it goes wrong."""
    found = {}
    for step, seen in life.items():
        for key, (right, wrong) in answers.differences(step, seen).items():
            found.setdefault(key, f"  {step}: {key}\n    Kubernetes: {right!r}\n    Martlet:    {wrong!r}")
    return list(found.values())[:REPORTED_KEYS_MAX]


def compare(scenarios, answers, options):
    """Prints the differences of a batch, and returns the number of scenarios that have some."""
    def load(scenario):
        return RightAnswers(str(scenario), answers.load(scenario), options.from_elsewhere)

    right = {scenario: load(scenario) for scenario in scenarios}
    with Node("martlet").running() as node:
        lives = node.submit(ask_martlet, node, scenarios, right).result()
    # Kubernetes has races too, so it gets a second try at what differs.
    doubtful = [each for each in scenarios if len(right[each].lives) == 1 and faults(right[each], lives[each])]
    if doubtful and options.kubernetes:
        record(doubtful, answers, options.kubernetes)
    reports = {scenario: faults(load(scenario), lives[scenario]) for scenario in scenarios}
    for scenario, lines in reports.items():
        if lines:
            print(scenario, *lines, sep="\n", flush=True)
    return sum(map(bool, reports.values()))


def main():
    options = parse_options()
    prepare_environment(options.martlet)
    options.kubernetes = options.kubernetes and os.path.realpath(options.kubernetes)
    answers, differing = Answers(options.answers), 0
    for _, seeds in itertools.groupby(options.seeds, batch_of):
        scenarios = [Scenario(seed) for seed in seeds]
        if options.show:
            print(*(f"{scenario}\n{json.dumps(scenario.pod())}" for scenario in scenarios), sep="\n")
            continue
        if unknown := [scenario for scenario in scenarios if not answers.load(scenario)]:
            record(unknown, answers, options.kubernetes)
        if not options.record:
            differing += compare(scenarios, answers, options)
    if not options.show and not options.record:
        print(f"{differing} of {len(options.seeds)} scenarios differ")
    sys.exit(differing > 0)


if __name__ == "__main__":
    main()
