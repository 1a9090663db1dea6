#!/usr/bin/python3 -B
"""Gives seeded inputs to a part of Martlet and to the program that it stands in for, and prints how the answers differ.

It needs root, and changes nothing outside of namespaces of its own. README.md explains the subjects and the report.
"""
import argparse
import collections
import hashlib
import itertools
import json
import lzma
import os
import pathlib
import signal
import sys

HERE = pathlib.Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parent / "Harness"))

import allowed
from controllers import Controllers
from credentials import Credentials
from housekeeping import Housekeeping
from names import Names
from patches import Patches
from pulls import Pulls
from side import ROOT, parse_seeds, prepare_environment
from sloppy_clients import SloppyClients
from streams import Streams
from usage import Usage
from webhooks import Webhooks

SUBJECTS = {"controllers": Controllers, "credentials": Credentials, "dns": Names, "housekeeping": Housekeeping,
            "patches": Patches, "pulls": Pulls, "requests": SloppyClients, "streams": Streams,
            "usage": Usage, "webhooks": Webhooks}
# Later differences of a seed mostly follow from its first ones.
REPORTED_MAX = 6


def parse_options():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("subject", choices=[*SUBJECTS, "guide"], help="the part to compare; `guide` prints the guide's page")
    parser.add_argument("seeds", nargs="*", metavar="SEEDS", help="a seed, or a range such as 0-499; by default the recorded")
    parser.add_argument("--originals", metavar="DIRECTORY", help="the programs that answer what has not been recorded")
    parser.add_argument("--answers", metavar="DIRECTORY", type=pathlib.Path, default=HERE / "Answers",
                        help="where the original's answers are recorded")
    parser.add_argument("--martlet", default=os.environ.get("MARTLET_PROGRAM", ROOT / ".build/make/debug/martlet"),
                        metavar="FILE", help="the program to compare; by default $MARTLET_PROGRAM, or the debug build")
    parser.add_argument("--show", action="store_true", help="only print the inputs")
    return parser.parse_args()


class Recording:
    """The original's answers by their seeds. Each has a digest of its input, so that a changed generator is noticed."""

    def __init__(self, file):
        self.file = file
        entries = json.loads(lzma.decompress(file.read_bytes())) if file.exists() else {}
        self.entries = {int(seed): entry for seed, entry in entries.items()}

    @staticmethod
    def digest(value):
        return hashlib.sha256(json.dumps(value).encode()).hexdigest()[:16]

    def answers(self, seed, value):
        entry = self.entries.get(seed, {})
        return entry["answers"] if entry.get("input") == self.digest(value) else None

    def add(self, inputs, answers):
        self.entries.update({seed: {"input": self.digest(inputs[seed]), "answers": answers[seed]} for seed in inputs})
        self.file.parent.mkdir(parents=True, exist_ok=True)
        self.file.write_bytes(lzma.compress(json.dumps(dict(sorted(self.entries.items())), indent=0).encode()))


def is_program(path):
    return os.path.isfile(path) and os.access(path, os.X_OK)


def ask(side, inputs, programs=""):
    with side.running(programs):
        return side.submit(side.answers, inputs).result()


def verdicts(name, original, martlet):
    """Yields each question with both answers and a verdict."""
    for question in original | martlet:
        right, seen = original.get(question, "nothing"), martlet.get(question, "nothing")
        is_allowed = right != seen and allowed.reason_for(name, question, right, seen)
        yield question, right, seen, "equal" if right == seen else "allowed" if is_allowed else "differing"


def compare_batch(name, inputs, originals, tally):
    """Prints the first differences of each seed that are not allowed, and counts all answers by their verdict."""
    def is_right(seed, prefix, answers):
        expected = {question: answer for question, answer in originals[seed].items() if question.startswith(prefix)}
        return all(verdict != "differing" for *_, verdict in verdicts(name, expected, answers))

    side = SUBJECTS[name]("martlet")
    side.is_right = is_right
    for seed, answers in ask(side, inputs).items():
        judged = list(verdicts(name, originals[seed], answers))
        tally.update(verdict for *_, verdict in judged)
        for question, right, seen, _ in [each for each in judged if each[-1] == "differing"][:REPORTED_MAX]:
            print(f"seed {seed}: {question}\n  original: {right}\n  Martlet:  {seen}", flush=True)


def compare(options):
    subject = SUBJECTS[options.subject]
    recording = Recording(options.answers / f"{options.subject}.json.xz")
    seeds = parse_seeds(options.seeds) or sorted(recording.entries)
    if not seeds:
        sys.exit(f"{recording.file} has no answers: name some seeds, and the programs with --originals.")
    if not options.show and not is_program(options.martlet):
        sys.exit(f"{options.martlet} is not a program: build Martlet, or name it with --martlet.")
    tally = collections.Counter()
    for _, batch in itertools.groupby(seeds, lambda seed: seed // subject.batch_size):
        inputs = {seed: subject.input_of(seed) for seed in batch}
        if options.show:
            print(json.dumps(inputs, indent=2))
            continue
        if unknown := {seed: value for seed, value in inputs.items() if recording.answers(seed, value) is None}:
            if not options.originals:
                sys.exit(f"{recording.file} has no answers for seed {min(unknown)}: name the programs with --originals.")
            if missing := [name for name in subject.originals if not is_program(os.path.join(options.originals, name))]:
                sys.exit(f"The directory {options.originals} lacks {' and '.join(missing)}, which seed {min(unknown)} needs.")
            recording.add(unknown, ask(subject("original"), unknown, os.path.realpath(options.originals)))
        compare_batch(options.subject, inputs, {seed: recording.answers(seed, inputs[seed]) for seed in inputs}, tally)
    if not options.show:
        print(f"{len(seeds)} seeds: {tally['equal']} answers are equal, {tally['allowed']} differ on purpose, "
              f"{tally['differing']} differ otherwise")
    sys.exit(tally["differing"] > 0)


def main():
    options = parse_options()
    if options.subject == "guide":
        return print(allowed.guide_page(), end="")
    # End as on Ctrl-C, so that the machine is removed.
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    prepare_environment(options.martlet)
    compare(options)


if __name__ == "__main__":
    main()
