/// Makes control groups and says what their processes may use.
protocol CgroupWriter: Sendable {
    /// True if the cgroup exists in every hierarchy.
    func exists(_ group: CgroupName) async -> Bool
    /// Sets what the processes of a group may use; makes the group, and those above it, where they are missing.
    func set(_ settings: CgroupSettings, of group: CgroupName) async throws
    /// Ends whatever still runs in a group, and removes it with those in it; one that is gone is no error.
    func remove(_ group: CgroupName) async throws
    /// The names of the directories in a group, in any hierarchy.
    func directories(in group: CgroupName) async -> Set<String>
}
