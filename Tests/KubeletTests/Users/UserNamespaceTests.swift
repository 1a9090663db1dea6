import KubernetesAPI
import Linux
import Testing
import Wire

@testable import Kubelet

/// The ranges of ids that pods with users of their own get.
struct UserNamespaceTests {
    private static func withNode(
        podsMax: Int,
        _ body: (_ root: String, _ make: () -> UserNamespaces) async throws -> Void
    ) async throws {
        let root = "/tmp/martlet-users-\(UInt64.random(in: 0...UInt64.max))"
        defer { try? Files.removeTree(root) }
        var configuration = Kubelet.Configuration(nodeName: "n", nodeIPs: [], runtimeSocketPath: "")
        configuration.rootDirectory = root
        configuration.maxPods = podsMax
        let settings = configuration
        try await body(root) { UserNamespaces(settings, random: { $0.lowerBound }) }
    }

    private static func pod(_ uid: String, below root: String, hostUsers: Bool? = false) throws -> CoreV1.Pod {
        try Files.makeDirectories("\(root)/pods/\(uid)")
        return CoreV1.Pod {
            $0.metadata.uid = uid
            $0.spec.hostUsers = hostUsers
        }
    }

    @Test func noTwoPodsShareOne() async throws {
        try await Self.withNode(podsMax: 2) { root, make in
            let users = make()
            let a = try Self.pod("a", below: root)
            let b = try Self.pod("b", below: root)
            let first = try #require(try await users.namespace(for: a))
            #expect(first.mode == .pod)
            #expect(first.uids == first.gids)
            #expect(first.uids.map { [$0.containerId, $0.hostId, $0.length] } == [[0, 65_536, 65_536]])
            #expect(try await users.namespace(for: b)?.uids.map(\.hostId) == [131_072])
            // Another kubelet finds what this one gave.
            #expect(try await make().namespace(for: a) == first)
            let c = try Self.pod("c", below: root)
            await #expect(throws: OperationError("could not find an empty slot to allocate a user namespace")) {
                try await users.namespace(for: c)
            }
            try Files.removeTree("\(root)/pods/a")
            #expect(try await users.namespace(for: c) == first)
        }
    }

    @Test func rangesOfAnotherSizeAreKeptAndAvoided() async throws {
        try await Self.withNode(podsMax: 9) { root, make in
            var configuration = Kubelet.Configuration(nodeName: "n", nodeIPs: [], runtimeSocketPath: "")
            configuration.rootDirectory = root
            configuration.userIDsPerPod = 131_072
            var ranges: [[UInt32]] = []
            let larger = UserNamespaces(configuration, random: { $0.lowerBound })
            for (uid, users) in [("a", larger), ("a", make()), ("b", make()), ("c", make())] {
                let ids = try await users.namespace(for: Self.pod(uid, below: root))?.uids ?? []
                ranges += ids.map { [$0.hostId >> 16, $0.length >> 16] }
            }
            #expect(ranges == [[2, 2], [2, 2], [1, 1], [4, 1]])
        }
    }

    @Test func rangesAreDrawnAtRandom() async throws {
        try await Self.withNode(podsMax: 9) { root, _ in
            var configuration = Kubelet.Configuration(nodeName: "n", nodeIPs: [], runtimeSocketPath: "")
            configuration.rootDirectory = root
            var firsts: Set<UInt32> = []
            for _ in 0..<4 {
                let ids = try await UserNamespaces(configuration).namespace(for: Self.pod("a", below: root))?.uids ?? []
                firsts.formUnion(ids.map(\.hostId))
                try Files.removeTree("\(root)/pods/a")
            }
            #expect(firsts.count > 1)
            #expect(firsts.allSatisfy { (65_536..<1_000_000_000).contains($0) })
        }
    }

    @Test(arguments: [nil, true])
    func othersHaveTheMachines(_ hostUsers: Bool?) async throws {
        try await Self.withNode(podsMax: 1) { root, make in
            let pod = try Self.pod("a", below: root, hostUsers: hostUsers)
            #expect(try await make().namespace(for: pod) == nil)
        }
    }
}
