#!/usr/bin/env python3
"""Turns the output of `swift build` into a progress line with an estimate of the time that is left.

The build's own step counter says little: a step may take a tenth of a second or two minutes. So progress is counted
in the C++ files of the two TLS libraries, and in the bytes of Martlet's own modules. Other lines pass through.
"""
import pathlib
import re
import sys
import time

# The share of a first build that the dependencies take.
DEPENDENCIES = 0.4
STEP = re.compile(r"\[\d+/\d+\] (?:Compiling (\S+))?")
NOISE = re.compile(r"Building for|Computing|Computed|Creating working|Working copy|Fetched|.*whole.module.optimization")


def main():
    modules = {folder.name: sum(file.stat().st_size for file in folder.rglob("*.swift"))
               for folder in pathlib.Path("Sources").glob("*/*")}
    total = sum(modules.values())
    is_first = not pathlib.Path(".build/debug/martlet").exists()
    start, files, compiled, done, shown = None, 0, 0, 0, -1
    for line in sys.stdin:
        step = STEP.match(line)
        if not step:
            if not NOISE.match(line):
                print("\r\x1b[K" if sys.stdout.isatty() else "", line, sep="", end="", flush=True)
            continue
        if start is None:
            start = time.monotonic()
            files = sum(1 for _ in pathlib.Path(".build/checkouts").glob("*/Sources/*BoringSSL/**/*.cc"))
        name = step[1] or ""
        compiled += name.endswith(".cc")
        done += modules.pop(name, 0)
        share = DEPENDENCIES * min(1, compiled / max(1, files)) + (1 - DEPENDENCIES) * done / total
        if not is_first:
            if name:
                show(f"Compiling {name}", is_new=name != shown)
                shown = name
            continue
        text = f"Building: {min(99, int(100 * share))} %"
        if share >= 0.05:
            text += f", about {max(1, round((time.monotonic() - start) * (1 - share) / share / 60))} min left"
        show(text, is_new=int(10 * share) != shown)
        shown = int(10 * share)


def show(text, is_new):
    """Rewrites the line at a terminal. A log gets a line only for something new."""
    if sys.stdout.isatty():
        print(f"\r\x1b[K{text}", end="", flush=True)
    elif is_new:
        print(text, flush=True)


if __name__ == "__main__":
    main()
