import Archives
import Linux
import TestSupport
import Testing

@testable import Runtime

/// One entry of an archive that is made in a test.
private struct TarPart {
    var entry: ArchiveEntry
    var content: [UInt8] = []

    static func file(_ path: String, _ text: String) -> TarPart {
        TarPart(entry: ArchiveEntry(path: path, kind: .file, mode: 0o644), content: Array(text.utf8))
    }

    static func link(_ path: String, to target: String) -> TarPart {
        TarPart(entry: ArchiveEntry(path: path, kind: .symbolicLink(target), mode: 0o777))
    }

    static func other(_ path: String, _ kind: ArchiveEntry.Kind) -> TarPart {
        TarPart(entry: ArchiveEntry(path: path, kind: kind, mode: 0o666))
    }
}

/// Image archives of people who mean harm: whatever they hold, nothing outside is read, moved or written.
@Suite(.isolatedRoot) struct ImportTests {
    /// A store, a directory to make archives in, and one that is none of their business.
    private struct Scene {
        let path: String
        let store: ImageStore

        var outside: String { self.path + "/outside" }
        var archive: String { self.path + "/image.tar" }

        func write(_ parts: [TarPart]) throws {
            let writer = try TarWriter(try Descriptor(path: self.archive, [.writeOnly, .create, .truncate]))
            for part in parts {
                var entry = part.entry
                entry.size = Int64(part.content.count)
                try writer.begin(entry)
                try part.content.withUnsafeBytes { try writer.write($0) }
            }
            try writer.finish()
        }

        /// All names and contents there.
        func outsideFiles() throws -> [String: [UInt8]] {
            var found: [String: [UInt8]] = [:]
            for directory in ["", "/blobs/sha256"] {
                for name in try Files.names(in: self.outside + directory) {
                    let path = "\(self.outside)\(directory)/\(name)"
                    found[path] = Files.kind(of: path) == .file ? try Files.read(path) : []
                }
            }
            return found
        }
    }

    /// Outside is a whole image, so that following any link would succeed.
    private func withScene(_ body: (Scene) async throws -> Void) async throws {
        let path = "/tmp/martlet-import-\(RandomID.make().prefix(12))"
        defer { try? Files.removeTree(path) }
        try Files.makeDirectories(path)
        let image = try BusyboxImage(in: path)
        try Files.rename(image.layout, to: path + "/outside")
        try await body(Scene(path: path, store: try ImageStore(directory: path + "/images")))
    }

    enum Way: String, CaseIterable {
        case linkedIndex, linkedBlobs, linkOfLinks, climbingLink, hardLinkedIndex, absoluteName, climbingName
        case dockerName, dockerLink, device, pipe

        /// An archive that holds a way out.
        /// - Parameters:
        ///   - outside: the directory with a whole image that must not be reached.
        ///   - index: the text of that image's index.
        fileprivate func parts(_ outside: String, index: String) -> [TarPart] {
            switch self {
            case .linkedIndex:
                [.link("index.json", to: outside + "/index.json"), .link("blobs", to: outside + "/blobs")]
            case .linkedBlobs: [.file("index.json", index), .link("blobs", to: outside + "/blobs")]
            case .linkOfLinks:
                [
                    .file("index.json", index), .link("blobs", to: "a/blobs"), .link("a", to: "b"),
                    .link("b", to: outside),
                ]
            case .climbingLink: [.file("index.json", index), .link("blobs", to: "../../../outside/blobs")]
            case .hardLinkedIndex: [.other("index.json", .hardLink(outside + "/index.json"))]
            case .absoluteName: [.file(outside + "/evil", "evil")]
            case .climbingName: [.file("../../../outside/evil", "evil")]
            case .dockerName: [.file("manifest.json", #"[{"Config":"\#(outside)/index.json","Layers":[]}]"#)]
            case .dockerLink:
                [
                    .link("layer", to: outside + "/index.json"), .file("config.json", #"{"rootfs":{"diff_ids":[]}}"#),
                    .file("manifest.json", #"[{"Config":"config.json","Layers":["layer"]}]"#),
                ]
            case .device: [.other("index.json", .blockDevice)]
            case .pipe: [.other("index.json", .fifo)]
            }
        }
    }

    @Test(arguments: Way.allCases) func noArchiveLeadsOutside(_ way: Way) async throws {
        try await self.withScene { scene in
            let before = try scene.outsideFiles()
            let index = String(decoding: try Files.read(scene.outside + "/index.json"), as: UTF8.self)
            try scene.write(way.parts(scene.outside, index: index))
            await #expect(throws: (any Error).self) { _ = try await scene.store.importImages(from: scene.archive) }
            #expect(try scene.outsideFiles() == before)
            #expect(try scene.store.list().isEmpty)
            try Self.expectEmpty(scene.store)
        }
    }

    @Test func aDirectoryIsNotLeftEither() async throws {
        try await self.withScene { scene in
            let layout = scene.path + "/layout"
            try Files.makeDirectories(layout)
            try Files.write(try Files.read(scene.outside + "/index.json"), to: layout + "/index.json")
            try Files.replaceLink(layout + "/blobs", with: scene.outside + "/blobs")
            await #expect(throws: RuntimeError.self) { _ = try await scene.store.importImages(from: layout) }
            // A pipe without a writer is not waited for.
            try Files.remove(layout + "/index.json")
            try Files.makeFIFO(layout + "/index.json")
            await #expect(throws: RuntimeError.self) { _ = try await scene.store.importImages(from: layout) }
        }
    }

    @Test func linksInsideAnArchiveCount() async throws {
        try await self.withScene { scene in
            let script = "cd \(scene.outside); mv blobs real; ln -s real blobs; tar cf ../image.tar ."
            try BusyboxImage.run("/bin/sh", ["-ec", script])
            let images = try await scene.store.importImages(from: scene.archive)
            #expect(images.map(\.tags) == [["docker.io/library/busybox:test"]])
            #expect(images.map(\.isPinned) == [true], "no registry need have it")
        }
    }

    @Test func anImageBehindIndexesHasAllItsNames() async throws {
        try await self.withScene { scene in
            // As builders write it: beside the image there are notes on it, which are for no platform and not there.
            let index = try JSONFile.decode(
                ImageManifest.self,
                from: try Files.read(scene.outside + "/index.json"),
                "index.json"
            )
            var image = try #require(index.manifests?.first)
            image.annotations = nil
            image.platform = .current
            var notes = image
            notes.digest = ImageDigest(of: [1])
            notes.platform = ImagePlatform(architecture: "unknown", os: "unknown")
            let inner = try self.store([notes, image], in: scene)
            let outer = try self.store([inner], in: scene)
            let named = ["example.test/a:1", "example.test/b:1"].map { name in
                var descriptor = outer
                descriptor.annotations = ["org.opencontainers.image.ref.name": name]
                return descriptor
            }
            let top = ImageManifest(schemaVersion: 2, manifests: named + [notes])
            try Files.write(try JSONFile.encode(top), to: scene.outside + "/index.json")
            let images = try await scene.store.importImages(from: scene.outside)
            #expect(images.map(\.tags) == [["example.test/a:1", "example.test/b:1"]])
        }
    }

    @Test func onlyAFewIndexesAreFollowed() async throws {
        try await self.withScene { scene in
            let index = try JSONFile.decode(
                ImageManifest.self,
                from: try Files.read(scene.outside + "/index.json"),
                "index.json"
            )
            var image = try #require(index.manifests?.first)
            for _ in 0...ImageLimits.indexesMax {
                image.platform = .current
                image = try self.store([image, image], in: scene)
            }
            image.annotations = ["org.opencontainers.image.ref.name": "example.test/a:1"]
            let top = ImageManifest(schemaVersion: 2, manifests: [image])
            try Files.write(try JSONFile.encode(top), to: scene.outside + "/index.json")
            let error = await #expect(throws: RuntimeError.self) {
                _ = try await scene.store.importImages(from: scene.outside)
            }
            #expect(error?.message.contains("is nested too deeply") == true)
        }
    }

    private func store(_ manifests: [ImageDescriptor], in scene: Scene) throws -> ImageDescriptor {
        let bytes = try JSONFile.encode(ImageManifest(schemaVersion: 2, manifests: manifests))
        let digest = ImageDigest(of: bytes)
        try Files.write(bytes, to: "\(scene.outside)/blobs/sha256/\(digest.hex)")
        return ImageDescriptor(digest: digest, size: Int64(bytes.count))
    }

    @Test func whatFailsLeavesNothing() async throws {
        try await self.withScene { scene in
            // That a layer is another than its configuration says is found last.
            let blobs = scene.outside + "/blobs/sha256"
            let documents = try Files.names(in: blobs).map { name in
                (name, String(decoding: try Files.read("\(blobs)/\(name)"), as: UTF8.self))
            }
            let (config, text) = try #require(documents.first { $0.1.contains("diff_ids") })
            let broken = Array(text.replacing(/sha256:[0-9a-f]+/, with: "\(ImageDigest(of: []))").utf8)
            let wrong = ImageDigest(of: broken)
            try Files.write(broken, to: "\(blobs)/\(wrong.hex)")
            try self.point(scene, from: config, to: wrong.hex)
            let error = await #expect(throws: RuntimeError.self) {
                _ = try await scene.store.importImages(from: scene.outside)
            }
            #expect(error?.message.contains("has the diff ID") == true)
            try Self.expectEmpty(scene.store)
        }
    }

    /// Makes manifest and index name another configuration.
    private func point(_ scene: Scene, from old: String, to new: String) throws {
        let blobs = scene.outside + "/blobs/sha256"
        var index = Files.line(scene.outside + "/index.json") ?? ""
        for name in try Files.names(in: blobs) where index.contains(name) {
            let manifest = Array((Files.line("\(blobs)/\(name)") ?? "").replacing(old, with: new).utf8)
            index = index.replacing(name, with: ImageDigest(of: manifest).hex)
            try Files.write(manifest, to: "\(blobs)/\(ImageDigest(of: manifest).hex)")
        }
        try Files.write(Array(index.utf8), to: scene.outside + "/index.json")
    }

    private static func expectEmpty(_ store: ImageStore) throws {
        for directory in [store.paths.ingest, store.paths.blobs, store.paths.layers] {
            #expect(try Files.names(in: directory).isEmpty)
        }
    }

    @Test func nobodyElseSeesImages() async throws {
        try await self.withScene { scene in
            // As earlier versions made it.
            try Files.setMode(scene.store.paths.root, 0o755)
            _ = try ImageStore(directory: scene.store.paths.root)
            #expect(try FileStatus(scene.store.paths.root).permissions == 0o700)
        }
    }
}
