import Core
import Foundation
import Testing

@testable import DNS

/// The servers that the machine itself asks, which change with the network it is in.
struct ResolverFileTests {
    @Test func aLinkLocalServerKeepsItsLink() {
        let servers = UpstreamServer.all(inResolvConf: "nameserver FE80::53%eth0\nnameserver 10.0.0.2%eth0\n")
        #expect(servers.map(\.address) == ["fe80::53%eth0"])
    }

    @Test func serversAreThoseThatTheFileNamesByNow() throws {
        let file = FileManager.default.temporaryDirectory.appending(path: "resolv-\(UUID().uuidString).conf")
        defer { try? FileManager.default.removeItem(at: file) }
        func write(_ text: String) throws { try text.write(to: file, atomically: true, encoding: .utf8) }
        let resolver = ResolverFile(path: file.path)
        let begin = Instant(nanosecondsSinceEpoch: 0)
        func addresses(after seconds: Int) -> [String] {
            resolver.servers(now: begin + .seconds(seconds)).map(\.address)
        }
        #expect(addresses(after: 0).isEmpty)
        try write("# x\nnameserver 10.0.0.2\nsearch a b\nnameserver bad\nnameserver ::1\n")
        #expect(addresses(after: 5) == ["10.0.0.2", "::1"])
        try write("nameserver 192.0.2.3\n")
        // Not each query reads the file.
        #expect(addresses(after: 9) == ["10.0.0.2", "::1"])
        #expect(addresses(after: 10) == ["192.0.2.3"])
        try FileManager.default.removeItem(at: file)
        #expect(addresses(after: 15) == ["192.0.2.3"])
    }
}
