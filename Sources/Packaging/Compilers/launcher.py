#!/usr/bin/python3 -S
"""Stands between the package manager and the compilers: launcher.py swiftc|clang ARGUMENT...

It does what SwiftPM has no setting for:
- It chooses flags for single modules of the debug build, also for those of other packages.
- It compiles a module as a whole the first time, which is a fourth quicker, and file by file after that.
- It takes results from the user's cache (cache.py).
"""
import json
import os
import signal
import sys

# After an error the package manager interrupts the other compilers, which must not add a traceback to it.
signal.signal(signal.SIGINT, signal.SIG_DFL)

from cache import ROOT, CacheEntry, fingerprint, read, write

# Unoptimized, these few modules and BoringSSL's arithmetic take most of a debug program's time. After a change to the
# list of files, remove .build/make, since the package manager cannot see a reason to compile them again.
OPTIMIZED_MODULES = {"ArgumentParser", "NIOCore", "NIOPosix", "SwiftASN1", "Core", "Documents", "Wire", "HTTP2", "Raft"}
OPTIMIZED_FILES = ("/fipsmodule/bcm.cc", "/curve25519.cc", "/scrypt.cc")
CHECKOUTS = (f"{ROOT}/.build/make/checkouts/", f"{ROOT}/.build/cross/checkouts/")


class Command(list):
    def value(self, flag):
        return self[self.index(flag) + 1]

    def replace(self, flag, value):
        self[self.index(flag) + 1] = value

    def drop(self, *flags):
        self[:] = [word for word in self if word not in flags]

    def become(self):
        os.execvp(self[0], self)

    def run(self):
        """Exits if the compiler fails."""
        if os.spawnvp(os.P_WAIT, self[0], self):
            sys.exit(1)


def compile_c(command):
    source = command.value("-c")
    if source.endswith(OPTIMIZED_FILES) and "-O0" in command:
        # The precompiled headers are only valid for their own level of optimization.
        command.drop("-O0", "-include-pch", command.value("-include-pch"))
        command.append("-O1")
    command.append(f"-ffile-prefix-map={ROOT}/=")
    entry = CacheEntry(command, [source], [command.value("-o")], command.value("-MF"))
    if not entry.restore():
        command.run()
        entry.save()


class SwiftModule:
    def __init__(self, command):
        self.command = command
        self.name = command.value("-module-name")
        self.module_file = command.value("-emit-module-path")
        self.folder = os.path.dirname(command.value("-output-file-map"))
        self.file_map = json.loads(read(command.value("-output-file-map")))
        self.sources = [path for path in self.file_map if path]
        self.is_dependency = self.sources[0].startswith(CHECKOUTS)
        is_for_plugins = self.folder.endswith("-tool.build")
        self.is_optimized_here = self.name in OPTIMIZED_MODULES and "-Onone" in command and not is_for_plugins
        # This file is not linked. In it, ByteWiseTextTests finds the calls that the optimizer has inlined.
        self.unoptimized_object = f"{self.folder}/unoptimized.o"
        self.has_unoptimized_object = self.is_optimized_here and not self.is_dependency

    def compile(self):
        self.choose_flags()
        remove(self.unoptimized_object)
        incremental_state = self.file_map[""]["swift-dependencies"].removesuffix("swiftdeps") + "priors"
        may_be_incremental = "-Onone" in self.command and not self.is_dependency and os.path.exists(self.module_file)
        if may_be_incremental and os.path.exists(incremental_state):
            self.command.become()
        # It would describe object files that are about to be replaced.
        remove(incremental_state)

        whole = self.whole_command()
        entry = CacheEntry(whole, self.sources, self.outputs(), self.file_map[""]["dependencies"])
        if entry.restore():
            return
        if may_be_incremental:
            self.command.become()
        # The compiler would keep an object file whose IR is unchanged, even if LLVM's options have changed.
        for path in self.sources:
            remove(self.file_map[path]["object"])
        whole.run()
        if self.has_unoptimized_object:
            self.unoptimized_command().run()
        entry.save()

    def choose_flags(self):
        self.command += ["-file-prefix-map", f"{ROOT}/=", "-Xfrontend", "-no-serialize-debugging-options"]
        if not self.is_dependency and "-package-name" in self.command:
            # SwiftPM names the package after the clone's folder.
            self.command.replace("-package-name", "martlet")
        if self.name == "ArgumentParser":
            # It would check the flags' declarations at each start, five times over for each level of nesting.
            # FlagDeclarationTests has it check them once.
            self.command.drop("-DDEBUG")
        if self.is_optimized_here:
            self.command.drop("-Onone")
            self.command += ["-Osize", "-disable-cmo"] + ([] if self.is_dependency else ["-assert-config", "Debug"])
        if self.name.endswith("Tests"):
            # Expectations name their own lines, and a table for all that their macros expand to takes long.
            self.command.append("-gnone")

    def whole_command(self):
        """The command that compiles the module as a whole, and lists all files that it reads."""
        command = Command(self.command)
        if "-whole-module-optimization" not in command:
            command.drop("-incremental", "-enable-batch-mode")
            command += ["-whole-module-optimization", "-num-threads", "2", "-no-emit-module-separately-wmo"]
        command.append("-track-system-dependencies")
        # A debug build's map asks for such lists only from single files.
        self.file_map[""].setdefault("dependencies", f"{self.folder}/whole-module.d")
        command.replace("-output-file-map", f"{self.folder}/whole-module.json")
        write(command.value("-output-file-map"), json.dumps(self.file_map).encode())
        return command

    def outputs(self):
        outputs = [self.file_map[path]["object"] for path in self.sources]
        outputs += [self.module_file.removesuffix("module") + suffix for suffix in ("module", "doc", "sourceinfo")]
        return outputs + ([self.unoptimized_object] if self.has_unoptimized_object else [])

    def unoptimized_command(self):
        command = Command(self.command)
        for flag in ["-emit-module-path", "-output-file-map", "-emit-objc-header-path"]:
            command.drop(flag, command.value(flag))
        command.drop("-emit-module", "-emit-objc-header", "-emit-dependencies", "-incremental", "-enable-batch-mode")
        return Command([*command, "-Onone", "-whole-module-optimization", "-gnone", "-o", self.unoptimized_object])


def remove(path):
    if os.path.exists(path):
        os.remove(path)


def main():
    name = sys.argv[1]
    command = Command([f"{os.environ['MARTLET_TOOLCHAIN']}/{name}", *sys.argv[2:]])
    if name == "swiftc" and "-output-file-map" in command:
        SwiftModule(command).compile()
    elif name == "clang" and "-MF" in command:
        compile_c(command)
    else:
        if sys.argv[1:] == ["swiftc", "-version"]:
            # SwiftPM runs all Swift commands again when this text changes, as it must after a change to this file.
            print(fingerprint(__file__), flush=True)
        command.become()


main()
