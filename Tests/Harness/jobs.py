"""The pieces of work of a test run. Each has a `name`, an estimate in `seconds`, and `run`, which returns a `Report`."""
import collections
import contextlib
import os
import re
import subprocess
import threading
import time

from machine import KIT, Machine, MachineError
from report import Report

# A target that takes longer is split between processes, so that the lanes end together.
PART_SECONDS = 240
# A transcript without a recorded duration is new or long, and should start early.
UNRECORDED_SECONDS = 120


class SwiftPart:
    """Some suites or whole targets, in a process and, for root, in namespaces of its own.

    The namespaces protect the machine, and tests of the node count what is mounted, linked and running on theirs.
    """

    def __init__(self, name, prefixes, seconds):
        self.name = name
        self.prefixes = prefixes
        self.seconds = seconds

    @property
    def is_whole_target(self):
        return self.prefixes == [self.name + "."]

    @staticmethod
    def command(*arguments):
        return [f"{os.environ['PROGRAMS']}/martletPackageTests.xctest", "--testing-library", "swift-testing", *arguments]

    @classmethod
    def suites(cls):
        """The suites that are built, as TARGET.SUITE, by target."""
        suites = collections.defaultdict(set)
        for test in subprocess.check_output(cls.command("--list-tests"), text=True).splitlines():
            suites[test.partition(".")[0]].add(test.partition("/")[0])
        return suites

    @classmethod
    def split(cls, target, suites, durations):
        total = sum(durations[suite] for suite in suites)
        count = min(len(suites), round(total / PART_SECONDS))
        if count <= 1:
            return [cls(target, [target + "."], total)]
        parts = [cls(f"{target}-{number + 1}", [], 0) for number in range(count)]
        for suite in sorted(suites, key=lambda suite: (-durations[suite], suite)):
            shortest = min(parts, key=lambda part: part.seconds)
            shortest.prefixes.append(suite + "/")
            shortest.seconds += durations[suite]
        return parts

    @classmethod
    def join_small(cls, parts):
        """Puts the quick targets into one process, since starting one takes more than a second."""
        small = [part for part in parts if part.is_whole_target and 0 < part.seconds < PART_SECONDS / 8]
        if len(small) < 2:
            return parts
        joined = cls("QuickTargets", [part.name + "." for part in small], sum(part.seconds for part in small))
        return [joined, *(part for part in parts if part not in small)]

    def run(self, log):
        events = log.with_suffix(".events")
        events.unlink(missing_ok=True)
        # A session of its own gives the part the same share of the processors as a transcript has.
        launcher = ["setsid", "setpriv", "--pdeathsig", "KILL"]
        if os.getuid() == 0:
            # The shell stays, as the first process of the namespace, to wait for those that lose their parent.
            launcher += [KIT, "boot_machine"]
            launcher += ["bash", "-c", 'ip link set lo up && MARTLET_TESTS_ARE_ISOLATED=1 "$@"; exit $?', "bash"]
        command = self.command(
            "--no-parallel", "--filter", f"^(?:{'|'.join(map(re.escape, self.prefixes))})",
            "--event-stream-version", "0", "--event-stream-output-path", events,
        )
        with log.open("w") as output:
            process = subprocess.Popen(launcher + command, stdin=subprocess.DEVNULL, stdout=output, stderr=output)
        limit = threading.Timer(6 * 3600 if "MARTLET_LONG_TESTS" in os.environ else 45 * 60, process.kill)
        limit.start()
        _, status, usage = os.wait4(process.pid, 0)
        limit.cancel()
        report = Report()
        report.read_events(self.name, events, log, os.waitstatus_to_exitcode(status))
        report.processor_seconds[self.name] = usage.ru_utime + usage.ru_stime
        return report


class ClusterTest:
    """One case of a transcript."""

    # The machines whose shared cluster waits for its next test.
    idle_machines = collections.deque()

    def __init__(self, transcript, case, durations, rewrites):
        self.transcript = transcript
        self.case = case
        self.rewrites = rewrites
        self.name = transcript.name + (f" {case.variables}" if len(transcript.cases) > 1 and case.variables else "")
        self.seconds = durations.get(self.name, UNRECORDED_SECONDS)

    def run(self, log):
        report = Report()
        start = time.monotonic()
        machine = self.take_machine()
        with log.open("w", buffering=1) as output:
            try:
                failure = self.run_on(machine, output, report)
            except MachineError as error:
                failure = [str(error)]
            if failure:
                print(*failure, sep="\n", file=output)
                with contextlib.suppress(MachineError):
                    print(*machine.init.run("node_logs").lines, sep="\n", file=output)
        if self.transcript.is_shared and not failure:
            self.idle_machines.append(machine)
        else:
            machine.remove()
        report.add(self.name, time.monotonic() - start, failure)
        return report

    def take_machine(self):
        try:
            return self.idle_machines.pop() if self.transcript.is_shared else Machine()
        except IndexError:
            return Machine()

    def run_on(self, machine, output, report):
        """Returns the lines that explain a failure, or none."""
        is_shared = self.transcript.is_shared
        if is_shared and not machine.has_cluster:
            machine.init.require("start_shared_cluster")
            machine.has_cluster = True
        used_before = machine.processor_seconds()
        with machine.shell({"HERE": str(self.transcript.path.parent), "NS": self.transcript.path.stem}) as shell:
            shell.require('rm -rf --one-file-system "$D/work" && mkdir "$D/work" && cd "$D/work"')
            shell.require(self.case.variables)
            if is_shared:
                machine.init.require(f"make_test_namespace {self.transcript.path.stem}")
                shell.require("KUBECONFIG=$D.harness/kubeconfig")
            failure = self.play(shell, output)
            report.processor_seconds[self.name] = machine.processor_seconds() - used_before
        if is_shared and not failure:
            machine.init.require("clean_shared_cluster")
        return failure

    def play(self, shell, output):
        failure, differences = [], []
        for step in self.transcript.steps:
            heading = f"{self.transcript.place(step.index)}: {step.command[0]}"
            print(f"{step.index + 1}: $ {step.command[0]}", end="", file=output, flush=True)
            start = time.monotonic()
            try:
                seen = shell.play(step)
            except MachineError as error:
                return [*failure, heading, str(error)]
            print(f"  # {time.monotonic() - start:.1f} s", *seen.text, sep="\n", file=output)
            if not step.answer.admits(seen):
                failure += [heading, *step.answer.difference(seen)]
                differences.append((step, seen))
                if not self.rewrites:
                    return failure
        if differences:
            self.transcript.rewrite(differences)
        return failure
