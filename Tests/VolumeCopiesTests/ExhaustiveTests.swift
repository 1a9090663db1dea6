import Foundation
import Testing
import VolumeCopies

/// Plays every sequence of `VolumeWorld.Event`s up to a length, and holds each against the world's rules.
struct ExhaustiveTests {
    /// The number of nodes and the length of the sequences. `make stress NAME=volumes` sets larger ones.
    private static let bounds = ProcessInfo.processInfo.environment["VOLUME_BOUNDS"] ?? "2,6"

    @Test func noSequenceServesOldRowsOrErasesTheNewest() throws {
        let numbers = Self.bounds.split(separator: ",").compactMap { Int($0) }
        try #require(numbers.count == 2)
        let outcome = VolumeWorld(nodeCount: numbers[0]).search(length: numbers[1])
        print("\(numbers[0]) nodes, \(numbers[1]) events: \(outcome.stateCount) states")
        #expect(outcome.failure == nil)
    }
}
