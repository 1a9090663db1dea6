import Foundation
import Fuzzing
import TestPaths
import Testing

/// Every sample that is kept, and many that are made of them, through the readers of foreign bytes.
///
/// `make stress NAME=fuzz` looks for more, guided by what code they reach; what it finds is kept among the samples.
@Suite struct FuzzTests {
    /// How many are made of the samples of each reader; `FUZZ_RUNS` says otherwise. A failure names its bytes.
    private static let runs = ProcessInfo.processInfo.environment["FUZZ_RUNS"].flatMap { Int($0) } ?? 1_000
    /// The first seed, or `FUZZ_SEED`.
    private static let seed = ProcessInfo.processInfo.environment["FUZZ_SEED"].flatMap { UInt64($0) } ?? 1

    private static func samples(of target: FuzzTarget) throws -> [(name: String, bytes: [UInt8])] {
        let corpus = Repository.root.appending(path: "Tests/FuzzTests/Corpus/\(target.rawValue)")
        let files = try FileManager.default.contentsOfDirectory(at: corpus, includingPropertiesForKeys: nil)
        return try files.sorted { $0.path < $1.path }.map { ($0.lastPathComponent, Array(try Data(contentsOf: $0))) }
    }

    @Test(arguments: FuzzTarget.allCases) func everySampleIsHandled(by target: FuzzTarget) throws {
        let samples = try Self.samples(of: target)
        #expect(!samples.isEmpty)
        for sample in samples {
            let violation = target.violation(sample.bytes)
            #expect(violation == nil, "\(sample.name)")
        }
    }

    @Test(arguments: FuzzTarget.allCases) func whatIsMadeOfSamplesIsHandled(by target: FuzzTarget) throws {
        let samples = try Self.samples(of: target).map(\.bytes)
        var mutator = Mutator(seed: Self.seed)
        for _ in 0..<Self.runs {
            let bytes = mutator.next(from: samples)
            guard let violation = target.violation(bytes) else { continue }
            Issue.record("seed \(Self.seed), \(Data(bytes).base64EncodedString()): \(violation)")
            return
        }
    }
}
