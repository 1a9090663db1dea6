#!/usr/bin/env python3
"""Prints measures of the sources' tidiness, one column for each commit: counts.py [COMMIT...]

They are found by patterns, without a compiler: good for comparing commits, not exact.
"""
import io
import re
import subprocess
import sys
import tarfile
from collections import Counter, defaultdict
from pathlib import Path

# Older commits have no folders for the layers.
LAYER = "((C|Values|Engines|Drivers|Platform|Components|Assembly|Programs)/)?"
ENGINES = "(HTTP2|Streams|Raft|MVCC|DNSMessages|Certificates)"
COMPONENTS = "(KubernetesClient|APIServer|Scheduler|Controllers|Kubelet|Runtime|Shim|Proxy|DNS)"
TINY_LINES_MAX = 40
TYPE = r"^(?:package |final |indirect )*(?:struct|enum|class|actor|protocol) (\w+)"
# A constant or a declaration that gives away an implementation of each small value.
SMALL_VALUES = {
    "calendar": r"146_?097",
    "IP address": r"(struct|enum) IPAddress",
    "IP range": r"struct (IPv4Range|AddressRange|AddressBlock|CIDR)\b",
    "cron schedule": r"struct CronSchedule\b",
    "Go duration": r'"µs"|enum GoDuration\b',
    "JSONValue": r"enum JSONValue\b",
    "Base64": r"enum Base64\b",
    "mount table": r"struct MountTable\b",
    "hexadecimal bytes": r'< 16 \? "%?0"|enum Hexadecimal',
    "seeded generator": r"0x9E37_79B9_7F4A_7C15",
    "name alphabet": r"bcdfghjklmnpqrstvwxz",
}


def read(commit):
    """The hand-written Swift files and the transcripts of a commit, by path."""
    command = ["git", "archive", commit, "Package.swift", "Sources", "Tests"]
    archive = subprocess.check_output(command, cwd=Path(__file__).resolve().parents[2])
    with tarfile.open(fileobj=io.BytesIO(archive)) as tar:
        return {
            entry.name: tar.extractfile(entry).read().decode()
            for entry in tar
            if entry.isfile() and re.search(r"\.swift$|/Transcripts/", entry.name) and "Generated/" not in entry.name
        }


def select(files, paths):
    return {path: text for path, text in files.items() if re.match(paths, path)}


def find(pattern, files):
    return [found for text in files.values() for found in re.findall(pattern, text, re.MULTILINE)]


def lines(files):
    return sum(text.count("\n") for text in files.values())


def bare_functions(sources):
    inner = r"\((?:[^()]|\((?:[^()]|\([^()]*\))*\))*\)"
    signatures = find(rf"(?<![.\w])(?:func |init\b)[^(\n]*\(((?:[^()]|{inner})*)\)", sources)
    return sum(len(re.findall(r"\b_ \w+:", re.sub(inner, "", parameters))) >= 3 for parameters in signatures)


def tiny_files(sources):
    users = defaultdict(set)
    for path, text in sources.items():
        for name in re.findall(r"(?<![.\w])[A-Z]\w+", text):
            users[name].add(path)
    return sum(
        len({user for name in re.findall(TYPE, text, re.MULTILINE) for user in users[name]} - {path}) == 1
        for path, text in sources.items()
        if text.count("\n") <= TINY_LINES_MAX
    )


def unused_dependencies(code):
    manifest = select(code, "Package.swift")
    products = dict(find(r'let (\w+) = Target.Dependency.product\(name: "(\w+)"', manifest))
    unused = 0
    for target, declared in find(r'(?:library|program|tests)\(\s*(?:\.\w+,\s*)?"([\w-]+)",\s*\[([^\]]*)\]', manifest):
        files = select(code, f"(Sources/{LAYER}|Tests/){target}/")
        imported = find(r"^[@\w ]*\bimport (?:(?:struct|class|enum|func) )?(\w+)", files)
        unused += sum(products.get(name, name) not in imported for name in re.findall(r"[\w-]+", declared))
    return unused


def measure(files):
    code = {path: re.sub(r"(?<!\S)//.*", "", text) for path, text in select(files, r".*\.swift$").items()}
    sources = select(code, "Sources/")
    engines = select(sources, f"Sources/{LAYER}{ENGINES}/")
    openers = Counter(find(r"^ */// (\w*).*\n(?: *///.*\n)*", select(files, "Sources/")))
    questions = "What Who Whether Where When Which How Why".split()
    stored = r"^    (?:private(?:\(set\))? )?var \w+[^{\n]*$"
    sleep = r"(?:Clock\(\)\.|Task\.|Thread\.|u|nano)sleep\(|(?<![.\w])(?<!func )sleep\("

    yield "doc comments that open with a question word", sum(openers[word] for word in questions)
    yield "type names declared more than once", sum(count > 1 for count in Counter(find(TYPE, sources)).values())
    for value, pattern in SMALL_VALUES.items():
        yield f"copies: {value}", sum(bool(re.search(pattern, text)) for text in sources.values())
    yield "functions with three or more bare arguments", bare_functions(sources)
    yield "PodMachine's stored variables", len(find(stored, select(sources, ".*/PodMachine.swift")))
    yield "RuntimeEngine's lines", lines(select(sources, ".*/RuntimeEngine[+.]"))
    yield "preconditions in engines", len(find(r"\bprecondition(?:Failure)?\(", engines))
    yield "test lines for each line of engine", f"{lines(select(files, f'Tests/{ENGINES}Tests/')) / lines(engines):.2f}"
    assembly = "(Bootstrap|Cluster|MartletCommands|Benchmarks|ClientSession|History|Why|CommandLineTool)"
    for name, targets in ("components", COMPONENTS), ("Store", "Store"), ("assembly", assembly):
        yield f"ContinuousClock in {name}", len(find("ContinuousClock", select(sources, f"Sources/{LAYER}{targets}/")))
    yield "sleeps in tests' Swift code", len(find(sleep, select(code, "Tests/")))
    yield f"files of up to {TINY_LINES_MAX} lines with one user", tiny_files(sources)
    yield "declared dependencies that are not imported", unused_dependencies(code)


if __name__ == "__main__":
    columns = [{"": commit[:10], **dict(measure(read(commit)))} for commit in sys.argv[1:] or ["HEAD"]]
    for row in columns[0]:
        print(f"{row:45}" + "".join(f"{column[row]:>11}" for column in columns))
