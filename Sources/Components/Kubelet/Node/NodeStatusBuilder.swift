internal import Core
internal import KubernetesAPI

/// Computes the Node's metadata and status. Pure.
struct NodeStatusBuilder {
    /// The Kubernetes version that this kubelet implements.
    static let version = ProductVersion.kubernetes
    private static let imagesMax = 50

    let configuration: Kubelet.Configuration
    let machine: MachineFacts
    let diskBytes: UInt64
    /// The node's pressure conditions.
    let pressures: Set<NodePressure>
    /// The reason why the runtime is not ready to run pods; nil if it is.
    let runtimeProblem: String?
    var isShuttingDown = false
    let runtimeVersion: String
    /// The runtime's features and handlers; nil while its status is unavailable.
    var runtime: CRI.StatusResponse?
    let images: [CRI.Image]
    let port: Int
    /// The attached volumes that pods have; nil if they are unknown.
    var volumesInUse: VolumesInUse?
    /// Capacity and allocatable of device plugins, by resource name.
    var devices: [String: (capacity: Int, allocatable: Int)] = [:]

    /// The node to register.
    func node() -> CoreV1.Node {
        var node = CoreV1.Node()
        node.metadata.name = self.configuration.nodeName
        node.metadata.labels = self.labels
        node.metadata.annotations = Self.annotations
        node.spec.taints = self.configuration.nodeTaints
        if self.configuration.hasCloudProvider { node.awaitCloudProvider(providedIPs: self.providedIPs) }
        node.spec.providerID = self.configuration.providerID
        return node
    }

    /// The attach-detach controller attaches volumes, not the kubelet.
    private static let annotations = ["volumes.kubernetes.io/controller-managed-attach-detach": "true"]

    /// The addresses that a cloud provider must confirm; nil if they were only detected, or there is no provider.
    private var providedIPs: String? {
        let isBinding = self.configuration.hasCloudProvider && !self.configuration.areNodeIPsDetected
        return isBinding ? self.configuration.nodeIPs.joined(separator: ",") : nil
    }

    /// Labels of a new node.
    private var labels: [String: String] {
        self.machineLabels.merging(self.configuration.nodeLabels) { _, given in given }
    }

    /// The node labels that no configuration can override.
    private var machineLabels: [String: String] {
        [
            "kubernetes.io/hostname": self.configuration.nodeName,
            "kubernetes.io/arch": self.machine.architecture,
            "kubernetes.io/os": "linux",
            "beta.kubernetes.io/arch": self.machine.architecture,
            "beta.kubernetes.io/os": "linux",
        ]
    }

    /// Returns the updated metadata of an existing Node. Labels detected from the machine are always corrected,
    /// configured well-known labels only at registration. All other labels are left as they are.
    func metadata(after old: MetaV1.ObjectMeta, isRegistration: Bool) -> MetaV1.ObjectMeta {
        let own = self.labels.filter { label in
            isRegistration ? KubeletLabels.known.contains(label.key) : self.machineLabels[label.key] != nil
        }
        var metadata = old
        metadata.labels.merge(own) { _, own in own }
        metadata.annotations.merge(Self.annotations) { _, own in own }
        metadata.annotations[CoreV1.Node.providedIPAnnotation] = self.providedIPs
        return metadata
    }

    /// The status, with the conditions' transitions as of `now`.
    func status(previous: CoreV1.NodeStatus, now: Instant) -> CoreV1.NodeStatus {
        var status = previous
        // Extended resources that others have advertised are kept.
        let others = previous.capacity.filter { DeviceManager.isExtended($0.key) && self.devices[$0.key] == nil }
        let resources = NodeCapacity(
            configuration: self.configuration,
            machine: self.machine,
            diskBytes: self.diskBytes
        )
        status.capacity = others.merging(resources.capacity) { _, own in own }
        status.allocatable = others.merging(resources.allocatable) { _, own in own }
        for (name, amount) in self.devices {
            status.capacity[name] = Resource.Quantity(Quantity(Int64(amount.capacity)))
            status.allocatable[name] = Resource.Quantity(Quantity(Int64(amount.allocatable)))
        }
        if !self.configuration.hasCloudProvider || (previous.addresses.isEmpty && self.providedIPs != nil) {
            status.addresses =
                self.configuration.nodeIPs.map { Self.address(.internalIP, $0) }
                + self.configuration.externalIPs.map { Self.address(.externalIP, $0) }
                + [Self.address(.hostname, self.configuration.nodeName)]
        }
        status.daemonEndpoints.kubeletEndpoint.port = Int32(clamping: self.port)
        status.nodeInfo = self.info
        if let runtime = self.runtime {
            status.runtimeHandlers = runtime.runtimeHandlers.sorted { $0.name < $1.name }.map(Self.handler)
            let features = CoreV1.NodeFeatures {
                $0.supplementalGroupsPolicy = runtime.features.supplementalGroupsPolicy
            }
            // An old runtime says nothing about its features.
            status.features = runtime.hasFeatures ? features : nil
        }
        status.declaredFeatures = self.declaredFeatures
        status.images = self.imageList
        status.volumesInUse = self.volumesInUse?.list(after: previous.volumesInUse) ?? previous.volumesInUse
        status.conditions = self.conditions(previous: previous.conditions, now: now)
        return status
    }

    private var declaredFeatures: [String] {
        let gates = self.configuration.features
        // Streams are passed on to the runtime as they are, and not every runtime has the current WebSocket protocols.
        return DeclaredFeature.allCases.filter { $0 != .webSockets && gates.has(named: $0.rawValue) }.map(\.rawValue)
    }

    private static func handler(_ handler: CRI.RuntimeHandler) -> CoreV1.NodeRuntimeHandler {
        CoreV1.NodeRuntimeHandler {
            $0.name = handler.name
            $0.features = CoreV1.NodeRuntimeHandlerFeatures {
                $0.recursiveReadOnlyMounts = handler.features.recursiveReadOnlyMounts
                $0.userNamespaces = handler.features.userNamespaces
            }
        }
    }

    private static func address(_ type: CoreV1.NodeAddressType, _ address: String) -> CoreV1.NodeAddress {
        CoreV1.NodeAddress {
            $0.type = type
            $0.address = address
        }
    }

    private var info: CoreV1.NodeSystemInfo {
        CoreV1.NodeSystemInfo {
            $0.machineID = self.machine.machineID
            $0.systemUUID = self.machine.systemUUID
            $0.bootID = self.machine.bootID
            $0.kernelVersion = self.machine.kernelVersion
            $0.osImage = self.machine.osImage
            $0.containerRuntimeVersion = self.runtimeVersion
            $0.kubeletVersion = Self.version
            $0.operatingSystem = "linux"
            $0.architecture = self.machine.architecture
            $0.runningInUserNamespace = self.machine.isInUserNamespace
            if self.machine.swapBytes > 0 { $0.swap = CoreV1.NodeSwapStatus { $0.capacity = self.machine.swapBytes } }
        }
    }

    /// The largest images, by all their names.
    private var imageList: [CoreV1.ContainerImage] {
        self.images.sorted { ($0.size, $0.id) > ($1.size, $1.id) }.prefix(Self.imagesMax).map { image in
            CoreV1.ContainerImage {
                $0.names = Array((image.repoDigests + image.repoTags).prefix(5))
                $0.sizeBytes = Int64(clamping: image.size)
            }
        }
    }

    // MARK: Conditions

    private func conditions(previous: [CoreV1.NodeCondition], now: Instant) -> [CoreV1.NodeCondition] {
        var wanted = NodePressure.allCases.map { pressure in
            let isPresent = self.pressures.contains(pressure)
            let (reason, message) = pressure.words(isUnderPressure: isPresent)
            return Self.condition(
                .init(rawValue: pressure.rawValue),
                isTrue: isPresent,
                reason: reason,
                message: message
            )
        }
        let problems = [self.runtimeProblem, self.isShuttingDown ? "node is shutting down" : nil].compactMap(\.self)
        if !problems.isEmpty {
            let list = problems.joined(separator: ", ")
            let text = problems.count == 1 ? list : "[\(list)]"
            wanted.append(Self.condition(.ready, isTrue: false, reason: "KubeletNotReady", message: text))
        } else {
            wanted.append(
                Self.condition(
                    .ready,
                    isTrue: true,
                    reason: "KubeletReady",
                    message: "kubelet is posting ready status"
                )
            )
        }
        for index in wanted.indices {
            let old = previous.first { $0.type == wanted[index].type }
            wanted[index].lastHeartbeatTime = MetaV1.Time(now)
            let isSame = old?.status == wanted[index].status
            wanted[index].lastTransitionTime = isSame ? old?.lastTransitionTime ?? MetaV1.Time(now) : MetaV1.Time(now)
        }
        let own = Set(wanted.map(\.type))
        return wanted + previous.filter { !own.contains($0.type) }
    }

    private static func condition(
        _ type: CoreV1.NodeConditionType,
        isTrue: Bool,
        reason: String,
        message: String
    ) -> CoreV1.NodeCondition {
        CoreV1.NodeCondition {
            $0.type = type
            $0.status = isTrue ? .true : .false
            $0.reason = reason
            $0.message = message
        }
    }
}
