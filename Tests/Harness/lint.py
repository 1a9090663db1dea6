#!/usr/bin/python3 -B
"""`make lint`: runs swift-format on Swift, luacheck on Lua, and shellcheck on the scripts and the transcripts' commands.

Usage: lint.py CACHE. That directory remembers the files that have passed, so that only changed ones are read again.
"""
import hashlib
import pathlib
import shutil
import subprocess
import sys

from transcript import FOLDER, FormatError, Transcript

REMEMBERED_MAX = 20_000
EXTRACTED = pathlib.Path(".build/transcripts")
SHELL_RULES = FOLDER.parent / ".shellcheckrc"
# HAProxy runs Lua 5.3, and adds two globals.
LUACHECK = ["luacheck", "--no-config", "--std=lua53", "--read-globals", "core", "filter", "--quiet"]


def find(*patterns):
    """The files with such names, without those behind the links to Generated/."""
    paths = [path for folder in ["Sources", "Tests", "findings"] for path in pathlib.Path(folder).rglob("*")]
    return [path for path in paths if any(map(path.match, patterns)) and not path.is_symlink()]


def extract_transcripts():
    EXTRACTED.mkdir(parents=True, exist_ok=True)
    shutil.copy(SHELL_RULES, EXTRACTED)
    for transcript in Transcript.all():
        script = EXTRACTED / f"{transcript.name}.txt"
        script.parent.mkdir(exist_ok=True)
        script.write_text(transcript.script())
        yield script


def digest(files, context=b""):
    """A digest of the files' names and contents."""
    return hashlib.sha256(context + b"\0".join(bytes(file) + file.read_bytes() for file in files)).hexdigest()


def lint(command, rules, files):
    """Returns true if the linter accepts all files. After a change to one of the files in `rules`, it reads all again."""
    memory = pathlib.Path(sys.argv[1], f"passed-{command[0]}")
    passed = memory.read_text(errors="replace").split() if memory.exists() else []
    linter = subprocess.check_output([command[0], "--version"]) + " ".join(command).encode()
    linter += digest(sorted(rules)).encode()
    by_digest = {digest([file], linter): file for file in files}
    changed = by_digest.keys() - set(passed)
    if not changed:
        return True
    print(f"Checking {len(changed)} files with {command[0]}", flush=True)
    if subprocess.call(command + sorted(by_digest[each] for each in changed)):
        return False
    # A file that was edited meanwhile may have passed with other content than its digest stands for.
    accepted = [each for each in changed if digest([by_digest[each]], linter) == each]
    try:
        memory.parent.mkdir(parents=True, exist_ok=True)
        memory.write_text("\n".join([*passed, *accepted][-REMEMBERED_MAX:]))
    except OSError as error:
        print(f"warning: cannot write to the cache, which MARTLET_CACHE can move: {error}", file=sys.stderr)
    return True


try:
    scripts = [pathlib.Path(".ci/run"), *find("*.sh", "preinst", "postinst", "postrm", "prerm"), *extract_transcripts()]
except FormatError as error:
    sys.exit(str(error))
# The verdict on a script also depends on the files that it sources, which are those without a #! line.
sourced = [file for file in find("*.sh") if not file.read_bytes().startswith(b"#!")]
swift_files = [pathlib.Path("Package.swift"), *find("*.swift")]
verdicts = [
    lint(["shellcheck", "--external-sources", "--source-path=SCRIPTDIR"], find(".shellcheckrc") + sourced, scripts),
    lint(["swift-format", "lint", "--strict", "--parallel"], [pathlib.Path(".swift-format")], swift_files),
    lint(LUACHECK, [], find("*.lua")),
]
if not verdicts[0]:
    print(f"If a file in {EXTRACTED} is named above, see the same lines of the transcript in {FOLDER}.")
sys.exit(not all(verdicts))
