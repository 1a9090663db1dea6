internal import KubernetesAPI

extension CoreV1.ResourceRequirements {
    /// The resources that can be resized in place.
    static let resizable = ["cpu", "memory"]

    /// Returns the resizable resources whose request or limit has another amount in `other`.
    func differences(from other: Self) -> [String] {
        guard self != other else { return [] }
        return Self.resizable.filter { name in
            self.requests[name]?.amount != other.requests[name]?.amount
                || self.limits[name]?.amount != other.limits[name]?.amount
        }
    }

    /// Returns the limit of a resource; nil if there is none, for which zero also stands.
    func limit(of name: String) -> Quantity? { (self.limits[name]?.amount).flatMap { $0.isZero ? nil : $0 } }
}

/// The size of a pod: the CPU and memory of its containers, and its pod-level resources (KEP-2837).
extension CoreV1.PodSpec {
    /// True if another version of the same pod has the same size.
    func hasSize(of other: Self) -> Bool {
        let none = CoreV1.ResourceRequirements()
        return (self.resources ?? none).differences(from: other.resources ?? none).isEmpty
            && zip(self.initContainers + self.containers, other.initContainers + other.containers).allSatisfy {
                $0.resources.differences(from: $1.resources).isEmpty
            }
    }

    /// Returns this spec with the size of another version of the same pod.
    func withSize(of other: Self) -> Self {
        guard !self.hasSize(of: other) else { return self }
        var spec = self
        spec.resources = other.resources
        spec.setResources((other.initContainers + other.containers).map { ($0.name, $0.resources) })
        return spec
    }

    /// Replaces the resources of the named containers.
    mutating func setResources(_ pairs: [(String, CoreV1.ResourceRequirements)]) {
        let resources = Dictionary(pairs) { first, _ in first }
        func replaced(_ container: CoreV1.Container) -> CoreV1.Container {
            var container = container
            if let known = resources[container.name] { container.resources = known }
            return container
        }
        self.containers = self.containers.map(replaced)
        self.initContainers = self.initContainers.map(replaced)
    }

    /// The limits of the pod as a whole. Without a pod-level limit, a resource is limited only if every container has
    /// a limit for it, because a container without one may use all that is available.
    var enforcedLimits: [String: Quantity] {
        let containers = self.initContainers + self.containers
        return PodResources.limits(of: self).filter { name, _ in
            self.resources?.limit(of: name) != nil || containers.allSatisfy { $0.resources.limit(of: name) != nil }
        }
    }
}
