internal import NodeConfiguration

/// A process's identity in leader election.
enum LeaderIdentity {
    static func make() -> String {
        "\(NodeAddress.hostName())_\(String(UInt64.random(in: 0...UInt64.max), radix: 16))"
    }
}
