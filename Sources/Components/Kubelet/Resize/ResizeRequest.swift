/// A request to give a pod's cgroup, and some of its running containers, their allocated resources.
struct ResizeRequest: Hashable, Sendable {
    var containers: [String]
    /// The memory limits that are lower than before, in bytes by container name.
    var loweredMemory: [String: Int64] = [:]
    /// The memory limit of the pod in bytes, if it is lower than before.
    var loweredPodMemory: Int64?

    /// Compares the lowered memory limits with the bytes in use. On cgroup v2, the kernel would kill to meet them.
    /// - Throws: if a limit is not above the usage, or the usage is unknown.
    func checkMemory(podUsage: Int64?, containerUsage: [String: Int64]) throws(OperationError) {
        func problem(_ subject: String, limit: Int64?, usage: Int64?) -> String? {
            guard let limit else { return nil }
            guard let usage else { return "missing \(subject) memory usage" }
            guard usage >= limit else { return nil }
            return "attempting to set \(subject) memory limit (\(limit)) below current usage (\(usage))"
        }
        var problems = [problem("pod", limit: self.loweredPodMemory, usage: podUsage)].compactMap { $0 }
        problems += self.containers.compactMap { name in
            problem("container \"\(name)\"", limit: self.loweredMemory[name], usage: containerUsage[name])
        }
        guard !problems.isEmpty else { return }
        let list = problems.joined(separator: ", ")
        throw OperationError("cannot decrease memory limits: " + (problems.count > 1 ? "[\(list)]" : list))
    }
}
