import Linux
import Testing

@testable import Runtime

/// Stores that share a cache, and the paths of the local registry.
struct ImageCacheTests {
    /// Makes a store whose cache is `directory/cache`.
    private static func store(_ name: String, in directory: String) throws -> ImageStore {
        let root = "\(directory)/\(name)/images"
        try Files.makeDirectories(root)
        try Files.replaceLink("\(root)/\(ImageStore.cacheLink)", with: directory + "/cache")
        return try ImageStore(directory: root)
    }

    /// Gives a store an image without layers, whose content is one byte.
    private static func add(_ byte: UInt8, as name: String, to store: ImageStore) throws -> ImageDigest {
        let id = try store.content.store([byte])
        var image = ImageRecord(
            id: id,
            manifest: id,
            tags: [],
            digests: [],
            size: 1,
            layers: [],
            blobs: [id],
            user: "",
            isPinned: false
        )
        image.sharedNames = [:]
        try store.tag(image, as: name)
        return id
    }

    @Test func tagsMoveInOneStoreAndContentStaysUntilNoneHasIt() throws {
        let directory = "/tmp/martlet-cache-\(RandomID.make().prefix(12))"
        defer { try? Files.removeTree(directory) }
        let cache = try ImageStore(directory: directory + "/cache")
        let first = try Self.store("first", in: directory)
        let old = try Self.add(1, as: "app:1", to: first)
        let second = try Self.store("second", in: directory)
        #expect(try second.find("app:1")?.id == old)

        let new = try Self.add(2, as: "app:1", to: first)
        #expect(try first.prune(includingTagged: false).map(\.id) == [old])
        try cache.pruneCache(of: [first.paths.root, second.paths.root])
        #expect(try second.find("app:1")?.id == old)
        #expect([old, new].map(cache.content.contains) == [true, true])

        try cache.pruneCache(of: [first.paths.root])
        #expect([old, new].map(cache.content.contains) == [false, true])
        #expect(try Self.store("third", in: directory).list().map(\.id) == [new])
    }

    @Test func aNewStoreLacksTheImagesThatNeedCredentials() throws {
        let directory = "/tmp/martlet-cache-\(RandomText.token())"
        defer { try? Files.removeTree(directory) }
        let first = try Self.store("first", in: directory)
        let open = try Self.add(1, as: "app:1", to: first)
        var closed = try #require(try first.find("app:1"))
        closed.id = ImageDigest(of: [2])
        closed.tags = ["docker.io/library/private:1"]
        closed.digests = []
        closed.sharedNames = nil
        try first.rememberInCache(closed)
        try first.tag(closed, as: "renamed:1")
        #expect(try Self.store("second", in: directory).list().map(\.id) == [open])
    }

    @Test func blobsStayBetweenTheRequestsOfAPush() async throws {
        let directory = "/tmp/martlet-cache-\(RandomText.token())"
        defer { try? Files.removeTree(directory) }
        let store = try ImageStore(directory: directory)
        let uploads = BlobUploads(store)
        try await uploads.continuePush(to: "app")
        let blob = try store.content.store([1])
        try store.sweep(layersInUse: [])
        #expect(store.content.contains(blob))
        uploads.endPush(to: "app")
        try store.sweep(layersInUse: [])
        #expect(!store.content.contains(blob))
    }

    @Test func aRegistryRequestNamesOnlyImagesOfItsRegistry() {
        func request(_ path: String) -> RegistryRequest? { RegistryRequest(path: path, registry: "localhost:5001") }
        let digest = ImageDigest(of: [])
        #expect(request("/v2/docker.io/a/manifests/1")?.reference.tagged == "localhost:5001/docker.io/a:1")
        #expect(request("/v2/a/blobs/uploads/")?.subject == .upload(nil))
        #expect(request("/v2/a/blobs/uploads/7?digest=sha256%3A\(digest.hex)")?.digest(in: "digest") == digest)
        #expect(request("/v2/blobs/blobs/\(digest)")?.subject == .blob(digest))
        let invalid = [
            "/v2/", "/v2/a/blobs/1", "/v2/../manifests/1", "/v2/manifests/1", "/v2/A/manifests/1", "/v1/a/b",
        ]
        #expect(invalid.compactMap(request) == [])
    }
}
