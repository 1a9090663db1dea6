import Glibc
import KubernetesAPI
import Linux
import Logging
import RPCMessages
import Testing
import Wire

@testable import Kubelet

/// What a CSI driver is told, and what is told of it.
struct CSIVolumeTests {
    private static let logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }

    private func driver(_ capabilities: [CSI.NodeServiceCapability.RPC.TypeValue]) throws -> CSIDrivers.Driver {
        CSIDrivers.Driver(
            name: "d",
            client: try CSIDriverClient(socket: "/nowhere", logger: Self.logger),
            capabilities: Set(capabilities.map(\.rawValue)),
            info: CSI.NodeGetInfoResponse()
        )
    }

    private func volume(_ modes: [String], block: Bool = false) throws -> CSIVolume {
        let volume = CoreV1.PersistentVolume {
            $0.metadata.name = "pv"
            $0.spec.accessModes = modes.map { .init(rawValue: $0) }
            $0.spec.volumeMode = block ? "Block" : "Filesystem"
            $0.spec.mountOptions = ["noatime"]
            $0.spec.persistentVolumeSource.csi = CoreV1.CSIPersistentVolumeSource {
                $0.driver = "d"
                $0.volumeHandle = "h"
                $0.fsType = "ext4"
            }
        }
        return try #require(CSIVolume(volume, isReadOnly: false))
    }

    struct Case: Sendable {
        var mode: String
        /// For a driver that does not tell one writer on a node from several,
        var plain: CSI.VolumeCapability.AccessMode.Mode
        /// and for one that does.
        var exact: CSI.VolumeCapability.AccessMode.Mode
    }

    @Test(arguments: [
        Case(mode: "ReadWriteOnce", plain: .singleNodeWriter, exact: .singleNodeMultiWriter),
        Case(mode: "ReadWriteOncePod", plain: .singleNodeWriter, exact: .singleNodeSingleWriter),
        Case(mode: "ReadOnlyMany", plain: .multiNodeReaderOnly, exact: .multiNodeReaderOnly),
        Case(mode: "ReadWriteMany", plain: .multiNodeMultiWriter, exact: .multiNodeMultiWriter),
    ]) func accessModesAreTheDrivers(_ example: Case) throws {
        let volume = try self.volume([example.mode])
        let plain = try self.driver([])
        let exact = try self.driver([.singleNodeMultiWriter])
        #expect(volume.capability(of: plain, group: nil).accessMode.mode == example.plain)
        #expect(volume.capability(of: exact, group: nil).accessMode.mode == example.exact)
    }

    @Test func mountsAndBlocksAreAskedFor() throws {
        let mount = try self.volume(["ReadWriteOnce"])
        let plain = mount.capability(of: try self.driver([]), group: 7)
        #expect(plain.mount.fsType == "ext4" && plain.mount.mountFlags == ["noatime"])
        #expect(plain.mount.volumeMountGroup == "" && !plain.isBlock)
        let grouped = mount.capability(of: try self.driver([.volumeMountGroup]), group: 7)
        #expect(grouped.mount.volumeMountGroup == "7")
        let block = try self.volume(["ReadWriteOnce"], block: true).capability(of: try self.driver([]), group: nil)
        #expect(block.isBlock && !block.underlying.has(2))
    }

    @Test func placesAreKubernetes() throws {
        let paths = CSIPaths(root: "/k")
        let volume = try self.volume([])
        // The name of a staging directory is the SHA-256 of the handle.
        let hash = "aaa9402664f1a41f40ebbc52c9993eb66aeb366602958fdfaa283b71e64db123"
        #expect(paths.staging(volume) == "/k/plugins/kubernetes.io/csi/d/\(hash)/globalmount")
        #expect(paths.target(volume, pod: "u") == "/k/pods/u/volumes/kubernetes.io~csi/pv/mount")
        let block = try self.volume([], block: true)
        #expect(paths.staging(block) == "/k/plugins/kubernetes.io/csi/volumeDevices/staging/pv")
        #expect(paths.target(block, pod: "u") == "/k/plugins/kubernetes.io/csi/volumeDevices/publish/pv/u")
    }

    // MARK: The node

    @Test func driversAreNotedOnTheNode() throws {
        let info = CSI.NodeGetInfoResponse {
            $0.nodeId = "id-1"
            $0.maxVolumesPerNode = 5
            $0.accessibleTopology.segments = ["example.com/zone": "a"]
        }
        var node = try CSINodeRecorder.noted("d", info, on: CoreV1.Node { $0.metadata.name = "n" })
        #expect(node.metadata.annotations["csi.volume.kubernetes.io/nodeid"] == #"{"d":"id-1"}"#)
        #expect(node.metadata.labels["example.com/zone"] == "a")
        node = try CSINodeRecorder.noted("e", CSI.NodeGetInfoResponse { $0.nodeId = "id-2" }, on: node)
        #expect(node.metadata.annotations["csi.volume.kubernetes.io/nodeid"] == #"{"d":"id-1","e":"id-2"}"#)
        for name in ["d", "e"] { node = try CSINodeRecorder.noted(name, nil, on: node) }
        #expect(node.metadata.annotations["csi.volume.kubernetes.io/nodeid"] == nil)
        node.metadata.labels["example.com/zone"] = "b"
        #expect(throws: OperationError.self) { try CSINodeRecorder.noted("d", info, on: node) }

        let object = CSINodeRecorder.noted("d", info, on: CSINodeRecorder.make(for: node))
        #expect(object.metadata.name == "n" && object.metadata.ownerReferences.first?.kind == "Node")
        #expect(object.spec.drivers.map(\.name) == ["d"])
        #expect(object.spec.drivers.first?.nodeID == "id-1")
        #expect(object.spec.drivers.first?.topologyKeys == ["example.com/zone"])
        #expect(object.spec.drivers.first?.allocatable?.count == 5)
        #expect(CSINodeRecorder.noted("d", info, on: object) == object)
        #expect(CSINodeRecorder.noted("d", nil, on: object).spec.drivers.isEmpty)
    }

    // MARK: The group

    @Test(.enabled(if: getuid() == 0, "needs root")) func noNameOrDepthLeavesOwnershipHalfDone() throws {
        try Scratch.with { scratch in
            let latin = Array("\(scratch)/caf".utf8CString.dropLast()) + [CChar(truncatingIfNeeded: 0xE9), 0]
            close(creat(latin, 0o600))
            var status = stat()
            try VolumeOwnership(group: 2000, policy: .onRootMismatch).apply(to: scratch)
            #expect(lstat(latin, &status) == 0 && status.st_gid == 2000)
            unlink(latin)
            try Files.makeDirectories(scratch + String(repeating: "/d", count: 600))
            #expect(throws: SyscallError.self) {
                try VolumeOwnership(group: 3000, policy: .onRootMismatch).apply(to: scratch)
            }
            #expect(lstat(scratch, &status) == 0 && status.st_gid == 2000)
        }
    }

    @Test(.enabled(if: getuid() == 0, "needs root")) func filesAreGivenToTheGroup() throws {
        try Scratch.with { scratch in
            let outside = "\(scratch)/outside"
            try Files.write([], to: outside, mode: 0o600)
            try Files.setMode(outside, 0o600)
            try Files.makeDirectories("\(scratch)/volume/deep")
            try Files.write([], to: "\(scratch)/volume/deep/file", mode: 0o600)
            try Files.setMode("\(scratch)/volume/deep/file", 0o600)
            try Scratch.link("\(scratch)/volume/link", to: outside)
            let ownership = VolumeOwnership(group: 2000, policy: .onRootMismatch)
            try ownership.apply(to: "\(scratch)/volume")
            func mode(_ path: String) -> (group: gid_t, mode: mode_t) {
                var status = stat()
                _ = lstat(path, &status)
                return (status.st_gid, status.st_mode & 0o7777)
            }
            #expect(mode("\(scratch)/volume").group == 2000)
            #expect(mode("\(scratch)/volume").mode & 0o2770 == 0o2770)
            #expect(mode("\(scratch)/volume/deep/file") == (2000, 0o660))
            // No link leads out.
            #expect(mode(outside) == (0, 0o600))
            // What is right already is left alone, as far down as it goes.
            try Files.setMode("\(scratch)/volume/deep/file", 0o600)
            try ownership.apply(to: "\(scratch)/volume")
            #expect(mode("\(scratch)/volume/deep/file").mode == 0o600)
        }
    }
}
