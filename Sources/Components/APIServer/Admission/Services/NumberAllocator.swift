internal import KubernetesAPI
internal import Store

/// Allocates the numbers of a range, each only once, even when several servers share the store.
struct NumberAllocator: Sendable {
    enum Failure: Error {
        case taken
        case exhausted
    }

    private static let attemptsMax = 64

    let store: any KeyValueStore
    /// The range's storage key: "/registry/ranges/servicenodeports".
    let key: String
    /// The `range` field of the stored object: "30000-32767".
    let range: String
    let count: Int
    /// Numbers below this one are allocated only on request, or when all others are taken.
    let reserved: Int
    let random: @Sendable () -> UInt64

    /// Allocates any free number.
    func allocate(isDryRun: Bool = false) async throws -> Int {
        let span = UInt64(max(1, self.count - self.reserved))
        let start = self.reserved + Int(self.random() % span)
        return try await self.change(isDryRun: isDryRun) { bitmap in
            guard let index = bitmap.free(from: start) else { throw Failure.exhausted }
            bitmap[index] = true
            return index
        }
    }

    /// Allocates a specific number.
    func allocate(_ index: Int, isDryRun: Bool = false) async throws {
        try await self.change(isDryRun: isDryRun) { bitmap in
            guard !bitmap[index] else { throw Failure.taken }
            bitmap[index] = true
        }
    }

    /// Releases a number.
    func release(_ index: Int) async throws {
        try await self.change { $0[index] = false }
    }

    /// Marks exactly `indices` as allocated in the stored range. A server does this when it starts.
    func repair(_ indices: Set<Int>) async throws {
        try await self.change { bitmap in
            bitmap = NumberBitmap(count: self.count)
            for index in indices { bitmap[index] = true }
        }
    }

    /// Repairs the stored range while allocations go on. A number that is allocated but not held may be about to be
    /// used, so it is released only after several repairs have found it unused.
    /// - Parameters:
    ///   - leaked: what earlier repairs have found.
    ///   - listHeld: returns the numbers that stored objects hold.
    func repair(leaked: inout LeakedNumbers, listHeld: () async throws -> Set<Int>) async throws {
        // The range is read first, so that a number which is released after the list does not seem to be missing.
        let taken = try await self.change { $0.taken }
        let held = try await listHeld()
        let lost = leaked.observe(taken: taken, held: held)
        try await self.change { bitmap in
            for index in lost { bitmap[index] = false }
            for index in held.subtracting(taken) { bitmap[index] = true }
        }
    }

    private func change<R>(isDryRun: Bool = false, _ body: (inout NumberBitmap) throws -> R) async throws -> R {
        let key = Array(self.key.utf8)
        var known = try await self.store.get(key).value
        for _ in 0..<Self.attemptsMax {
            let old = try self.bitmap(of: known)
            var bitmap = old
            let result = try body(&bitmap)
            if isDryRun || (bitmap == old && known != nil) { return result }
            let stored = CoreV1.RangeAllocation {
                $0.range = self.range
                $0.data = bitmap.stored
            }
            let bytes = ObjectEnvelope(stored.underlying).bytes()
            switch try await self.store.put(key, bytes, expectedModRevision: known?.modRevision ?? 0) {
            case .stored: return result
            case .conflict(let current, _): known = current
            }
        }
        throw StatusError.internalError("too many conflicts while updating the range allocation \(self.range)")
    }

    private func bitmap(of value: StoredValue?) throws -> NumberBitmap {
        guard let value else { return NumberBitmap(count: self.count) }
        let stored = try CoreV1.RangeAllocation(protobuf: try ObjectEnvelope(value.value).raw)
        // The range has changed, so the old allocations no longer apply.
        guard stored.range == self.range else { return NumberBitmap(count: self.count) }
        return NumberBitmap(bytes: stored.data, count: self.count)
    }
}
