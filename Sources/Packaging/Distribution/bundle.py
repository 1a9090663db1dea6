#!/usr/bin/python3 -B
"""The files that a released martlet carries. BundledFiles.swift names its parts, and FileBundle.swift unpacks it.

Usage: bundle.py PROGRAMS OUTPUT gives the martlet of any build a bundle of this machine's own programs, for tests.
"""
import hashlib
import os
import pathlib
import shutil
import sys
import tempfile

from debian import NATIVE, PROCESSORS, run

HERE = pathlib.Path(__file__).resolve().parent
SHIM = "containerd-shim-martlet-v1"
PLACEHOLDER = "/martlet-bundle-placeholder".ljust(128, "/")
PACKAGES = """crun runc nftables haproxy iproute2 wireguard-tools slirp4netns util-linux mount iptables busybox-static
    containernetworking-plugins ca-certificates tzdata tzdata-legacy""".split()
PROGRAMS = {
    "bin": "crun runc nft haproxy ip bridge wg slirp4netns nsenter unshare".split(),
    "fallback": "xtables-nft-multi busybox mount umount".split(),
}
# The other names of the fallback programs.
KINDS = ["", "-save", "-restore", "-nft", "-nft-save"]
LINKS = {
    "xtables-nft-multi": [f"{family}tables{kind}" for family in ["ip", "ip6"] for kind in KINDS],
    "busybox": "sh sleep timeout touch".split(),
}
PLUGINS = "bridge host-local loopback portmap".split()
# The files that `martlet install` copies on a machine that has such a service. Of the files for systemd-networkd that
# match a link, the first by name counts, and of those for logind that set a value, the last.
SERVICE_FILES = {
    "martlet.service": "systemd/usr/local/lib/systemd/system/martlet.service",
    "martlet.network": "systemd/usr/local/lib/systemd/network/00-martlet.network",
    "logind.conf": "systemd/usr/local/lib/systemd/logind.conf.d/zz-martlet.conf",
    "martlet.openrc": "openrc/etc/init.d/martlet",
    "network-manager.conf": "network-manager/etc/NetworkManager/conf.d/martlet.conf",
}


def put(path, content, mode=0o644):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(content.encode() if isinstance(content, str) else content)
    path.chmod(mode)
    return path


def copy(source, path):
    return put(path, source.read_bytes(), 0o755 if source.stat().st_mode & 0o100 else 0o644)


def archive(directory, output):
    """Makes a tar archive that depends only on the names and contents of a directory's files."""
    plain = ["--sort=name", "--owner=0", "--group=0", "--numeric-owner", "--mtime=@0", "--mode=go=rX"]
    run("tar", *plain, "-C", directory, "-cf", output, *sorted(os.listdir(directory)))
    return output


def sha256(path):
    with open(path, "rb") as file:
        return hashlib.file_digest(file, "sha256").hexdigest()


class Bundle:
    """A directory with the bundle's files, which come from the root of a Debian system."""

    def __init__(self, directory, root, architecture, shim):
        self.directory = directory
        self.libraries = root / f"usr/lib/{PROCESSORS[architecture]}-linux-gnu"
        self.loader = next(self.libraries.glob("ld-linux-*")).name
        # The files of the system that have gone into the bundle.
        self.inputs = set()
        self.prefix = directory / "install/common/usr/local"
        copy(shim, directory / "bin" / SHIM)
        self.add_programs(root)
        self.add_data(root)
        for name, path in SERVICE_FILES.items():
            copy(HERE / name, directory / "install" / path)
        (self.prefix / "bin").mkdir(parents=True)
        (self.prefix / "bin/mctl").symlink_to("martlet")

    def add_programs(self, root):
        self.add(self.libraries / self.loader, f"lib/{self.loader}")
        # glibc loads this one by itself when a thread exits.
        self.add(self.libraries / "libgcc_s.so.1", "lib/libgcc_s.so.1")
        for part, names in PROGRAMS.items():
            for name in names:
                path = shutil.which(name, path=f"{root}/usr/sbin:{root}/usr/bin") or sys.exit(f"{root} has no {name}.")
                self.add_program(pathlib.Path(path), f"{part}/{name}")
        for program, names in LINKS.items():
            for name in names:
                (self.directory / "fallback" / name).symlink_to(program)
        for name in PLUGINS:
            self.add_program(root / "usr/lib/cni" / name, f"cni/{name}")
        for extension in self.libraries.glob("xtables/lib[xi]*.so"):
            self.add(extension, f"lib/xtables/{extension.name}")

    def add_data(self, root):
        authorities = sorted(root.glob("usr/share/ca-certificates/mozilla/*.crt"))
        put(self.directory / "share/ca-certificates.crt", b"".join(path.read_bytes() for path in authorities))
        zones = root / "usr/share/zoneinfo"
        shutil.copytree(zones, self.directory / "share/zoneinfo", symlinks=True, ignore=shutil.ignore_patterns("[a-z]*"))
        self.inputs |= {authorities[0], zones / "Etc/UTC"}

    def add(self, source, path):
        """Adds a file with the libraries that it needs, and returns true if there are any."""
        self.inputs.add(source)
        copy(source, self.directory / path)
        needed = [line.split("[")[1].rstrip("]") for line in run("readelf", "-d", source).splitlines() if "(NEEDED)" in line]
        for name in needed:
            if not (self.directory / "lib" / name).exists():
                self.add(self.libraries / name, f"lib/{name}")
        return bool(needed)

    def add_program(self, source, path):
        if self.add(source, path):
            # Unlike DT_RUNPATH, DT_RPATH also holds for the libraries of libraries.
            paths = ["--set-interpreter", f"{PLACEHOLDER}/lib/{self.loader}", "--force-rpath", "--set-rpath", f"{PLACEHOLDER}/lib"]
            run("patchelf", *paths, self.directory / path)

    def append(self, program, output, level):
        """Writes a program with this bundle at its end. The window of 8 MiB is what unpacking costs in memory."""
        tar = archive(self.directory, self.directory.with_suffix(".tar"))
        run("zstd", "-qf", "-T0", f"-{level}", "--zstd=wlog=23", tar)
        packed = tar.with_suffix(".tar.zst").read_bytes()
        trailer = f"martlet-files {sha256(tar)} {len(packed)}".ljust(128).encode()
        return put(output, program.read_bytes() + packed + trailer, 0o755)


if __name__ == "__main__":
    programs, result = map(pathlib.Path, sys.argv[1:])
    with tempfile.TemporaryDirectory() as scratch:
        Bundle(pathlib.Path(scratch, "bundle"), pathlib.Path("/"), NATIVE, programs / SHIM).append(programs / "martlet", result, 1)
