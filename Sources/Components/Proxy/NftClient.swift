internal import Core
internal import Linux

/// Puts tables into the kernel, each in one transaction of `nft`.
package struct NftClient: Sendable {
    private let program: Program
    /// The time after which `nft` is killed, because a hung one would block all tables of the process forever.
    private var timeout = Duration.seconds(120)

    /// Finds `nft`.
    package init() throws { self.program = try Program.required("nft") }

    /// Creates a client that runs another program instead of `nft`.
    init(_ program: Program, timeout: Duration) {
        self.program = program
        self.timeout = timeout
    }

    /// Runs a script: all of it takes effect, or nothing.
    package func apply(_ script: String) async throws {
        let late = ProxyError(.programFailed, "nft: no answer within \(self.timeout)")
        try await SystemWallClock().withTimeout(self.timeout, throwing: late) {
            _ = try await self.program.run(["-f", "-"], input: script)
        }
    }

    /// Removes the named table from the kernel, if it exists.
    package func remove(table name: String, family: NftTable.Family = .ip) async throws {
        try await self.apply("add table \(family.rawValue) \(name)\ndelete table \(family.rawValue) \(name)\n")
    }

    /// The names of the kernel's tables of all families, whoever made them.
    package func tables() async throws -> [String] {
        try await self.program.output(["list", "tables"]).split(separator: "\n")
            .compactMap { $0.split(separator: " ").dropFirst(2).first.map(String.init) }
    }
}
