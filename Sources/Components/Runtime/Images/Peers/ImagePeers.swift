package import Transport

/// The settings with which a runtime fetches images from the other nodes of its cluster.
package struct ImagePeers: Sendable {
    /// The annotation of a CRI `ImageSpec` with the container's pull policy. Only `IfNotPresent` lets other nodes
    /// resolve a name.
    static let policyAnnotation = "martlet.io/image-pull-policy"

    let mode: ImageSharing
    let nodeName: String
    let tls: TLSClientConfiguration
    let list: @Sendable () async throws -> [ImagePeer]
    let report: @Sendable (String, CRI.PodSandboxMetadata) -> Void
    /// The time that a node has to connect and answer a search.
    var searchTimeout = Duration.seconds(2)
    /// The time for which a node may send nothing of a blob.
    var idleTimeout = Duration.seconds(5)

    /// - Parameters:
    ///   - tls: the cluster's CA, and the client certificate of the node `nodeName`.
    ///   - list: returns the other nodes that are worth asking. It must limit its own time.
    ///   - report: takes a sentence on an image that came from other nodes, and the pod that it was pulled for.
    package init(
        mode: ImageSharing,
        nodeName: String,
        tls: TLSClientConfiguration,
        list: @escaping @Sendable () async throws -> [ImagePeer],
        report: @escaping @Sendable (String, CRI.PodSandboxMetadata) -> Void
    ) {
        self.mode = mode
        self.nodeName = nodeName
        self.tls = tls
        self.list = list
        self.report = report
    }
}
