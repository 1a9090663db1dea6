internal import KubernetesClient

/// All that the objects of a cluster ask of the routing table. It is collected before anything is added, so that the
/// hosts and the room that a namespace gets do not depend on the order in which objects are read.
struct TableDemand {
    var hosts: [HostRequest] = []
    /// The bytes that the objects of each namespace take, without their key pairs.
    private(set) var bytes: [String: Int] = [:]
    /// The TLS Secrets to which the objects of each namespace refer.
    var keyPairs: [String: Set<ObjectKey>] = [:]

    /// Adds the size of an object, unless it is too large to be served in any case.
    mutating func add(_ size: (rules: Int, bytes: Int), for namespace: String) {
        guard size.rules <= TableBuilder.rulesPerObjectMax, size.bytes <= TableBuilder.bytesPerObjectMax else { return }
        self.bytes[namespace, default: 0] += size.bytes
    }
}
