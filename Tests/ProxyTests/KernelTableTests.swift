import Core
import Foundation
import KubernetesClient
import Linux
import TestSupport
import Testing

@testable import Proxy

/// A table in the machine's own kernel, without hooks, so that no packet meets it.
@Suite(.serialized) struct KernelTableTests {
    private static let needsTools = ConditionTrait.needs("/usr/sbin/nft")

    @Test(.isolatedRoot, needsTools)
    func whateverOthersDoToTheTableIsSeenAndUndone() async throws {
        let name = "martlet-test-\(UUID().uuidString.prefix(8).lowercased())"
        var table = NftTable(name: name)
        table.chains = ["one": .init(rules: ["ip daddr 192.0.2.1 accept", "ip daddr @places drop"]), "two": .init()]
        table.collections = [
            "places": .init(setOf: "ip daddr", ["192.0.2.2", "192.0.2.3"]),
            "ways": .init(mapOf: "ip daddr : verdict", ["192.0.2.4": "goto two"]),
            "clients": .init(dynamicSetOf: "ip daddr"),
        ]
        let nft = try NftClient()
        var kernel = KernelTable(nft)
        #expect(try kernel.look() == .unknown)
        try await kernel.put(table)
        #expect(try kernel.look() == .whole)

        // What others do elsewhere is none of this table's business.
        try await nft.apply("add table ip \(name)-other\nadd chain ip \(name)-other one\n")
        #expect(try kernel.look() == .whole)
        try await nft.remove(table: "\(name)-other")
        #expect(try kernel.look() == .whole)

        // Nor is what packets put into sets, which outlives all that follows.
        try await nft.apply("add element ip \(name) clients { 192.0.2.5 timeout 3600s }\n")
        #expect(try kernel.look() == .whole)

        for damage in [
            "flush table ip \(name)", "flush chain ip \(name) one",
            "add rule ip \(name) two accept", "add chain ip \(name) three",
            "delete element ip \(name) places { 192.0.2.2 }", "add element ip \(name) places { 192.0.2.9 }",
            "delete element ip \(name) ways { 192.0.2.4 }", "add table ip \(name) { flags dormant; }",
        ] {
            try await nft.apply(damage + "\n")
            #expect(try kernel.look() == .changed, "\(damage)")
            try await kernel.put(table)
            #expect(try kernel.look() == .whole, "after \(damage)")
        }

        // A proxy that starts anew replaces the table, too.
        kernel = KernelTable(nft)
        try await kernel.put(table)
        try await nft.apply("get element ip \(name) clients { 192.0.2.5 }\n")
        try await nft.remove(table: name)
        #expect(try kernel.look() == .changed)
        try await kernel.put(table)
        #expect(try kernel.look() == .whole)

        // A change of its own is no damage.
        table.collections["places"]?.elements["192.0.2.7"] = ""
        try await kernel.put(table)
        #expect(try kernel.look() == .whole)
        try await nft.remove(table: name)
    }

    @Test func anNftThatHangsIsEnded() async throws {
        let path = FileManager.default.temporaryDirectory.appending(path: "nft-\(UUID())").path
        try "#!/bin/sh\nkill -STOP $$\n".write(toFile: path, atomically: true, encoding: .utf8)
        defer { unlink(path) }
        chmod(path, 0o700)
        let nft = NftClient(Program(path: path), timeout: .milliseconds(50))
        let error = await #expect(throws: ProxyError.self) { try await nft.apply("") }
        #expect(error?.message.hasPrefix("nft: no answer") == true)
    }

    /// The service table without its hooks, written as the proxy does.
    private func sync(_ maps: inout ServiceMaps, to kernel: inout KernelTable) async throws {
        let elements = maps.takeChanges(isWhole: !kernel.isKnown)
        var table = maps.table
        table.chains = table.chains.filter { $0.value.hook == nil }
        try await kernel.put(table, elements: elements)
    }

    @Test(.isolatedRoot, needsTools)
    func bulkElementsAreKeptAndPutBack() async throws {
        let name = "martlet-test-\(UUID().uuidString.prefix(8).lowercased())"
        let nft = try NftClient()
        let place = "inet \(name)"
        var maps = ServiceMaps(.dualStack(name))
        var kernel = KernelTable(nft)
        var kept = ServicePort("kept", at: .of("fd00:96::7"), to: [.of("fd00:244::2")])
        kept.affinitySeconds = 600
        let clients = "\(place) to-default/kept/tcp/80/v6/fd00_244__2/8080"
        // More endpoints than one message holds.
        let many = (1...200).map { IPAddress(ipv4Number: 0x0AF4_0000 + $0) }
        maps.set(
            kept,
            ServicePort("web", at: .of("10.96.0.7"), to: many),
            ServicePort("none", at: .of("10.96.0.8"), to: [])
        )
        try await self.sync(&maps, to: &kernel)
        try await nft.apply("add element \(clients) { fd00:244::9 timeout 600s }\n")
        maps.set(ServicePort("web", at: .of("10.96.0.7"), to: Array(many.dropFirst())))
        try await self.sync(&maps, to: &kernel)
        try await nft.apply("add table \(place)-other\n")
        try await nft.remove(table: "\(name)-other", family: .inet)
        #expect(try kernel.look() == .whole)

        for damage in [
            "flush map \(place) endpoints-tcp-v4", "delete element \(place) services-v4 { 10.96.0.7 . tcp . 80 }",
            "add element \(place) refused-services-v6 { fd00:96::7 . tcp . 80 : accept }", "flush table \(place)",
            "add chain \(place) odd\nadd element \(place) node-ports-v4 { tcp . 22 : goto odd }",
        ] {
            try await nft.apply(damage + "\n")
            #expect(try kernel.look() == .changed, "\(damage)")
            try await self.sync(&maps, to: &kernel)
            // A stranger's transaction, so that the table is read again.
            try await nft.remove(table: "\(name)-other")
            #expect(try kernel.look() == .whole, "after \(damage)")
        }
        try await nft.apply("get element \(clients) { fd00:244::9 }\n")
        await #expect(throws: ProgramError.self) { try await nft.apply("flush chain \(place) odd\n") }

        // A set of one of our names but of another type cannot be taken over.
        try await nft.remove(table: name, family: .inet)
        try await nft.apply("add table \(place)\nadd set \(place) services-v4 { type mark; }\n")
        #expect(try kernel.look() == .changed)
        try await self.sync(&maps, to: &kernel)
        maps.update(kept.owner, ports: [])
        try await self.sync(&maps, to: &kernel)
        try await nft.apply("get element \(place) services-v4 { 10.96.0.7 . tcp . 80 }\n")
        await #expect(throws: ProgramError.self) { try await nft.apply("flush set \(clients)\n") }
        #expect(try kernel.look() == .whole)
        try await nft.remove(table: name, family: .inet)
    }
}
