internal import APIRules
internal import Core
internal import KubernetesAPI
internal import Linux
internal import Store
internal import Synchronization

/// Keeps what lists derive from stored objects, such as labels and table rows, for the next list.
///
/// An entry is valid for one revision of its key and one version of its CRD. The store still decides which revisions a
/// list shows, so nothing has to be invalidated. A full cache takes no more entries: lists are scans, which would evict
/// each entry before its next use. Instead it is emptied regularly, which also frees the entries of deleted objects.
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

        private let budget: Budget
        /// True if a webhook converts the objects, which may give another result for the same revision.
        private let isConverted: Bool
        private let state = Mutex(State())

        fileprivate init(budget: Budget, isConverted: Bool) {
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

    /// The memory that all sections share.
    fileprivate final class Budget: Sendable {
        let bytesMax: Int
        private let used = Mutex(0)

        init(bytesMax: Int) { self.bytesMax = bytesMax }

        func take(_ bytes: Int) -> Bool {
            self.used.withLock { used in
                guard used + bytes <= self.bytesMax else { return false }
                used += bytes
                return true
            }
        }

        func give(_ bytes: Int) { self.used.withLock { $0 -= bytes } }
    }

    /// No part of it is a client's free choice, so the served resources limit the number of sections.
    private struct SectionKey: Hashable {
        var resource: GroupVersionResource
        var custom: CustomKind?
        var content: Content
    }

    private static let lifetime = Duration.seconds(600)

    private let budget: Budget
    private let sections = Mutex<[SectionKey: any Clearable]>([:])

    init(bytesMax: Int = MachineMemory.fit(64 << 20)) { self.budget = Budget(bytesMax: bytesMax) }

    /// Returns the section for a content. All callers must ask for one content with the same type of value.
    /// - Parameter definition: the resource in the version that was asked for.
    func section<Value>(_ content: Content, of definition: ResourceDefinition) -> Section<Value> {
        let key = SectionKey(resource: definition.groupVersionResource, custom: definition.custom, content: content)
        return self.sections.withLock { sections in
            if let section = sections[key] as? Section<Value> { return section }
            let section = Section<Value>(budget: self.budget, isConverted: key.custom?.converter != nil)
            sections.updateValue(section, forKey: key)?.clear()
            return section
        }
    }

    /// Frees the entries of custom resources whose CRDs were deleted or have changed.
    func keep(custom kinds: Set<CustomKind>) {
        self.clear { key in key.custom.map { !kinds.contains($0) } ?? false }
    }

    /// Frees all entries.
    func clear() { self.clear { _ in true } }

    /// Empties the cache regularly until the task is cancelled.
    func run(clock: any WallClock) async {
        while (try? await clock.tick(every: Self.lifetime)) != nil { self.clear() }
    }

    private func clear(where isOver: (SectionKey) -> Bool) {
        let over = self.sections.withLock { sections in
            sections.keys.filter(isOver).compactMap { sections.removeValue(forKey: $0) }
        }
        for section in over { section.clear() }
    }

    private static func hash(of bytes: Span<UInt8>) -> Int {
        var hasher = Hasher()
        bytes.withUnsafeBytes { hasher.combine(bytes: $0) }
        return hasher.finalize()
    }
}
