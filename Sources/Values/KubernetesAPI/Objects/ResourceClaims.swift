/// The rules of ResourceClaims that the controller, the scheduler and the kubelet share.
package enum ResourceClaims {
    /// The ResourceClaim behind an entry of a pod's `spec.resourceClaims`.
    package enum Reference: Hashable, Sendable {
        /// A claim that the pod refers to by name, whoever created it.
        case named(String)
        /// A claim made from a template, which the pod must own.
        case generated(String)
        /// The claim is yet to be made from its template.
        case pending
        /// The pod's status says that no claim is needed.
        case unneeded

        /// The name of the claim, where there is one.
        package var name: String? {
            switch self {
            case .named(let name), .generated(let name): name
            case .pending, .unneeded: nil
            }
        }
    }

    /// The finalizer that keeps a claim while it is allocated.
    package static let finalizer = "resource.kubernetes.io/delete-protection"
    /// The annotation, with the value `true`, of the claim that the scheduler makes for a pod's extended resources.
    package static let extendedAnnotation = "resource.kubernetes.io/extended-resource-claim"
    /// The prefix that makes an extended resource of the name of any DeviceClass.
    package static let classResourcePrefix = "deviceclass.resource.kubernetes.io/"
    /// The most devices in one allocation.
    package static let devicesMax = 32
    /// The most entries in `status.reservedFor`.
    package static let consumersMax = 256

    /// Finds the claim that one of a pod's entries stands for.
    package static func reference(_ entry: CoreV1.PodResourceClaim, of pod: CoreV1.Pod) -> Reference {
        if let name = entry.resourceClaimName { return .named(name) }
        guard let status = pod.status.resourceClaimStatuses.first(where: { $0.name == entry.name }) else {
            return .pending
        }
        return status.resourceClaimName.map(Reference.generated) ?? .unneeded
    }

    /// The names of the claims that a pod is known to use, each once, including that of its extended resources.
    package static func names(of pod: CoreV1.Pod) -> [String] {
        var seen: Set<String> = []
        var names = pod.spec.resourceClaims.compactMap { Self.reference($0, of: pod).name }
        if let extended = pod.status.extendedResourceClaimStatus { names.append(extended.resourceClaimName) }
        return names.filter { seen.insert($0).inserted }
    }

    /// The name of the DeviceClass behind each extended resource (KEP-5004). Of several classes that name one resource,
    /// the newest counts, and of equally old ones the first by name.
    package static func extendedResources(of classes: [ResourceV1.DeviceClass]) -> [String: String] {
        let winnersLast = classes.sorted { left, right in
            (left.metadata.creationTimestamp.instant, right.metadata.name)
                < (right.metadata.creationTimestamp.instant, left.metadata.name)
        }
        var names: [String: String] = [:]
        for deviceClass in winnersLast {
            let name = deviceClass.metadata.name
            names[Self.classResourcePrefix + name] = name
            if let resource = deviceClass.spec.extendedResourceName { names[resource] = name }
        }
        return names
    }

    /// Kubernetes' message for a claim that is `pending`.
    package static func notCreated(for pod: CoreV1.Pod) -> String {
        "pod \"\(pod.metadata.namespace)/\(pod.metadata.name)\": ResourceClaim not created yet"
    }

    /// Kubernetes' message for a claim that the pod does not own; nil if it does.
    package static func ownerMismatch(of claim: ResourceV1.ResourceClaim, for pod: CoreV1.Pod) -> String? {
        let owner = claim.metadata.ownerReferences.first { $0.controller == true }
        guard owner?.uid != pod.metadata.uid else { return nil }
        return "ResourceClaim \(claim.metadata.namespace)/\(claim.metadata.name) was not created for Pod "
            + "\(pod.metadata.namespace)/\(pod.metadata.name) (Pod is not owner)"
    }

    /// A pod's entry in `status.reservedFor`.
    package static func consumer(_ pod: CoreV1.Pod) -> ResourceV1.ResourceClaimConsumerReference {
        ResourceV1.ResourceClaimConsumerReference {
            $0.resource = "pods"
            $0.name = pod.metadata.name
            $0.uid = pod.metadata.uid
        }
    }
}

extension ResourceV1.ResourceClaim {
    /// True if `status.reservedFor` has the pod.
    package func isReserved(for pod: CoreV1.Pod) -> Bool {
        self.status.reservedFor.contains { $0.uid == pod.metadata.uid }
    }
}
