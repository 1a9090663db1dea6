"""The allowed differences of `differences.toml`, for the comparisons and for the guide."""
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


def reason_for(subject, question, original, martlet):
    """Returns the reason why a difference is allowed, or None."""
    seen = {"question": question, "original": original, "martlet": martlet}
    for difference in SUBJECTS[subject].get("differences", []):
        patterns = {key: difference[key] for key in seen if key in difference}
        if not patterns or not all(re.search(pattern, seen[key]) for key, pattern in patterns.items()):
            continue
        part = difference.get("only_in")
        if part is None or re.sub(part, "", original) == re.sub(part, "", martlet):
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
