"""The parts of a release that others have written: their licences, their sources and the SBOM.

The list is not kept by hand. It follows from the archives that the linker has used, the files in the bundle, and the
dashboard's libraries.
"""
import pathlib
import re
import sys
import urllib.parse

from bundle import HERE, archive, sha256
from debian import BUILD, MAKE, STABLE, Tree, fresh


def source_of(package):
    name, _, version = package.get("Source", package["Package"]).partition(" ")
    return name, version.strip("()") or package["Version"]


def built_into(package):
    """The source packages whose code a static program contains, such as Go modules, each with its version."""
    return set(re.findall(r"([^\s,]+) \(= ([^)]+)\)", f"{package.get('Built-Using')} {package.get('Static-Built-Using')}"))


def component(name, version, kind, qualifiers=""):
    purl = f"pkg:{kind}/{urllib.parse.quote(name)}@{urllib.parse.quote(version)}{qualifiers}"
    return {"type": "library", "name": name, "version": version, "purl": purl}


class Inventory:
    def __init__(self, suite, linker, system, bundled):
        self.suite = suite
        self.linker = linker
        linked = {linker.sysroot.root / "usr/include/toml++/toml.h"}.union(*linker.inputs.values())
        self.packages, self.copyrights = [], {}
        web = Tree(BUILD / "web/libraries")
        embedded = web.root.glob("usr/share/doc/*/copyright")
        for tree, files in [(linker.sysroot, linked), (system, bundled), (web, embedded)]:
            for package in tree.owners(files):
                self.packages.append(package)
                self.copyrights[source_of(package)[0]] = tree.root / f"usr/share/doc/{package['Package']}/copyright"
        self.built_in = set().union(*map(built_into, self.packages))
        others = {name for name, _ in self.built_in} - self.copyrights.keys()
        carriers = suite.smallest_packages(others)
        if missing := others - carriers.keys():
            sys.exit(f"No package has the copyright file of {', '.join(missing)}.")
        self.notices = suite.tree("notices", ["base-files", *carriers.values()]).root
        self.copyrights |= {source: self.notices / f"usr/share/doc/{name}/copyright" for source, name in carriers.items()}

    def licences(self):
        files = {f"Debian's {name}": path for name, path in sorted(self.copyrights.items())}
        for pattern in ["LICENSE*", "NOTICE*"]:
            files |= {f"{path.parent.name}: {path.name}": path for path in sorted(MAKE.glob(f"checkouts/*/{pattern}"))}
        for path in sorted(self.notices.glob("usr/share/common-licenses/*")):
            if not path.is_symlink():
                files[f"/{path.relative_to(self.notices)}"] = path
        sections = [f"\n==== {title} ====\n\n".encode() + path.read_bytes() for title, path in files.items()]
        return (HERE / "licences.txt").read_bytes() + b"".join(sections)

    def sbom(self, release):
        """The list in the format of CycloneDX 1.5."""
        parts = [component("swift", self.linker.swift_version(), "generic")]
        for line in (HERE.parent / "dependencies.txt").read_text().splitlines():
            if line and not line.startswith("#"):
                location, version = line.split()
                path = pathlib.PurePath(location.partition("://")[2])
                parts.append(component(path.stem, version, f"swift/{path.parent}"))
        for package in self.packages:
            qualifiers = f"?arch={package['Architecture']}&distro={STABLE}&upstream={source_of(package)[0]}"
            parts.append(component(package["Package"], package["Version"], "deb/debian", qualifiers))
        parts += [component(*source, "deb/debian", f"?arch=source&distro={STABLE}") for source in sorted(self.built_in)]
        hashes = [{"alg": "SHA-256", "content": sha256(release.martlet)}]
        program = {"type": "application", "name": "martlet", "version": release.version, "hashes": hashes}
        return {"bomFormat": "CycloneDX", "specVersion": "1.5", "metadata": {"component": program}, "components": parts}

    @staticmethod
    def write_sources(inventories, output):
        """Collects Debian's source packages. The Go compiler and modules have licences that ask for none."""
        sources = set()
        for each in inventories:
            sources |= set(map(source_of, each.packages))
            sources |= {source for source in each.built_in if not source[0].startswith("golang-")}
        suite, directory = inventories[0].suite, fresh(BUILD / "static/sources")
        suite.update("deb", "deb-src")
        suite.apt("source", "--download-only", "--only-source", *map("=".join, sorted(sources)), cwd=directory)
        archive(directory, output)
