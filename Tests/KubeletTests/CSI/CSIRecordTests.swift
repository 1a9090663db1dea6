import Core
import KubernetesAPI
import Linux
import Testing
import Wire

@testable import Kubelet

/// What the node remembers of its pods' volumes.
struct CSIRecordTests {
    private static func write(_ handle: String, of uid: String, attachment: String, below root: String) throws {
        let directory = "\(root)/pods/\(uid)/volumes/kubernetes.io~csi/\(handle)"
        let record = CSIRecord(
            driver: "disks.example.com",
            handle: handle,
            target: directory + "/mount",
            staging: "",
            attachment: attachment
        )
        try record.write(in: ConfinedDirectory(creating: directory))
    }

    @Test func attachedVolumesAreReportedWhileAPodHasThem() throws {
        try Scratch.with { root in
            try Self.write("v1", of: "a", attachment: "csi-1", below: root)
            try Self.write("v1", of: "b", attachment: "csi-1", below: root)
            try Self.write("v0", of: "b", attachment: "csi-0", below: root)
            try Self.write("made-here", of: "b", attachment: "", below: root)
            let names = VolumesInUse(below: root).list(after: [])
            #expect(names == ["kubernetes.io/csi/disks.example.com^v0", "kubernetes.io/csi/disks.example.com^v1"])
            let records = try CSIRecord.all(ofPod: root + "/pods/b").map(\.record)
            #expect(try records.filter { try !$0.otherUsers(below: root).isEmpty }.map(\.handle) == ["v1"])
            var builder = NodeStatusBuilder.healthy(.init(nodeName: "n", nodeIPs: [], runtimeSocketPath: ""))
            builder.volumesInUse = VolumesInUse(below: root)
            let status = builder.status(previous: CoreV1.NodeStatus(), now: .init(nanosecondsSinceEpoch: 0))
            #expect(status.volumesInUse == names)

            // A record that cannot be read is no sign that its volume is free.
            try Files.makeDirectories("\(root)/pods/c/volumes/kubernetes.io~csi/v2/vol_data.json")
            try Files.removeTree("\(root)/pods/b")
            builder.volumesInUse = VolumesInUse(below: root)
            #expect(builder.volumesInUse?.failure != nil)
            #expect(builder.status(previous: status, now: .init(nanosecondsSinceEpoch: 0)).volumesInUse == names)
        }
    }

    @Test func aRecordThatCannotBeReadHoldsOnlyItsOwnVolume() throws {
        try Scratch.with { root in
            try Self.write("v1", of: "a", attachment: "csi-1", below: root)
            try Self.write("v2", of: "a", attachment: "csi-2", below: root)
            try Files.makeDirectories("\(root)/pods/b/volumes/kubernetes.io~csi/v2/vol_data.json")
            let records = try CSIRecord.all(ofPod: root + "/pods/a").map(\.record)
            let sound = records.first { $0.handle == "v1" }
            let doubtful = records.first { $0.handle == "v2" }
            #expect(try sound?.otherUsers(below: root) == [])
            #expect(throws: SyscallError.self) { try doubtful?.otherUsers(below: root) }
            #expect(VolumesInUse(below: root).list(after: []).count == 2)
        }
    }
}
