/// All images of a store, in memory. Pure.
struct ImageIndex: Codable, Sendable {
    private(set) var images: [ImageRecord] = []

    /// Makes an index of records with different IDs. If a crash has left a tag to two images, the first keeps it.
    init(_ records: [ImageRecord] = []) {
        var taken: Set<String> = []
        for var record in records {
            record.tags = record.tags.distinct
            record.untag(record.tags.filter { !taken.insert($0).inserted })
            self.images.append(record)
        }
    }

    subscript(id: ImageDigest) -> ImageRecord? { self.images.first { $0.id == id } }

    /// The image that a CRI client means: an id, a name with tag or digest, or the hexadecimal start of an id.
    func find(_ text: String) -> ImageRecord? {
        if let digest = ImageDigest(text) {
            return self[digest] ?? self.images.first { $0.manifest == digest }
        }
        if let reference = ImageReference(text), let found = self.find(reference) { return found }
        let isHex = text.utf8.allSatisfy { (0x30...0x39).contains($0) || (0x61...0x66).contains($0) }
        guard isHex, text.utf8.count >= 12 else { return nil }
        let candidates = self.images.filter { $0.id.hex.hasPrefix(text) }
        return candidates.count == 1 ? candidates.first : nil
    }

    private func find(_ reference: ImageReference) -> ImageRecord? {
        if let digest = reference.digest {
            let name = "\(reference.name)@\(digest)"
            return self.images.first { $0.digests.contains(name) }
        }
        guard let tagged = reference.tagged else { return nil }
        return self.images.first { $0.tags.contains(tagged) }
    }

    /// Adds an image, or new names for it. A tag belongs to one image, so any other image loses it. An image that loses
    /// its last tag is also unpinned.
    mutating func insert(_ record: ImageRecord) {
        for index in self.images.indices where self.images[index].id != record.id {
            guard self.images[index].tags.contains(where: record.tags.contains) else { continue }
            self.images[index].untag(record.tags)
            if self.images[index].tags.isEmpty { self.images[index].isPinned = false }
        }
        if let index = self.images.firstIndex(where: { $0.id == record.id }) {
            var merged = record
            merged.tags = Self.union(self.images[index].tags, record.tags)
            merged.digests = Self.union(self.images[index].digests, record.digests)
            // The blobs of the manifest in use come last, where they are never dropped.
            merged.blobs = self.images[index].blobs.filter { !record.blobs.contains($0) } + record.blobs
            merged.isPinned = self.images[index].isPinned || record.isPinned
            if let shared = self.images[index].sharedNames {
                merged.sharedNames = shared.merging(record.sharedNames ?? [:]) { $1 }
            } else if !record.isPinned {
                // A pull takes the configuration from the store, so it does not prove that the image is public.
                merged.sharedNames = nil
            }
            merged.dropExcessNames()
            let pushed = Set((self.images[index].pushedBlobs ?? []) + (record.pushedBlobs ?? []))
            merged.pushedBlobs = pushed.isEmpty ? nil : merged.blobs.filter(pushed.contains)
            self.images[index] = merged
        } else {
            self.images.append(record)
        }
    }

    /// Removes a tag from an image, or the whole image if it is the last tag or `text` is an ID or a digest.
    mutating func remove(_ text: String) {
        guard let found = self.find(text), let index = self.images.firstIndex(where: { $0.id == found.id }) else {
            return
        }
        let reference = ImageReference(text)
        let tag = reference?.tagged
        if reference?.digest == nil, let tag, found.tags.contains(tag), found.tags.count > 1 {
            self.images[index].untag([tag])
        } else {
            self.images.remove(at: index)
        }
    }

    private static func union(_ left: [String], _ right: [String]) -> [String] {
        left + right.filter { !left.contains($0) }
    }
}
