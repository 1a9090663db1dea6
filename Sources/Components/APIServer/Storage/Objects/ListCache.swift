internal import APIRules
internal import Core
internal import KubernetesAPI
internal import Store
internal import Synchronization

/// Keeps what lists derive from stored objects, such as labels and table rows, for the next list.
///
/// An entry is valid for one revision of its key and one version of its CRD. The store still decides which revisions a
/// list shows, so nothing has to be invalidated. A full cache takes no more entries: lists are scans, which would evict
/// each entry before its next use. Instead it is emptied regularly, which also frees the entries of deleted objects.
/// Items are as large as their objects, so they go earlier if no list has asked for them.
final class ListCache: Sendable {
    /// The thing that is derived from each object.
    enum Content: Hashable {
        case labels
        case field(String)
        case item(Representation)
    }

    /// The entries of one content for one resource in one version.
    final class Section<Value: Sendable>: Clearable {
        private struct Entry {
            var revision: Int64
            var bytes: Int
            var value: Value
        }

        private struct State {
            /// The entries by the randomly seeded hash of their key, which saves storing and comparing keys. Two
            /// objects could be confused only if both their revisions and those 64 bits were equal.
            var entries: [Int: Entry] = [:]
            var bytes = 0
            var isCleared = false
        }

        private let budget: CacheBudget.Share
        /// True if a webhook converts the objects, which may give another result for the same revision.
        private let isConverted: Bool
        private let state = Mutex(State())

        fileprivate init(budget: CacheBudget.Share, isConverted: Bool) {
            self.budget = budget
            self.isConverted = isConverted
        }

        /// The entry of an object that has not been loaded, if there is one.
        func known(key: Span<UInt8>, revision: Int64) -> Value? {
            self.known(hash: ListCache.hash(of: key), revision: revision)
        }

        private func known(hash: Int, revision: Int64) -> Value? {
            self.state.withLock { state -> Value? in
                guard let entry = state.entries[hash], entry.revision == revision else { return nil }
                return entry.value
            }
        }

        /// Returns the entry of an object, which is made if it is missing, and kept if there is room.
        /// - Parameter size: gives the approximate size of a value's allocations in bytes.
        func value(for stored: StoredValue, size: (Value) -> Int, make: () throws -> Value) rethrows -> Value {
            let identity = self.isConverted ? stored.value : stored.key
            let hash = ListCache.hash(of: identity.span)
            if let value = self.known(hash: hash, revision: stored.modRevision) { return value }
            let value = try make()
            let bytes = size(value) + 2 * MemoryLayout<(Int, Entry)>.stride
            self.state.withLock { state in
                let growth = bytes - (state.entries[hash]?.bytes ?? 0)
                // One long list leaves room for others.
                let fits = !state.isCleared && state.bytes + growth <= self.budget.bytesMax / 2
                guard fits, self.budget.take(growth) else { return }
                state.bytes += growth
                state.entries[hash] = Entry(revision: stored.modRevision, bytes: bytes, value: value)
            }
            return value
        }

        /// Frees the entries, and takes no more from the lists that are still running.
        fileprivate func clear() {
            let old = self.state.withLock { exchange(&$0, with: State(isCleared: true)) }
            self.budget.give(old.bytes)
        }
    }

    fileprivate protocol Clearable: AnyObject, Sendable {
        func clear()
    }

    /// No part of it is a client's free choice, so the served resources limit the number of sections.
    private struct SectionKey: Hashable {
        var resource: GroupVersionResource
        var custom: CustomKind?
        var content: Content
    }

    /// A section, and whether a list has asked for it since the last sweep.
    private struct Slot {
        var section: any Clearable
        var isUsed = true
    }

    private static let sweepInterval = Duration.seconds(30)
    /// The number of sweeps after which the cache is emptied.
    private static let lifetimeSweeps = 20

    private let budget: CacheBudget.Share
    private let sections = Mutex<[SectionKey: Slot]>([:])

    init(budget: CacheBudget.Share) { self.budget = budget }

    /// Returns the section for a content. All callers must ask for one content with the same type of value.
    /// - Parameter definition: the resource in the version that was asked for.
    func section<Value>(_ content: Content, of definition: ResourceDefinition) -> Section<Value> {
        let key = SectionKey(resource: definition.groupVersionResource, custom: definition.custom, content: content)
        return self.sections.withLock { sections in
            sections[key]?.isUsed = true
            if let section = sections[key]?.section as? Section<Value> { return section }
            let section = Section<Value>(budget: self.budget, isConverted: key.custom?.converter != nil)
            sections.updateValue(Slot(section: section), forKey: key)?.section.clear()
            return section
        }
    }

    /// Frees the entries of custom resources whose CRDs were deleted or have changed.
    func keep(custom kinds: Set<CustomKind>) {
        self.clear { key, _ in key.custom.map { !kinds.contains($0) } ?? false }
    }

    /// Frees all entries.
    func clear() { self.clear { _, _ in true } }

    /// Frees the items that no list has asked for since the last sweep.
    func sweep() {
        self.clear { key, slot in
            if case .item = key.content { !slot.isUsed } else { false }
        }
        self.sections.withLock { sections in
            for key in sections.keys { sections[key]?.isUsed = false }
        }
    }

    /// Sweeps and empties the cache regularly until the task is cancelled.
    func run(clock: any WallClock) async {
        for round in 1... {
            guard (try? await clock.tick(every: Self.sweepInterval)) != nil else { return }
            if round.isMultiple(of: Self.lifetimeSweeps) { self.clear() } else { self.sweep() }
        }
    }

    private func clear(where isOver: (SectionKey, Slot) -> Bool) {
        let over = self.sections.withLock { sections in
            sections.filter(isOver).keys.compactMap { sections.removeValue(forKey: $0) }
        }
        for slot in over { slot.section.clear() }
    }

    private static func hash(of bytes: Span<UInt8>) -> Int {
        var hasher = Hasher()
        bytes.withUnsafeBytes { hasher.combine(bytes: $0) }
        return hasher.finalize()
    }
}
