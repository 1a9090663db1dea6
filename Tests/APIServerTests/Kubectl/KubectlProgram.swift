import Foundation
import TestSupport

/// A kubectl of this machine.
struct KubectlProgram: Sendable {
    /// Beside the directories of PATH.
    private static let directories = [
        "/usr/bin", "/usr/local/bin", "/usr/lib/google-cloud-sdk/bin", "/opt/google-cloud-sdk/bin", "/snap/bin",
        "/usr/share/google-cloud-sdk/bin", "/opt/kubectl", "/usr/local/lib/kubectl",
    ]

    let path: String

    /// Every program that is called kubectl, or kubectl and a version; plugins, which have a dash, are others.
    private static let all: [KubectlProgram] = {
        let files = FileManager.default
        let search = (ProcessInfo.processInfo.environment["PATH"] ?? "").split(separator: ":").map(String.init)
        var paths: Set<String> = []
        for directory in [TestTools.programs] + search + Self.directories {
            for name in (try? files.contentsOfDirectory(atPath: directory)) ?? [] {
                guard name.wholeMatch(of: /kubectl[.0-9v]*/) != nil else { continue }
                let path = URL(filePath: directory).appending(path: name).resolvingSymlinksInPath().path
                if files.isExecutableFile(atPath: path) { paths.insert(path) }
            }
        }
        return paths.sorted().map(KubectlProgram.init)
    }()

    /// The minor version; nil for what is none itself, as a program that chooses among others.
    func minor() async throws -> Int? {
        let kubectl = TestProgram(self.path, ["version", "--client", "-o", "json"], errors: .merged)
        let version = try await kubectl.run().text
        guard !version.contains("-dispatcher") else { return nil }
        return version.firstMatch(of: /"gitVersion": "v1\.([0-9]+)/).flatMap { Int($0.1) }
    }

    /// One program for each minor version that this machine has.
    static func byMinor() async throws -> [Int: KubectlProgram] {
        var found: [Int: KubectlProgram] = [:]
        for program in Self.all {
            if let minor = try await program.minor() { found[minor] = program }
        }
        return found
    }
}
