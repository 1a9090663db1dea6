#!/usr/bin/python3 -B
"""Debian's packages of any suite and architecture, unpacked into trees. It needs no root, and installs nothing.

Usage: debian.py SUITE ARCHITECTURE NAME PACKAGE... prints the path of a tree with these packages alone.
The mirror is the machine's own, or DEBIAN_MIRROR and DEBIAN_SECURITY_MIRROR.
DEBIAN_UNSTABLE_MIRROR can name a snapshot for that suite alone.
"""
import email
import functools
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys

BUILD = pathlib.Path(__file__).resolve().parents[3] / ".build"
MAKE = BUILD / "make"
# The release whose libraries and programs go into Martlet's. Debian 12 has no static libsystemd.
STABLE = "trixie"
PROCESSORS = {"amd64": "x86_64", "arm64": "aarch64"}
NATIVE = next(name for name, processor in PROCESSORS.items() if processor == os.uname().machine)
KEYRING = "/usr/share/keyrings/debian-archive-keyring.gpg"


def run(*command, **options):
    """Returns a command's output. If it fails, it has said why, and this program ends."""
    result = subprocess.run(list(map(str, command)), stdout=subprocess.PIPE, text=True, check=False, **options)
    if result.returncode:
        sys.exit(f"{result.stdout[-2000:]}{command[0]} has failed with the status {result.returncode}.")
    return result.stdout


def fresh(directory):
    shutil.rmtree(directory, ignore_errors=True)
    directory.mkdir(parents=True)
    return directory


def mirror(label, variable):
    known = run("apt-get", "indextargets", "--format", "$(REPO_URI)", f"Label: {label}").split()
    return os.environ.get(variable) or next(iter(known), None) or sys.exit(f"Run apt-get update, or set {variable}.")


class Suite:
    """The packages of one release for one architecture, in an apt of their own, which verifies their signatures."""

    def __init__(self, name, architecture):
        self.directory = BUILD / "debian" / f"{name}-{architecture}"
        for part in ["lists/partial", "debs", "empty"]:
            (self.directory / part).mkdir(parents=True, exist_ok=True)
        snapshot = os.environ.get("DEBIAN_UNSTABLE_MIRROR") if name == "unstable" else None
        self.archives = [f"{snapshot or mirror('Debian', 'DEBIAN_MIRROR')} {name}"]
        if name != "unstable":
            self.archives.append(f"{mirror('Debian-Security', 'DEBIAN_SECURITY_MIRROR')} {name}-security")
        settings = {
            "Dir::State": self.directory, "Dir::State::status": "/dev/null", "Dir::Cache": self.directory,
            "Dir::Cache::pkgcache": "pkgcache.bin", "Dir::Etc::SourceList": self.directory / "sources.list",
            "Dir::Etc::SourceParts": self.directory / "empty", "Dir::Etc::PreferencesParts": self.directory / "empty",
            "APT::Architecture": architecture, "APT::Architectures": architecture, "APT::Install-Recommends": "false",
            "APT::Sandbox::User": "root", "APT::Get::List-Cleanup": "false", "Acquire::Languages": "none",
        }
        if snapshot:
            # Its signatures are still verified, but its index expired a week after it was taken.
            settings["Acquire::Check-Valid-Until"] = "false"
        self.options = [f"--option={key}={value}" for key, value in settings.items()]
        self.update("deb")

    def apt(self, *arguments, **options):
        return run("apt-get", "-qq", *self.options, *arguments, **options)

    def update(self, *kinds):
        text = "".join(f"{kind} [signed-by={KEYRING}] {each} main\n" for kind in kinds for each in self.archives)
        sources = self.directory / "sources.list"
        if not sources.exists() or sources.read_text() != text:
            sources.write_text(text)
        self.apt("update", "--error-on=any")

    def upstream_version(self, package):
        """The version on offer, without Debian's revision, which changes with each rebuild."""
        fields = email.message_from_string(run("apt-cache", *self.options, "show", "--no-all-versions", package))
        return fields["Version"].rpartition("-")[0]

    def closure(self, names):
        """The names of some packages and of all that they depend on."""
        return [line.split()[1].partition("_")[0] for line in self.apt("install", "--print-uris", *names).splitlines()]

    def tree(self, name, packages):
        """Unpacks the newest versions of some packages, unless the tree of this name has them."""
        listing = self.apt("download", "--print-uris", *packages, cwd=self.directory / "empty")
        files = sorted(line.split()[1] for line in listing.splitlines())
        tree = Tree(self.directory / name)
        if tree.index_file.exists() and sorted(json.loads(tree.index_file.read_text())) == files:
            return tree
        print(f"Unpacking {len(files)} packages into {tree.root}", file=sys.stderr)
        self.apt("download", *packages, cwd=self.directory / "debs")
        tree.fill([self.directory / "debs" / file for file in files])
        return tree

    def smallest_packages(self, sources):
        """One binary package of each source package, for the sake of its copyright file."""
        smallest = {}
        for paragraph in run("apt-cache", *self.options, "dumpavail").strip().split("\n\n"):
            fields = dict(re.findall(r"^(Package|Source|Size): (\S+)", paragraph, re.MULTILINE))
            source, candidate = fields.get("Source", fields["Package"]), (int(fields["Size"]), fields["Package"])
            if source in sources:
                smallest[source] = min(smallest.get(source, candidate), candidate)
        return {source: name for source, (_, name) in smallest.items()}


class Tree:
    """A directory that looks like the root of a Debian system."""

    def __init__(self, root):
        self.root = root
        self.index_file = root / "packages.json"

    def fill(self, debs):
        fresh(self.root)
        index = {}
        for deb in debs:
            fields = dict(email.message_from_string(run("dpkg-deb", "--field", deb)))
            index[deb.name] = fields | {"paths": run("dpkg-deb", "--vextract", deb, self.root).splitlines()}
        for link in [path for path in self.root.rglob("*") if path.is_symlink() and path.readlink().is_absolute()]:
            target = self.root / link.readlink().relative_to("/")
            link.unlink()
            link.symlink_to(os.path.relpath(target, link.parent))
        for name in ["lib", "bin", "sbin"]:
            if not (self.root / name).exists():
                (self.root / name).symlink_to(f"usr/{name}")
        self.index_file.write_text(json.dumps(index))

    def owners(self, files):
        """The control fields of the packages that have any of these files."""
        real = [file.resolve() for file in files]
        paths = {f"./{file.relative_to(self.root.resolve())}" for file in real if file.is_relative_to(self.root.resolve())}
        return [package for package in json.loads(self.index_file.read_text()).values() if paths & set(package["paths"])]


suite = functools.cache(Suite)

if __name__ == "__main__":
    print(suite(*sys.argv[1:3]).tree(sys.argv[3], sys.argv[4:]).root)
