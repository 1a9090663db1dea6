/// Creates and removes cgroups, and sets their resource limits.
protocol CgroupWriter: Sendable {
    /// True if the cgroup exists in every hierarchy.
    func exists(_ group: CgroupName) async -> Bool
    /// Sets a cgroup's limits, creating the cgroup and its ancestors if they are missing.
    func set(_ settings: CgroupSettings, of group: CgroupName) async throws
    /// The bytes of memory that are charged to a cgroup; nil if they cannot be read.
    func memoryUsage(of group: CgroupName) async -> Int64?
    /// Kills the processes in a cgroup, and removes it with its descendants. A missing cgroup is not an error.
    func remove(_ group: CgroupName) async throws
    /// The names of the directories in a group, in any hierarchy.
    func directories(in group: CgroupName) async -> Set<String>
}
