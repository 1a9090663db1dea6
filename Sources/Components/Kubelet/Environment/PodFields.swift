internal import KubernetesAPI

/// The downward API: `fieldRef` and `resourceFieldRef`.
struct PodFields: Sendable {
    let pod: CoreV1.Pod
    let node: NodeFacts
    /// The pod's addresses; empty before its sandbox runs.
    let podIPs: [String]

    /// Returns the value of a field; nil for an unsupported path.
    func field(_ path: String) -> String? {
        let metadata = self.pod.metadata
        switch path {
        case "metadata.name": return metadata.name
        case "metadata.namespace": return metadata.namespace
        case "metadata.uid": return metadata.uid
        case "metadata.labels": return Self.lines(metadata.labels)
        case "metadata.annotations": return Self.lines(metadata.annotations)
        case "spec.nodeName": return self.node.name
        case "spec.serviceAccountName": return self.pod.spec.serviceAccountName
        case "status.hostIP": return self.node.ips.first ?? ""
        case "status.hostIPs": return self.node.ips.joined(separator: ",")
        case "status.podIP": return self.podIPs.first ?? ""
        case "status.podIPs": return self.podIPs.joined(separator: ",")
        default: break
        }
        if let key = Self.subscriptKey(path, of: "metadata.labels") { return metadata.labels[key] ?? "" }
        if let key = Self.subscriptKey(path, of: "metadata.annotations") { return metadata.annotations[key] ?? "" }
        return nil
    }

    /// The contents of a downward API volume file; nil for an invalid reference.
    func text(of item: CoreV1.DownwardAPIVolumeFile) -> String? {
        if let reference = item.fieldRef { return self.field(reference.fieldPath) }
        guard let reference = item.resourceFieldRef else { return nil }
        let containers = self.pod.spec.initContainers + self.pod.spec.containers
        return containers.first { $0.name == reference.containerName }.flatMap { self.resource(reference, in: $0) }
    }

    /// The contents of the pod's downward API volume files, in order, and only once for files of the same field.
    var volumeTexts: [String?] {
        let items = self.pod.spec.volumes.map(\.volumeSource).flatMap { source in
            let projections = (source.projected?.sources ?? []).compactMap(\.downwardAPI)
            return (source.downwardAPI?.items ?? []) + projections.flatMap(\.items)
        }
        var paths: Set<String> = []
        return items.filter { $0.fieldRef.map { paths.insert($0.fieldPath).inserted } ?? true }.map(self.text(of:))
    }

    /// `metadata.labels['app']` → `app`.
    private static func subscriptKey(_ path: String, of field: String) -> String? {
        guard path.hasPrefix(field + "['"), path.hasSuffix("']") else { return nil }
        return String(path.dropFirst(field.count + 2).dropLast(2))
    }

    /// A line for each pair, with the value in quotes.
    private static func lines(_ pairs: [String: String]) -> String {
        pairs.keys.sorted().map { key in "\(key)=\(GoSyntax.quoted(pairs[key] ?? ""))" }.joined(separator: "\n")
    }

    /// Returns a container's request or limit, in units of the divisor; nil for an unsupported resource.
    func resource(_ selector: CoreV1.ResourceFieldSelector, in container: CoreV1.Container) -> String? {
        var container = container
        container.resources.limits = container.resources.limits.filter { !$0.value.amount.isZero }
        return selector.amount(in: container, unlimited: self.defaultLimit)
    }

    /// The limit of a container that sets none: the pod's, or else the node's allocatable.
    private func defaultLimit(of resource: String) -> Quantity {
        if let limit = self.pod.spec.resources?.limit(of: resource) { return limit }
        // Without a limit, a container gets no huge pages at all.
        return resource.hasPrefix("hugepages-") ? .zero : self.node.allocatable[resource] ?? .zero
    }
}
