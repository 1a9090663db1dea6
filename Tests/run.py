#!/usr/bin/python3 -B
"""Runs the tests that `make test-build` has built, and the transcripts of Tests/ClusterTests.

environment:
  JOBS             how many jobs run at a time
  LOGS             a directory that keeps each job's output; otherwise that is kept only after a failure
  PATIENCE         the seconds after which a transcript gives up a wait, by default 120
  PROGRAMS         the directory of the build, by default .build/make/debug
  MARTLET_PROGRAM  the martlet that transcripts test, by default the one in PROGRAMS
"""
import argparse
import os
import pathlib
import shutil
import signal
import sys
import tempfile

TESTS = pathlib.Path(__file__).resolve().parent
sys.path.insert(0, str(TESTS / "Harness"))

import lanes
from jobs import ClusterTest, SwiftPart
from report import Report
from transcript import FormatError, Transcript

TARGETS = sorted(path.name for path in TESTS.glob("*Tests"))
NOT_FOR_UNIT = {"APIServerTests", "ClusterTests", "NodeTests", "StoreTests", "StoreSimulationTests"}
ALL_TRANSCRIPTS = "Transcripts"


def parse_options():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("names", nargs="*", metavar="NAME", help=f"""a target, {ALL_TRANSCRIPTS}, or the start of the
        names of tests, such as StoreTests.Auth or Ingress/; by default all""")
    parser.add_argument("--unit", action="store_true", help="run the targets that are quick and need no root")
    parser.add_argument("--long", action="store_true", help="include the tests and seeds that take minutes")
    parser.add_argument("--rewrite", action="store_true", help="write the answers that are seen into the transcripts")
    parser.add_argument("--record", action="store_true", help="record the durations by which the lanes are filled")
    options = parser.parse_args()
    if options.record and (options.names or options.unit):
        parser.error("--record needs a run of all tests")
    if options.unit:
        options.names += [target for target in TARGETS if target not in NOT_FOR_UNIT]
    options.names = options.names or [*TARGETS, ALL_TRANSCRIPTS]
    return options


def prepare_environment(options):
    programs = os.path.realpath(os.environ.get("PROGRAMS", TESTS.parent / ".build/make/debug"))
    os.environ["PROGRAMS"] = programs
    os.environ["MARTLET_PROGRAM"] = os.path.realpath(os.environ.get("MARTLET_PROGRAM", f"{programs}/martlet"))
    os.environ["MARTLET_TEST_HARNESS"] = "1"
    os.environ["ROOT"] = str(TESTS.parent)
    os.environ["PATH"] += ":/usr/sbin:/sbin:/opt/swift/usr/bin"
    # Swift Testing would record a backtrace for each error that any code throws, and the report shows none.
    os.environ["SWT_SWIFT_ERROR_BACKTRACING_ENABLED"] = "0"
    # Most Go programs here end within a second, and need a fourth less time without garbage collection and threads.
    os.environ.update(GOGC="off", GOMEMLIMIT="256MiB", GOMAXPROCS="1")
    if options.long:
        os.environ["MARTLET_LONG_TESTS"] = "1"
    if options.rewrite:
        os.environ["REWRITE"] = "1"
    os.chdir(TESTS.parent)


def swift_parts(names, durations):
    if names and not os.path.exists(SwiftPart.command()[0]):
        sys.exit("The tests are not built: run make test-build.")
    suites = SwiftPart.suites() if set(names) & set(TARGETS) else {}
    for name in names:
        if name in TARGETS:
            yield from SwiftPart.split(name, suites[name], durations)
        else:
            yield SwiftPart(name, [name], durations[name])


def cluster_tests(names, durations, options, report):
    transcripts = Transcript.all() if names else []
    tests = [ClusterTest(each, case, durations, options.rewrite) for each in transcripts for case in each.cases]
    prefixes = tuple("" if name == ALL_TRANSCRIPTS else name for name in names)
    for prefix in prefixes:
        if not any(test.name.startswith(prefix) for test in tests):
            sys.exit(f"No target is called {prefix}, and no transcript's name (AREA/NAME, without .txt) begins like that.")
    kubectl = TESTS.parent / ".build/tools/bin/kubectl"
    if names and not (os.path.exists(os.environ["MARTLET_PROGRAM"]) and kubectl.exists()):
        sys.exit("Transcripts need the programs and the tools: run make build test-deps.")
    if names and os.getuid() != 0:
        sys.exit("Transcripts need root: use sudo, or run make test-unit.")
    if names and " " in os.environ["ROOT"] + os.environ["MARTLET_PROGRAM"]:
        sys.exit("Transcripts need paths without spaces: move the clone.")
    for test in (test for test in tests if test.name.startswith(prefixes)):
        if options.long or not test.case.is_long:
            yield test
        else:
            report.skips[test.name] = "make test-long runs it"


def main():
    # A machine removes itself once this process is gone, so that an interruption needs no handler.
    signal.signal(signal.SIGINT, signal.SIG_DFL)
    options = parse_options()
    prepare_environment(options)
    report = Report()
    durations = lanes.read_durations()
    swift = [name for name in options.names if name.partition(".")[0] in TARGETS]
    others = [name for name in options.names if name not in swift]
    jobs = list(cluster_tests(others, durations, options, report))
    if options.rewrite and len({job.transcript for job in jobs}) < len(jobs):
        sys.exit("--rewrite takes one case of each transcript: name it, as in 'Mctl/reading client=kubectl'.")
    jobs += SwiftPart.join_small(list(swift_parts(swift, durations)))
    if not jobs:
        sys.exit("These tests run only with --long.")

    logs = pathlib.Path(os.environ.get("LOGS") or tempfile.mkdtemp(prefix="martlet-test-logs."))
    logs.mkdir(parents=True, exist_ok=True)
    print(f"The output of each job goes to {logs}.")
    lanes.run_all(jobs, int(os.environ.get("JOBS") or 3 * len(os.sched_getaffinity(0))), logs, report)
    for machine in ClusterTest.idle_machines:
        machine.remove()

    lines = (TESTS / "Harness/allowed-skips.txt").read_text().splitlines()
    allowed = [line for line in lines if line and not line.startswith("#")]
    report.allow_only(allowed + (["needs root"] if options.unit else []))
    print(*report.lines(), sep="\n")
    if report.failures:
        sys.exit("No durations were recorded, since a test that fails ends early." if options.record else 1)
    if options.record:
        lanes.record_durations(report)
    if not os.environ.get("LOGS"):
        shutil.rmtree(logs)


if __name__ == "__main__":
    try:
        main()
    except FormatError as error:
        sys.exit(str(error))
