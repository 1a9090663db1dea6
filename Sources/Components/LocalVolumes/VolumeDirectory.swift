internal import Core
package import Linux
package import VolumeCopies

/// A node's directory of volumes and snapshots, for the commands that back it up, restore it, show it and remove it.
/// Every function blocks.
///
/// An item is a live volume or a snapshot, and is named by its path below the directory: `ID` or `.snapshots/ID`.
package struct VolumeDirectory: Sendable {
    private static let snapshots = ".snapshots"

    /// The directory's path. It need not exist.
    package let root: String

    /// The place where items wait between `stage` and `adopt`. It is on their disk, so that they can be renamed.
    private let staging: String

    private var shelves: VolumeShelves { VolumeShelves(root: self.root) }

    /// The directory at a path.
    package init(root: String) {
        self.root = root
        self.staging = "\(root)/.restoring"
    }

    /// The same for volumes that arrive from another node, which may happen during a restore.
    init(forArrivalsAt root: String) {
        self.root = root
        self.staging = "\(root)/.arriving"
    }

    /// True if removing the directory could lose data. Whatever is not known to be empty counts, even a kept copy:
    /// a restored cluster may have its volume again.
    package var holdsData: Bool { Files.exists(self.root) && !Self.holdsOnlyEmptyItems(self.root) }

    private static func holdsOnlyEmptyItems(_ directory: String) -> Bool {
        guard let names = try? Files.names(in: directory) else { return false }
        return names.allSatisfy { name in
            let path = "\(directory)/\(name)"
            if name == DisplacedVolumes.fileName { return true }
            if [Self.snapshots, VolumeShelves.name(of: .kept), VolumeShelves.name(of: .moved)].contains(name) {
                return Self.holdsOnlyEmptyItems(path)
            }
            guard let parts = try? Files.names(in: path) else { return false }
            return parts.allSatisfy { part in
                ["record", "sealed"].contains(part) || (part == "data" && (try? Files.names(in: "\(path)/data")) == [])
            }
        }
    }

    /// The items that exist, volumes first.
    package func items() throws -> [String] {
        try ["", "\(Self.snapshots)/"].flatMap { prefix -> [String] in
            guard Files.exists("\(self.root)/\(prefix)") else { return [] }
            return try Files.names(in: "\(self.root)/\(prefix)").map { prefix + $0 }.filter { name in
                (try? Self.item(name, in: self.root)).map { Files.exists($0.recordPath) } ?? false
            }
        }
    }

    /// Returns the IDs of the snapshots that exist.
    func snapshotIDs() throws -> [String] {
        try self.items().filter(Self.isSnapshot).map { try Self.item($0, in: self.root).id }
    }

    /// True if the item is a snapshot.
    package static func isSnapshot(_ item: String) -> Bool { item.hasPrefix("\(Self.snapshots)/") }

    // MARK: Copies

    /// Returns the copies of all volumes.
    /// - Parameter measures: true to add the sizes of their data, which takes long.
    package func copies(measures: Bool = false) throws -> [VolumeCopy] { try self.shelves.all(measures: measures) }

    /// Erases a copy for good, unless it has changed since it was listed.
    package func erase(_ copy: VolumeCopy) throws { try self.shelves.carryOut(CopyOrder(.erase, for: copy)) }

    /// Prepares the removal of the directory, so that an interruption leaves no half of a volume. What a link leads to
    /// is not removed, and so stays as it is.
    package func prepareRemoval() {
        if Files.kind(of: self.root) == .directory { self.shelves.condemnAll() }
    }

    /// True if it has the kept copy of any deleted volume.
    package var keepsAny: Bool {
        (try? Files.names(in: self.shelves.directory(of: .kept)))?.contains { !$0.hasPrefix(".") } == true
    }

    /// The claims whose kept copies were erased before their time, for lack of space.
    package var displacedClaims: [String] {
        DisplacedVolumes.entries(in: self.shelves.directory(of: .kept)).map(\.claim)
    }

    /// The usage of its disk; nil while there is no directory.
    package var usage: FileSystemUsage? { try? self.shelves.store.usage(afterAdding: 0) }

    // MARK: Restoring

    /// Returns the items of which the node has data of its own, even if their volumes were deleted since.
    package func itemsWithData() throws -> [String] {
        let volumes = Dictionary(grouping: try self.copies(), by: \.volume).filter(\.value.hasOwnData)
        return try volumes.keys.sorted() + self.items().filter(Self.isSnapshot)
    }

    /// Returns the volumes whose only copy here comes from a backup, and is not live yet.
    package func waitingVolumes() throws -> [String] {
        Dictionary(grouping: try self.copies(), by: \.volume).filter { $0.value.map(\.place) == [.restored] }.keys
            .sorted()
    }

    /// Has `unpack` write items below a staging directory, whose path it is given. Volumes get new project quotas
    /// where the file system has them. Nothing that exists is touched.
    /// - Parameter unpack: returns the items that it could not write, with their errors.
    /// - Returns: all items that could not be staged, with their errors. Nothing is left of them.
    package func stage(_ names: [String], unpack: (_ directory: String) throws -> [String: any Error]) throws
        -> [String: any Error]
    {
        let items = try names.map { try Self.item($0, in: self.staging) }
        try self.discardStaged()
        try Files.makeRestricted(self.root)
        var projects: [VolumeStoreItem: UInt32] = [:]
        let quota = ProjectQuota(directory: self.root)
        for item in items {
            try Files.makeDirectories(item.data, mode: 0o700)
            guard let quota, item.kind == .volume else { continue }
            // Only an empty directory passes its project on to all of its files.
            let project = try VolumeStore.freeProject(quota)
            try quota.assign(item.data, to: project)
            projects[item] = project
        }
        var failures = try unpack(self.staging)
        for (name, item) in zip(names, items) where failures[name] == nil {
            do {
                var record = try item.usableRecord()
                record.project = projects[item] ?? 0
                if record.project != 0 { try quota?.limit(record.project, toBytes: UInt64(clamping: record.sizeBytes)) }
                try item.save(record)
            } catch {
                failures[name] = error
            }
        }
        for name in failures.keys { try Files.removeTree("\(self.staging)/\(name)") }
        try Descriptor(path: self.staging, [.readOnly, .directory]).syncFileSystem()
        return failures
    }

    /// Takes a staged item of a backup. A volume becomes a restored copy, which its reconciler makes live.
    /// - Parameters:
    ///   - replaces: true if it replaces the node's data, which no pod may use meanwhile.
    ///   - now: the time of the restore in seconds since the epoch, after which the place of those data is named.
    /// - Returns: the directories to which the node's data have been moved.
    package func adopt(_ name: String, replaces: Bool, now: Int64) throws -> [String] {
        let staged = try Self.item(name, in: self.staging)
        guard staged.kind == .volume else { return try self.adopt(snapshot: name, now: now) }
        let shelves = self.shelves
        let changes = try shelves.copies(of: name).changesBeforeRestore(isChosen: replaces, now: now)
        try shelves.edit(staged) {
            $0.isChosen = replaces
            $0.changed = now
        }
        try shelves.apply(changes, to: name)
        try shelves.put(staged, at: .restored)
        return changes.compactMap { change in
            if case .rename(_, let place) = change { shelves.directory(of: place) } else { nil }
        }
    }

    private func adopt(snapshot name: String, now: Int64) throws -> [String] {
        func move(from source: String, to target: String) throws {
            try Files.makeDirectories("\(target)/\(Self.snapshots)", mode: 0o700)
            try Files.rename("\(source)/\(name)", to: "\(target)/\(name)")
            try Descriptor(path: "\(target)/\(Self.snapshots)", [.readOnly, .directory]).sync()
        }
        let places = (now...).lazy.map { self.shelves.directory(of: .replaced($0)) }
        let aside = Files.exists("\(self.root)/\(name)") ? places.first { !Files.exists("\($0)/\(name)") } : nil
        if let aside { try move(from: self.root, to: aside) }
        try move(from: self.staging, to: self.root)
        return [aside].compactMap(\.self)
    }

    /// Takes the staged volume of a move, as a copy of the next generation.
    func adopt(arrived id: String) throws {
        let staged = try Self.item(id, in: self.staging)
        let shelves = self.shelves
        let now = SystemWallClock().now().secondsSinceEpoch
        let generation = try staged.requiredRecord().generation.plus(1)
        try shelves.edit(staged) {
            $0.generation = generation
            $0.changed = now
        }
        try shelves.apply(shelves.copies(of: id).changesBeforeArrival(of: generation, now: now), to: id)
        try shelves.put(staged, at: .arrived)
    }

    /// Removes what `stage` has written and `adopt` has not taken.
    package func discardStaged() throws { try Files.removeTree(self.staging) }

    private static func item(_ name: String, in root: String) throws -> VolumeStoreItem {
        guard Self.isSnapshot(name) else { return try VolumeStoreItem(.volume, id: name, root: root) }
        return try VolumeStoreItem(.snapshot, id: String(name.dropFirst(Self.snapshots.count + 1)), root: root)
    }
}
