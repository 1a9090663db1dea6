#!/usr/bin/python3
"""The documentation of the library products. It needs the debug build, and runs at the top of the repository.

  library-docs.py samples BUILD     type-checks the Swift samples against a build, such as .build/make/debug
  library-docs.py reference FOLDER  writes a DocC archive for each library, and fails on a missing doc comment

The samples of one file are the body of one function, in which `client` and `logger` are given. A sample that is an
excerpt of an example or a test is compiled there, and the guide's Package.swift by `make check NAME=library`.
"""
import json
import re
import subprocess
import sys
import tempfile
from pathlib import Path

LIBRARIES = re.findall(r'\.library\(name: "(\w+)"', Path("Package.swift").read_text())
# Their few public types are shown as part of KubernetesAPI, which exports them.
EXPORTED = ["Core", "Documents", "Wire"]


def folder(target):
    return next(Path("Sources").glob(f"*/{target}"))


def search_flags(build=".build/make/debug"):
    """The flags with which the package manager finds the modules for the topmost library."""
    plan = (Path(build).resolve().parents[1] / "debug.yaml").read_text()
    words = json.loads(re.search(rf'args: (.*"-module-name","{LIBRARIES[-1]}".*)', plan)[1])
    flags, words = [], iter(words)
    for word in words:
        if word in ("-I", "-Xcc", "-target", "-module-cache-path"):
            flags += [word, next(words)]
    return flags


def lines(text):
    return {line.strip() for line in text.splitlines()} - {""}


def samples(build):
    compiled = [*Path("Sources/Examples").rglob("*.swift"), *Path("Tests").rglob("*.swift")]
    compiled = [lines(path.read_text()) for path in compiled]
    pages = [Path("README.md"), *Path("Sources").rglob("*.docc/*.md")]
    pages += [path for target in LIBRARIES for path in folder(target).rglob("*.swift")]
    with tempfile.TemporaryDirectory() as scratch:
        for number, page in enumerate(pages):
            text = re.sub(r"(?m)^ */// ?", "", page.read_text())
            body = ""
            for block in re.finditer(r"```swift\n(?!// swift-tools-version)(.*?)```", text, re.S):
                if not any(lines(block[1]) <= source for source in compiled):
                    line = text.count("\n", 0, block.start(1)) + 1
                    body += f'#sourceLocation(file: "{page}", line: {line})\n{block[1]}'
            if body:
                statement = re.compile(r"(?m)^import .*")
                imports = statement.findall(body) + [f"import {name}" for name in LIBRARIES + ["Logging"]]
                head = "private func sample(client: KubernetesClient, logger: Logger) async throws {"
                Path(scratch, f"{number}.swift").write_text("\n".join([*imports, head, statement.sub("", body), "}"]))
        options = "-typecheck -wmo -swift-version 6 -module-name Samples -suppress-warnings -diagnostic-style llvm"
        sys.exit(subprocess.call(["swiftc", *options.split(), *search_flags(build), *Path(scratch).iterdir()]))


def undocumented(path):
    """The symbols of a graph that neither have a comment nor implement a protocol's requirement."""
    graph = json.loads(path.read_text())
    inheriting = {link["source"] for link in graph["relationships"] if "sourceOrigin" in link}
    symbols = [symbol for symbol in graph["symbols"] if symbol["identifier"]["precise"] not in inheriting]
    return [".".join(symbol["pathComponents"]) for symbol in symbols
            if "docComment" not in symbol and "location" in symbol and symbol["kind"]["identifier"] != "swift.extension"]


def reference(output):
    failures = []
    for name in LIBRARIES:
        with tempfile.TemporaryDirectory() as graphs:
            exported = ["-experimental-allowed-reexported-modules=" + ",".join(EXPORTED)] if name == "KubernetesAPI" else []
            subprocess.check_call(["swift-symbolgraph-extract", "-module-name", name, "-output-dir", graphs,
                                   "-skip-synthesized-members", "-emit-extension-block-symbols", *exported, *search_flags()])
            failures += [f"{symbol} has no doc comment" for path in Path(graphs).iterdir() for symbol in undocumented(path)]
            if subprocess.call(["docc", "convert", folder(name) / f"{name}.docc", "--additional-symbol-graph-dir", graphs,
                                "--warnings-as-errors", "--output-path", f"{output}/{name}.doccarchive"]):
                failures.append(f"DocC failed on {name}")
    sys.exit("\n".join(failures) or None)


match sys.argv[1:]:
    case ["samples", build]:
        samples(build)
    case ["reference", output]:
        reference(output)
    case _:
        sys.exit(__doc__)
