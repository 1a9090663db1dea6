"""The compilers' cache must serve a second clone, and must never give a stale result."""
import json
import os
import pathlib
import shutil
import subprocess
import tempfile
import unittest
import unittest.mock

COMPILERS = pathlib.Path(__file__).resolve().parents[2] / "Sources/Packaging/Compilers"


class CacheTests(unittest.TestCase):
    """The real compilers are called through scripts that count their runs."""

    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        for name in ["clang", "swiftc"]:
            (self.folder / name).write_text(f'#!/bin/sh\necho >> "{self.folder}/runs"; exec {name} "$@"\n')
            (self.folder / name).chmod(0o755)

    @property
    def runs(self):
        return len((self.folder / "runs").read_text())

    def clone(self, value):
        root = pathlib.Path(tempfile.mkdtemp(dir=self.folder))
        shutil.copytree(COMPILERS, root / "Sources/Packaging/Compilers")
        (root / "Sources/value.h").write_text(f"#define VALUE {value}\n")
        (root / "Sources/module.modulemap").write_text('module CValue { header "value.h" }\n')
        (root / "Sources/a.c").write_text('#include "value.h"\nint value = VALUE;\n')
        (root / "Sources/a.swift").write_text("import CValue\npublic func value() -> Int32 { VALUE }\n")
        return root

    def compile(self, root, name, *arguments):
        launcher = root / "Sources/Packaging/Compilers/launcher.py"
        variables = {"MARTLET_CACHE": str(self.folder), "MARTLET_TOOLCHAIN": str(self.folder)}
        subprocess.check_call([launcher, name, *arguments], cwd=root, env={**os.environ, **variables})
        return (root / "a.o").read_bytes()

    def c(self, value, *flags):
        root = self.clone(value)
        return self.compile(root, "clang", "-MD", "-MF", root / "a.d", "-c", root / "Sources/a.c", "-o", root / "a.o", *flags)

    def swift(self, value):
        root = self.clone(value)
        files = {"": {"swift-dependencies": f"{root}/a.swiftdeps"}, f"{root}/Sources/a.swift": {"object": f"{root}/a.o"}}
        (root / "map.json").write_text(json.dumps(files))
        return self.compile(
            root, "swiftc", "-module-name", "A", "-parse-as-library", "-Onone", "-emit-dependencies",
            "-emit-module-path", root / "A.swiftmodule", "-output-file-map", root / "map.json",
            "-I", root / "Sources", "-c", root / "Sources/a.swift",
        )

    def test_a_result_is_reused_until_a_header_changes(self):
        for runs, compile_with in [(1, self.c), (3, self.swift)]:
            first = compile_with(1)
            self.assertEqual((compile_with(1), self.runs), (first, runs))
            self.assertNotEqual(compile_with(2), first)

    def test_other_flags_or_another_compiler_compile_anew(self):
        self.c(1)
        self.c(1, "-O2")
        os.utime(self.folder / "clang", (0, 0))
        self.c(1)
        self.assertEqual(self.runs, 3)

    def test_flags_from_the_environment_compile_anew(self):
        self.c(1)
        with unittest.mock.patch.dict(os.environ, CPATH=str(self.folder)):
            self.c(1)
        self.assertEqual(self.runs, 2)

    def test_a_damaged_result_is_replaced(self):
        first = self.c(1)
        [result] = self.folder.glob("compiled/*/*")
        result.write_bytes(result.read_bytes()[:-1] + b"?")
        self.assertEqual((self.c(1), self.c(1), self.runs), (first, first, 2))
