internal import KubernetesAPI

/// A container's use of a ResourceClaim, through `resources.claims` or as an extended resource.
struct ClaimUse {
    /// The name of the ResourceClaim.
    var claim: String
    /// The request whose devices the container gets; empty for all.
    var request: String
    /// The name in `allocatedResourcesStatus`; nil for an extended resource, whose health Kubernetes does not show.
    var statusName: String?

    static func all(of container: CoreV1.Container, in pod: CoreV1.Pod) -> [ClaimUse] {
        var uses = container.resources.claims.compactMap { use -> ClaimUse? in
            guard let entry = pod.spec.resourceClaims.first(where: { $0.name == use.name }),
                let claim = ResourceClaims.reference(entry, of: pod).name
            else { return nil }
            let name = use.request.isEmpty ? "claim:\(use.name)" : "claim:\(use.name)/\(use.request)"
            return ClaimUse(claim: claim, request: use.request, statusName: name)
        }
        guard let extended = pod.status.extendedResourceClaimStatus else { return uses }
        for mapping in extended.requestMappings where mapping.containerName == container.name {
            uses.append(ClaimUse(claim: extended.resourceClaimName, request: mapping.requestName))
        }
        return uses
    }

    /// True if the container gets this device of the claim. A driver may name the subrequest: `request/subrequest`.
    func covers(_ device: DRAPluginAPI.Device) -> Bool {
        self.request.isEmpty || device.requestNames.isEmpty
            || device.requestNames.contains { $0 == self.request || $0.utf8.starts(with: "\(self.request)/".utf8) }
    }
}

extension CoreV1.Pod {
    /// True if the pod needs a ResourceClaim.
    var usesClaims: Bool { !self.spec.resourceClaims.isEmpty || self.status.extendedResourceClaimStatus != nil }

    /// The pod without the extended resources that a ResourceClaim provides, which are not the node's to give.
    var withoutClaimedResources: CoreV1.Pod {
        guard self.status.extendedResourceClaimStatus != nil else { return self }
        var pod = self
        pod.spec.initContainers = self.spec.initContainers.map(self.withoutClaimedResources(of:))
        pod.spec.containers = self.spec.containers.map(self.withoutClaimedResources(of:))
        return pod
    }

    /// One of the pod's containers, as `withoutClaimedResources` has it.
    func withoutClaimedResources(of container: CoreV1.Container) -> CoreV1.Container {
        var container = container
        for mapping in self.status.extendedResourceClaimStatus?.requestMappings ?? []
        where mapping.containerName == container.name {
            container.resources.requests[mapping.resourceName] = nil
            container.resources.limits[mapping.resourceName] = nil
        }
        return container
    }
}
