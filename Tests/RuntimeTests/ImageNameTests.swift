import Testing

@testable import Runtime

@Suite struct ImageNameTests {
    @Test(arguments: [
        ("nginx", "docker.io/library/nginx:latest"),
        ("nginx:1.25", "docker.io/library/nginx:1.25"),
        ("library/nginx", "docker.io/library/nginx:latest"),
        ("index.docker.io/nginx", "docker.io/library/nginx:latest"),
        ("team/app:v1", "docker.io/team/app:v1"),
        ("localhost/app", "localhost/app:latest"),
        ("localhost:5000/a/b:c", "localhost:5000/a/b:c"),
        ("registry.k8s.io/pause:3.9", "registry.k8s.io/pause:3.9"),
        (
            "a@sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa",
            "docker.io/library/a@sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"
        ),
    ])
    func namesAreCompleted(_ text: String, _ full: String) {
        #expect(ImageReference(text)?.description == full)
    }

    @Test(arguments: [
        "", "UPPER", "a:", "a:-x", "a//b", "a@sha256:12", "/a", "a/", "-a", "a b", "localhost:5000/", "a@md5:00",
        "a\0.test/b",
    ])
    func brokenNamesAreRefused(_ text: String) {
        #expect(ImageReference(text) == nil)
    }

    @Test(
        arguments: [
            (nil, nil, nil), (nil, "app:1", "app:1"), ("app:2", nil, "app:2"), ("a.test/app", "other", "a.test/app"),
            // A tag alone.
            ("1.0", nil, "import-2026-01-31:1.0"), ("1.0", "a.test:80/app", "a.test:80/app:1.0"),
            ("1.0", "app:2", "app:2"),
        ] as [(String?, String?, String?)]
    )
    func imagesOfLayoutsAreNamed(_ written: String?, _ given: String?, _ name: String?) {
        var descriptor = ImageDescriptor(digest: ImageDigest(of: []), size: 0)
        if let written { descriptor.annotations = ["org.opencontainers.image.ref.name": written] }
        #expect(descriptor.imageName(given: given, today: "2026-01-31") == name)
        descriptor.annotations?["io.containerd.image.name"] = "docker.io/library/app:3"
        if written != nil {
            #expect(descriptor.imageName(given: given, today: "2026-01-31") == "docker.io/library/app:3")
        }
    }

    private func record(_ digit: Character, tags: [String], isPinned: Bool = false) throws -> ImageRecord {
        let id = try #require(ImageDigest("sha256:" + String(repeating: digit, count: 64)))
        return ImageRecord(
            id: id,
            manifest: id,
            tags: tags,
            digests: [],
            size: 1,
            layers: [],
            blobs: [id],
            user: "",
            isPinned: isPinned
        )
    }

    @Test func aTagBelongsToTheLatestImage() throws {
        var index = ImageIndex()
        index.insert(try self.record("a", tags: ["docker.io/library/x:1"]))
        index.insert(try self.record("b", tags: ["docker.io/library/x:1"]))
        #expect(index.find("x:1")?.id.hex.first == "b")
        #expect(index.images.first { $0.id.hex.first == "a" }?.tags == [])
    }

    @Test func anImportedImageStaysPinnedUntilItsLastTagIsAnothers() throws {
        var index = ImageIndex()
        let first = "docker.io/library/x:1"
        let second = "docker.io/library/x:2"
        index.insert(try self.record("a", tags: [first], isPinned: true))
        index.insert(try self.record("a", tags: [second]))
        #expect(index.images.map(\.isPinned) == [true], "it was pulled, too, by another name")
        index.insert(try self.record("b", tags: [first]))
        #expect(index.images.map(\.isPinned) == [true, false])
        index.insert(try self.record("c", tags: [second], isPinned: true))
        #expect(index.images.map(\.isPinned) == [false, false, true])
    }

    @Test func anImageIsFoundByNameIDAndItsStart() throws {
        var index = ImageIndex()
        index.insert(try self.record("a", tags: ["docker.io/library/x:1"]))
        let id = "sha256:" + String(repeating: "a", count: 64)
        for text in ["x:1", "docker.io/library/x:1", id, String(repeating: "a", count: 64), "aaaaaaaaaaaa"] {
            #expect(index.find(text) != nil, "\(text)")
        }
        for text in ["x", "x:2", "y:1", "aaaa", ""] { #expect(index.find(text) == nil, "\(text)") }
    }

    @Test func theOldestAndTheNewestNamesAreKept() throws {
        var index = ImageIndex()
        let tags = (0..<300).map { "docker.io/library/x:\($0)" }
        for tag in tags { index.insert(try self.record("a", tags: [tag])) }
        #expect(index.images.map(\.tags) == [Array(tags.prefix(128) + tags.suffix(128))])
    }

    @Test func aTagThatACrashLeftToTwoImagesMeansOne() throws {
        let tag = "docker.io/library/x:1"
        let index = ImageIndex([try self.record("a", tags: [tag]), try self.record("b", tags: [tag])])
        #expect(index.images.map(\.tags) == [[tag], []])
    }

    @Test func removingOneOfTwoNamesKeepsTheImage() throws {
        var index = ImageIndex()
        index.insert(try self.record("a", tags: ["docker.io/library/x:1", "docker.io/library/x:2"]))
        index.remove("x:1")
        #expect(index.images.map(\.tags) == [["docker.io/library/x:2"]])
        index.remove("unknown")
        index.remove("x:2")
        #expect(index.images.isEmpty)
    }
}
