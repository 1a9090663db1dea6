"""The allowed differences of `differences.toml`, for the comparisons and for the guide."""
import collections
import pathlib
import re
import textwrap
import tomllib

SUBJECTS = tomllib.loads(pathlib.Path(__file__).with_name("differences.toml").read_text())
INTRODUCTION = """\
# Compared with the originals

See where the parts of Martlet that stand in for another program differ from it on purpose.

[Differences](Differences.md) has the others. In the repository, this page is made
from `Tests/Comparison/differences.toml`, and a test fails on any other difference that it finds.
"""


class Noted(str):
    """An answer with a note on how it was given. The note is not compared, but a difference may require it."""

    def __new__(cls, answer, note):
        noted = super().__new__(cls, answer)
        noted.note = note
        return noted


def items_in(part, answer):
    """Counts the items of the lists that the expression `part` finds."""
    return collections.Counter(item for found in re.findall(part, answer) for item in found.split(", ") if item)


def reason_for(subject, question, original, martlet):
    """Returns the reason why a difference is allowed, or None."""
    seen = {"question": question, "original": original, "martlet": martlet, "note": getattr(martlet, "note", "")}
    for difference in SUBJECTS[subject].get("differences", []):
        patterns = {key: difference[key] for key in seen if key in difference}
        if not patterns or not all(re.search(pattern, seen[key]) for key, pattern in patterns.items()):
            continue
        part = difference.get("only_in")
        if part and re.sub(part, "", original) != re.sub(part, "", martlet):
            continue
        if difference.get("is_subset") and not items_in(part, martlet) <= items_in(part, original):
            continue
        return difference["reason"]
    return None


def guide_page():
    lines = [INTRODUCTION]
    for subject in SUBJECTS.values():
        lines.append(f"## {subject['title']}\n\n{textwrap.fill(subject['compared'], 120)}\n")
        reasons = dict.fromkeys(difference["reason"] for difference in subject.get("differences", []))
        items = [textwrap.fill(f"- {reason}", 120, subsequent_indent="  ", break_on_hyphens=False) for reason in reasons]
        lines.append("\n".join(items or ["No differences are intended."]) + "\n")
    return "\n".join(lines)
