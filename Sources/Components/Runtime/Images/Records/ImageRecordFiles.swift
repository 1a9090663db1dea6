internal import Linux

/// The files of the images' records: one for each manifest, and a spare copy of it, since nothing else knows its names.
struct ImageRecordFiles: Sendable {
    /// The state of all files.
    struct Inventory {
        var index = ImageIndex()
        /// The records whose two files are sound, by manifest.
        var sound: [ImageDigest: ImageRecord] = [:]
        /// The images that have files, but none that can be read.
        var lost: Set<ImageDigest> = []
        /// The files that cannot be used, each with the reason.
        var damage: [(path: String, reason: String)] = []
    }

    private static let recordBytesMax = 1 << 20

    let paths: ImagePaths

    /// The spares come last, since they count only for a record that is missing or damaged.
    private var directories: [String] { [self.paths.records, self.paths.spares] }

    // MARK: reading

    /// Reads all records, and changes nothing. Damage is reported in the result, and is no error.
    func scan() throws -> Inventory {
        var inventory = Inventory()
        let names = try self.directories.flatMap(Files.names(inOptional:))
        let records = try Set(names).sorted().compactMap { try self.read($0, into: &inventory) }
        inventory.index = ImageIndex(
            records.sorted { ($0.id.hex, $0.twinNumber ?? 0) < ($1.id.hex, $1.twinNumber ?? 0) }
        )
        inventory.lost.subtract(inventory.index.records.map(\.id))
        return inventory
    }

    private func read(_ name: String, into inventory: inout Inventory) throws -> ImageRecord? {
        guard let id = ImagePaths.id(ofRecord: name) else { return nil }
        let files = self.directories.map { "\($0)/\(name)" }
        let copies = try files.map { try Self.read($0) }
        if copies[0] == nil { inventory.damage.append((files[0], "the record is missing")) }
        for case (let path, let bytes?) in zip(files, copies) {
            do {
                let record = try JSONFile.decode(ImageRecord.self, from: bytes, "the record")
                try record.check()
                guard ImagePaths.recordName(record) == name else { throw RuntimeError(.corrupt, "another's record") }
                if copies[0] == copies[1] { inventory.sound[record.manifest] = record }
                return record
            } catch {
                inventory.damage.append((path, WorkerJob.Failure.printable("\(error)")))
                inventory.lost.insert(id)
            }
        }
        return nil
    }

    /// Returns nil if a file is missing, and no bytes if it is damaged. An error that may pass, such as a lack of
    /// descriptors, is thrown.
    private static func read(_ path: String) throws -> [UInt8]? {
        let limit = Self.recordBytesMax
        do throws(SyscallError) {
            let status = try FileStatus(path)
            return status.kind == .file && status.size <= limit ? try Files.read(path, upTo: limit) : []
        } catch {
            if error.isNotFound { return nil }
            guard error.errno == ErrorNumber.inputOutput else { throw error }
            return []
        }
    }

    // MARK: writing

    /// Makes the files say what an index does, and repairs them. The caller holds the store's lock.
    ///
    /// A repair that finds no space is left for later, so that an image can be removed from a full disk.
    func save(_ index: ImageIndex, over inventory: Inventory) throws {
        var hasChanged = false
        defer { if hasChanged { try? Files.remove(self.paths.stamp) } }
        let wanted = Set(index.records.map(ImagePaths.recordName))
        for directory in self.directories.reversed() {
            let unwanted = try Files.names(inOptional: directory).filter { !wanted.contains($0) }
            guard !unwanted.isEmpty else { continue }
            hasChanged = true
            for name in unwanted { try Files.removeTree("\(directory)/\(name)") }
            try Descriptor(path: directory, [.directory]).sync()
        }
        let outdated = index.records.filter { inventory.sound[$0.manifest] != $0 }
        if !outdated.isEmpty { hasChanged = true }
        try self.write(outdated, after: inventory.index)
    }

    private func write(_ records: [ImageRecord], after old: ImageIndex) throws {
        let changed = records.filter { old[manifest: $0.manifest] != $0 }
        // An image gains a tag before another loses it, so that no crash leaves the tag to none.
        func losesTags(_ record: ImageRecord) -> Bool {
            record.tags.count < old[manifest: record.manifest]?.tags.count ?? 0
        }
        for record in changed.filter({ !losesTags($0) }) + changed.filter(losesTags) { try self.write(record) }
        do {
            for record in records where old[manifest: record.manifest] == record { try self.write(record) }
        } catch let error as SyscallError where error.isForLackOfSpace {
            // These are mere repairs, which can wait.
        }
    }

    private func write(_ record: ImageRecord) throws {
        try record.check()
        let bytes = try JSONFile.encode(record)
        try ImageLimits.check(bytes.count, atMost: Self.recordBytesMax, of: "bytes in the record of \(record.id)")
        for directory in self.directories {
            let path = "\(directory)/\(ImagePaths.recordName(record))"
            try Files.makeDirectories(directory)
            if Files.kind(of: path) == .directory { try Files.removeTree(path) }
            // A spare that a power loss damages is made again from the record.
            try Files.replace(path, with: bytes, durable: directory == self.paths.records)
        }
    }
}
