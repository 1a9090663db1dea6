internal import Core
package import KubernetesAPI
package import KubernetesClient

/// Follows a node's Ready condition while it starts.
package struct NodeReadiness: Sendable {
    private static let pollInterval = Duration.milliseconds(10)

    let name: String
    let client: KubernetesClient
    let clock: any WallClock
    /// True if the node cannot be ready until somebody installs a pod network. Any report then counts as ready.
    var awaitsNetwork = false

    package init(name: String, client: KubernetesClient, clock: any WallClock) {
        self.name = name
        self.client = client
        self.clock = clock
    }

    /// Returns the Ready condition that the kubelet last reported, or nil if the Node does not exist yet. Retries until
    /// the API server answers, since it may just have started or the machine may have been suspended.
    package func report() async throws -> CoreV1.NodeCondition? {
        while true {
            do {
                return try await self.client.get(CoreV1.Node.self, name: self.name).readyCondition
            } catch let error as StatusError where error.isNotFound {
                return nil
            } catch {
                try await self.clock.sleep(for: Self.pollInterval)
            }
        }
    }

    /// Returns the Ready condition from before this start. Waits, if necessary, until a new report would have a
    /// different heartbeat time.
    func formerReport() async throws -> CoreV1.NodeCondition? {
        let last = try await self.report()
        // Reports have the time in whole seconds.
        if last?.lastHeartbeatTime.seconds == self.clock.now().secondsSinceEpoch {
            try await self.clock.sleep(for: .seconds(1))
        }
        return last
    }

    /// Waits until the kubelet of this start says that the node is ready.
    func wait(after last: CoreV1.NodeCondition?) async throws {
        while true {
            let report = try await self.report()
            let isReady = report?.status == .true || (report != nil && self.awaitsNetwork)
            if isReady, report?.lastHeartbeatTime != last?.lastHeartbeatTime { return }
            try await self.clock.sleep(for: Self.pollInterval)
        }
    }
}

extension CoreV1.Node {
    package var readyCondition: CoreV1.NodeCondition? { self.status.conditions.first { $0.type == .ready } }
}
