internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Logging
internal import NodeConfiguration
internal import Runtime
internal import Supervision
internal import Transport

/// Connects a node's runtime to the cluster for image sharing: finds the other nodes, and records the pods' events.
struct ImageSources: Sendable {
    /// The time after which a pull goes on without the API server.
    private static let listTimeout = Duration.seconds(2)

    let recorder: EventRecorder
    private let options: ClusterOptions
    private let client: KubernetesClient

    init(_ options: ClusterOptions, client: KubernetesClient, logger: Logger) {
        self.options = options
        self.client = client
        self.recorder = EventRecorder(
            client: client,
            component: "martlet",
            host: options.nodeName,
            clock: CoalescingClock.system,
            logger: logger
        )
    }

    /// Returns the runtime's settings. The nodes are listed for each pull, so that an idle node does no work.
    func peers(tls: TLSClientConfiguration) -> ImagePeers {
        ImagePeers(mode: self.options.runtime.imageSharing, nodeName: self.options.nodeName, tls: tls) {
            let nodes = try await withTimeLimit(Self.listTimeout) {
                try await self.client.list(CoreV1.Node.self, ListOptions(resourceVersion: "0")).items
            }
            return Self.peers(among: nodes, of: self.options.nodeName)
        } report: { message, pod in
            let reference = CoreV1.ObjectReference {
                $0.apiVersion = "v1"
                $0.kind = "Pod"
                $0.namespace = pod.namespace
                $0.name = pod.name
                $0.uid = pod.uid
            }
            self.recorder.record(reference, .normal, reason: "PulledFromNode", message: message)
        }
    }

    /// Returns the other nodes that are Ready, control planes first. A worker cannot give itself their label.
    static func peers(among nodes: [CoreV1.Node], of name: String) -> [ImagePeer] {
        let peers = nodes.compactMap { node -> ImagePeer? in
            let port = Int(node.status.daemonEndpoints.kubeletEndpoint.port)
            // Only an IP is dialled, so that a node cannot make the others wait for a name lookup.
            let addresses = node.status.addresses.filter { $0.type == .internalIP }.compactMap { IPAddress($0.address) }
            guard node.metadata.name != name, (1...65_535).contains(port), let address = addresses.first,
                node.status.conditions.contains(where: { $0.type == .ready && $0.status == .true })
            else { return nil }
            return ImagePeer(
                name: node.metadata.name,
                endpoint: .tcp(host: address.description, port: port),
                isControlPlane: node.metadata.labels[NodeTrust.controlPlaneLabel] != nil,
                isTrusted: NodeTrust(of: node) == .full
            )
        }
        return peers.filter(\.isControlPlane) + peers.filter { !$0.isControlPlane }
    }
}

extension ClusterOptions {
    /// True if the node serves images to other nodes and fetches from them. In a kubeadm cluster, a node may not list
    /// the others, and their serving certificates cannot be verified.
    package var sharesImages: Bool {
        self.runtime.imageSharing != .disabled && self.isMultiNode && self.externalRuntime == nil
            && !self.isInKubeadmCluster
    }
}
