#!/usr/bin/python3
"""Turns the output of `swift build` into a progress line with an estimate of the time that is left.

Usage: progress.py programs | tests

The build's own step counter says little: a step may take a tenth of a second or two minutes. So progress is counted
in the C++ files of the two TLS libraries, and in the bytes of those of Martlet's modules that have never been built.
Other lines pass through.
"""
import pathlib
import re
import sys
import time

# The dependencies take as long as this many bytes of Martlet's own sources, for each of their C++ files.
BYTES_PER_DEPENDENCY_FILE = 18_000
DEPENDENCY_FILES = 500
STEP = re.compile(r"\[\d+/\d+\] (?:(Compiling|Wrapping AST for) (\S+))?")
NOISE = re.compile(r"Building for|Build of product|Computing|Computed|Creating working|Working copy|Fetched")
ERASE = "\r\x1b[K" if sys.stdout.isatty() else ""


def is_built(module):
    return pathlib.Path(f".build/make/debug/Modules/{module}.swiftmodule").exists()


def main(subject):
    folders = [*pathlib.Path("Sources").glob("*/*"), *(pathlib.Path("Tests").glob("*Tests") if subject == "tests" else [])]
    modules = {folder.name: sum(file.stat().st_size for file in folder.rglob("*.swift"))
               for folder in folders if not is_built(folder.name)}
    total = sum(modules.values()) + (0 if is_built("NIOSSL") else DEPENDENCY_FILES * BYTES_PER_DEPENDENCY_FILE)
    is_first = not is_built("ClusterTests" if subject == "tests" else "martlet")
    start, done, shown = time.monotonic(), 0, set()
    for line in sys.stdin:
        step = STEP.match(line)
        if not step:
            if not NOISE.match(line):
                print(ERASE, line, sep="", end="", flush=True)
        elif is_first:
            name = step[2] or ""
            done += BYTES_PER_DEPENDENCY_FILE if name.endswith(".cc") else modules.pop(name, 0)
            share = min(0.99, done / total)
            text = f"Building the {subject}: {int(100 * share)} %"
            if share >= 0.05:
                text += f", about {max(1, round((time.monotonic() - start) * (1 - share) / share / 60))} min left"
            show(text, int(10 * share), shown)
        elif step[1] == "Compiling":
            show(f"Compiling {step[2]}", step[2], shown)
    print(ERASE, end="")


def show(text, stage, shown):
    """Rewrites the line at a terminal. A log gets one line for each stage."""
    if ERASE:
        print(ERASE + text, end="", flush=True)
    elif stage not in shown:
        print(text, flush=True)
    shown.add(stage)


if __name__ == "__main__":
    main(sys.argv[1])
