#!/usr/bin/python3
"""The compilers' results, which all clones of a user share in the directory MARTLET_CACHE.

A result lies in COMMAND/INPUTS. The first name is a digest of the compiler, its flags and the sources. The second is
one of all files that the compiler has read: headers, modules and the toolchain's interfaces. The clone's path is left
out of both. As a program, this removes the least recently used results until the rest fits the limit.
"""
import hashlib
import marshal
import os
import sys
import time

ROOT = os.path.realpath(__file__).rsplit("/", 4)[0]
DIRECTORY = os.environ["MARTLET_CACHE"] + "/compiled"
SIZE_MAX = 4 << 30
ANY_ROOT = "<clone>"
ESCAPED_ROOT = ROOT.replace(" ", "\\ ")
# The compilers take further flags and search paths from these variables.
FLAG_VARIABLES = [
    "ADDITIONAL_SWIFT_DRIVER_FLAGS", "CCC_OVERRIDE_OPTIONS", "CPATH", "C_INCLUDE_PATH", "CPLUS_INCLUDE_PATH", "SDKROOT",
]


def read(path):
    with open(path, "rb") as file:
        return file.read()


def write(path, content):
    """Leaves a file alone that has this content, so that nothing is rebuilt because of its time."""
    if not os.path.exists(path) or read(path) != content:
        with open(path, "wb") as file:
            file.write(content)


def digest(texts):
    return hashlib.sha256("\0".join(texts).replace(ROOT + "/", ANY_ROOT).encode()).hexdigest()


def fingerprint(path):
    """A file of the clone is known by its content, and one of the system by its size and time."""
    if not os.path.isfile(path):
        return f"{path} is missing"
    if not os.path.abspath(path).startswith(ROOT + "/"):
        return f"{path} {os.path.getsize(path)} {os.path.getmtime(path)}"
    content = read(path)
    if path.endswith(".modulemap"):
        content = content.replace(ROOT.encode(), ANY_ROOT.encode())
    return f"{path} {hashlib.sha256(content).hexdigest()}"


def prerequisites(rule):
    """The paths after the colon of a rule in make's syntax."""
    return [word.replace("\0", " ") for word in rule.partition(": ")[2].replace("\\ ", "\0").split()]


class CacheEntry:
    """The results of one command. `rule_file` is where the compiler lists its inputs, as rules for make."""

    def __init__(self, command, sources, outputs, rule_file):
        self.start = time.time()
        variables = [f"{name}={os.environ[name]}" for name in FLAG_VARIABLES if name in os.environ]
        self.folder = f"{DIRECTORY}/{digest([*variables, *command, *map(fingerprint, [command[0], *sources])])}"
        self.outputs = outputs
        self.rule_file = rule_file

    def restore(self):
        """Writes the outputs from an intact result whose inputs are unchanged. Returns false if there is none."""
        try:
            return any(self.restore_from(name) for name in os.listdir(self.folder))
        except OSError:
            return False

    def restore_from(self, name):
        path = f"{self.folder}/{name}"
        with open(path, "rb") as file:
            rule = file.readline().decode(errors="replace").replace(ANY_ROOT, ESCAPED_ROOT + "/")
            if name != digest(map(fingerprint, prerequisites(rule))):
                return False
            checksum, packed = file.read(32), file.read()
        if checksum != hashlib.sha256(packed).digest():
            return False
        contents = marshal.loads(packed)
        if len(contents) != len(self.outputs):
            return False
        for output, content in zip(self.outputs, contents):
            write(output, content)
        write(self.rule_file, rule.encode())
        if os.access(path, os.W_OK):
            os.utime(path)
        return True

    def save(self):
        rule = read(self.rule_file).decode().replace("\\\n", "").partition("\n")[0] + "\n"
        inputs = prerequisites(rule)
        # An input that cannot be found again, or that was edited while the compiler ran, could give a stale result.
        if not inputs or not all(os.path.exists(path) and os.path.getctime(path) < self.start for path in inputs):
            return
        path = f"{self.folder}/{digest(map(fingerprint, inputs))}"
        packed = marshal.dumps([read(output) for output in self.outputs])
        try:
            os.makedirs(self.folder, exist_ok=True)
            write(path, rule.replace(ESCAPED_ROOT + "/", ANY_ROOT).encode() + hashlib.sha256(packed).digest() + packed)
        except OSError as error:
            print(f"warning: cannot write to the cache, which MARTLET_CACHE can move: {error}", file=sys.stderr)


def prune():
    files = [f"{folder}/{name}" for folder, _, names in os.walk(DIRECTORY) for name in names]
    size = 0
    for path in sorted(files, key=os.path.getmtime, reverse=True):
        size += os.path.getsize(path)
        if size > SIZE_MAX:
            os.remove(path)
            if not os.listdir(os.path.dirname(path)):
                os.rmdir(os.path.dirname(path))


if __name__ == "__main__":
    try:
        prune()
    except FileNotFoundError:
        pass  # The build of another clone is doing the same.
    except OSError as error:
        print(f"warning: cannot shrink the cache, which MARTLET_CACHE can move: {error}", file=sys.stderr)
