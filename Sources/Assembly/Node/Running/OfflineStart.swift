internal import Core
internal import KubernetesClient
internal import Linux
package import NodeConfiguration
internal import NodeState

/// The start of a node whose API server is away, so that its static pods run. It uses the pod CIDR that it had last.
package struct OfflineStart: Sendable {
    /// The time for which the node waits for the API server first.
    private static let timeout = Duration.seconds(5)

    private let options: ClusterOptions
    private let clock: any WallClock
    private let due: Instant

    /// Begins to wait.
    package init(_ options: ClusterOptions, clock: any WallClock) {
        self.options = options
        self.clock = clock
        self.due = clock.steady() + Self.timeout
    }

    /// The options to start with, once the node has waited long enough; nil while it lacks manifests or a pod CIDR.
    package var readyOptions: ClusterOptions? {
        let directory = self.options.staticPodDirectory
        guard self.options.isMultiNode, self.clock.steady() >= self.due,
            (try? Files.names(in: directory))?.contains(where: { !Files.exists("\(directory)/\($0)/.") }) == true
        else { return nil }
        var options = self.options
        options.assignedPodRanges = ClusterLayout(self.options).podRanges.readOrEmpty().compactMap(CIDR.init(network:))
        return options.assignedPodRanges.isEmpty && options.needsPodRange ? nil : options
    }

    /// Waits for `readyOptions`.
    func wait() async throws -> ClusterOptions {
        while true {
            if let options = self.readyOptions { return options }
            try await self.clock.sleep(for: .seconds(1))
        }
    }
}

extension ClusterOptions {
    /// The directory in which the kubelet looks for the manifests of static pods.
    package var staticPodDirectory: String {
        self.kubelet.staticPodPath ?? ClusterLayout(self).manifests
    }
}
