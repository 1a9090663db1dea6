#!/usr/bin/env python3
"""Judges a run of Tests/run.sh, and ends with the line `N passed, N failed, N skipped`.

Usage: report.py DIRECTORY [PREFIX]. For each part of the run, DIRECTORY holds PART.events (Swift Testing's event
stream), PART.log (the output) and PART.end (exit status, elapsed, user and system seconds). Reasons that begin with
PREFIX are allowed for skips, in addition to those in allowed-skips.txt.

A test counts once, however many cases it has. A part that has no test, or whose process did not reach the end of its
run, counts as a failure, and so does a skip for a reason that is not allowed.
"""
import collections
import json
import pathlib
import sys

KILLED = 137
NO_TESTS = 69


class Run:
    def __init__(self):
        self.passed = 0
        self.failures = collections.defaultdict(list)  # Lines of explanation, by test or part.
        self.skips = collections.defaultdict(list)  # Tests, by reason.
        self.test_seconds = {}
        self.part_seconds = {}

    def read_part(self, log):
        part, tests, started, has_ended = log.stem, set(), {}, False
        failures_before = len(self.failures)
        for record in records(log.with_suffix(".events")):
            event = record["payload"]
            kind, test = event["kind"], name(event.get("testID") or event.get("id") or part)
            texts = [message["text"] for message in event.get("messages", [])]
            if kind == "function":
                tests.add(test)
            elif kind == "runEnded":
                has_ended = True
            elif kind == "issueRecorded":
                place = event["issue"].get("sourceLocation") or {}
                self.failures[test] += [f"at {place.get('fileID')}:{place.get('line')}"] + texts
            elif kind == "testStarted" and test in tests:
                started[test] = event["instant"]["absolute"]
            elif kind == "testEnded" and test in tests:
                tests.remove(test)
                self.test_seconds[test] = event["instant"]["absolute"] - started.pop(test)
                self.passed += test not in self.failures
            elif kind == "testSkipped" and test in tests:
                tests.remove(test)
                reason = " ".join(texts).partition(' skipped: "')[2].removesuffix('"')
                self.skips[reason or "no reason is given"].append(test)

        status, elapsed, user, system = map(float, log.with_suffix(".end").read_text().split()[-4:])
        self.part_seconds[part] = (elapsed, user + system)
        if status == NO_TESTS:
            self.failures[part].append("has no tests")
        elif not has_ended or tests or (status != 0 and len(self.failures) == failures_before):
            how = "was killed, perhaps at its time limit" if status == KILLED else f"ended with status {status:.0f}"
            self.failures[next(iter(started), part)] += [
                f"the process of {part} {how}; {len(tests - set(started))} more tests did not run. Its last output:",
                *log.read_text(errors="replace").splitlines()[-20:],
            ]

    def report(self, is_allowed):
        print("== the slowest parts: elapsed and processor seconds")
        for part, (elapsed, processor) in sorted(self.part_seconds.items(), key=lambda item: -item[1][0])[:15]:
            print(f"{elapsed:6.0f} {processor:6.0f} {part}")
        print("== the slowest tests: elapsed seconds")
        for test, seconds in collections.Counter(self.test_seconds).most_common(15):
            print(f"{seconds:6.1f} {test}")
        skipped = 0
        for reason, tests in sorted(self.skips.items()):
            if is_allowed(reason):
                skipped += len(tests)
                print(f"== skipped: {reason}", *sorted(tests), sep="\n    ")
            else:
                for test in tests:
                    self.failures[test].append(f"was skipped for a reason that is not in allowed-skips.txt: {reason}")
        for test, texts in sorted(self.failures.items()):
            lines = "\n".join(texts).splitlines()
            print(f"== failed: {test}", *(line[:500] for line in lines[:40]), sep="\n    ")
        if self.failures:
            # A backtrace above may be longer than the end of the output that a reader is shown.
            print("== all that failed", *sorted(self.failures), sep="\n    ")
        print(f"{self.passed} passed, {len(self.failures)} failed, {skipped} skipped")


def records(path):
    """The records of an event stream, which a crash may have cut off in the middle of a line."""
    lines = path.read_bytes().split(b"\n")[:-1] if path.exists() else []
    return [json.loads(line) for line in lines]


def name(identifier):
    """A test's identifier without its source location, as Tests/run.sh takes it."""
    head, _, last = identifier.rpartition("/")
    return head if ".swift:" in last else identifier


def main(directory, *prefixes):
    allowed = pathlib.Path(__file__).with_name("allowed-skips.txt").read_text().splitlines()
    run = Run()
    for log in sorted(pathlib.Path(directory).glob("*.log")):
        run.read_part(log)
    run.report(lambda reason: reason in allowed or reason.startswith(prefixes))
    return 1 if run.failures or not run.part_seconds else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
