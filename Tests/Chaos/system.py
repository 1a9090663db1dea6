"""Small helpers around processes and time."""
import contextlib
import os
import pathlib
import subprocess
import time

KIT = pathlib.Path(__file__).resolve().parents[1] / "Harness/namespaces.sh"
# All files of a sequence are in this directory, on a tmpfs that only its namespaces have.
WORLD = pathlib.Path("/run/chaos")
START = time.monotonic()


class HarnessError(Exception):
    """The tool could not do its own work. This says nothing about Martlet."""


def note(text):
    """Writes an entry of the journal."""
    text = text.replace("\n", "\n" + " " * 11)
    print(f"{time.monotonic() - START:6.1f} {text}\n", end="", flush=True)


def run(*command, text=None):
    words = list(map(str, command))
    result = subprocess.run(words, input=text or "", text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    if result.returncode:
        raise HarnessError(f"{' '.join(words)}: {result.stdout}")
    return result.stdout


def processes(file):
    """A file of /proc/PID by PID, for all processes in the sequence's PID namespace."""
    texts = {}
    for pid in filter(str.isdigit, os.listdir("/proc")):
        with contextlib.suppress(OSError):
            texts[int(pid)] = pathlib.Path("/proc", pid, file).read_text(errors="replace")
    return texts


def send(number, pids):
    for pid in pids:
        with contextlib.suppress(ProcessLookupError):
            os.kill(pid, number)
