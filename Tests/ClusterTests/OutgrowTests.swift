import TestSupport
import Testing

/// The API server on a cluster of three store processes, of which one is killed while it is used.
@Suite(.isolatedMachine)
struct OutgrowTests {
    /// Whose processes they are.
    enum Kind: String, Sendable {
        case etcd
        case martlet
    }

    @Test(.needs("/usr/bin/etcdctl", "/usr/bin/etcd"), arguments: LongTests.cases([Kind.martlet, .etcd]))
    func aStoreThatLosesItsLeaderGoesOnServing(_ kind: Kind) throws {
        let output = try IsolatedMachine.run(
            ShellScript.text(
                "Outgrow/a-store-that-loses-its-leader-goes-on-serving",
                variables: ["kind": kind.rawValue]
            )
        )
        #expect(output["ready"] == "ok", "\(output)")
        #expect(Int(output["leader"] ?? "") != nil, "\(output)")
        // A write whose answer was lost may have happened: it alone is told as an error. The others just took longer.
        let created = Int(output["created"]?.split(separator: "\n").first ?? "") ?? 0
        // Each client may lose two: one with its connection, and one that a follower hands to the dead leader.
        #expect(created >= 116, "\(output["created"] ?? "")")
        let stored = Int(output["stored"] ?? "") ?? 0
        #expect(stored >= created && stored <= 120, "\(output["stored"] ?? "")")
        #expect(output["watched"] == "\(stored)", "\(output["watched"] ?? "")")
        #expect(
            output["reads"] == "configmap/c7\nconfigmap \"c7\" deleted from default namespace",
            "\(output["reads"] ?? "")"
        )
    }
}
