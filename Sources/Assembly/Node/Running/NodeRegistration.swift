internal import Core
internal import DesiredObjects
internal import Documents
internal import Identity
internal import Kubelet
internal import KubernetesAPI
package import KubernetesClient
internal import Logging
internal import Logs
package import NodeConfiguration
internal import NodeState
internal import Proxy
internal import Reporting
internal import Settings
internal import Supervision

/// A node's own Node object in a cluster of several: the source of its pod CIDR, and the place where it reports which
/// keys it uses.
package struct NodeRegistration: Sendable {
    /// The annotation by which a worker asks for its Node to be deleted, which it may not do itself.
    package static let leavingAnnotation = "martlet.io/leaving"
    private static let attemptsMax = 20
    private static let conflictBackoff = Backoff(first: .milliseconds(10), max: .milliseconds(120))

    let options: ClusterOptions
    let client: KubernetesClient
    let logger: Logger
    let clock: any WallClock = CoalescingClock.system
    /// The address behind which the node's tunnel has found it hidden.
    let translation = AddressTranslation()
    /// False in the node's process of a control plane, which may not set all labels and taints. The API server's
    /// process sets them instead.
    package var appliesMarks = true
    /// The annotations that the Node should have now.
    package let annotations: @Sendable () -> [String: String]

    package init(
        options: ClusterOptions,
        client: KubernetesClient,
        logger: Logger,
        annotations: @escaping @Sendable () -> [String: String]
    ) {
        self.options = options
        self.client = client
        self.logger = logger
        self.annotations = annotations
    }

    /// Makes the Node if there is none.
    package func create() async throws {
        do {
            _ = try await self.node()
        } catch let error as StatusError where error.isAlreadyExists {
            // The node's process has made it meanwhile.
        }
    }

    /// Makes the Node if there is none; waits for the control plane as long as it takes.
    /// - Returns: the options with the node's pod CIDR.
    func register() async throws -> ClusterOptions {
        var options = self.options
        var backoff = Backoff(first: .milliseconds(10), max: .seconds(5))
        while true {
            var reason = "no pod CIDR yet: the controllers have no leader, or a range of --pod-cidr is used up"
            do {
                let node = try await self.node()
                options.assignedPodRanges = self.podRanges(of: node)
                await self.logger.attempt { [ranges = options.assignedPodRanges] in
                    try ClusterLayout(self.options).podRanges.update(ranges.map(\.description))
                }
                try await self.mark(node)
                if !options.assignedPodRanges.isEmpty || !self.options.needsPodRange {
                    self.logger.succeeded(to: "register node", self.options.nodeName)
                    return options
                }
            } catch {
                try Task.checkCancellation()
                reason = "\(error)"
            }
            self.logger.failed(to: "register node", self.options.nodeName, cause: reason, logAfter: .seconds(10))
            try await self.clock.sleep(for: backoff.next())
        }
    }

    /// Keeps the label and the annotations; throws once the node's pod CIDR is no longer as registered.
    func keep(as registered: ClusterOptions) async throws {
        let informers = SharedInformers(self.client, logger: self.logger)
        let key = ObjectKey(name: registered.nodeName)
        let nodes = try informers.informer(CoreV1.Node.self, named: key)
        try await informers.run("registration", passingEvery: NodeContext.followInterval) {
            guard let node = nodes.get(key) else { return }
            let ranges = self.podRanges(of: node)
            if self.options.needsPodRange, !ranges.isEmpty, ranges != registered.assignedPodRanges {
                throw BootstrapError(.notReady, "the node's pod CIDR has changed to \(ranges.flagText)")
            }
            await self.logger.attempt { try await self.mark(node) }
        }
    }

    /// Brings the Node's labels and taints into line with its role and its settings.
    /// - Parameter isFirst: true to warn of taints that a worker may not change itself, which is done once per start.
    package func applyMarks(isFirst: Bool, cache: Informer<CoreV1.Node>? = nil) async throws {
        guard self.appliesMarks else { return }
        if let cache {
            guard let node = cache.list().first, self.options.marks.tainting(self.labelling(node)) != node else {
                return
            }
        }
        for attempt in 1... {
            let node: CoreV1.Node = try await self.client.get(name: self.options.nodeName)
            let labelled = self.labelling(node)
            var wanted = self.options.marks.tainting(labelled)
            if self.options.isWorker, wanted.spec.taints != node.spec.taints {
                wanted = labelled
                let remedy = "an administrator must change them with `kubectl taint node \(node.metadata.name)`"
                if isFirst { self.logger.warning("the Node does not have the configured taints: \(remedy)") }
            }
            do {
                if wanted != node { try await self.client.update(wanted) }
                return
            } catch let error as StatusError where error.isConflict && attempt < Self.attemptsMax {
                // Several controllers write a Node that has just become ready, one right after the other.
                try await self.clock.sleep(for: Self.conflictBackoff.delay(afterFailures: attempt))
            }
        }
    }

    /// The node's pod CIDRs in the order of the cluster's families; none unless it has one of each.
    private func podRanges(of node: CoreV1.Node) -> [CIDR] {
        let assigned = node.spec.podCIDRs.compactMap(CIDR.init(network:))
        let ranges = self.options.families.compactMap { family in assigned.first { $0.family == family } }
        return ranges.count == self.options.families.count ? ranges : []
    }

    private func node() async throws -> CoreV1.Node {
        do {
            return try await self.client.get(name: self.options.nodeName)
        } catch let error as StatusError where error.isNotFound {
            var node = CoreV1.Node { $0.metadata.name = self.options.nodeName }
            node = self.options.marks.tainting(self.appliesMarks ? self.labelling(node) : node)
            if self.options.hasCloudProvider {
                // The kubelet will find that the Node exists, and is not allowed to add the taint then.
                node.awaitCloudProvider(providedIPs: self.options.nodeAddresses.flagText)
            }
            return try await self.client.create(node)
        }
    }

    /// Returns the Node with the labels of its settings and of its role.
    private func labelling(_ node: CoreV1.Node) -> CoreV1.Node {
        var node = self.options.marks.labelling(node)
        guard !self.options.isWorker else { return node }
        // A control plane that is not to be marked as one must still serve ingress and supply images.
        let isUnmarked = self.options.skips(.markControlPlane)
        let label = isUnmarked ? NodeTrust.label : NodeTrust.controlPlaneLabel
        node.metadata.labels[label] = node.metadata.labels[label] ?? ""
        return node
    }

    private func mark(_ node: CoreV1.Node) async throws {
        var annotations = self.annotations()
        if self.options.networking.backend == .wireguard {
            let key = try WireGuardKey(path: ClusterLayout(self.options).wireGuardKey)
            annotations[PodRouter.publicKeyAnnotation] = key.publicKey
        }
        annotations[PodRouter.externalAddressAnnotation] = self.options.externalAddress?.description ?? ""
        let hasTunnel = self.options.isWorker && self.options.tunnel.enabled
        annotations[PodRouter.translatedAddressAnnotation] = hasTunnel ? self.translation.annotation : ""
        annotations = annotations.filter { node.metadata.annotations[$0.key] ?? "" != $0.value }
        guard !annotations.isEmpty else { return }
        try await self.client.mark(node: node.metadata.name, annotations: annotations)
    }
}

extension ClusterOptions {
    /// False if no Martlet component uses the pod CIDR, as when a CNI provider manages addresses by itself.
    var needsPodRange: Bool { !self.hasExternalNetwork || !self.skips(.proxy) }
}

extension KubernetesClient {
    /// Adds labels and annotations to a Node.
    package func mark(node name: String, labels: [String: String] = [:], annotations: [String: String] = [:])
        async throws
    {
        let patch: JSONValue = ["metadata": ["labels": JSONValue(labels), "annotations": JSONValue(annotations)]]
        try await self.patch(CoreV1.Node.self, name: name, patchType: .merge, bytes: patch.encoded)
    }
}

extension CoreV1.Node {
    /// True if the node has asked for its deletion, and may have it.
    package var isLeaving: Bool {
        self.metadata.annotations[NodeRegistration.leavingAnnotation] != nil && self.mayLeave
    }

    /// False if an administrator has tainted the Node. A node could drop such taints by leaving and registering again.
    package var mayLeave: Bool {
        self.spec.taints.allSatisfy { taint in
            ["node.kubernetes.io/", "node.cloudprovider.kubernetes.io/"].contains { taint.key.hasPrefix($0) }
        }
    }
}

extension JSONValue {
    package init(_ texts: [String: String]) { self = .object(JSONObject(byKey: texts.mapValues(JSONValue.string))) }
}
