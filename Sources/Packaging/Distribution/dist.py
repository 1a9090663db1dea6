#!/usr/bin/python3 -B
"""Makes the files of a release from the optimized build: `make dist`."""
import argparse
import datetime
import gzip
import json
import os
import pathlib
import re
import shlex
import shutil
import sys

import formats
from bundle import HERE, PACKAGES, SHIM, Bundle, copy, put, sha256
from debian import BUILD, MAKE, NATIVE, PROCESSORS, STABLE, fresh, run, suite
from inventory import Inventory
from toolchain import Linker

COMPLETIONS = {
    "bash": "bash-completion/completions/{}", "zsh": "zsh/vendor-completions/_{}", "fish": "fish/vendor_completions.d/{}.fish",
}
# The sizes in MB that the downloads must not outgrow.
DOWNLOAD_LIMITS = {"martlet": 50, "mctl": 12}


def release_version():
    """The program's version and the moment of the commit, so that a later build is an upgrade."""
    number = re.search(r"\d+\.\d+\.\d+", run(MAKE / "release/martlet", "--version"))[0]
    seconds = int(run("sh", "-c", "git log -1 --format=%ct 2>/dev/null || date +%s"))
    os.environ.setdefault("SOURCE_DATE_EPOCH", str(seconds))
    return f"{number}+{datetime.datetime.fromtimestamp(seconds, datetime.UTC):%Y%m%d%H%M}"


def write_documents(share):
    for name, flag in [("martlet", "--generate-completion-script"), ("mctl", "completion")]:
        program = MAKE / "release" / name
        manual = run("jq", "-rf", HERE / "manual.jq", input=run(program, "--experimental-dump-help"))
        put(share / f"man/man1/{name}.1.gz", gzip.compress(manual.encode(), mtime=0))
        for shell, path in COMPLETIONS.items():
            put(share / path.format(name), run(program, flag, shell))
    put(share / "martlet/config.schema.json", run("jq", ".", input=run(MAKE / "release/martlet", "config", "schema")))


class Release:
    """The self-contained programs of one architecture, which stay in .build/static for tests."""

    def __init__(self, architecture, version):
        self.architecture = architecture
        self.version = version
        self.work = fresh(BUILD / "static" / architecture)
        self.linker = Linker(architecture, fresh(self.work / "link"))
        programs = {product: self.linker.link(product) for product in ["martlet", "mctl", SHIM]}
        stable = suite(STABLE, architecture)
        system = stable.tree("bundle", stable.closure(PACKAGES))
        self.bundle = Bundle(self.work / "bundle", system.root, architecture, programs[SHIM])
        self.inventory = Inventory(stable, self.linker, system, self.bundle.inputs)
        write_documents(self.bundle.prefix / "share")
        self.licences = put(self.bundle.prefix / "share/doc/martlet/third-party-licences.txt", self.inventory.licences())
        self.martlet = self.bundle.append(programs["martlet"], self.work / "martlet", 19)
        self.mctl = copy(programs["mctl"], self.work / "mctl")
        copy(programs[SHIM], self.work / SHIM)
        if architecture == NATIVE and run(self.martlet, "--version") != run(MAKE / "release/martlet", "--version"):
            sys.exit(f"{self.martlet} does not answer --version as the dynamic program does.")

    def tree(self, name):
        """Makes the files that a package has. They are those of `martlet install`, but below /usr."""
        root, installed = fresh(self.work / name), self.bundle.directory / "install"
        places = {"common/usr/local": "usr", "systemd/usr/local": "usr", "network-manager/etc": "usr/lib"}
        for source, target in places.items():
            shutil.copytree(installed / source, root / target, symlinks=True, dirs_exist_ok=True)
        os.link(self.martlet, root / "usr/bin/martlet")
        return root

    def write(self, output):
        # The filter for machine code saves 7 %, but BusyBox lacks it, so that the node goes without.
        filters = ["--x86", "--lzma2"] if self.architecture == "amd64" else []
        formats.compress(self.martlet, output / f"martlet-linux-{self.architecture}.xz")
        formats.compress(self.mctl, output / f"mctl-linux-{self.architecture}.xz", filters)
        formats.rpm(self, output)
        formats.image(self, output / f"martlet-image-{self.architecture}.tar")
        formats.objects(self, output / f"martlet-objects-{self.architecture}.tar.zst")
        copy(self.licences, output / f"third-party-licences-{self.architecture}.txt")
        put(output / f"martlet-{self.architecture}.cdx.json", json.dumps(self.inventory.sbom(self), indent=2) + "\n")


def write_installer(output):
    values = {"URL": os.environ.get("RELEASE_URL", "")}
    for architecture in PROCESSORS:
        download = output / f"martlet-linux-{architecture}.xz"
        values[architecture.upper()] = sha256(download) if download.exists() else ""
    script = re.sub(r"'@(\w+)@'", lambda found: shlex.quote(values[found[1]]), (HERE / "install.sh").read_text())
    put(output / "install.sh", script, 0o755)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--only-deb", action="store_true")
    parser.add_argument("output", type=pathlib.Path)
    parser.add_argument("architectures", nargs="+", choices=PROCESSORS)
    options = parser.parse_args()
    os.umask(0o022)
    output, version = fresh(options.output.absolute()), release_version()
    releases = [Release(architecture, version) for architecture in options.architectures]
    for release in releases:
        formats.deb(release, output)
    if not options.only_deb:
        for release in releases:
            release.write(output)
        Inventory.write_sources([release.inventory for release in releases], output / "third-party-sources.tar")
        write_installer(output)
        put(output / "SHA256SUMS", "".join(f"{sha256(file)}  {file.name}\n" for file in sorted(output.iterdir())))
    for file in sorted(output.iterdir()):
        print(f"{file.stat().st_size / 1e6:6.1f} MB  {options.output / file.name}")
    for name, limit in DOWNLOAD_LIMITS.items():
        for file in output.glob(f"{name}-linux-*.xz"):
            if file.stat().st_size > limit * 1e6:
                sys.exit(f"{file.name} has outgrown its limit of {limit} MB.")


if __name__ == "__main__":
    main()
