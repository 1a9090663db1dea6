#!/usr/bin/env python3
"""Draws the guide's charts from the data files of `make bench NAME=api` and `make bench NAME=node`.

Usage: charts.py FILE.tsv..., which writes FILE.svg beside each.
"""
import csv
import html
import pathlib
import statistics
import sys

# The label of each row and measure that is drawn.
LABELS = {
    ("custom-nothing", "CPU (ms)"): "Custom resources: selector without a match",
    ("custom-all", "CPU (ms)"): "Custom resources: list",
    ("custom-table", "CPU (ms)"): "Custom resources: table",
    ("deployment-table", "CPU (ms)"): "Deployments: table",
    ("deployment-nothing", "CPU (ms)"): "Deployments: selector without a match",
    ("custom-table-page", "CPU (ms)"): "Custom resources: kubectl's first page",
    ("custom-nothing-first", "CPU (ms)"): "Custom resources, all changed: selector",
    ("custom-all-first", "CPU (ms)"): "Custom resources, all changed: list",
    ("custom-table-first", "CPU (ms)"): "Custom resources, all changed: table",
    ("deployment-table-first", "CPU (ms)"): "Deployments, all changed: table",
    ("custom-apply", "CPU (ms)"): "Custom resource: apply a change",
    ("custom-status", "CPU (ms)"): "Custom resource: patch the status",
    ("deployment-new", "CPU (ms)"): "Deployment: apply a new one",
    ("deployment-apply", "CPU (ms)"): "Deployment: apply a change",
    ("pod-create", "CPU (ms)"): "Pod: create",
    ("pod-status", "CPU (ms)"): "Pod: patch the status",
    ("watch", "CPU (ms)"): "Watch: deliver one event",
    ("start", "p50 (ms)"): "One pod, from created to Running",
    ("together", "all Running (ms)"): "Many pods at once",
    ("together", "CPU of a pod's life (ms)"): "CPU time per pod",
    ("together", "anonymous memory (MiB)"): "Memory of the whole node",
    ("resize", "p50 (ms)"): "Resize, from the answer to the cgroup",
}
CONTENDERS = {
    "kubernetes": ("Kubernetes", "#8c959f"),
    "former": ("Martlet, earlier build", "#9ecbf5"),
    "martlet": ("Martlet", "#0b62c4"),
}
WIDTH, LEFT, BAR_WIDTH, BAR_HEIGHT = 820, 320, 350, 15


def read(path):
    """Returns the values of all rounds, by row and measure, and then by contender."""
    rows = {}
    for line in csv.DictReader(path.read_text().splitlines(), delimiter="\t"):
        if line["contender"] in CONTENDERS:
            row = rows.setdefault((line["row"], line["measure"]), {})
            row.setdefault(line["contender"], []).append(float(line["value"]))
    return rows


def text(x, y, words, size=12, color="#1f2328"):
    return f'<text x="{x:.0f}" y="{y}" font-size="{size}" fill="{color}">{html.escape(words)}</text>'


def bar(x, y, width, color):
    return f'<rect x="{x}" y="{y}" width="{max(width, 1):.1f}" height="{BAR_HEIGHT - 3}" fill="{color}"/>'


def amount(value, unit):
    if unit == "ms" and not 0.1 <= value < 1000:
        value, unit = (value * 1000, "µs") if value < 1 else (value / 1000, "s")
    return f"{value:,.0f} {unit}" if value >= 100 else f"{value:.3g} {unit}"


def bars(y, values, unit):
    """Yields a bar for each contender's median, with a line from its lowest to its highest round."""
    scale = BAR_WIDTH / max(map(max, values.values()))
    for name in filter(values.get, CONTENDERS):
        median = statistics.median(values[name])
        low, high = (LEFT + scale * end(values[name]) for end in (min, max))
        words = amount(median, unit)
        if name != "kubernetes" and "kubernetes" in values:
            ratio = median / statistics.median(values["kubernetes"])
            words += f" (× {ratio:.2g})" if ratio < 10 else f" (× {ratio:.0f})"
        yield bar(LEFT, y, scale * median, CONTENDERS[name][1])
        yield f'<path d="M{low:.1f} {y + 6}H{high:.1f}" stroke="#1f2328"/>'
        yield text(high + 7, y + 10, words)
        y += BAR_HEIGHT


def chart(rows):
    parts, y = [], 48
    for place, name in enumerate(name for name in CONTENDERS if any(name in row for row in rows.values())):
        label, color = CONTENDERS[name]
        parts += [bar(LEFT + 165 * place, 16, 12, color), text(LEFT + 165 * place + 18, 26, label)]
    for wanted, label in LABELS.items():
        for (title, measure), values in rows.items():
            name, _, size = title.partition(", ")
            if (name, measure) == wanted:
                quantity, unit = measure.rstrip(")").split(" (")
                parts += [text(16, y + 11, label, 13), text(16, y + 26, f"{quantity}; {size}", 11, "#59636e")]
                parts += bars(y, values, unit)
                y += BAR_HEIGHT * (max(len(values), 2) + 1)
    note = "Shorter is better. Bars are medians, and lines span all rounds. Each row has its own scale."
    return "\n".join([
        f'<svg xmlns="http://www.w3.org/2000/svg" width="{WIDTH}" height="{y + 26}" viewBox="0 0 {WIDTH} {y + 26}"'
        ' font-family="sans-serif">',
        '<rect width="100%" height="100%" fill="white"/>', *parts, text(16, y + 10, note, 11, "#59636e"), "</svg>\n",
    ])


if __name__ == "__main__":
    for file in map(pathlib.Path, sys.argv[1:] or sys.exit(__doc__)):
        file.with_suffix(".svg").write_text(chart(read(file)), encoding="utf-8")
