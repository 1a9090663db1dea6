import Core
import Linux
import Synchronization
import Testing
import Transport

@testable import Runtime

/// Images that travel between nodes.
@Suite(.timeLimit(.minutes(5))) struct ImageSharingTests {
    private let old = ImageScene.Image(version: 1)
    private let new = ImageScene.Image(version: 2)

    /// Offers are written as a letter and a version: `c` is a control plane, `t` a trusted worker and `w` another one,
    /// in capitals if the name is their own and not a copy.
    @Test(arguments: [
        (ImageSharing.auto, "", "nothing"), (.auto, "C1 W2", "first 1"), (.auto, "W1", "last 1"),
        (.auto, "c1", "last 1"), (.auto, "c1 w1 W2", "last 2"), (.auto, "W1 W2", "conflict"),
        (.auto, "C1 C2 W1", "conflict"), (.trusting, "W1", "first 1"), (.trusting, "w1", "first 1"),
        (.trusting, "C1 W2", "first 1"), (.strict, "W1 c1", "nothing"), (.strict, "C1 W2", "first 1"),
        (.strict, "T1 W2", "last 1"), (.strict, "t1", "nothing"), (.disabled, "C1", "nothing"),
    ])
    func theMostTrustedOfferWins(_ mode: ImageSharing, _ offers: String, _ expected: String) throws {
        let offers = offers.split(separator: " ").map { text in
            let node = ImagePeer(
                name: "\(text)",
                endpoint: .unix(path: ""),
                isControlPlane: text.lowercased() < "t",
                isTrusted: text.lowercased() < "w"
            )
            let digest = ImageDigest(of: Array(text.utf8.dropFirst()))
            let name = SharedImageName(digest: digest, isOriginal: text.first?.isUppercase == true)
            return ImageSharing.Offer(node: node, name: name)
        }
        let one = ImageDigest(of: Array("1".utf8))
        let found =
            switch mode.choose(among: offers, for: try #require(ImageReference("app:1"))) {
            case .nothing: "nothing"
            case .conflict: "conflict"
            case .first(let digest, _): "first \(digest == one ? 1 : 2)"
            case .last(let digest, _): "last \(digest == one ? 1 : 2)"
            }
        #expect(found == expected)
    }

    @Test func aControlPlanesImageNeedsNoRegistry() async throws {
        let scene = try await ImageScene()
        let first = try await scene.node("first", isControlPlane: true)
        let second = try await scene.node("second")
        scene.registry.image.withLock { $0 = self.old }
        try await scene.pull("app:1", on: first)
        #expect(scene.takeSent() == ["manifest", "config", "layer"])
        #expect(try await scene.pull("app:1", on: second, beside: [first]) == self.old.id)
        #expect(scene.takeSent() == [])
        let bytes = self.old.parts.map(\.count).reduce(0, +)
        #expect(
            scene.summary == #"Fetched \#(bytes) bytes of image "app:1" from first; its name was resolved by first"#
        )
        // The tag moves on.
        scene.registry.image.withLock { $0 = self.new }
        #expect(try await scene.pull("app:1", on: second, beside: [first], always: true) == self.new.id)
        _ = scene.takeSent()
        #expect(try await scene.pull("app:1", on: first, beside: [second], always: true) == self.new.id)
        #expect(scene.takeSent() == ["manifest"])
    }

    @Test func aWorkersTagCountsOnlyWhereTheRegistryHasNone() async throws {
        let scene = try await ImageScene()
        let worker = try await scene.node("a")
        let other = try await scene.node("b")
        let third = try await scene.node("c")
        try await scene.add(self.old, as: "app:1", to: worker)
        #expect(try await scene.pull("app:1", on: other, beside: [worker]) == self.old.id)
        #expect(try other.store.list().map(\.isPinned) == [false])
        scene.registry.image.withLock { $0 = self.new }
        #expect(try await scene.pull("app:1", on: third, beside: [worker]) == self.new.id)
        _ = scene.takeSent()
        try await scene.pull("app@\(ImageDigest(of: self.old.manifest))", on: third, beside: [other])
        #expect(scene.takeSent() == [], "a digest needs nobody's word")
        scene.registry.image.withLock { $0 = nil }
        let error = await #expect(throws: RuntimeError.self) {
            try await scene.pull("app:1", on: try await scene.node("d"), beside: [worker, third])
        }
        #expect(error?.message.contains("has no tag 1; a, c have different images of this name") == true)
    }

    @Test func aPrivateImageTravelsOnlyWithTheRegistrysConsent() async throws {
        let scene = try await ImageScene()
        let first = try await scene.node("first", isControlPlane: true)
        let second = try await scene.node("second")
        scene.registry.image.withLock { $0 = self.old }
        try await scene.pull("private:1", on: first, credentials: ImageScene.credentials)
        let byDigest = "private@\(ImageDigest(of: self.old.manifest))"
        for (name, node, other) in [("private:1", second, first), (byDigest, second, first), (byDigest, first, second)]
        {
            for credentials in [nil, RegistryCredentials.basic(user: "ada", password: "wrong")] {
                let error = await #expect(throws: RuntimeError.self) {
                    try await scene.pull(name, on: node, beside: [other], credentials: credentials)
                }
                #expect(error?.message.contains("(401 Unauthorized)") == true)
            }
        }
        // A node that asks by itself gets only what it knows the secret digest of, and only under its own key.
        let settings = scene.settings(of: second, beside: [first])
        let connection = try PeerConnection(to: first.peer, settings: settings, logger: ImageScene.logger)
        let keys = ["second", "third"].flatMap { node in
            self.old.parts.map { ImageSearch.key(of: ImageDigest(of: $0), for: node) }
        }
        #expect(try await connection.search(ImageSearch(keys: keys)).keys == [keys[2]])
        await #expect(throws: RuntimeError.self) { try await connection.manifest(ImageDigest(of: self.old.manifest)) }
        await connection.shutdown()
        _ = scene.takeSent()
        try await scene.pull("private:1", on: second, beside: [first], credentials: ImageScene.credentials)
        #expect(scene.takeSent() == ["manifest", "config"])
    }

    @Test func anotherImageDoesNotMakeAPrivateManifestPublic() async throws {
        let scene = try await ImageScene()
        let first = try await scene.node("first")
        let second = try await scene.node("second")
        scene.registry.image.withLock { $0 = self.old }
        try await scene.pull("private:1", on: first, credentials: ImageScene.credentials)
        scene.registry.image.withLock { $0 = ImageScene.Image(version: 1, blob: self.old.manifest) }
        try await scene.pull("app:1", on: first)
        let settings = scene.settings(of: second, beside: [first])
        let connection = try PeerConnection(to: first.peer, settings: settings, logger: ImageScene.logger)
        await #expect(throws: RuntimeError.self) { try await connection.manifest(ImageDigest(of: self.old.manifest)) }
        await connection.shutdown()
    }

    @Test func aTwinThatIsImportedGivesAwayNoPrivateManifest() async throws {
        let scene = try await ImageScene()
        let first = try await scene.node("first")
        let second = try await scene.node("second")
        scene.registry.image.withLock { $0 = self.old }
        try await scene.pull("private:1", on: first, credentials: ImageScene.credentials)
        let twin = self.old.twin(layer: [1])
        try await scene.add(twin, as: "app:1", to: first)
        let settings = scene.settings(of: second, beside: [first])
        let connection = try PeerConnection(to: first.peer, settings: settings, logger: ImageScene.logger)
        #expect(try await connection.manifest(ImageDigest(of: twin.manifest)) == twin.manifest)
        await #expect(throws: RuntimeError.self) { try await connection.manifest(ImageDigest(of: self.old.manifest)) }
        await connection.shutdown()
    }

    @Test(arguments: [false, true]) func anAnonymousPullDoesNotMakeAPrivateImagePublic(isTwin: Bool) async throws {
        let scene = try await ImageScene()
        let node = try await scene.node("own")
        scene.registry.image.withLock { $0 = self.old }
        try await scene.pull("private:1", on: node, credentials: ImageScene.credentials)
        if isTwin { scene.registry.image.withLock { $0 = self.old.twin(layer: [1]) } }
        try await scene.pull("app:1", on: node)
        #expect(try node.store.list().first?.privateBlobs.contains(self.old.id) == true)
    }

    @Test(arguments: [(ImageSharing.strict, false, true), (.strict, true, false), (.auto, false, false)])
    func strictNodesVerifyAWorkersLayerFirst(mode: ImageSharing, isControlPlane: Bool, waits: Bool) async throws {
        let scene = try await ImageScene()
        let other = try await scene.node("other", isControlPlane: isControlPlane)
        try await scene.add(self.old, as: "app:1", to: other)
        scene.registry.image.withLock { $0 = self.old }
        let own = try await scene.node("own")
        let settings = scene.settings(of: own, beside: [other], mode: mode)
        let peers = PeerClient(settings, resolvesNames: false, clock: SystemWallClock(), logger: ImageScene.logger)
        let name = "\(scene.host)/app:1"
        let logger = ImageScene.logger
        _ = try await own.store.pull(name, from: RegistryHosts(), credentials: nil, peers: peers, logger: logger)
        #expect(peers.distrustsSenders(of: ImageDigest(of: self.old.layer)) == waits)
        #expect(scene.takeSent() == ["manifest"])
    }

    @Test func nodesThatFailArePassedOver() async throws {
        let scene = try await ImageScene()
        let damaged = try await scene.node("damaged", isControlPlane: true)
        let own = try await scene.node("own")
        try await scene.add(self.old, as: "app:1", to: damaged)
        let wrong = Array(repeating: UInt8(1), count: self.old.layer.count)
        try Files.write(wrong, to: damaged.store.paths.blob(ImageDigest(of: self.old.layer)))
        var gone = damaged
        var impostor = try await scene.node("impostor")
        gone.peer.name = "gone"
        gone.peer.endpoint = .tcp(host: "127.0.0.1", port: 1)
        try await scene.add(self.new, as: "app:1", to: impostor)
        impostor.peer.name = "first"
        impostor.peer.isControlPlane = true
        let error = await #expect(throws: RuntimeError.self) {
            try await scene.pull("app:1", on: own, beside: [gone, impostor, damaged])
        }
        #expect(error?.message.contains("the image on damaged could not be fetched: damaged: digest mismatch") == true)
        #expect(try own.store.list().isEmpty)
        scene.registry.image.withLock { $0 = self.old }
        #expect(try await scene.pull("app:1", on: own, beside: [gone, impostor, damaged]) == self.old.id)
        #expect(scene.takeSent() == ["layer"])
    }

    /// File systems give a new file the inode of one that was just removed, such as the stamp before the last.
    @Test func anotherProcesssImportsAreSeen() async throws {
        let scene = try await ImageScene()
        let node = try await scene.node("own")
        let reader = try ImageStore(directory: node.store.paths.root)
        for count in 1...3 {
            for _ in 1...2 { try await scene.add(self.old, as: "app:\(RandomID.make())", to: node) }
            #expect(try reader.list().first?.tags.count == count * 2)
        }
    }
}
