import Core
import Foundation
import Linux
import Logging
import RPC
import RPCMessages
import TestSupport
import Testing
import Wire

@testable import LocalVolumes

/// The driver's volumes and snapshots, in a real directory.
final class VolumeStoreTests {
    /// A directory on a file system with project quotas, which takes a kernel that has them and a disk to spare.
    private static let quotaDirectory = ProcessInfo.processInfo.environment["MARTLET_QUOTA_DIRECTORY"]

    private let root = "\(quotaDirectory ?? "/tmp")/martlet-volumes-\(UUID())"
    private let driver: LocalVolumeDriver

    init() {
        let configuration = LocalVolumeDriver.Configuration(nodeName: "n", directory: self.root, socket: "/nowhere")
        self.driver = LocalVolumeDriver(configuration, clock: SystemWallClock(), logger: Logger(label: "test"))
    }

    deinit { try? Files.removeTree(self.root) }

    /// Returns the volume's directory.
    @discardableResult
    private func create(_ name: String, _ change: (inout CSI.CreateVolumeRequest) -> Void = { _ in }) async throws
        -> String
    {
        var request = CSI.CreateVolumeRequest {
            $0.name = name
            $0.capacityRange.requiredBytes = 4 << 20
            $0.volumeCapabilities = [CSI.VolumeCapability { $0.mount = CSI.VolumeCapability.MountVolume() }]
        }
        change(&request)
        return "\(self.root)/\(try await self.driver.create(request).volume.volumeId)/data"
    }

    private func code(_ body: () async throws -> Void) async -> GRPCCode? {
        do {
            try await body()
            return .ok
        } catch {
            return (error as? GRPCStatus)?.code
        }
    }

    @Test func creationMayBeRepeatedAndDeletionToo() async throws {
        let data = try await self.create("a")
        try Files.write([1], to: data + "/f")
        try await self.create("a")
        #expect(try Files.read(data + "/f") == [1])
        #expect(try FileStatus(data).permissions == 0o777)
        #expect(try FileStatus(self.root).permissions == 0o700)
        for _ in 0..<2 { try await self.driver.delete(self.driver.item(.volume, "a")) }
        #expect(try Files.names(in: self.root).isEmpty)
    }

    @Test func aPartIsReplacedButNeverAVolumeWithADamagedRecord() async throws {
        let data = try await self.create("a")
        try Files.write([1], to: data + "/f")
        try Files.write(Array("size=".utf8), to: self.root + "/a/record")
        #expect(await self.code { try await self.create("a") } == .internal)
        #expect(Files.exists(data + "/f"))
        try Files.remove(self.root + "/a/record")
        try await self.create("a")
        #expect(try Files.names(in: data).isEmpty)
    }

    @Test func badRequestsAreRefused() async throws {
        try await self.create("a")
        for name in ["", "..", ".snapshots", "a/data", "ä", String(repeating: "a", count: 129)] {
            #expect(await self.code { try await self.create(name) } == .invalidArgument, "\(name)")
        }
        let cases: [(GRPCCode, (inout CSI.CreateVolumeRequest) -> Void)] = [
            (.invalidArgument, { $0.parameters = ["type": "ssd"] }),
            (.invalidArgument, { $0.volumeCapabilities = [CSI.VolumeCapability { $0.block = .init() }] }),
            (.invalidArgument, { $0.volumeCapabilities[0].mount.mountFlags = ["noexec", "rshared"] }),
            (.outOfRange, { $0.capacityRange.requiredBytes = -1 }),
            (.notFound, { $0.volumeContentSource.snapshot.snapshotId = "a" }),
            (.resourceExhausted, { $0.accessibilityRequirements.requisite = [CSI.Topology()] }),
            (
                .outOfRange,
                {
                    $0.volumeContentSource.volume.volumeId = "a"
                    $0.capacityRange.requiredBytes = 1
                }
            ),
            (
                .alreadyExists,
                {
                    $0.name = "a"
                    $0.volumeContentSource.snapshot.snapshotId = "s"
                }
            ),
        ]
        for (number, (code, change)) in cases.enumerated() {
            #expect(await self.code { try await self.create("b", change) } == code, "case \(number)")
        }
        #expect(try Files.names(in: self.root) == ["a"])
    }

    @Test func aRestoredSnapshotHasTheTreeAsItWasAndNothingFromOutside() async throws {
        let data = try await self.create("a")
        try Files.makeRestricted(data + "/d/e", mode: 0o2750)
        try Files.write([1, 2], to: data + "/d/f", mode: 0o640)
        try Files.replaceLink(data + "/out", with: "/etc")
        try Files.makeFIFO(data + "/pipe")
        try Files.write([7], to: data + "/sparse")
        try #require(link(data + "/d/f", data + "/twin") == 0 && truncate(data + "/sparse", 1 << 30) == 0)
        _ = try await self.driver.create(
            CSI.CreateSnapshotRequest {
                $0.name = "s"
                $0.sourceVolumeId = "a"
            }
        )
        let status = try FileStatus(data + "/d/f")
        try Files.write([3], to: data + "/d/f")
        try await self.driver.delete(self.driver.item(.volume, "a"))

        let copy = try await self.create("b") { $0.volumeContentSource.snapshot.snapshotId = "s" }
        #expect(try Files.names(in: copy) == ["d", "out", "pipe", "sparse", "twin"])
        #expect(try Files.read(copy + "/d/f") == [1, 2])
        #expect(try FileStatus(copy + "/d/f") == status)
        #expect(try FileStatus(copy + "/d/e").permissions == 0o2750)
        #expect(Files.linkTarget(copy + "/out") == "/etc")
        #expect(Files.identity(of: copy + "/twin")?.inode == Files.identity(of: copy + "/d/f")?.inode)
        #expect(try FileStatus(copy + "/sparse").size == 1 << 30)
        #expect(DirectoryUsage.of(copy).bytes < 1 << 20)
    }

    @Test func aCopyThatFailsLeavesNothing() async throws {
        let data = try await self.create("a")
        try Files.makeDirectories(data + String(repeating: "/d", count: 300))
        let code = await self.code { try await self.create("b") { $0.volumeContentSource.volume.volumeId = "a" } }
        #expect(code == .internal)
        #expect(try Files.names(in: self.root) == ["a"])
    }

    @Test func aMountedVolumeStaysAndAMissingOneIsNotMounted() async throws {
        let data = try await self.create("a")
        let system = RecordingSystemCalls()
        system.setMountTable(MountTable(parsing: Array("1 1 8:0 \(data) /pod rw - ext4 /dev/a rw".utf8)))
        let store = VolumeStore(root: self.root, system: system, clock: SystemWallClock()) { false }
        #expect(await self.code { try store.delete(self.driver.item(.volume, "a")) } == .failedPrecondition)
        #expect(Files.exists(data))
        let missing = try self.driver.item(.volume, "b")
        #expect(
            await self.code { try store.publish(missing, generation: 1, at: self.root + "/pod", flags: []) }
                == .notFound
        )
        #expect(system.calls.isEmpty)
    }

    @Test func aSourceCanBeMountedButNotDeletedWhileItIsCopied() async throws {
        let source = try self.driver.item(.volume, "a")
        let copy = try self.driver.item(.volume, "b")
        let operations = VolumeOperations()
        let (started, start) = AsyncStream.makeStream(of: Void.self)
        let end = DispatchSemaphore(value: 0)
        async let copying: Void = operations.run(writing: copy, reading: source, isLengthy: true) {
            start.finish()
            end.wait()
        }
        for await _ in started {}
        #expect(await self.code { try await operations.run(writing: source) {} } == .aborted)
        #expect(await self.code { try await operations.run(reading: copy) {} } == .aborted)
        #expect(await self.code { try await operations.run(reading: source) {} } == .ok)
        end.signal()
        try await copying
        #expect(await self.code { try await operations.run(writing: source, reading: copy) {} } == .ok)
    }

    /// ext4 lets root pass its quotas, so that the limit is read here and not hit.
    @Test(.enabled(if: quotaDirectory != nil, "needs MARTLET_QUOTA_DIRECTORY, mounted with prjquota"))
    func aQuotaFollowsTheVolumesSize() async throws {
        let data = try await self.create("a")
        let item = try self.driver.item(.volume, "a")
        try Files.write([UInt8](repeating: 1, count: 1 << 20), to: data + "/f")
        let copy = try await self.create("b") { $0.volumeContentSource.volume.volumeId = "a" }
        let system = LinuxSystemCalls()
        for directory in [data, copy] {
            #expect(try system.usage(ofFileSystemAt: directory).capacityBytes == 4 << 20)
            #expect(try (2 << 20...3 << 20).contains(system.usage(ofFileSystemAt: directory).availableBytes))
        }
        _ = try await self.driver.expand(
            .init {
                $0.volumeId = "a"
                $0.capacityRange.requiredBytes = 8 << 20
            }
        )
        #expect(try system.usage(ofFileSystemAt: data).capacityBytes == 8 << 20)
        let project = try item.requiredRecord().project
        try await self.driver.delete(item)
        #expect(try ProjectQuota(directory: self.root)?.usage(of: project).limit == 0)
    }
}
