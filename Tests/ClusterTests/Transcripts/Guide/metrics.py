"""Holds the pages of metrics against their list in the guide: metrics.py GUIDE_PAGE CA_FILE TOKEN.

It prints the URL of each page, followed by its faults.
"""
import collections
import fnmatch
import pathlib
import re
import ssl
import sys
import urllib.request

ON_EVERY_PAGE = ["process_*", "kubernetes_build_info"]


def faults(page, always, sometimes):
    served = re.findall(r"^# TYPE ([a-z_]*) ", page, re.MULTILINE)
    known = {name for listed in always + sometimes + ON_EVERY_PAGE for name in fnmatch.filter(served, listed)}
    yield from (f"missing: {listed}" for listed in always if not fnmatch.filter(served, listed))
    yield from (f"not in the guide: {name}" for name in served if name not in known)
    # Prometheus refuses a page that has a series twice.
    series = collections.Counter(line.rpartition(" ")[0] for line in page.splitlines() if not line.startswith("#"))
    yield from (f"twice: {name}" for name, count in series.items() if count > 1)


def main(guide, ca_file, token):
    context = ssl.create_default_context(cafile=ca_file)
    for row in pathlib.Path(guide).read_text().splitlines():
        # A row is: | component | URL | always | once there is something |
        match [re.findall("`(.*?)`", cell) for cell in row.split("|")[1:-1]]:
            case [_, [place], always, sometimes] if place.startswith("http"):
                url = place.replace("://:", "://192.0.2.1:")
                request = urllib.request.Request(url, headers={"Authorization": f"Bearer {token}"})
                with urllib.request.urlopen(request, context=context, timeout=60) as response:
                    print(url, *faults(response.read().decode(), always, sometimes), sep="\n  ")


if __name__ == "__main__":
    main(*sys.argv[1:])
