import Core
import Dispatch
import Linux
import Testing

@testable import Runtime

/// Manifests and configurations, and the workers that read them.
@Suite struct ImageDocumentTests {
    private static func text(_ count: Int) -> String { "\"\(String(repeating: "a", count: count))\"" }

    @Test func everyTextAndCountOfAConfigurationHasALimit() throws {
        let volumes = (0...256).map { #""/\#($0)":{}"# }.joined(separator: ",")
        let words = Array(repeating: #""""#, count: 4097).joined(separator: ",")
        let refusals = [
            (#""User":\#(Self.text(1025))"#, "1025 bytes in User"),
            (#""User":"a\u0000""#, "a control character in User"),
            (#""WorkingDir":\#(Self.text(4097))"#, "4097 bytes in WorkingDir"),
            (#""StopSignal":\#(Self.text(1025))"#, "1025 bytes in StopSignal"),
            (#""Env":[\#(Self.text(131_073))]"#, "131073 bytes in an entry of Env"),
            (#""Entrypoint":["\u0000"]"#, "a NUL in Entrypoint"),
            (#""Cmd":[\#(words)]"#, "4097 entries in Cmd"),
            (#""Volumes":{\#(volumes)}"#, "257 volumes"),
            (#""Volumes":{\#(Self.text(4097)):{}}"#, "4097 bytes in Volumes"),
        ]
        for (field, reason) in refusals {
            let bytes = Array(#"{"config":{\#(field)},"rootfs":{"diff_ids":[]}}"#.utf8)
            let error = #expect(throws: RuntimeError.self) { try ImageConfiguration(checking: bytes, "it") }
            #expect(error?.message.hasPrefix("it has \(reason)") == true, "\(reason)")
        }
    }

    @Test func aManifestIsSmallAndHasValidDigests() {
        let padded = #"{"schemaVersion":2}"# + String(repeating: " ", count: ImageLimits.documentBytesMax)
        for text in [padded, #"{"schemaVersion":2,"config":{"size":1,"digest":"sha256:12"}}"#] {
            #expect(throws: RuntimeError.self) { try ImageManifest(checking: Array(text.utf8), "it") }
        }
    }

    /// A scanner and a node could otherwise take one digest for two images.
    @Test func noDocumentIsBothAnIndexAndAManifest() {
        let part = #"{"size":1,"digest":"\#(ImageDigest(of: []))"}"#
        let text = #"{"schemaVersion":2,"manifests":[\#(part)],"config":\#(part),"layers":[\#(part)]}"#
        #expect(throws: RuntimeError.self) { try ImageManifest(checking: Array(text.utf8), "it") }
    }

    @Test(arguments: [
        ("amd64", "amd64/v4 amd64/v1", "amd64/v1"), ("amd64", "386 amd64/v2 x86_64", "x86_64"),
        ("amd64", "amd64/v3 386", "386"), ("amd64", "amd64/v2 arm64", nil),
        ("arm64", "arm/v7 arm64/v9 arm64/8", "arm64/8"), ("arm64", "arm/v6 arm", "arm"),
    ])
    func theVariantIsChosenAsByContainerd(machine: String, offered: String, chosen: String?) {
        let descriptors = offered.parts(" ").map { text in
            let (architecture, variant) = text.cut(at: "/")
            let platform = ImagePlatform(architecture: architecture, os: "linux", variant: variant)
            return ImageDescriptor(digest: ImageDigest(of: []), size: 0, platform: platform)
        }
        let index = ImageManifest(schemaVersion: 2, manifests: descriptors)
        let variant = index.variant(for: ImagePlatform(architecture: machine, os: "linux"))
        #expect(variant?.platform?.description == chosen.map { "linux/\($0)" })
    }

    @Test func aWorkerAnswersWithLittle() throws {
        let inspector = ImageInspector(ImageWorkers(logger: ImageScene.logger))
        let bytes = Array(#"{"config":{"User":"7","Env":[\#(Self.text(100_000))]},"rootfs":{"diff_ids":[]}}"#.utf8)
        let process = try inspector.read(ImageConfiguration.self, from: bytes, "it").config
        #expect(process?.user == "7" && process?.environment == nil)
        let malformed = Array(#"{"rootfs":{"diff_ids":[\#(Self.text(100_000))]}}"#.utf8)
        let error = #expect(throws: RuntimeError.self) {
            try inspector.read(ImageConfiguration.self, from: malformed, "it")
        }
        #expect(error?.message.hasPrefix("it is not valid") == true && error?.message.utf8.count == 1000)
    }

    @Test func aWorkerThatDiesIsAnError() {
        let inspector = ImageInspector(ImageWorkers(program: "/bin/false", logger: ImageScene.logger))
        let error = #expect(throws: RuntimeError.self) { try inspector.read(ImageManifest.self, from: [], "it") }
        #expect(error?.message.hasPrefix("it: the process that reads it has died") == true)
    }

    @Test func slowDownloadsHoldUpNoCompleteLayer() async throws {
        let count = 4 * ImageWorkers.arrivalsMax
        let door = DispatchSemaphore(value: 0)
        try await withThrowingTaskGroup(of: Bool?.self) { group in
            defer { for _ in 0..<count { door.signal() } }
            for _ in 0..<count {
                group.addTask {
                    try await ImageWorkers.runDuringDownload { _ in door.wait(timeout: .distantFuture) == .success }
                }
            }
            // All but a few are told at once to unpack later.
            for _ in 0..<(count - ImageWorkers.arrivalsMax) {
                let result = try await group.next()
                #expect(result == .some(nil))
            }
            try await ImageWorkers.run { _ in }
        }
    }

    @Test func aCancelledUnpackingThrows() async throws {
        let path = "/tmp/martlet-worker-\(RandomID.make().prefix(12))"
        try Files.makeDirectories(path)
        defer { try? Files.removeTree(path) }
        let (reads, door) = AsyncStream<Void>.makeStream(bufferingPolicy: .bufferingNewest(1))
        let unpacking = WorkerJob.Unpacking(kind: .layer, name: "layer", directory: path)
        let task = Task {
            try await ImageWorkers.run { cancellation in
                let workers = ImageWorkers(logger: ImageScene.logger)
                // An empty layer whose padding never ends.
                return try workers.unpack(unpacking, returning: Int.self, cancellation: cancellation) { buffer in
                    door.yield()
                    buffer.initializeMemory(as: UInt8.self, repeating: 0)
                    return buffer.count
                }
            }
        }
        for await _ in reads { break }
        task.cancel()
        await #expect(throws: CancellationError.self) { try await task.value }
    }
}
