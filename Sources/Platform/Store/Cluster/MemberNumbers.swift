internal import Crypto
internal import MVCC
internal import Raft

/// Derives member and cluster IDs as etcd does, so that every initial member computes the same ones independently.
enum MemberNumbers {
    /// Returns a member ID: a hash of its peer URLs, the cluster token and, for a member added later, the time.
    static func member(peerURLs: [String], token: String, seconds: Int64? = nil) -> NodeID {
        let text = peerURLs.sorted().joined() + token + (seconds.map { String($0) } ?? "")
        return NodeID(Self.hash(Array(text.utf8)))
    }

    /// Returns a cluster ID: a hash of its members' IDs.
    static func cluster(of members: [NodeID]) -> UInt64 {
        var bytes: [UInt8] = []
        for member in members.sorted() { bytes.append(bigEndian: member.rawValue) }
        return Self.hash(bytes)
    }

    private static func hash(_ bytes: [UInt8]) -> UInt64 {
        let digest = Array(Insecure.SHA1.hash(data: bytes))
        return digest.span.bigEndian64(at: 0)
    }
}
