#!/bin/bash
# Swift 6.3.1 (x86_64 Linux) with -static-executable: CommandLine.arguments is empty if a C constructor adds a variable
# with setenv. The runtime looks for the arguments in front of `environ`, which setenv has moved to the heap by then.
# Seen: 3 arguments in the dynamic program, 0 in the static one, and 3 again if the variable was already set.
# It needs only the toolchain.
set -euo pipefail
export PATH=/opt/swift/usr/bin:$PATH
work=$(mktemp -d); trap 'rm -rf "$work"' EXIT; cd "$work"
swiftc --version 2>&1 | grep -F 'Swift version 6.3.1'
echo 'print(CommandLine.arguments.count)' > main.swift
clang -x c -c -o defaults.o - <<'C'
#include <stdlib.h>
__attribute__((constructor)) static void set_default(void) { setenv("GREETING", "hello", 0); }
C
swiftc main.swift defaults.o -o dynamic
swiftc -static-executable main.swift defaults.o -o static
seen="$(./dynamic a b) $(./static a b) $(GREETING=hi ./static a b)"
echo "$seen"
[ "$seen" = "3 0 3" ]
