internal import KubernetesAPI
internal import KubernetesClient
internal import Linux

/// The latency of in-place resize: from the API server's answer until the container's cgroup has the new CPU limit.
struct ResizeLatency {
    /// The resources that the pod must begin with.
    static var resources: CoreV1.ResourceRequirements {
        CoreV1.ResourceRequirements { $0.requests["cpu"] = Resource.Quantity(Quantity(milli: 10)) }
    }

    var client: KubernetesClient

    /// Gives a CPU limit to each of the pods, which run on this machine. Each is resized once and at rest, since
    /// Kubernetes' kubelet lets a change wait until it has seen the outcome of the one before.
    func measure(_ pods: [CoreV1.Pod]) async throws -> [Reading] {
        guard !pods.isEmpty else { throw BenchError(message: "there is no pod to resize") }
        guard pods.contains(where: { $0.status.containerStatuses.first?.resources != nil }) else {
            return [Reading(measure: Reading.unsupported)]
        }
        try await Task.sleep(for: .seconds(2))
        let milliCPU = 200
        var samples = Samples()
        for pod in pods {
            let file = try Self.quotaFile(of: pod)
            let resources = #"{"limits":{"cpu":"\#(milliCPU)m"}}"#
            let _: CoreV1.Pod = try await self.client.patch(
                namespace: pod.metadata.namespace,
                name: pod.metadata.name,
                patchType: .strategicMerge,
                bytes: Array(#"{"spec":{"containers":[{"name":"c","resources":\#(resources)}]}}"#.utf8),
                subresource: "resize"
            )
            let late = BenchError(message: "the limit of \(milliCPU)m has not reached \(file)")
            let start = ContinuousClock.now
            try await SystemWallClock().wait(every: .microseconds(500), timeout: .seconds(30), throwing: late) {
                Files.line(file)?.split(separator: " ").first.flatMap { Int($0) } == milliCPU * 100
            }
            samples.append(ContinuousClock.now - start)
            // The next resize is not to wait for the status and the events of this one.
            try await Task.sleep(for: .milliseconds(100))
        }
        return Reading.percentiles(samples)
    }

    /// Finds the file with the CFS quota of the pod's container, whatever the cgroup driver and version.
    private static func quotaFile(of pod: CoreV1.Pod) throws -> String {
        let layout = try CgroupLayout.current()
        let id = pod.status.containerStatuses.first?.containerID.split(separator: "/").last.map(String.init)
        var open = [layout.directory("/", controller: "cpu")].compactMap { $0 }
        while let id, let directory = open.popLast() {
            if directory.contains(id) { return directory + (layout.isUnified ? "/cpu.max" : "/cpu.cfs_quota_us") }
            open += ((try? Files.subdirectories(of: directory)) ?? []).map { "\(directory)/\($0)" }
        }
        throw BenchError(message: "the container of pod \(pod.metadata.name) has no cgroup")
    }
}
