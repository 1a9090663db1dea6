/// All images of a store, in memory. Pure.
///
/// There is one record for each manifest. Any registry can serve further manifests with an image's configuration, and
/// so with its ID. These twins have records of their own, so that they change nothing in the others.
struct ImageIndex: Sendable {
    /// The records. Those of one image are in the order of their arrival.
    private(set) var records: [ImageRecord] = []

    /// Makes an index of records with different manifests. If a crash has left a tag to two, the first keeps it.
    init(_ records: [ImageRecord] = []) {
        var taken: Set<String> = []
        for var record in records {
            record.tags = record.tags.distinct
            record.untag(record.tags.filter { !taken.insert($0).inserted })
            self.records.append(record)
        }
    }

    /// The images as CRI shows them: for each ID its first record, with the names and blobs of the twins.
    var images: [ImageRecord] {
        var twins = Dictionary(grouping: self.records, by: \.id)
        return self.records.compactMap { twins.removeValue(forKey: $0.id).flatMap(Self.image) }
    }

    subscript(id: ImageDigest) -> ImageRecord? { Self.image(of: self.records.filter { $0.id == id }) }

    subscript(manifest manifest: ImageDigest) -> ImageRecord? { self.records.first { $0.manifest == manifest } }

    private static func image(of twins: [ImageRecord]) -> ImageRecord? {
        twins.first.map { twins.dropFirst().reduce(into: $0) { $0.absorb($1) } }
    }

    /// The image that a CRI client means: an id, a name with tag or digest, or the hexadecimal start of an id.
    func find(_ text: String) -> ImageRecord? { self.record(text).flatMap { self[$0.id] } }

    /// The first record of the image that such a text means.
    func firstRecord(_ text: String) -> ImageRecord? {
        self.record(text).flatMap { found in self.records.first { $0.id == found.id } }
    }

    private func record(_ text: String) -> ImageRecord? {
        if let digest = ImageDigest(text) { return self.records.first { $0.id == digest } ?? self[manifest: digest] }
        if let reference = ImageReference(text), let found = self.record(of: reference) { return found }
        let isHex = text.utf8.allSatisfy { (0x30...0x39).contains($0) || (0x61...0x66).contains($0) }
        guard isHex, text.utf8.count >= 12 else { return nil }
        let candidates = self.records.filter { $0.id.hex.hasPrefix(text) }
        return Set(candidates.map(\.id)).count == 1 ? candidates.first : nil
    }

    private func record(of reference: ImageReference) -> ImageRecord? {
        if let digest = reference.digest {
            let name = "\(reference.name)@\(digest)"
            return self.records.first { $0.digests.contains(name) }
        }
        guard let tagged = reference.tagged else { return nil }
        return self.records.first { $0.tags.contains(tagged) }
    }

    /// Adds a manifest, or new names for it. A tag belongs to one manifest, so any other loses it.
    mutating func insert(_ record: ImageRecord) {
        var record = record
        // A pull takes the configuration from the store, so it does not prove that the image is public.
        if let image = self[record.id], image.sharedNames == nil, !record.isPinned { record.sharedNames = nil }
        // The pull of a twin leaves an import its tags, and so its pin. They mean the same image either way.
        let imports = self.records.filter { $0.id == record.id && $0.manifest != record.manifest && $0.isPinned }
        if !record.isPinned { record.untag(imports.flatMap(\.tags)) }
        self.untag(record.tags, except: record.manifest)
        if let place = self.records.firstIndex(where: { $0.manifest == record.manifest }) {
            self.records[place].absorb(record)
            self.records[place].dropExcessNames()
        } else {
            record.twinNumber = self.records.last { $0.id == record.id }.map { ($0.twinNumber ?? 0) &+ 1 }
            self.records.append(record)
        }
        self.dropExcessTwins(of: record.id)
    }

    /// Takes tags away. A record that loses its last tag is also unpinned.
    private mutating func untag(_ tags: [String], except manifest: ImageDigest? = nil) {
        for place in self.records.indices where self.records[place].manifest != manifest {
            guard self.records[place].tags.contains(where: tags.contains) else { continue }
            self.records[place].untag(tags)
            if self.records[place].tags.isEmpty { self.records[place].isPinned = false }
        }
    }

    /// Keeps the oldest and the newest of the twins that were pulled, as `dropExcessNames` does with names.
    private mutating func dropExcessTwins(of id: ImageDigest) {
        let pulled = self.records.filter { $0.id == id && !$0.isPinned }.map(\.manifest)
        let excess = pulled[pulled.excess(over: ImageLimits.twinsMax)]
        self.records.removeAll { excess.contains($0.manifest) }
    }

    /// Removes a tag from an image, or the whole image if it is the last tag or `text` is an ID or a digest.
    mutating func remove(_ text: String) {
        guard let found = self.find(text) else { return }
        let reference = ImageReference(text)
        if reference?.digest == nil, let tag = reference?.tagged, found.tags.contains(tag), found.tags.count > 1 {
            self.untag([tag])
        } else {
            self.records.removeAll { $0.id == found.id }
        }
    }
}
