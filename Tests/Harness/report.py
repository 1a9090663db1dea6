"""The outcome of a test run, which ends with the line `N passed, N failed, N skipped`.

A Swift test counts once, however many cases it has. A part that has no test, or whose process did not reach the end of
its run, counts as a failure, and so does a skip for a reason that is not allowed.
"""
import collections
import json

KILLED = -9
NO_TESTS = 69


class Report:
    def __init__(self):
        self.failures = collections.defaultdict(list)  # Lines of explanation, by test or part.
        self.skips = {}  # The reason, by test.
        self.seconds = collections.Counter()  # Elapsed time, by test that has ended.
        self.processor_seconds = collections.Counter()  # By job.

    def add(self, test, seconds, failure):
        self.seconds[test] = seconds
        if failure:
            self.failures[test] = failure

    def merge(self, other):
        for field, values in vars(other).items():
            getattr(self, field).update(values)

    def read_events(self, part, events, log, status):
        """Adds the tests of a process, from Swift Testing's event stream, the process's output and its exit status."""
        tests, started, has_ended = set(), {}, False
        for record in records(events):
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
                self.seconds[test] = event["instant"]["absolute"] - started.pop(test)
            elif kind == "testSkipped" and test in tests:
                tests.remove(test)
                self.skips[test] = " ".join(texts).partition(' skipped: "')[2].removesuffix('"') or "no reason is given"

        if status == NO_TESTS:
            self.failures[part].append("has no tests")
        elif not has_ended or tests or (status != 0 and not self.failures):
            how = "was killed, perhaps at its time limit" if status == KILLED else f"ended with status {status}"
            self.failures[next(iter(started), part)] += [
                f"the process of {part} {how}; {len(tests - set(started))} more tests did not run. Its last output:",
                *log.read_text(errors="replace").splitlines()[-20:],
            ]

    def allow_only(self, reasons):
        """Turns the skips whose reason begins with none of these into failures."""
        for test, reason in list(self.skips.items()):
            if not reason.startswith(tuple(reasons)):
                del self.skips[test]
                self.failures[test].append(f"was skipped for a reason that is not in allowed-skips.txt: {reason}")

    @property
    def counts(self):
        return f"{len(self.seconds.keys() - self.failures)} passed, {len(self.failures)} failed, {len(self.skips)} skipped"

    def failure_lines(self):
        for test, texts in sorted(self.failures.items()):
            yield f"== failed: {test}"
            yield from (f"    {line[:500]}" for line in "\n".join(texts).splitlines()[:60])

    def lines(self):
        yield f"== the costliest jobs: processor seconds, of {self.processor_seconds.total():.0f} in all"
        yield from (f"{seconds:6.1f} {job}" for job, seconds in self.processor_seconds.most_common(15))
        yield "== the slowest tests: elapsed seconds"
        yield from (f"{seconds:6.1f} {test}" for test, seconds in self.seconds.most_common(15))
        for reason in sorted(set(self.skips.values())):
            yield f"== skipped: {reason}"
            yield from (f"    {test}" for test in sorted(self.skips) if self.skips[test] == reason)
        yield from self.failure_lines()
        if self.failures:
            # A backtrace above may be longer than the end of the output that a reader is shown.
            yield "== all that failed"
            yield from (f"    {test}" for test in sorted(self.failures))
        yield self.counts


def records(path):
    """The records of an event stream, which a crash may have cut off in the middle of a line."""
    lines = path.read_bytes().split(b"\n")[:-1] if path.exists() else []
    return [json.loads(line) for line in lines]


def name(identifier):
    """A test's identifier without its source location, as Tests/run.py takes it."""
    head, _, last = identifier.rpartition("/")
    return head if ".swift:" in last else identifier
