#!/bin/bash
# Swift 6.3.1 (x86_64 Linux) with the upcoming feature NonisolatedNonsendingByDefault: a helper that only calls its
# closure inside `withTaskExecutorPreference` begins that closure on the caller's thread. It reaches the executor after its
# first suspension. Without the feature, it begins on the executor. The script needs only the toolchain.
#
# Output seen, which says where the closure begins and where it resumes:
#     without the feature: executor executor
#     with the feature: pool executor
set -euo pipefail
export PATH=/opt/swift/usr/bin:$PATH
work=$(mktemp -d); trap 'rm -rf "$work"' EXIT; cd "$work"
swiftc --version 2>&1 | grep -F 'Swift version 6.3.1'
cat > main.swift <<'SWIFT'
import Dispatch

final class QueueExecutor: TaskExecutor {
    static let key = DispatchSpecificKey<String>()
    let queue = DispatchQueue(label: "executor")

    init() { self.queue.setSpecific(key: Self.key, value: "executor") }

    func enqueue(_ job: consuming ExecutorJob) {
        let job = UnownedJob(job)
        self.queue.async { job.runSynchronously(on: self.asUnownedTaskExecutor()) }
    }
}

func place() -> String { DispatchQueue.getSpecific(key: QueueExecutor.key) ?? "pool" }

@inline(never) func onExecutor(_ body: @Sendable () async -> Void) async {
    await withTaskExecutorPreference(QueueExecutor(), isolation: nil) { await body() }
}

await Task.detached {
    await onExecutor {
        let beginning = place()
        try? await Task.sleep(for: .milliseconds(5))
        print(beginning, place())
    }
}.value
SWIFT
swiftc -O -swift-version 6 main.swift -o without
swiftc -O -swift-version 6 -enable-upcoming-feature NonisolatedNonsendingByDefault main.swift -o with
for program in without with; do echo "$program the feature: $(./$program)"; done | tee output
[ "$(cut -d : -f 2 output | xargs)" = "executor executor pool executor" ]
