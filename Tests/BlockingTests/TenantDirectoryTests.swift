import Blocking
import Linux
import Testing

struct TenantDirectoryTests {
    /// Runs `body` on a directory with files of each kind, beside which lies the file `secret`.
    private func withScene(_ body: (_ tenant: String) async throws -> Void) async throws {
        let root = try ConfinedDirectory(creating: "/tmp/martlet-tenant-\(UInt64.random(in: 0...UInt64.max))")
        defer { try? Files.removeTree(root.path) }
        try root.write(Array("host".utf8), to: "secret")
        let tenant = try root.makeDirectory("tenant")
        try tenant.write(Array("pod".utf8), to: "file")
        try tenant.write(Array("larger".utf8), to: "large")
        try tenant.makeDirectory("directory")
        try Files.makeFIFO(tenant.path + "/pipe")
        for (name, target) in [("inner", "/file"), ("relative", "../secret"), ("absolute", root.path)] {
            try tenant.replaceLink(name, with: target)
        }
        try await body(tenant.path)
        #expect(try Files.names(in: root.path) == ["secret", "tenant"])
        #expect(Files.line(root.path + "/secret") == "host")
    }

    @Test func onlySmallRegularFilesWithinItAreRead() async throws {
        try await self.withScene { tenant in
            let paths = ["file", "inner", "large", "directory", "pipe", "relative", "absolute/secret", "../secret"]
            let read = try await TenantDirectory.with(tenant) { directory in
                paths.filter { (try? directory.read($0, upTo: 4)) != nil }
            }
            #expect(read == ["file", "inner"])
        }
    }

    @Test func writesFollowNoLink() async throws {
        try await self.withScene { tenant in
            let paths = [
                "large", "new/file", "directory", "pipe", "relative", "absolute/new", "../new", "..\0/new", "",
            ]
            let written = try await TenantDirectory.with(tenant) { directory in
                paths.filter { (try? directory.create($0, flags: .truncate, mode: 0o600)) != nil }
            }
            #expect(written == ["large", "new/file"])
            #expect(Files.line(tenant + "/large") == "")
        }
    }
}
