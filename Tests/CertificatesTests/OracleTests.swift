import Foundation
import TestPaths
import Testing

/// Compares verdicts and names with those of Go's `crypto/x509`.
struct OracleTests {
    /// `chains.jsonl.xz` is the output of `go run . chains 1 1000` in `Oracle`, with Go 1.26.3.
    /// `make compare NAME=x509` names a file with new cases instead.
    @Test func verdictsAreThoseOfGo() throws {
        let process = Process()
        let output = Pipe()
        let recorded = Repository.root.appending(path: "Tests/CertificatesTests/chains.jsonl.xz")
        let path = ProcessInfo.processInfo.environment["MARTLET_X509_CASES"] ?? recorded.path
        process.executableURL = URL(filePath: "/usr/bin/xz")
        process.arguments = ["--decompress", "--force", "--stdout", path]
        process.standardOutput = output
        try process.run()
        let cases = try OracleCase.all(in: output.fileHandleForReading.readDataToEndOfFile())
        #expect(cases.count >= 1000)
        #expect(cases.compactMap(\.difference) == [])
    }
}
