#!/usr/bin/python3 -B
"""Takes real clusters through seeded sequences of faults and of an operator's steps, and prints those that fail.

It needs root, and works in namespaces of its own. README.md explains the steps, the rules and the report.
"""
import argparse
import concurrent.futures
import json
import os
import pathlib
import re
import shutil
import signal
import subprocess
import sys
import textwrap
import time

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "Harness"))

import crossings
from generator import generate
from script import Script, ScriptError
from shrinker import shrink
from system import KIT

HERE = pathlib.Path(__file__).resolve().parent
BUILD = HERE.parents[1] / ".build"


def parse_options():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("sequences", nargs="+", metavar="SEQUENCE", help="a seed, a range such as 1-200, or a script")
    parser.add_argument("--crossing", action="store_true", help="the seeds are those of operations that cross")
    parser.add_argument("--martlet", default=os.environ.get("MARTLET_PROGRAM", BUILD / "make/debug/martlet"))
    parser.add_argument("--former", metavar="MARTLET", help="the program that machines have until they are upgraded")
    parser.add_argument("--shrink", metavar="TRIES", type=int, default=12,
                        help="how many simpler scripts are played for a failing one; by default 12, and 0 for none")
    parser.add_argument("--evidence", metavar="DIRECTORY", type=pathlib.Path, default=BUILD / "chaos",
                        help="where the journals and logs of failing sequences are kept")
    parser.add_argument("--jobs", type=int, default=int(os.environ.get("JOBS", 1)),
                        help="how many sequences are played at once")
    parser.add_argument("--keep", action="store_true", help="also keep those of sequences that pass")
    parser.add_argument("--show", action="store_true", help="only print the scripts")
    return parser.parse_args()


def scripts(words, are_crossing):
    """Yields pairs of a name and a script."""
    name, script_of = ("crossing", crossings.generate) if are_crossing else ("seed", generate)
    for word in words:
        if match := re.fullmatch(r"(\d+)(?:-(\d+))?", word):
            for seed in range(int(match[1]), int(match[2] or match[1]) + 1):
                yield f"{name}-{seed}", script_of(seed)
        else:
            yield pathlib.Path(word).stem, Script.parse(pathlib.Path(word).read_text())


def programs(options):
    """The paths of martlet, of its former version, and of a kubectl for the remedies that name it."""
    martlet = pathlib.Path(options.martlet).resolve()
    candidates = [martlet.with_name("kubectl"), BUILD / "tools/bin/kubectl", shutil.which("kubectl")]
    kubectl = [os.path.realpath(path) for path in candidates if path and os.path.exists(path)][:1]
    return [martlet, pathlib.Path(options.former or martlet).resolve(), *kubectl]


def play(script, evidence, options):
    """Returns the verdict on a script, which is empty if it has passed."""
    shutil.rmtree(evidence, ignore_errors=True)
    evidence.mkdir(parents=True)
    (evidence / "script").write_text(str(script))
    return verdict_of([HERE / "world.py", evidence.resolve(), *programs(options)], evidence)


def verdict_of(command, evidence, errors=subprocess.STDOUT):
    """Runs a command that calls `world.host` in new namespaces. Its output goes to the journal in `evidence`."""
    # The world must not be killed with its parent, since only it can thaw its disks and remove its cgroups.
    namespaces = [KIT, "boot_machine", "--kill-child=CONT"]
    with (evidence / "journal").open("w") as journal:
        # In a session of its own, the world outlives an interruption for long enough to remove itself.
        with subprocess.Popen(
            [*namespaces, *command], stdin=subprocess.PIPE, stdout=journal, stderr=errors, start_new_session=True,
        ) as world:
            world.wait()
    if world.returncode or not (evidence / "verdict.json").exists():
        sys.exit(f"The tool has failed:\n{(evidence / 'journal').read_text()[-2000:]}")
    return json.loads((evidence / "verdict.json").read_text())


def report(script, verdict, evidence, options):
    """Shrinks a script that has failed, and returns the lines that say how to play it again."""
    def still_fails(candidate):
        attempt = evidence / "attempt"
        if play(candidate, attempt, options).get("rule") != verdict["rule"]:
            shutil.rmtree(attempt)
            return False
        shutil.rmtree(evidence / "shrunk", ignore_errors=True)
        attempt.rename(evidence / "shrunk")
        return True

    script = shrink(Script(script.shape, script.steps[:verdict["steps"]]), still_fails, options.shrink)
    (evidence / "replay").write_text(str(script))
    replay = f"`make stress NAME=chaos SCRIPT={evidence}/replay`"
    heading = f"The journal and the logs are in {evidence}. {replay} plays this again:"
    return f"  {heading}\n{textwrap.indent(str(script), '    ')}"


def has_passed(name, script, options):
    """Plays a sequence and prints the outcome. Each text is one write, since other sequences print meanwhile."""
    evidence, start = options.evidence / name, time.monotonic()
    verdict = play(script, evidence, options)
    outcome = f"{name} {'failed' if verdict else 'passed'} after {time.monotonic() - start:.0f} s\n"
    print(outcome + textwrap.indent(verdict["text"] + "\n", "  ") if verdict else outcome, end="", flush=True)
    if verdict:
        print(report(script, verdict, evidence, options), end="", flush=True)
    elif not options.keep:
        shutil.rmtree(evidence)
    return not verdict


def main():
    # A world removes itself once this process is gone, so that an interruption needs no handler.
    signal.signal(signal.SIGINT, signal.SIG_DFL)
    options = parse_options()
    os.environ["PATH"] += ":/usr/sbin:/sbin:/opt/swift/usr/bin"
    try:
        sequences = list(scripts(options.sequences, options.crossing))
    except (OSError, ScriptError) as error:
        sys.exit(str(error))
    if options.show:
        return print(*(f"# {name}\n{script}" for name, script in sequences), sep="\n", end="")
    if os.getuid() != 0:
        sys.exit("Machines need root: use sudo, or make stress NAME=chaos.")
    with concurrent.futures.ThreadPoolExecutor(options.jobs) as pool:
        failures = list(pool.map(lambda sequence: has_passed(*sequence, options), sequences)).count(False)
    print(f"{failures} of {len(sequences)} sequences failed")
    sys.exit(failures > 0)


if __name__ == "__main__":
    main()
