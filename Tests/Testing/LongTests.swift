import Foundation
package import Testing

/// The tests and cases that only `make test-long` runs, which sets MARTLET_LONG_TESTS.
package enum LongTests {
    package static let areWanted = ProcessInfo.processInfo.environment["MARTLET_LONG_TESTS"] != nil

    /// The seeds or other arguments of a costly test: all of them in `make test-long`, and otherwise the first `few`.
    package static func cases<Cases: Collection>(_ all: Cases, few: Int = 1) -> [Cases.Element] {
        Self.areWanted ? Array(all) : Array(all.prefix(few))
    }

    /// The size or count with which a costly test works: `long` in `make test-long`, and otherwise `quick`.
    package static func size(_ quick: Int, long: Int) -> Int { Self.areWanted ? long : quick }

    /// The seeds that the variables `<prefix>_SEED` (the first) and `<prefix>_SEEDS` (how many) ask for, if one is set.
    package static func seeds(fromEnvironment prefix: String) -> [UInt64]? {
        let environment = ProcessInfo.processInfo.environment
        let first = environment["\(prefix)_SEED"].flatMap { UInt64($0) }
        let count = environment["\(prefix)_SEEDS"].flatMap { UInt64($0) }
        guard first != nil || count != nil else { return nil }
        return (0..<max(1, count ?? 1)).map { (first ?? 1) &+ $0 }
    }
}

extension Trait where Self == ConditionTrait {
    /// Marks a test that needs minutes by nature, that waits for a long period of real time, or that repeats a scenario
    /// of `make test` at great cost with another fault, peer or size.
    package static var long: Self { .enabled(if: LongTests.areWanted, "make test-long runs it") }
}
