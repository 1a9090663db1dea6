internal import Glibc

/// A self-test for a bug in Swift 6.3.1, whose optimizer can drop stores to the result of an async closure
/// (findings/swift-async-result-stores-dropped.sh). Package.swift has the flags that prevent it.
///
/// The code here has the shape that goes wrong. A test compiles this file alone, with and without those flags.
enum CompilerCheck {
    /// The error of a program that was built without the flags, or by a compiler in which they do not help.
    struct Failure: Error, CustomStringConvertible {
        let description = """
            this program was compiled wrongly and could corrupt data, because the Swift optimizer has dropped stores \
            in async code. Build it again with `make release`
            """
    }

    private struct Sample: Equatable {
        var first, second, third, fourth: Int
    }

    private final class Holder: Sendable {
        let sample: Sample

        init(_ seed: Int) { self.sample = Sample(first: seed, second: seed + 1, third: seed + 2, fourth: seed + 3) }
    }

    /// Throws `Failure` if this file was compiled wrongly. It takes microseconds.
    static func run() async throws {
        let holder = Holder(Int(getpid()))
        guard await Self.pair(holder).0 == holder.sample else { throw Failure() }
    }

    @inline(never) private static func pair(_ holder: Holder) async -> (Sample, Int) {
        await Task {
            do {
                return (holder.sample, try await Self.suspend())
            } catch {
                await Task.yield()
                return (holder.sample, 0)
            }
        }.value
    }

    @inline(never) private static func suspend() async throws -> Int {
        await Task.yield()
        try Task.checkCancellation()
        return 1
    }
}
