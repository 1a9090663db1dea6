#!/usr/bin/python3 -B
"""The compiler and the static libraries for an architecture, and the static link.

Usage: toolchain.py ARCHITECTURE SWIFT_VERSION prepares .build/cross for compiling to the other architecture.
The project's Swift has libraries only for its own architecture, and they must be of the compiler's version. So both
come from Debian unstable then, which must have that version.
"""
import json
import os
import pathlib
import re
import shlex
import sys

from debian import BUILD, MAKE, NATIVE, PROCESSORS, STABLE, run, suite

HERE = pathlib.Path(__file__).resolve().parent
CROSS = BUILD / "cross"
PACKAGES = """libc6-dev libstdc++-14-dev libnghttp2-dev libprotobuf-c-dev liblmdb-dev libarchive-dev libcrypt-dev
    libzstd-dev zlib1g-dev libyaml-dev libsystemd-dev libcap-dev libtomlplusplus-dev""".split()
LIBRARIES = """swiftCore swift_Concurrency swift_StringProcessing swift_RegexParser swiftSynchronization swiftGlibc
    swift_Builtin_float swiftDispatch dispatch BlocksRuntime FoundationEssentials _FoundationCollections _FoundationCShims
    nghttp2 protobuf-c lmdb archive crypt z yaml systemd cap backtrace zstd lz4 lzma bz2 acl nettle stdc++ m""".split()
COMPILER_LIBRARIES = "libswiftlang libedit2 libzstd1 libuuid1 libncurses6 libsqlite3-0".split()


def sysroot(architecture):
    stable = suite(STABLE, architecture)
    return stable.tree("sysroot", stable.closure(PACKAGES))


def symlink(path, target):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.unlink(missing_ok=True)
    path.symlink_to(target)


def older_spellings():
    """Returns a file system overlay in which the sources spell `@specialized` as Swift 6.2 does."""
    folder, files = CROSS / "overlay", []
    folder.mkdir(exist_ok=True)
    for source in run("grep", "-rl", "--include=*.swift", "@specialized", BUILD.parent / "Sources").splitlines():
        copy = folder / os.path.basename(source)
        copy.write_text(pathlib.Path(source).read_text().replace("@specialized", "@_specialize"))
        files.append({"type": "file", "name": source, "external-contents": str(copy)})
    (folder / "files.json").write_text(json.dumps({"version": 0, "use-external-names": False, "roots": files}))
    return folder / "files.json"


def suite_with_swift(architecture, version):
    """Debian unstable, unless it has moved on to another Swift, whose optimizer nobody has tried on Martlet."""
    unstable = suite("unstable", architecture)
    offered = unstable.upstream_version("swiftlang")
    if offered != version:
        sys.exit(f"The cross build needs Swift {version}, but Debian unstable has {offered} for {architecture}. Set "
                 "DEBIAN_UNSTABLE_MIRROR to a snapshot that has it, or move on as Sources/Packaging/README.md describes.")
    return unstable


def prepare_cross(architecture, version):
    unstable, foreign = suite_with_swift(NATIVE, version), suite_with_swift(architecture, version)
    host = unstable.tree("swift", ["swiftlang", *unstable.closure(COMPILER_LIBRARIES)]).root
    target = foreign.tree("swift", ["swiftlang"]).root
    tools, libraries = host / "usr/libexec/swift", host / f"usr/lib/{PROCESSORS[NATIVE]}-linux-gnu"
    resources = target / "usr/libexec/swift/lib/swift_static"
    symlink(CROSS / "sysroot", sysroot(architecture).root)
    symlink(CROSS / "sysroot/usr/lib/swift_static", resources)
    symlink(resources / "clang", next(tools.glob("lib/clang/*")))
    symlink(CROSS / "bin/clang", pathlib.Path(os.environ["MARTLET_TOOLCHAIN"], "clang"))
    # The compiler needs a newer glibc than the machine may have.
    loader = next(libraries.glob("ld-linux-*"))
    for program in [tools / "bin/swift-driver", tools / "bin/swift-frontend"]:
        if run("patchelf", "--print-interpreter", program).strip() != str(loader):
            run("patchelf", "--set-interpreter", loader, program)
    script = f"""#!/bin/bash
# Only the modules are compiled here. The package manager's own link is of no use, since toolchain.py links them.
if [[ " $* " = *" -emit-executable "* ]]; then
    until [ "$1" = -o ]; do shift; done
    exec touch "$2"
fi
[[ " $* " = *" -output-file-map "* ]] || exec {shlex.quote(os.environ["MARTLET_TOOLCHAIN"])}/swiftc "$@"
tools={shlex.quote(str(tools))}
# Unlike a released compiler, Debian's verifies its own output. That is slow, and aborts at HTTP2Session's initializer.
LD_PRELOAD= LD_LIBRARY_PATH={shlex.quote(str(libraries))} exec "$tools/bin/swiftc" -plugin-path "$tools/lib/swift/host/plugins" \\
    "$@" -sdk {shlex.quote(str(CROSS))}/sysroot -resource-dir {shlex.quote(str(resources))} \\
    -vfsoverlay {shlex.quote(str(older_spellings()))} -Xfrontend -sil-verify-none -Xfrontend -disable-llvm-verify
"""
    wrapper = CROSS / "bin/swiftc"
    if not wrapper.exists() or wrapper.read_text() != script:
        wrapper.write_text(script)
        wrapper.chmod(0o755)


class Linker:
    """Links the object files of a release build into programs that need no shared library."""

    def __init__(self, architecture, work):
        self.work = work
        self.processor = PROCESSORS[architecture]
        self.sysroot = sysroot(architecture)
        self.tools = pathlib.Path(os.environ["MARTLET_TOOLCHAIN"])
        is_native = architecture == NATIVE
        self.release = (MAKE if is_native else CROSS) / "release"
        self.swift = (self.tools.parent / "lib" if is_native else self.sysroot.root / "usr/lib") / "swift_static/linux"
        self.target = [f"--target={self.processor}-linux-gnu", f"--sysroot={self.sysroot.root}"]
        # The files from which something has gone into each program.
        self.inputs = {}
        for source in ["static.c", "toml.cpp"]:
            # The headers must be those with which the other object files were compiled.
            flags = [*([] if is_native else self.target), "-Os", "-fPIC", "-ffunction-sections"]
            run(self.tools / "clang", *flags, "-c", HERE / source, "-o", work / f"{source}.o")

    def objects(self, product):
        listed = shlex.split((self.release / f"{product}.product/Objects.LinkFileList").read_text())
        added = {"martlet": ["static.c.o", "toml.cpp.o"], "mctl": ["static.c.o"]}.get(product, [])
        return [self.swift / self.processor / "swiftrt.o", *map(pathlib.Path, listed), *(self.work / o for o in added)]

    def swift_libraries(self):
        return [path for name in LIBRARIES if (path := self.swift / f"lib{name}.a").exists()]

    def swift_version(self):
        interface = next(self.swift.glob("Swift.swiftmodule/*.swiftinterface"))
        return re.search(r"Swift version ([\d.]+)", interface.read_text())[1]

    @staticmethod
    def flags(product):
        """All that a link needs beside the object files and the places of the libraries."""
        # At a fixed address, the shim's tables need no relocation, and all pods share them.
        kind = ["-static"] if "shim" in product else ["-static-pie", "-Wl,-z,pack-relative-relocs"]
        main = f"-Wl,--defsym=main={product.replace('-', '_')}_main"
        return [*kind, "-fuse-ld=lld", main, "-Wl,--gc-sections,--eh-frame-hdr", *(f"-l{name}" for name in LIBRARIES)]

    def compact(self, objects):
        """Returns the linker's arguments for some object files, with which it takes only the Swift files that are used.

        It cannot drop a type from a file that it has taken, since the file lists all of them for the runtime.
        """
        swift = [path for path in objects if path.name.endswith(".swift.o")]
        needed = [path for path in swift if self.extends_other_types(path)]
        whole = self.without_unwind_tables(needed, "needed.a")
        optional = self.without_unwind_tables([path for path in swift if path not in needed], "optional.a")
        return [*(path for path in objects if path not in swift), "-Wl,--whole-archive", whole, "-Wl,--no-whole-archive", optional]

    def extends_other_types(self, path):
        """True if a type of another file gets a conformance here, which the runtime may look up without any reference."""
        symbols = run(self.tools / "llvm-nm", "--defined-only", "--just-symbol-name", path).splitlines()
        # The mangled name of a type's descriptor ends with Mn, and that of a conformance with Mc. Both begin with the type.
        types = tuple(name.removesuffix("Mn") for name in symbols if name.endswith("Mn"))
        return any(name.endswith("Mc") and not name.startswith(types) for name in symbols)

    def without_unwind_tables(self, objects, name):
        """Returns an archive of Swift files. Swift has no exceptions, so only backtraces need its tables."""
        archive = self.work / name
        run(self.tools / "llvm-ar", "qcs", archive, *objects)
        run(self.tools / "llvm-objcopy", "--remove-section=.eh_frame", archive)
        return archive

    def remove_data_symbols(self, program):
        """Leaves only the names of functions, since a backtrace has no others."""
        symbols = [line.split(maxsplit=2) for line in run(self.tools / "llvm-nm", "--defined-only", program).splitlines()]
        names = self.work / "data-symbols"
        names.write_text("".join(f"{symbol[2]}\n" for symbol in symbols if symbol[1] in "bBdDrR"))
        run(self.tools / "llvm-objcopy", f"--strip-symbols={names}", program)

    def link(self, product):
        output, reasons = self.work / product, self.work / f"{product}.reasons"
        objects = self.objects(product)
        # The node keeps its symbol table, for the backtraces in crash reports. It is never loaded into memory.
        savings = ["--strip-debug" if product == "martlet" else "--strip-all"]
        if product == "mctl":
            objects = self.compact(objects)
            savings.append("--icf=all")
        layout = [
            *savings, f"--why-extract={reasons}", f"--symbol-ordering-file={MAKE}/hot-symbols", "--no-warn-symbol-ordering",
            f"--script={HERE.parent}/unnamed-functions.ld",
        ]
        layout = [word for flag in layout for word in ["-Xlinker", flag]]
        run(self.tools / "clang", *self.target, *objects, f"-L{self.swift}", *self.flags(product), *layout, "-o", output)
        if product == "martlet":
            self.remove_data_symbols(output)
        extracted = [line.split("\t")[1] for line in reasons.read_text().splitlines()[1:]]
        self.inputs[product] = {pathlib.Path(member.rpartition("(")[0]) for member in extracted}
        return output


if __name__ == "__main__":
    prepare_cross(*sys.argv[1:])
