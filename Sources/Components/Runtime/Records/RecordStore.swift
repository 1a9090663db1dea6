/// The records of sandboxes and containers.
struct RecordStore: Sendable {
    let sandboxes: RecordTable<SandboxRecord>
    let containers: RecordTable<ContainerRecord>

    /// Reads what is on disk.
    init(paths: RuntimePaths) throws {
        self.sandboxes = try RecordTable(directory: paths.sandboxRecords)
        self.containers = try RecordTable(directory: paths.containerRecords)
    }

    /// Returns a sandbox's containers, oldest first.
    func containers(ofSandbox id: String) -> [ContainerRecord] {
        self.containers.all(with: [ContainerRecord.sandboxLabel: id])
    }

    /// True if `catchUp` has a file to write.
    var isBehind: Bool { self.sandboxes.isBehind || self.containers.isBehind }

    /// Writes the records whose files are out of date. Throws while the disk is full.
    func catchUp() throws {
        try self.sandboxes.catchUp()
        try self.containers.catchUp()
    }

    /// Returns the record of a running container, given its ID or an ID prefix. Throws if it is not running.
    func runningContainer(_ prefix: String) throws -> ContainerRecord {
        guard let id = self.containers.id(prefix), let record = self.containers[id] else {
            throw RuntimeError(.notFound, "container \(prefix) not found")
        }
        guard record.state == .running else {
            throw RuntimeError(.failedPrecondition, "container \(id) is in state \(record.state.rawValue)")
        }
        return record
    }

    /// The layers that containers use, which the removal of an image must keep.
    var layersInUse: Set<String> { Set(self.containers.all.flatMap(\.layers)) }
}
