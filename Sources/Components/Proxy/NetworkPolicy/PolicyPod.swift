internal import Core
internal import KubernetesAPI

/// The part of a pod that NetworkPolicies depend on. Nodes get no other fields: see `PodAddressEndpoint.reduced`.
struct PolicyPod: Hashable, Sendable {
    /// The attributes by which a policy can tell pods apart, other than the address. A workload's replicas share them.
    struct Identity: Hashable, Sendable {
        var namespace: String
        var labels: [String: String]
        var ports: [PolicyPorts.Name: [Int]] = [:]
    }

    /// The strength of a pod's claim to an address that another pod's status names as well.
    enum Standing: Comparable, Sendable {
        case terminating, unready, ready
    }

    /// The UID that the pod's sandbox has: for a mirror pod that of its static pod.
    let uid: String
    let nodeName: String
    /// The pod's addresses, at most one per IP family.
    let addresses: [PolicyAddress]
    let standing: Standing
    private(set) var identity: Identity

    /// Nil for a pod that has no address of its own: it has ended, or is on the host's network.
    init?(_ pod: CoreV1.Pod) {
        let metadata = pod.metadata
        let spec = pod.spec
        let status = pod.status
        guard !spec.hostNetwork, !status.hasTerminalPhase else { return nil }
        self.uid = metadata.annotations["kubernetes.io/config.mirror"] ?? metadata.uid
        self.nodeName = spec.nodeName
        let addresses = ([status.podIP] + status.podIPs.map(\.ip)).compactMap { IPAddress($0) }
        self.addresses = IPFamily.allCases.compactMap { family in addresses.first { $0.family == family }?.policyAddress
        }
        let isReady = status.conditions.contains { $0.type == .ready && $0.status == .true }
        self.standing = metadata.deletionTimestamp != nil ? .terminating : isReady ? .ready : .unready
        self.identity = Identity(namespace: metadata.namespace, labels: metadata.labels)
        let sidecars = spec.initContainers.filter(\.isSidecar)
        for port in (spec.containers + sidecars).flatMap(\.ports) where !port.name.isEmpty {
            guard let transport = PolicyPorts.Transport(api: port.protocol) else { continue }
            let name = PolicyPorts.Name(transport: transport, text: port.name)
            self.identity.ports[name, default: []].append(Int(port.containerPort))
        }
    }
}
