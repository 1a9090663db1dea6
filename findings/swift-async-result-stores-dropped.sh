#!/bin/bash
# Swift 6.3.1 (x86_64 Linux) with -O or -Osize: an async closure that returns a tuple can lose fields of its first element.
# It happens when the second element is an awaited call that may throw, and the catch clause returns a tuple too. LLVM's
# dead store elimination drops the stores before the call, since the catch clause repeats them. The SIL is still right.
# Seen: "wrong" with -O and -Osize; "right" with -Onone, and where that pass may not look beyond one basic block.
# It needs only the toolchain.
set -euo pipefail
export PATH=/opt/swift/usr/bin:$PATH
work=$(mktemp -d); trap 'rm -rf "$work"' EXIT; cd "$work"
swiftc --version 2>&1 | grep -F 'Swift version 6.3.1'
cat > main.swift <<'SWIFT'
struct Point: Equatable { var x, y, z, w: Int }
final class Holder: Sendable {
    let point: Point
    init(_ n: Int) { self.point = Point(x: n, y: n + 1, z: n + 2, w: n + 3) }
}
@inline(never) func answer() async throws -> Int { try await Task.sleep(for: .milliseconds(1)); return 7 }
@inline(never) func pair(_ holder: Holder) async -> (Point, Int) {
    await Task {
        do { return (holder.point, try await answer()) } catch { await Task.yield(); return (holder.point, 0) }
    }.value
}
let holder = Holder(1000 + Int(CommandLine.argc))
print(await pair(holder).0 == holder.point ? "right" : "wrong")
SWIFT
result() { swiftc -swift-version 6 "$@" main.swift -o main && ./main; }
seen="$(result -O) $(result -Osize) $(result -Onone) $(result -O -Xllvm -dse-memoryssa-otherbb-cost=1000)"
echo "$seen"
[ "$seen" = "wrong wrong right right" ]
