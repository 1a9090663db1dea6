#!/usr/bin/python3 -B
"""Lets a tenant, a join token, a node and an anonymous client make seeded moves, and checks that a victim is unharmed.

It needs root, and works in namespaces of its own. README.md explains the moves and the invariants.
"""
import argparse
import concurrent.futures
import os
import pathlib
import random
import re
import shutil
import signal
import sys
import time
import traceback

sys.path += [str(pathlib.Path(__file__).resolve().parents[1] / folder) for folder in ["Chaos", "Harness"]]

import world
from chaos import BUILD, verdict_of
from checks import check
from model import Violation
from moves import MOVES, RESTARTS
from player import save_logs
from stage import Stage
from system import note


def parse_options():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("sequences", nargs="+", metavar="SEQUENCE",
                        help="a seed, a range such as 1-200, names of moves with commas between them, or `all`")
    parser.add_argument("--martlet", default=os.environ.get("MARTLET_PROGRAM", BUILD / "make/debug/martlet"))
    parser.add_argument("--without", metavar="MOVES", default="", help="the moves to leave out")
    parser.add_argument("--evidence", metavar="DIRECTORY", type=pathlib.Path, default=BUILD / "invariants",
                        help="where the journals and logs of the clusters are kept")
    parser.add_argument("--jobs", type=int, default=int(os.environ.get("JOBS", 2)), help="how many clusters are used")
    parser.add_argument("--cluster", type=int, help=argparse.SUPPRESS)
    return parser.parse_args()


def moves_of(seed):
    """Chooses the moves of a seed. They make no random choices themselves, so their names suffice for a replay."""
    generator = random.Random(seed)
    moves = generator.sample(sorted(MOVES.keys() - RESTARTS), generator.randint(10, 15))
    if generator.randrange(8) == 0:
        moves.insert(generator.randint(5, len(moves)), generator.choice(RESTARTS))
    return moves


def sequences(words):
    """Yields pairs of a title and the names of moves."""
    for word in words:
        if match := re.fullmatch(r"(\d+)(?:-(\d+))?", word):
            for seed in range(int(match[1]), int(match[2] or match[1]) + 1):
                yield f"seed {seed}", moves_of(seed)
        elif word == "all":
            yield word, list(MOVES)
        elif set(word.split(",")) <= MOVES.keys():
            yield word, word.split(",")
        else:
            sys.exit(f"{word} names an unknown move. These are known: {', '.join(MOVES)}")


def play(share, without, cgroup, evidence):
    """Plays sequences on one cluster until one fails, since its harm may last. Returns how many have passed."""
    stage = Stage(cgroup)
    title, moves, passed = "the set-up", [], 0
    try:
        stage.set_up()
        check(stage)
        for title, chosen in share:
            start = time.monotonic()
            moves = [name for name in chosen if name not in without]
            stage.clean()
            for name in moves:
                note(f"{title}: {name}")
                MOVES[name](stage)
            check(stage)
            passed += 1
            sys.stderr.write(f"{title} passed after {time.monotonic() - start:.1f} s\n")
    except Exception as error:
        reason = error if isinstance(error, Violation) else traceback.format_exc()
        replay = f"`make stress NAME=invariants MOVES={','.join(moves)}` plays this again."
        sys.stderr.write(f"{title} failed\n  {reason}\n  The journal and the logs are in {evidence}.\n  {replay}\n")
        save_logs(stage, evidence)
    return passed


def main():
    # A world removes itself once this process is gone, so that an interruption needs no handler.
    signal.signal(signal.SIGINT, signal.SIG_DFL)
    options = parse_options()
    os.environ["PATH"] += ":/usr/sbin:/sbin"
    chosen = list(sequences(options.sequences))
    if os.getuid() != 0:
        sys.exit("Machines need root: use sudo, or make stress NAME=invariants.")
    if options.cluster is not None:
        share = chosen[options.cluster::options.jobs]
        evidence = options.evidence.resolve() / f"cluster-{options.cluster}"
        programs = [os.path.realpath(options.martlet)] * 2
        return world.host(lambda cgroup: play(share, options.without.split(","), cgroup, evidence), evidence, programs)

    def run_cluster(number):
        evidence = options.evidence / f"cluster-{number}"
        shutil.rmtree(evidence, ignore_errors=True)
        evidence.mkdir(parents=True)
        return verdict_of([__file__, *sys.argv[1:], f"--cluster={number}"], evidence, errors=sys.stdout)

    with concurrent.futures.ThreadPoolExecutor(options.jobs) as pool:
        passed = sum(pool.map(run_cluster, range(min(options.jobs, len(chosen)))))
    print(f"{passed} of {len(chosen)} sequences passed")
    sys.exit(passed < len(chosen))


if __name__ == "__main__":
    main()
