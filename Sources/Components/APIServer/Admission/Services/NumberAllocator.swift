internal import KubernetesAPI
internal import Store
internal import Wire

/// Gives out the numbers of a range, each once, also when several servers share the store.
struct NumberAllocator: Sendable {
    enum Failure: Error {
        case taken
        case exhausted
    }

    private static let attemptsMax = 64
    /// Of a greater range the numbers beyond these are given out only on demand, or when all others are taken: the
    /// stored object is as long as the highest number that is taken needs.
    private static let commonCount = 1 << 16

    let store: any KeyValueStore
    /// The range's storage key: "/registry/ranges/serviceips".
    let key: String
    /// The `range` field of the stored object: a CIDR, or "30000-32767".
    let range: String
    let count: Int
    /// Numbers below this one are given out only on demand, or when all others are taken.
    let reserved: Int
    let random: @Sendable () -> UInt64

    /// Takes a number that nobody has.
    func allocate(isDryRun: Bool = false) async throws -> Int {
        let span = UInt64(max(1, min(self.count, Self.commonCount) - self.reserved))
        let start = self.reserved + Int(self.random() % span)
        return try await self.change(isDryRun: isDryRun) { bitmap in
            guard let index = bitmap.free(from: start) else { throw Failure.exhausted }
            bitmap[index] = true
            return index
        }
    }

    /// Takes a certain number.
    func allocate(_ index: Int, isDryRun: Bool = false) async throws {
        try await self.change(isDryRun: isDryRun) { bitmap in
            guard !bitmap[index] else { throw Failure.taken }
            bitmap[index] = true
        }
    }

    /// Gives a number back.
    func release(_ index: Int) async throws {
        try await self.change { $0[index] = false }
    }

    /// Makes the stored range say that exactly `indices` are taken: what a server does when it starts.
    func repair(_ indices: Set<Int>) async throws {
        try await self.change { bitmap in
            bitmap = NumberBitmap(count: self.count)
            for index in indices { bitmap[index] = true }
        }
    }

    /// Makes the stored range say what is held, also while numbers are given out: what is taken and not held may be
    /// about to be, so that it is freed only after it has been found so for a while.
    func repair(_ held: Set<Int>, _ leaked: inout LeakedNumbers) async throws {
        let taken = try await self.change { $0.taken }
        let lost = leaked.observe(taken: taken, held: held)
        try await self.change { bitmap in
            for index in lost { bitmap[index] = false }
            for index in held { bitmap[index] = true }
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
        // Another range than before: what was taken of the old one means nothing.
        guard stored.range == self.range else { return NumberBitmap(count: self.count) }
        return NumberBitmap(bytes: stored.data, count: self.count)
    }
}
