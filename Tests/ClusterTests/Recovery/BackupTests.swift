import Core
import Crypto
import Documents
import Foundation
import KubernetesAPI
import Linux
import LocalVolumes
import Logging
import TestSupport
import Testing
import VolumeCopies
import Wire

@testable import Backup
@testable import ClusterPKI
@testable import Lifecycle
@testable import NodeConfiguration
@testable import NodeState
@testable import Reporting

/// The parts of backups and restores that need no cluster.
final class BackupTests {
    private static let passphrase = "a key for tests, which protects nothing"

    private let root = FileManager.default.temporaryDirectory.path + "/backup-\(UUID().uuidString)"

    init() throws { try Files.makeDirectories(self.root) }

    deinit { try? Files.removeTree(self.root) }

    private func write(_ text: String, to path: String) throws {
        try Files.makeDirectories(Files.parent("\(self.root)/\(path)"))
        try Files.write(Array(text.utf8), to: "\(self.root)/\(path)")
    }

    private func encrypted(_ plain: [UInt8]) throws -> [UInt8] {
        let file = try Descriptor(path: "\(self.root)/out", [.writeOnly, .create, .truncate])
        let writer = try AgeFile.Writer(
            file,
            to: [.passphrase(Self.passphrase, workFactor: 4)],
            fileKey: .init(size: .bits128)
        )
        try plain.withUnsafeBytes(writer.write)
        try writer.finish()
        return try Files.read("\(self.root)/out")
    }

    private func decrypted(_ bytes: [UInt8], passphrase: String = BackupTests.passphrase) throws -> [UInt8] {
        try Files.write(bytes, to: "\(self.root)/in")
        try self.write(passphrase, to: "passphrase")
        let key = try BackupKey(path: "\(self.root)/passphrase")
        let reader = try AgeFile.Reader(Descriptor(path: "\(self.root)/in", .readOnly), fileKey: key.fileKey)
        var plain = [UInt8]()
        var buffer = [UInt8](repeating: 0, count: 50_000)
        while case let count = try buffer.withUnsafeMutableBytes(reader.read), count > 0 { plain += buffer[..<count] }
        return plain
    }

    @Test(arguments: [0, 65_536, 65_537]) func encryptedFilesComeBack(size: Int) throws {
        let plain = [UInt8](repeating: 7, count: size)
        #expect(try self.decrypted(self.encrypted(plain)) == plain)
    }

    /// Runs Debian's age, which reads passphrases only from a terminal.
    private func age(_ arguments: String, prompts: Int) async throws {
        let input = String(repeating: Self.passphrase + "\n", count: prompts)
        let command = "cd \(self.root) && age \(arguments)"
        try await Program.required("script").run(["--quiet", "--return", "-c", command, "/dev/null"], input: input)
    }

    /// A file that ends with a full chunk is the case in which implementations differ.
    @Test(.needs("/usr/bin/age"), arguments: [0, 65_536, 150_000]) func ageOpensWhatMartletEncrypts(size: Int)
        async throws
    {
        let plain = (0..<size).map { UInt8($0 % 251) }
        _ = try self.encrypted(plain)
        try await self.age("--decrypt out > plain", prompts: 1)
        #expect(try Files.read("\(self.root)/plain") == plain)
    }

    @Test(.needs("/usr/bin/age")) func martletOpensWhatAgeEncrypts() async throws {
        let plain = (0..<131_072).map { UInt8($0 % 251) }
        try Files.write(plain, to: "\(self.root)/plain")
        try await self.age("--passphrase --output sealed plain", prompts: 2)
        #expect(try self.decrypted(Files.read("\(self.root)/sealed")) == plain)
    }

    @Test func changedFilesAndOtherKeysAreRefused() throws {
        let sealed = try self.encrypted([UInt8](repeating: 7, count: 65_537))
        var changed = sealed
        changed[1000] ^= 1
        // The second lacks exactly its last chunk.
        for bytes in [changed, Array(sealed.dropLast(17)), sealed + [0], Array(sealed.prefix(40))] {
            #expect(throws: BootstrapError.self) { try self.decrypted(bytes) }
        }
        let error = #expect(throws: BootstrapError.self) {
            try self.decrypted(sealed, passphrase: Self.passphrase + "!")
        }
        #expect(error?.message == "it was encrypted with another key")
    }

    @Test(arguments: ["", "password\n", "\(passphrase)\n\(passphrase)\n"])
    func weakKeysAreRefused(text: String) throws {
        try self.write(text, to: "key")
        #expect(throws: BootstrapError.self) { try BackupKey(path: "\(self.root)/key") }
    }

    @Test func aCommentIsNoPassphrase() throws {
        try self.write("# The recipients of the backups of production\n", to: "key")
        #expect(throws: BootstrapError.self) { try BackupKey.encrypting(path: "\(self.root)/key") }
    }

    @Test(arguments: [
        ("a/record", false), (".snapshots/s/record", false), ("a/data/rows", true), (".snapshots/s/data/rows", true),
        (".replaced-1/a/data/rows", true), (".moved/a/record", false), (".moved/a/data/rows", true),
        (".restored/a/data/rows", true), ("notes", true), (".deleted/a/data/rows", true),
        (".deleted/a/record", false), (".deleted/.displaced", false),
    ])
    func onlyEmptyVolumesHoldNoData(path: String, holdsData: Bool) throws {
        try Files.makeDirectories("\(self.root)/empty/data")
        try self.write("x", to: path)
        #expect(VolumeDirectory(root: self.root).holdsData == holdsData)
    }

    @Test func namesInAnArchiveStayInTheirDirectory() {
        for name in ["../a", "/a", ".snapshots/..", ""] {
            #expect(throws: (any Error).self) { try VolumeDirectory(root: self.root).stage([name]) { _ in [:] } }
        }
    }

    private func plan(given: String? = nil, own: String? = nil, replaces: Bool = false) throws -> RestorePlan {
        try RestorePlan(
            formerName: "old",
            givenName: given,
            ownName: own,
            saved: ["a", "b"],
            replacesVolumes: replaces
        )
    }

    @Test func volumesAreRestoredOnlyUnderTheirNodesName() throws {
        #expect(try self.plan().nodeName == "old")
        #expect(try self.plan(own: "old", replaces: true).nodeName == "old")
        // Another control plane of the cluster keeps its name, to which its own volumes are bound.
        #expect(try self.plan(own: "second").nodeName == "second")
        #expect(throws: BootstrapError.self) { try self.plan(own: "second", replaces: true) }
        #expect(throws: BootstrapError.self) { try self.plan(given: "new") }
    }

    @Test func volumesThatDoNotFitAreNamed() throws {
        func volume(_ name: String, on node: String) throws -> CoreV1.PersistentVolume {
            let yaml = """
                metadata: {name: \(name)}
                spec:
                  csi: {driver: \(LocalCSIDriver.name), volumeHandle: \(name)}
                  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [
                    {key: \(LocalCSIDriver.nodeKey), operator: In, values: [\(node)]}]}]}}
                """
            return try CoreV1.PersistentVolume(json: YAMLReader.value(Array(yaml.utf8)).encoded)
        }
        let volumes = try [("fine", "old"), ("lost", "old"), ("far", "worker"), ("stray", "worker")].map(volume)
        let copies = ["fine", "stray", "later"].map { VolumeCopy(volume: $0, place: .live, generation: 1) }
        #expect(
            try self.plan().warnings(about: volumes, copies: copies, deleting: []) == [
                "the volume lost has no data on this machine, so its pods will not start",
                "the volume stray is bound to the node worker, but has data here: restore with --node-name worker",
                "the backup has no PersistentVolume for later; its data stay on disk, "
                    + "and `martlet volume list` shows them",
            ]
        )
        #expect(
            ManualBackup.omissions(among: volumes, saved: ["old": ["fine": 1]]).map(\.text) == [
                "the volumes of the node worker are not in it: run `martlet backup DIRECTORY --volumes` there, too",
                "the volume lost is not in it: its node had no data for it",
            ]
        )
        #expect(
            ManualBackup.omissions(among: volumes, saved: ["old": ["fine": 1]]).map(\.topic) == [nil, .missingVolume]
        )
        var recovered = volumes[0]
        recovered.metadata.annotations[VolumeBinding.generationKey] = "2"
        #expect(
            ManualBackup.omissions(among: [recovered], saved: ["old": ["fine": 1]]).map(\.text) == [
                "it has only an outdated copy of the volume fine: see `martlet status`"
            ]
        )
        recovered.spec.persistentVolumeReclaimPolicy = .delete
        recovered.spec.claimRef = CoreV1.ObjectReference {
            $0.namespace = "shop"
            $0.name = "data"
        }
        let warnings = try self.plan().warnings(about: [recovered], copies: [copies[0]], deleting: ["shop/data"])
        #expect(warnings.count == 1 && warnings[0].contains("was being deleted at the time of the backup"))
    }

    @Test func keysThatAreTruncatedAreOfNoUseInABackup() async throws {
        let options = try ClusterOptions(flags: ["--data-dir": self.root, "--node-ip": "192.0.2.1"])
        _ = try await ClusterIdentity.prepare(options, now: ClusterAuthority.clockStart, logger: Logger(label: ""))
        try EncryptionKeys.make(ClusterLayout(options).encryption)
        let keys = try SharedKeys(directory: ClusterLayout(options).pki)
        var unencrypted = keys
        unencrypted.files[ClusterLayout.encryptionName] = """
            {apiVersion: apiserver.config.k8s.io/v1, kind: EncryptionConfiguration,
             resources: [{resources: [secrets], providers: [{identity: {}}]}]}
            """
        for sound in [keys, unencrypted] { #expect(await sound.defect() == nil) }
        for name in SharedKeys.requiredNames {
            let text = try #require(keys.files[name])
            for count in [0, text.count - 40] {
                var damaged = keys
                damaged.files[name] = String(text.prefix(count))
                #expect(await damaged.defect()?.contains("pki/\(name)") == true, "\(count) bytes of \(name)")
            }
        }
    }

    @Test(arguments: ["ca.crt", "ca.key", "etcd/ca.crt", "sa.key"])
    func aTruncatedKeyFileIsNamedInPlainWords(name: String) async throws {
        let options = try ClusterOptions(flags: ["--data-dir": self.root, "--node-ip": "192.0.2.1"])
        func prepare() async throws {
            _ = try await ClusterIdentity.prepare(options, now: ClusterAuthority.clockStart, logger: Logger(label: ""))
        }
        try await prepare()
        try self.write(String(#require(Files.line("\(self.root)/pki/\(name)")).prefix(100)), to: "pki/\(name)")
        let message = try #require(await #expect(throws: BootstrapError.self) { try await prepare() }).message
        #expect(message.contains("/pki/\(name)") && message.contains(": the data are truncated or malformed."))
    }
}
