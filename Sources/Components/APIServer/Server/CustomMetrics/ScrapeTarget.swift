internal import Core
internal import KubernetesAPI

/// A pod's Prometheus endpoint, by its `prometheus.io/` annotations.
///
/// The pod's owner writes those, and so chooses only among the ports and paths of the pod itself: the address is the
/// one that its kubelet reports, and a pod in the host's network, whose ports are the node's, has no target.
struct ScrapeTarget: Hashable, Sendable {
    private static let pathBytesMax = 1024

    let address: String
    let port: Int
    let path: String
    let isSecure: Bool

    /// Nil for a pod that does not ask to be scraped, or may not be.
    init?(_ pod: CoreV1.Pod) {
        func annotation(_ name: String) -> String? { pod.metadata.annotations["prometheus.io/\(name)"] }
        let declared = pod.spec.containers.flatMap(\.ports).first { ![.udp, .sctp].contains($0.protocol) }?
            .containerPort
        let path = annotation("path") ?? "/metrics"
        let scheme = annotation("scheme") ?? "http"
        // The address of a pod that has ended may be another's by now.
        guard annotation("scrape") == "true", pod.status.phase == .running, pod.metadata.deletionTimestamp == nil,
            !pod.spec.hostNetwork, let address = try? ProxyableAddress.check(pod.status.podIP),
            let port = UInt16(annotation("port") ?? String(declared ?? 0)), port > 0,
            scheme == "http" || scheme == "https", path.hasPrefix("/"), path.utf8.count <= Self.pathBytesMax,
            path.utf8.allSatisfy({ (0x21...0x7E).contains($0) })
        else { return nil }
        self.address = address
        self.port = Int(port)
        self.path = path
        self.isSecure = scheme == "https"
    }
}
