internal import Core

/// Decides which images to remove when their disk fills up. Pure: it is told about images and their use, and remembers
/// when each image was first seen and last used.
struct ImageCollection: Sendable {
    /// An image of the runtime.
    struct Image: Hashable, Sendable {
        var id: String
        var sizeBytes: UInt64
        /// True if the runtime itself needs the image.
        var isPinned = false
    }

    private struct Track: Hashable, Sendable {
        var firstSeen: Instant
        var lastUsed: Instant?
    }

    private var tracks: [String: Track] = [:]

    /// Records the current images, and the IDs of those that containers use.
    mutating func observe(_ images: [Image], used: Set<String>, now: Instant) {
        let ids = Set(images.map(\.id))
        self.tracks = self.tracks.filter { ids.contains($0.key) }
        for image in images {
            var track = self.tracks[image.id] ?? Track(firstSeen: now)
            if used.contains(image.id) { track.lastUsed = now }
            self.tracks[image.id] = track
        }
    }

    /// Returns the images to remove in order to free `bytesToFree`, least recently used first; fewer if no more can be
    /// removed. Images first seen less than `ageMin` ago are kept, because a container may be about to use them.
    /// Those that have been unused for more than `ageMax` go in any case.
    func victims(
        of images: [Image],
        used: Set<String>,
        bytesToFree: UInt64,
        ageMin: Duration,
        ageMax: Duration? = nil,
        now: Instant
    ) -> [Image] {
        let free = images.filter { image in
            guard !used.contains(image.id), !image.isPinned, let track = self.tracks[image.id] else { return false }
            return now - track.firstSeen >= ageMin
        }
        let ordered = free.sorted { left, right in self.rank(left) < self.rank(right) }
        var result: [Image] = []
        var bytes: UInt64 = 0
        func isExpired(_ image: Image) -> Bool {
            guard let ageMax, let track = self.tracks[image.id] else { return false }
            return now - (track.lastUsed ?? track.firstSeen) > ageMax
        }
        let expiredFirst = ordered.filter(isExpired) + ordered.filter { !isExpired($0) }
        for image in expiredFirst where isExpired(image) || bytes < bytesToFree {
            result.append(image)
            bytes += image.sizeBytes
        }
        return result
    }

    private func rank(_ image: Image) -> (Instant, Instant, String) {
        let never = Instant(nanosecondsSinceEpoch: 0)
        let track = self.tracks[image.id] ?? Track(firstSeen: never)
        return (track.lastUsed ?? never, track.firstSeen, image.id)
    }
}
