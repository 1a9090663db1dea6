import Linux
import Testing

@testable import Diagnostics
@testable import Reporting

/// What `martlet check` finds missing for a storage driver.
@Suite struct StorageEngineTests {
    private static let complete = [
        "proc/sys/kernel/osrelease": "6.1", "lib/modules/6.1/modules.dep": "kernel/drivers/scsi/iscsi_tcp.ko.xz: x",
        "sys/module/nfs/refcnt": "0", "proc/net/unix": "0 @ISCSIADM_ABSTRACT_NAMESPACE",
    ]
    private static let programs = "iscsiadm mount.nfs bash curl findmnt grep awk blkid lsblk"

    private func missing(_ engine: StorageEngine, changes: [String: String?] = [:]) throws -> [String] {
        let root = "/tmp/martlet-\(UInt64.random(in: 0 ... .max))"
        defer { try? Files.removeTree(root) }
        var files = Self.complete
        for name in Self.programs.split(separator: " ") { files["usr/sbin/\(name)"] = "" }
        for (path, text) in changes { files[path] = text }
        for (path, text) in files {
            try Files.makeDirectories(Files.parent("\(root)/\(path)"))
            try Files.write(Array(text.utf8), to: "\(root)/\(path)")
        }
        return engine.check(of: StorageHost(root: root)).findings.map(\.what)
    }

    @Test func eachMissingPartIsNamed() throws {
        #expect(try self.missing(.longhorn) == [])
        #expect(
            try self.missing(.longhorn, changes: ["usr/sbin/iscsiadm": nil]) == ["Longhorn needs the program iscsiadm"]
        )
        #expect(try self.missing(.longhorn, changes: ["proc/net/unix": ""]) == ["Longhorn needs iscsid"])
        #expect(try self.missing(.nfs, changes: ["usr/sbin/mount.nfs": nil]) == [])
        let lacking = try self.missing(.nfs, changes: ["sys/module/nfs/refcnt": nil])
        #expect(lacking == ["csi-driver-nfs needs the kernel module nfs for all volumes"])
    }

    @Test(arguments: [
        ("# blacklist { devnode", 1), ("blacklist_exceptions { devnode", 1), ("blacklist {\n}", 1),
        ("blacklist {\n  devnode \"^sd\"\n}", 0),
    ])
    func multipathNeedsABlacklist(line: String, count: Int) throws {
        let sockets = "0 @ISCSIADM_ABSTRACT_NAMESPACE\n0 @/org/kernel/linux/storage/multipathd"
        #expect(
            try self.missing(.longhorn, changes: ["proc/net/unix": sockets, "etc/multipath.conf": line]).count == count
        )
    }
}
