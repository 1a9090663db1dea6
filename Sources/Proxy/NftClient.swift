/// Puts tables into the kernel, each in one transaction of `nft`.
package struct NftClient: Sendable {
    private let program: Program

    /// Finds `nft`.
    package init() throws {
        guard let program = Program("nft") else {
            throw ProxyError(.programMissing, "nft is not installed (Debian: nftables)")
        }
        self.program = program
    }

    /// Runs a script: all of it takes effect, or nothing.
    package func apply(_ script: String) async throws {
        try await self.program.run(["-f", "-"], input: script)
    }

    /// Takes the table with that name out of the kernel, where there is one.
    package func remove(table name: String, family: NftTable.Family = .ip) async throws {
        try await self.apply("add table \(family.rawValue) \(name)\ndelete table \(family.rawValue) \(name)\n")
    }

    /// The names of the kernel's tables of all families, whoever made them.
    package func tables() async throws -> [String] {
        try await self.program.output(["list", "tables"]).split(separator: "\n")
            .compactMap { $0.split(separator: " ").dropFirst(2).first.map(String.init) }
    }
}
