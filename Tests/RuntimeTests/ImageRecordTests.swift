import Core
import Linux
import Synchronization
import Testing

@testable import Runtime

/// The records of images on disk, and their repair.
@Suite struct ImageRecordTests {
    enum Damage: CaseIterable {
        case empty, missing, directory, climbingLayer

        func apply(to path: String) throws {
            let text = Files.line(path) ?? ""
            try Files.remove(path)
            switch self {
            case .empty: try Files.write([], to: path)
            case .missing: break
            case .directory: try Files.makeDirectories(path)
            case .climbingLayer:
                try Files.write(Array(text.replacing(#""layers":[""#, with: #""layers":["../"#).utf8), to: path)
            }
        }
    }

    private struct Scene {
        let paths: ImagePaths
        /// Two imported images, by ID.
        let images: [ImageRecord]

        var record: String { "\(self.paths.records)/\(ImagePaths.recordName(self.images[0]))" }
        var spare: String { "\(self.paths.spares)/\(ImagePaths.recordName(self.images[0]))" }

        /// Opens the store as a node does that starts.
        func restart() throws -> ImageStore {
            let store = try ImageStore(directory: self.paths.root, logger: ImageScene.logger)
            try store.repair()
            try store.sweep(layersInUse: [])
            return store
        }
    }

    private func withScene(_ body: (Scene) throws -> Void) async throws {
        let scene = try await ImageScene()
        defer { withExtendedLifetime(scene) {} }
        let node = try await scene.node("own")
        for version in 1...2 { try await scene.add(ImageScene.Image(version: version), as: "app:\(version)", to: node) }
        try body(Scene(paths: node.store.paths, images: try node.store.list()))
    }

    @Test func oneDamagedFileIsMadeAgainFromTheOther() async throws {
        try await self.withScene { scene in
            let sound = try Files.read(scene.record)
            for damage in Damage.allCases {
                for path in [scene.record, scene.spare] {
                    try damage.apply(to: path)
                    #expect(try scene.restart().list() == scene.images, "\(damage)")
                    #expect(try Files.read(path) == sound, "\(damage)")
                }
            }
        }
    }

    @Test func aRecordIsRebuiltFromTheContentWithoutItsNames() async throws {
        try await self.withScene { scene in
            for path in [scene.record, scene.spare] { try Damage.empty.apply(to: path) }
            let images = try scene.restart().list()
            #expect(images.map(\.layers) == scene.images.map(\.layers))
            #expect(images.map(\.hasLostItsNames) == [true, false])
            #expect(images.first?.privateBlobs.isEmpty == false, "it may have been pulled with credentials")
        }
    }

    @Test func twinsChangeNothingInAnImport() async throws {
        let scene = try await ImageScene()
        let node = try await scene.node("own")
        let image = ImageScene.Image(version: 1)
        try await scene.add(image, as: "app:1", to: node)
        let imported = try #require(try node.store.firstRecord("\(scene.host)/app:1"))
        for number in 0..<10 {
            scene.registry.image.withLock { $0 = image.twin(layer: Array("text \(number)".utf8)) }
            #expect(try await scene.pull("twin:\(number)", on: node) == image.id)
        }
        try await scene.pull("app:1", on: node, always: true)
        #expect(!scene.takeSent().contains("layer"))
        scene.registry.image.withLock { $0 = nil }
        #expect(try await scene.pull("twin:9", on: scene.node("other"), beside: [node]) == image.id)
        let store = try Scene(paths: node.store.paths, images: []).restart()
        #expect(try store.firstRecord("\(scene.host)/app:1") == imported)
        #expect(store.hasContent(of: imported))
        let names = ["app:1"] + [0, 1, 2, 3, 6, 7, 8, 9].map { "twin:\($0)" }
        #expect(try store.list().map(\.tags) == [names.map { "\(scene.host)/\($0)" }])
        try store.remove(image.id.description, layersInUse: [])
        #expect(try Files.names(in: store.paths.records) + Files.names(in: store.paths.blobs) == [])
    }

    @Test func aLostLayerIsUnpackedAgainAndADamagedConfigurationIsRemoved() async throws {
        try await self.withScene { scene in
            let layer = "\(scene.paths.layers)/\(scene.images[0].layers[0])"
            try Files.removeTree(layer)
            try Damage.empty.apply(to: scene.paths.blob(scene.images[1].id))
            #expect(try scene.restart().list() == [scene.images[0]])
            #expect(Files.exists(layer))
            #expect(!Files.exists(scene.paths.blob(scene.images[1].id)))
        }
    }
}
