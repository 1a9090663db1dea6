internal import Core
internal import Linux
internal import RPC
internal import VolumeCopies

/// The copies of volumes on a node's disk: a directory for each `CopyPlace`. It lists them and makes `CopyChange`s, and
/// decides nothing.
///
/// Every function blocks. The caller must ensure that only one at a time changes the copies of a volume.
struct VolumeShelves: Sendable {
    /// The prefix of what is being erased. No volume's ID begins with a dot.
    private static let erasingPrefix = ".erasing-"

    let store: VolumeStore

    init(_ store: VolumeStore) { self.store = store }

    init(root: String) {
        self.init(VolumeStore(root: root, system: LinuxSystemCalls(), clock: SystemWallClock()) { false })
    }

    /// Returns the name of a place's directory in that of the volumes. Live copies are directly in the latter.
    static func name(of place: CopyPlace) -> String {
        place == .live ? "." : place == .kept ? ".deleted" : ".\(place.name)"
    }

    func directory(of place: CopyPlace) -> String {
        place == .live ? self.store.root : "\(self.store.root)/\(Self.name(of: place))"
    }

    func item(_ id: String, at place: CopyPlace) throws(GRPCStatus) -> VolumeStoreItem {
        try VolumeStoreItem(.volume, id: id, root: self.directory(of: place))
    }

    // MARK: Reading

    /// Returns all copies.
    /// - Parameter measures: true to add the sizes of their data, for which it walks through them.
    func all(measures: Bool = false) throws -> [VolumeCopy] {
        let copies = try self.markingMounted(self.places().flatMap(self.copies(at:)))
        guard measures else { return copies }
        return try copies.map { copy in
            var measured = copy
            measured.usedBytes = try self.usedBytes(of: copy)
            return measured
        }
    }

    /// Returns the copies of one volume.
    func copies(of id: String) throws -> [VolumeCopy] {
        try self.markingMounted(self.places().compactMap { try Self.copy(self.item(id, at: $0), at: $0) })
    }

    /// Returns the copies at one place, without looking whether they are mounted.
    func copies(at place: CopyPlace) throws -> [VolumeCopy] {
        let items = try Files.names(inOptional: self.directory(of: place)).compactMap { try? self.item($0, at: place) }
        return try items.compactMap { try Self.copy($0, at: place) }
    }

    func usedBytes(of copy: VolumeCopy) throws -> Int64 {
        DirectoryUsage.of(try self.item(copy.volume, at: copy.place).data).bytes
    }

    private func places() throws -> [CopyPlace] {
        let names = try Files.names(inOptional: self.store.root).filter { $0.hasPrefix(".replaced-") }
        return CopyPlace.fixed + names.compactMap { CopyPlace(name: String($0.dropFirst())) }
    }

    /// Returns nil if there is no copy. Data without a readable record are one, of an unknown generation.
    static func copy(_ item: VolumeStoreItem, at place: CopyPlace) throws -> VolumeCopy? {
        let hasData = Files.exists(item.data)
        guard hasData || (place == .moved && Files.exists(item.recordPath)) else { return nil }
        var copy = VolumeCopy(volume: item.id, place: place, generation: VolumeCopy.unknownGeneration)
        copy.hasData = hasData
        copy.isSealed = place == .live && Files.exists(item.sealPath)
        guard let record = try? item.record() else { return copy }
        copy.generation = record.generation
        copy.owner = record.owner
        copy.destination = place == .moved ? record.destination.nonEmpty : nil
        copy.isChosen = place == .restored && record.isChosen
        copy.isStandIn = record.isStandIn
        copy.changed = max(record.changed, Instant(nanosecondsSinceEpoch: record.created).secondsSinceEpoch)
        copy.capacityBytes = record.sizeBytes
        return copy
    }

    private func markingMounted(_ copies: [VolumeCopy]) throws -> [VolumeCopy] {
        guard copies[.live] != nil else { return copies }
        let mounted = try self.store.mountedVolumes()
        return copies.map { copy in
            var marked = copy
            marked.isInUse = copy.place == .live && mounted[copy.volume] != nil
            return marked
        }
    }

    // MARK: Changing

    /// Carries out an order.
    /// - Parameter copies: those of its volume; nil if they have not been listed yet.
    func carryOut(_ order: CopyOrder, on copies: [VolumeCopy]? = nil) throws {
        let copies = try copies ?? self.copies(of: order.volume)
        let changes: [CopyChange]
        do {
            changes = try order.changes(to: copies, now: self.store.clock.now().secondsSinceEpoch)
        } catch {
            throw GRPCStatus(.failedPrecondition, "volume \(order.volume) stays as it is, because \(error)")
        }
        if let owner = order.owner {
            try self.edit(self.item(order.volume, at: order.place)) { $0.owner = owner }
        }
        try self.apply(changes, to: order.volume)
    }

    func apply(_ changes: [CopyChange], to id: String) throws {
        for change in changes {
            switch change {
            case .write(let copy):
                try self.edit(self.item(id, at: copy.place)) {
                    $0.generation = copy.generation
                    $0.destination = copy.destination ?? ""
                    $0.isChosen = copy.isChosen
                    $0.isStandIn = copy.isStandIn
                    $0.changed = copy.changed
                }
            case .rename(let source, let target):
                try self.put(self.item(id, at: source), at: target)
                self.removeIfEmpty(source)
            case .seal: try Files.replace(self.item(id, at: .live).sealPath, with: [])
            case .unseal: try Files.remove(self.item(id, at: .live).sealPath)
            case .eraseData:
                let moved = try self.item(id, at: .moved)
                try self.erase(moved.data, of: moved)
            case .erase(let place):
                let copy = try self.item(id, at: place)
                try self.erase(copy.directory, of: copy)
                self.removeIfEmpty(place)
            }
        }
    }

    /// Changes a record. A damaged one is begun anew, since only so can a person bring its data back.
    func edit(_ item: VolumeStoreItem, _ change: (inout VolumeRecord) -> Void) throws {
        var record = try item.usableRecord()
        change(&record)
        try item.save(record)
    }

    /// Moves a volume's directory to a place that has no copy of it.
    func put(_ item: VolumeStoreItem, at place: CopyPlace) throws {
        let target = try self.item(item.id, at: place)
        // A record whose data are gone is no copy, but it is in the way.
        if !Files.exists(target.data) { try Files.removeTree(target.directory) }
        try Files.makeDirectories(self.directory(of: place), mode: 0o700)
        try Files.rename(item.directory, to: target.directory)
        try Descriptor(path: self.directory(of: place), [.readOnly, .directory]).sync()
    }

    /// Erases a copy or its data. They get another name first, so that no part of them is ever taken for a copy.
    private func erase(_ path: String, of item: VolumeStoreItem) throws {
        let project = (try? item.record())?.project ?? 0
        let erasing = "\(self.directory(of: .kept))/\(Self.erasingPrefix)\(RandomText.token(length: 12))"
        do {
            try Files.makeDirectories(self.directory(of: .kept), mode: 0o700)
            try Files.rename(path, to: erasing)
        } catch {
            guard error.isForLackOfSpace else { throw error }
            // A full disk may refuse even the new name. Data without a record are never made live by themselves.
            if path == item.directory { try Files.remove(item.recordPath) }
            try Files.removeTree(path)
        }
        try self.store.limit(project, toBytes: 0)
        try Files.removeTree(erasing)
        self.removeIfEmpty(.kept)
    }

    /// Takes all volumes and snapshots out of sight, before their directory is removed. An interruption then leaves
    /// no part of one that could be taken for a whole. It may do nothing on a full disk.
    func condemnAll() {
        let erasing = "\(Self.erasingPrefix)\(RandomText.token(length: 12))"
        guard let names = try? Files.names(in: self.store.root) else { return }
        try? Files.makeDirectories("\(self.store.root)/\(erasing)", mode: 0o700)
        for name in names where name != Files.lostAndFound {
            try? Files.rename("\(self.store.root)/\(name)", to: "\(self.store.root)/\(erasing)/\(name)")
        }
        try? Descriptor(path: self.store.root, [.readOnly, .directory]).sync()
    }

    /// Finishes the erasures that a stop or a power cut has interrupted.
    func removeLeftovers() throws {
        for directory in [self.store.root, self.directory(of: .kept)] {
            for name in try Files.names(inOptional: directory) where name.hasPrefix(Self.erasingPrefix) {
                try Files.removeTree("\(directory)/\(name)")
            }
        }
    }

    /// Removes the directory of a place, which fails unless it is empty.
    func removeIfEmpty(_ place: CopyPlace) {
        if place != .live { try? Files.removeDirectory(self.directory(of: place)) }
    }
}

extension VolumeCopy {
    /// Returns the copy as one that is in use, if it is sealed and the move still runs.
    func held(_ isHeld: Bool) -> VolumeCopy {
        var copy = self
        copy.isInUse = self.isInUse || (self.isSealed && isHeld)
        return copy
    }
}
