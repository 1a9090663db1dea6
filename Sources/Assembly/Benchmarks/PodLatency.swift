internal import KubernetesAPI
internal import KubernetesClient

/// Pod startup latency: from the create request to phase Running, with the image present.
struct PodLatency {
    var client: KubernetesClient
    var image: String
    var namespace = "default"
    var resources = CoreV1.ResourceRequirements()
    var graceSeconds: Int64 = 0

    /// Measures pods one at a time; each is deleted before the next is created.
    func measure(count: Int) async throws -> Samples {
        var samples = Samples()
        for index in 0..<count {
            let (pod, duration) = try await self.start("bench-\(index)")
            samples.append(duration)
            try await self.remove(pod)
        }
        return samples
    }

    /// Creates a pod, and returns it with the time until it ran.
    func start(_ name: String) async throws -> (CoreV1.Pod, Duration) {
        let clock = ContinuousClock()
        let selector = "metadata.name=\(name)"
        let list: ObjectList<CoreV1.Pod> = try await self.client.list(
            namespace: self.namespace,
            ListOptions(fieldSelector: selector)
        )
        let options = WatchOptions(fieldSelector: selector, resourceVersion: list.resourceVersion)
        let events: WatchStream<CoreV1.Pod> = try await self.client.watch(namespace: self.namespace, options)
        let start = clock.now
        try await self.client.create(self.pod(name))
        for try await event in events {
            guard case .modified(let pod) = event, try Self.isRunning(pod) else { continue }
            return (pod, clock.now - start)
        }
        throw BenchError(message: "the watch ended before pod \(name) ran")
    }

    /// Measures the time until all of many concurrently created pods are running.
    func startTogether(count: Int) async throws -> Duration {
        let list: ObjectList<CoreV1.Pod> = try await self.client.list(namespace: self.namespace)
        let begin = ContinuousClock.now
        async let created: Void = withThrowingTaskGroup(of: Void.self) { group in
            for index in 0..<count {
                group.addTask { _ = try await self.client.create(self.pod("together-\(index)")) }
            }
            try await group.waitForAll()
        }
        var running: Set<String> = []
        for try await event in self.client.watch(CoreV1.Pod.self, namespace: self.namespace, after: list) {
            let name = event.object.metadata.name
            if event.type != .deleted, try Self.isRunning(event.object), name.hasPrefix("together-") {
                running.insert(name)
            }
            if running.count == count { break }
        }
        let duration = ContinuousClock.now - begin
        try await created
        return duration
    }

    /// Deletes all pods of the namespace, and waits until they are gone.
    func removeAll() async throws {
        let list: ObjectList<CoreV1.Pod> = try await self.client.list(namespace: self.namespace)
        var left = list.items.count
        guard left > 0 else { return }
        for pod in list.items {
            try await self.client.delete(CoreV1.Pod.self, namespace: self.namespace, name: pod.metadata.name)
        }
        for try await event in self.client.watch(CoreV1.Pod.self, namespace: self.namespace, after: list) {
            if event.type == .deleted { left -= 1 }
            if left == 0 { return }
        }
    }

    /// Throws if the pod has failed.
    private static func isRunning(_ pod: CoreV1.Pod) throws -> Bool {
        if pod.status.phase == .failed {
            throw BenchError(message: "pod \(pod.metadata.name) failed: \(pod.status.reason): \(pod.status.message)")
        }
        return pod.status.phase == .running
    }

    private func remove(_ pod: CoreV1.Pod) async throws {
        let options = DeleteOptions(gracePeriodSeconds: 0)
        let version = pod.metadata.resourceVersion
        let events: WatchStream<CoreV1.Pod> = try await self.client.watch(
            namespace: self.namespace,
            WatchOptions(fieldSelector: "metadata.name=\(pod.metadata.name)", resourceVersion: version)
        )
        try await self.client.delete(
            CoreV1.Pod.self,
            namespace: self.namespace,
            name: pod.metadata.name,
            options
        )
        for try await event in events {
            if case .deleted = event { return }
        }
    }

    private func pod(_ name: String) -> CoreV1.Pod {
        var pod = Self.pod(name, namespace: self.namespace, image: self.image, graceSeconds: self.graceSeconds)
        pod.spec.containers[0].resources = self.resources
        return pod
    }

    /// A pod of one container.
    /// - Parameter graceSeconds: how long it has to end; with 0 its object goes at once, whatever still runs.
    static func pod(_ name: String, namespace: String, image: String, graceSeconds: Int64 = 0) -> CoreV1.Pod {
        CoreV1.Pod { pod in
            pod.metadata.name = name
            pod.metadata.namespace = namespace
            pod.spec.terminationGracePeriodSeconds = graceSeconds
            pod.spec.containers = [
                CoreV1.Container {
                    $0.name = "c"
                    $0.image = image
                    $0.imagePullPolicy = .ifNotPresent
                }
            ]
        }
    }
}
