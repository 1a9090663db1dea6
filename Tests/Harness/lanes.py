"""Runs jobs side by side, longest first, and shows the progress."""
import collections
import concurrent.futures
import pathlib
import re
import sys
import time

from report import Report

DURATIONS = pathlib.Path(__file__).with_name("durations.tsv")
# The estimate for a suite that is not recorded. Quicker ones are not worth a line.
USUAL_SECONDS = 0.2
RECORDED_FROM_SECONDS = 1


def read_durations():
    """The recorded elapsed seconds, by suite or transcript."""
    rows = [line.split("\t") for line in DURATIONS.read_text().splitlines()]
    return collections.defaultdict(lambda: USUAL_SECONDS, {name: int(seconds) for name, seconds in rows})


def record_durations(report):
    """Replaces the recorded durations with those of a whole run. A test that it has skipped keeps its own."""
    durations = collections.Counter({test: seconds for test, seconds in read_durations().items() if test in report.skips})
    for test, seconds in report.seconds.items():
        suite = test.partition("/")[0]
        durations[suite if "." in suite else test] += seconds
    rows = [f"{name}\t{seconds:.0f}\n" for name, seconds in durations.items() if seconds >= RECORDED_FROM_SECONDS]
    DURATIONS.write_text("".join(sorted(rows)))


class Progress:
    """Estimates the time that is left, from the recorded durations and from this machine's pace so far."""

    def __init__(self, jobs, lanes):
        self.jobs = jobs
        self.lanes = lanes
        self.starts = {}
        self.ends = {}

    def text(self, now):
        # The added minute keeps the first few jobs from deciding the pace.
        taken = 60 + sum(end - self.starts[job] for job, end in self.ends.items())
        pace = taken / (60 + sum(job.seconds for job in self.ends))
        left = [max(0, pace * job.seconds - (now - self.starts.get(job, now))) for job in self.jobs if job not in self.ends]
        seconds = max([sum(left) / self.lanes, *left])
        return f"{len(self.ends)} of {len(self.jobs)} jobs done, about {max(1, round(seconds / 60))} min left"


def run_all(jobs, lanes, logs, report):
    """Merges the jobs' reports into `report`. A failure is shown as soon as its job has ended."""
    progress = Progress(jobs, lanes)
    # A terminal has one line that is rewritten, and a log gets a new line now and then.
    erase, end, period = ("\r\x1b[K", "", 1) if sys.stdout.isatty() else ("", "\n", 20)

    def run(job):
        progress.starts[job] = time.monotonic()
        try:
            return job.run(logs / (re.sub(r"[^\w=.-]+", "_", job.name)[:200] + ".log"))
        except Exception as error:
            failure = Report()
            failure.add(job.name, 0, [f"could not be run: {type(error).__name__}: {error}"])
            return failure

    pool = concurrent.futures.ThreadPoolExecutor(lanes)
    pending = {pool.submit(run, job): job for job in sorted(jobs, key=lambda job: -job.seconds)}
    shown = -period
    while pending:
        if time.monotonic() >= shown + period:
            shown = time.monotonic()
            print(f"{erase}Testing: {progress.text(shown)} ({report.counts})", end=end, flush=True)
        for future in concurrent.futures.wait(pending, 1, concurrent.futures.FIRST_COMPLETED).done:
            job = pending.pop(future)
            progress.ends[job] = time.monotonic()
            report.merge(future.result())
            for test, lines in future.result().failures.items():
                print(f"{erase}Failed: {test}: {lines[0][:200].splitlines()[0]}", flush=True)
    print(erase, end="")
