import Foundation
import Linux
import Logging
import StateFiles
import Testing

@testable import ClusterPKI
@testable import Node
@testable import NodeConfiguration
@testable import NodeState
@testable import Reporting
@testable import Supervision

/// The copies from which a node's keys and settings are restored.
struct SpareFilesTests {
    private static let block = "-----BEGIN CERTIFICATE-----\nAAAAAAAAAAAAAAAAAAAA\n-----END CERTIFICATE-----\n"
    private static let keys = [
        "ca.crt": Self.block + Self.block, "ca.key": "the key of the cluster's CA", "generation": "1",
        "sa.key": "the key for tokens", "sa.pub": "its public part", "sa-previous.pub": "a former one",
        "encryption.yaml": "providers:\n- aesgcm: {}\n- identity: {}\n",
    ]

    private func repaired(after change: (inout [String: String]) -> Void) -> [String] {
        var files = Self.keys
        change(&files)
        return SpareKeys.needRepair(files.mapValues { Array($0.utf8) }, keys: Self.keys)
    }

    @Test func damagedKeysAreRestored() {
        #expect(self.repaired { $0["ca.key"] = nil } == ["ca.key"])
        #expect(self.repaired { $0["ca.crt"] = "" } == ["ca.crt"])
        #expect(self.repaired { $0["ca.crt"] = Self.block + "-----BEG" } == ["ca.crt"])
        #expect(self.repaired { $0["sa.key"] = "the key fOr tokens" } == ["sa.key"])
        #expect(self.repaired { $0["sa.key"] = "\0\0\0" } == ["sa.key"])
        #expect(self.repaired { $0["encryption.yaml"] = "providers:\n" } == ["encryption.yaml"])
        #expect(self.repaired { $0 = [:] } == Self.keys.keys.sorted())
    }

    @Test func editedKeysAreLeftAlone() {
        #expect(self.repaired { _ in } == [])
        #expect(self.repaired { $0["ca.crt"] = Self.block } == [])
        #expect(self.repaired { $0["sa.key"] = "A WHOLLY NEW SECRET" } == [])
        #expect(self.repaired { $0["sa-previous.pub"] = nil } == [])
        #expect(self.repaired { $0["encryption.yaml"] = "providers:\n- aesgcm: {}\n" } == [])
        #expect(self.repaired { $0["generation"] = "2" } == [])
        #expect(
            self.repaired {
                $0["ca.crt"] = nil
                $0["ca.key"] = nil
            } == []
        )
    }

    @Test func aLostCopyIsWrittenAgain() throws {
        let fixture = try BackupFixture()
        defer { withExtendedLifetime(fixture) {} }
        let options = try fixture.options()
        let saved = SavedSettings(dataDirectory: options.dataDirectory)
        try saved.write(NodeRecord(flags: ["--node-name": "one"]))
        var reconciler = SpareFileReconciler(options, logger: Logger(label: ""))
        try saved.write(NodeRecord(flags: ["--node-name": "two"]))
        try reconciler.pass()
        try Files.write([], to: saved.spare.path)
        try reconciler.pass()
        #expect(try saved.spare.read()?.flags == ["--node-name": "two"])
    }

    @Test(arguments: [false, true]) func aLostCopyOfTheKeysIsWrittenAgainAndUpToDate(rotates: Bool) throws {
        let fixture = try BackupFixture()
        defer { withExtendedLifetime(fixture) {} }
        let options = try fixture.options()
        let spare = SpareKeys(directory: ClusterLayout(options).pki)
        var keys = try #require(SharedKeys { "the first \($0)" })
        try keys.write(to: spare.directory)
        try spare.save()
        var reconciler = SpareFileReconciler(options, logger: Logger(label: ""))
        try Files.remove(spare.file.path)
        if rotates {
            keys.files["sa.key"] = "another key for tokens"
            try keys.write(to: spare.directory)
        }
        try reconciler.pass()
        #expect(try spare.file.read() == keys.json)
    }

    @Test func damagedSettingsAreNeverUsed() throws {
        let directory = FileManager.default.temporaryDirectory.path + "/spare-\(UUID().uuidString)"
        defer { try? Files.removeTree(directory) }
        let saved = SavedSettings(dataDirectory: directory)
        let path = directory + "/node-settings"
        let flags = ["--node-name": "one", "--role": "worker"]
        try saved.write(NodeRecord(flags: flags))
        let sound = try Files.read(path)
        for damaged in [[], Array(sound.dropLast(14)), sound.dropLast(2) + Array("x\n".utf8)] {
            try Files.write(damaged, to: path)
            #expect(saved.record.flags == flags)
            #expect(saved.notes.count == 1)
        }
        try Files.write([], to: saved.spare.path)
        #expect(throws: BootstrapError.self, performing: saved.check)
        for lost in [path, saved.spare.path] { try Files.remove(lost) }
        #expect(throws: BootstrapError.self, performing: saved.check)
    }
}
