import Testing

@testable import APIServer

/// Node ports that were given out, and that no service holds.
struct LeakedNumbersTests {
    private let allocator = NumberAllocator(
        store: MemoryStore(),
        key: "/registry/ranges/servicenodeports",
        range: "30000-30253",
        count: 254,
        reserved: 16,
        random: { 0 }
    )

    @Test func whatIsLostForLongIsFreed() {
        var leaked = LeakedNumbers()
        // 3 is about to be stored, 4 was lost.
        #expect(leaked.observe(taken: [1, 3, 4], held: [1]).isEmpty)
        #expect(leaked.observe(taken: [1, 3, 4], held: [1, 3]).isEmpty)
        #expect(leaked.observe(taken: [1, 3, 4], held: [1, 3]) == [4])
        // Given out again, it counts from the beginning, as does what was held in between.
        #expect(leaked.observe(taken: [1, 3, 4], held: [1]).isEmpty)
        #expect(leaked.observe(taken: [1, 3, 4], held: [1]).isEmpty)
        #expect(leaked.observe(taken: [1, 3, 4], held: [1]) == [3, 4])
    }

    @Test func theStoredRangeFollows() async throws {
        try await self.allocator.allocate(5)
        var leaked = LeakedNumbers()
        for _ in 1..<LeakedNumbers.looksMin {
            try await self.allocator.repair(leaked: &leaked) { [9] }
        }
        await #expect(throws: NumberAllocator.Failure.taken) { try await self.allocator.allocate(5) }
        try await self.allocator.repair(leaked: &leaked) { [9] }
        try await self.allocator.allocate(5)
        // What a service holds is taken, whatever the range said.
        await #expect(throws: NumberAllocator.Failure.taken) { try await self.allocator.allocate(9) }
    }

    @Test func aNumberThatIsReleasedDuringARepairStaysFree() async throws {
        try await self.allocator.allocate(5)
        var leaked = LeakedNumbers()
        try await self.allocator.repair(leaked: &leaked) {
            try await self.allocator.release(5)
            return [5]
        }
        await #expect(throws: Never.self) { try await self.allocator.allocate(5) }
    }
}
