internal import KubernetesAPI
internal import Wire

extension ConditionalDefaults {
    static func addPods(_ table: inout RuleTable) {
        table.add(CoreV1.Pod.self) { pod in
            Self.requestsFromLimits(&pod.spec)
            pod.spec.enableServiceLinks = pod.spec.enableServiceLinks ?? true
            if pod.spec.hostNetwork { Self.hostPorts(&pod.spec) }
            if pod.spec.terminationGracePeriodSeconds ?? 0 < 0 { pod.spec.terminationGracePeriodSeconds = 1 }
        }
        table.add(CoreV1.PodStatus.self) { status in
            // `podIP` is the first of `podIPs`. It wins if they differ, because older clients set only that field.
            let address = status.podIP.orDefault(status.podIPs.first?.ip ?? "")
            guard !address.isEmpty else { return }
            status.podIP = address
            if status.podIPs.first?.ip != address { status.podIPs = [CoreV1.PodIP { $0.ip = address }] }
        }
        table.add(CoreV1.PodSpec.self) { spec in
            // `serviceAccount` is the old name of `serviceAccountName`; both show the same.
            spec.serviceAccountName = spec.serviceAccountName.orDefault(spec.serviceAccount)
            spec.serviceAccount = spec.serviceAccountName
        }
        table.add(CoreV1.Container.self) { container in
            if container.imagePullPolicy.isEmpty { container.imagePullPolicy = Self.pullPolicy(of: container.image) }
        }
        table.add(CoreV1.EphemeralContainerCommon.self) { container in
            if container.imagePullPolicy.isEmpty { container.imagePullPolicy = Self.pullPolicy(of: container.image) }
        }
        table.add(CoreV1.Volume.self) { volume in
            if volume.volumeSource.underlying.isEmpty {
                volume.volumeSource.emptyDir = CoreV1.EmptyDirVolumeSource()
            }
        }
        table.add(CoreV1.ImageVolumeSource.self) { image in
            image.pullPolicy = image.pullPolicy.orDefault(Self.pullPolicy(of: image.reference))
        }
        table.add(CoreV1.ResourceFieldSelector.self) { selector in
            // JSON always includes `divisor`. Unless it is stored now, the next write would change a template, and with
            // it every pod.
            if selector.divisor.string.isEmpty { selector.divisor = Resource.Quantity(.zero) }
        }
        table.add(CoreV1.ResourceRequirements.self) { resources in
            var limits = resources.limits
            var requests = resources.requests
            if Self.round(&limits) { resources.limits = limits }
            if Self.round(&requests) { resources.requests = requests }
        }
    }

    /// Returns the default pull policy. The tag `latest`, explicit or implied, can move, so it is always pulled.
    static func pullPolicy(of image: String) -> CoreV1.PullPolicy {
        // Another tag or a digest decides the matter, whether or not the reference is valid.
        let lastMark = image.utf8.last { $0 == UInt8(ascii: ":") || $0 == UInt8(ascii: "/") }
        if lastMark == UInt8(ascii: ":"), !image.contains("latest") { return .ifNotPresent }
        return ImageName.tag(of: image) == "latest" ? .always : .ifNotPresent
    }

    /// Defaults each container's missing requests to its limits.
    private static func requestsFromLimits(_ spec: inout CoreV1.PodSpec) {
        func fill(_ containers: inout [CoreV1.Container]) {
            for index in containers.indices {
                let limits = containers[index].resources.limits
                let requests = containers[index].resources.requests
                guard limits.keys.contains(where: { requests[$0] == nil }) else { continue }
                containers[index].resources.requests = limits.merging(requests) { $1 }
            }
        }
        fill(&spec.containers)
        fill(&spec.initContainers)
    }

    private static func hostPorts(_ spec: inout CoreV1.PodSpec) {
        func fill(_ containers: inout [CoreV1.Container]) {
            for index in containers.indices where containers[index].ports.contains(where: { $0.hostPort == 0 }) {
                containers[index].ports = containers[index].ports.map { port in
                    var port = port
                    if port.hostPort == 0 { port.hostPort = port.containerPort }
                    return port
                }
            }
        }
        fill(&spec.containers)
        fill(&spec.initContainers)
    }

    /// Amounts are kept to the thousandth, rounded up.
    /// - Returns: true if an amount changed.
    @discardableResult static func round(_ amounts: inout [String: Resource.Quantity]) -> Bool {
        var isChanged = false
        for (name, amount) in amounts {
            guard let rounded = (try? Quantity(amount.string))?.rounded(to: -3), rounded.description != amount.string
            else { continue }
            amounts[name] = Resource.Quantity(rounded)
            isChanged = true
        }
        return isChanged
    }
}
