import Linux
import TestSupport
import Testing

@testable import Runtime

@Suite struct ImageStoreTests {
    private func withStore(_ body: (ImageStore) async throws -> Void) async throws {
        let path = "/tmp/martlet-store-\(RandomID.make().prefix(12))"
        defer { try? Files.removeTree(path) }
        try await body(try ImageStore(directory: path))
    }

    /// What is on its way into a store.
    private func write(into store: ImageStore) throws {
        try Files.makeDirectories(store.paths.ingest + "/layer-1/etc")
        try Files.write([1], to: store.paths.ingest + "/blob-1")
    }

    @Test func whatAKilledPullLeftIsSweptUnlessSomebodyIsAtWork() async throws {
        try await self.withStore { store in
            do {
                // As another process has it.
                let atWork = try ImageStore(directory: store.paths.root).beginIngest()
                defer { withExtendedLifetime(atWork) {} }
                try self.write(into: store)
                try store.sweep(layersInUse: [])
                let besides = try store.beginIngest()
                withExtendedLifetime(besides) {}
                #expect(try Files.names(in: store.paths.ingest) == ["blob-1", "layer-1"])
            }
            try store.sweep(layersInUse: [])
            #expect(try Files.names(in: store.paths.ingest).isEmpty)
            try self.write(into: store)
            let next = try store.beginIngest()
            defer { withExtendedLifetime(next) {} }
            #expect(try Files.names(in: store.paths.ingest).isEmpty, "the next pull makes room, too")
        }
    }

    @Test func aPullThatIsCancelledLeavesNothing() async throws {
        try await self.withStore { store in
            let (steps, door) = AsyncStream<Void>.makeStream()
            let pull = Task {
                try await store.ingest {
                    try store.content.store([1, 2, 3])
                    door.yield()
                    try await untilCancelled()
                }
            }
            for await _ in steps { break }
            let stored = try Files.names(in: store.paths.blobs)
            pull.cancel()
            await #expect(throws: CancellationError.self) { try await pull.value }
            let left = try Files.names(in: store.paths.blobs)
            #expect(stored.count == 1 && left.isEmpty)
        }
    }

    @Test func usageCountsUnpackedLayers() async throws {
        try await self.withStore { store in
            let before = try store.usage()
            try Files.makeDirectories(store.layers.directory("a"))
            try Files.write(Array(repeating: 1, count: 100_000), to: store.layers.directory("a") + "/file")
            let after = try store.usage()
            #expect(after.bytes >= before.bytes + 100_000)
            #expect(after.inodes == before.inodes + 1)
        }
    }
}
