import Store
import Synchronization
import TestSupport
import Testing
import Transport

/// A control plane's member shares its process with the API server, whose requests may take all of their threads.
@Suite(.aloneInProcess) struct BusyThreadsTests {
    private final class Flag: Sendable {
        let isSet = Atomic(false)
    }

    @Test func membersReplicateWhileNoOrdinaryThreadIsFree() async throws {
        let directory = try TemporaryDirectory()
        let ports = try [FreePorts().draw(), FreePorts().draw()]
        let urls = ports.map { ["http://127.0.0.1:\($0)"] }
        var members: [StoreMember] = []
        for (number, own) in urls.enumerated() {
            var configuration = StoreMemberConfiguration(dataDirectory: "\(directory.path)/\(number)")
            configuration.cluster = StoreClusterConfiguration(
                name: "m\(number)",
                peerURLs: own,
                clientURLs: [],
                initialMembers: urls.enumerated().map { .init(name: "m\($0.offset)", peerURLs: $0.element) }
            )
            members.append(try await StoreMember.open(configuration, logger: silentLogger))
        }
        let servers = zip(members, ports).map { member, port in
            Task.detached(priority: .medium) { try await Self.serve(member, at: port) }
        }
        let writer = members[0]
        try await eventually { (try? await writer.put([1], [1], expectedModRevision: nil, lease: 0)) != nil }

        let outcome = await Task.detached(priority: .high) {
            let release = Flag()
            defer { release.isSet.store(true, ordering: .relaxed) }
            // More than any machine has cores, so that later tasks of their priority find no thread.
            for _ in 0..<1024 {
                Task.detached(priority: .medium) { while !release.isSet.load(ordering: .relaxed) {} }
            }
            for number in UInt8(2)...10 { _ = try await writer.put([number], [1], expectedModRevision: nil, lease: 0) }
        }.result
        for server in servers { server.cancel() }
        for server in servers { _ = await server.result }
        for member in members { await member.shutdown() }
        #expect(throws: Never.self) { try outcome.get() }
    }

    private static func serve(_ member: StoreMember, at port: Int) async throws {
        try await member.serve {
            var configuration = StoreServer.Configuration(listen: [])
            configuration.listenToPeers = [.tcp(host: "127.0.0.1", port: port)]
            try await StoreServer.servePeers(configuration, member: member, logger: silentLogger)
        } while: {
            try await untilCancelled()
        }
    }
}
