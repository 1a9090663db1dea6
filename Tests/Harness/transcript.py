"""The file format of cluster tests, which Tests/ClusterTests/README.md describes. Nothing here runs a command."""
import dataclasses
import difflib
import pathlib
import re

FOLDER = pathlib.Path(__file__).resolve().parents[1] / "ClusterTests/Transcripts"
PROMPTS = ("$ ", "~ ")
ANY_TEXT = "[..]"
ANY_LINES = "..."
STATUS = re.compile(r"\[status (\d+)\]")
# An output line that would be read as something else is written after a backslash.
RESERVED = re.compile(r"[$~] |>( |$)|[#\\]|\.\.\.$|\[status \d+\]$")


class FormatError(Exception):
    """A file is not a transcript. The message names the file and the line."""


@dataclasses.dataclass
class Answer:
    """The exit status of a command, and the lines of its standard output and standard error."""

    lines: list
    status: int

    @classmethod
    def of(cls, output, status):
        """Writes output as a transcript would have it. White space at the ends of lines does not count."""
        lines = [line.rstrip() for line in output.rstrip().split("\n")] if output.strip() else []
        return cls(["\\" + line if RESERVED.match(line) else line for line in lines], status)

    @property
    def text(self):
        return self.lines + ([f"[status {self.status}]"] if self.status else [])

    def admits(self, seen):
        """True if `seen` is this answer, in which wildcards may stand for parts of the output."""
        # The numbers of lines that the patterns so far can have consumed.
        ends = {0}
        for pattern in self.lines:
            if pattern == ANY_LINES and ends:
                ends = set(range(min(ends), len(seen.lines) + 1))
            else:
                ends = {end + 1 for end in ends if end < len(seen.lines) and matches(pattern, seen.lines[end])}
        return seen.status == self.status and len(seen.lines) in ends

    def corrected(self, seen):
        """Returns `seen` with those lines of this answer that still hold, so that their wildcards are kept."""
        patterns = [line for line in self.lines if ANY_TEXT in line and line != ANY_TEXT]
        return Answer([next((p for p in patterns if matches(p, line)), line) for line in seen.lines], seen.status)

    def difference(self, seen):
        return list(difflib.unified_diff(self.text, self.corrected(seen).text, lineterm=""))[3:]


def matches(pattern, line):
    return re.fullmatch(".*".join(map(re.escape, pattern.split(ANY_TEXT))), line) is not None


@dataclasses.dataclass
class Step:
    """A command with its expected answer. `index` is that of its first line in the file."""

    index: int
    command: list
    is_repeated: bool
    answer: Answer


@dataclasses.dataclass
class Case:
    """One run of a transcript. `variables` are shell assignments."""

    variables: str
    is_long: bool


class Transcript:
    def __init__(self, path):
        self.path = path
        self.lines = path.read_text().rstrip("\n").split("\n")
        starts = [index for index, line in enumerate(self.lines) if line.startswith(PROMPTS)]
        if not starts:
            raise FormatError(f"{path}: there is no command")
        self.steps = [self.read_step(start, end) for start, end in zip(starts, starts[1:] + [len(self.lines)])]
        self.is_shared, self.cases = self.read_header(starts[0])

    @classmethod
    def all(cls):
        paths = sorted(FOLDER.rglob("*.txt"))
        for path in paths:
            if path.parent.parent != FOLDER:
                raise FormatError(f"{path} would never run: move it to {FOLDER}/AREA/{path.name}")
        return [cls(path) for path in paths]

    @property
    def name(self):
        return f"{self.path.parent.name}/{self.path.stem}"

    def place(self, index):
        return f"{self.path}:{index + 1}"

    def read_header(self, end):
        cluster, cases = None, []
        for index, line in enumerate(self.lines[:end]):
            key, _, value = line.partition(":")
            if line in ("cluster: shared", "cluster: private"):
                cluster = value.strip()
            elif key in ("quick", "long"):
                cases.append(Case(value.strip(), is_long=key == "long"))
            elif line and not line.startswith("#"):
                raise FormatError(f"{self.place(index)}: expected `cluster: shared|private`, `quick:` or `long:`")
        if cluster is None:
            raise FormatError(f"{self.path}: the line `cluster: shared` or `cluster: private` is missing")
        return cluster == "shared", cases or [Case("", is_long=False)]

    def read_step(self, start, end):
        first, *rest = self.lines[start:end]
        command = [first[2:]]
        while rest and rest[0][:2] in ("> ", ">"):
            command.append(rest.pop(0)[2:])
        while rest and rest[-1][:1] in ("", "#"):
            rest.pop()
        if any(line.startswith("#") for line in rest):
            raise FormatError(f"{self.place(start)}: the answer contains a comment; write \\# for such output")
        status = STATUS.fullmatch(rest[-1]) if rest else None
        answer = Answer(rest[:-1], int(status[1])) if status else Answer(rest, 0)
        return Step(start, command, is_repeated=first.startswith("~"), answer=answer)

    def rewrite(self, differences):
        """Replaces answers in the file. `differences` has pairs of a step and the answer seen, in the steps' order."""
        lines = self.lines.copy()
        for step, seen in reversed(differences):
            start = step.index + len(step.command)
            lines[start:start + len(step.answer.text)] = step.answer.corrected(seen).text
        self.path.write_text("\n".join(lines) + "\n")

    def script(self):
        """The commands and comments as a shell script with the same line numbers."""
        lines = [line if line.startswith("#") else "" for line in self.lines]
        for step in self.steps:
            lines[step.index:step.index + len(step.command)] = step.command
        return "\n".join(lines) + "\n"
