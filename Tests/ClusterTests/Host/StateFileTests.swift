import Crypto
import Foundation
import Linux
import Settings
import StateFiles
import Synchronization
import Testing

@testable import DesiredObjects
@testable import HighAvailability
@testable import Node
@testable import NodeConfiguration
@testable import NodeState
@testable import Reporting
@testable import Supervision

/// A recorded sample of each state file in both data formats.
struct StateFileTests {
    private static let finding = #"{"kind":"diskSlow","steps":[],"what":"slow"}"#
    private static let record = """
        {"role":"worker","hasStore":false,"isInKubeadmCluster":true,"settings":{"kubelet.maxPods":77,\
        "node.name":"w"}}
        """

    private let fixture: BackupFixture
    private let options: ClusterOptions
    private let layout: ClusterLayout

    init() throws {
        self.fixture = try BackupFixture()
        self.options = try self.fixture.options()
        self.layout = ClusterLayout(self.options)
    }

    private static func hash(_ text: String) -> String { Hexadecimal.encode(SHA256.hash(data: Array(text.utf8))) }

    private static func checked(_ text: String) -> String { "# sha256 \(Self.hash(text))\n\(text)" }

    /// Checks that both samples have the same value, and that the file is neither missing nor empty when it is damaged.
    /// - Parameters:
    ///   - former: the whole file in data format 1.
    ///   - present: the line below the header in data format 2; nil for a file that keeps its format.
    private func check<Value>(
        _ makeFile: @autoclosure () -> NodeStateFile<Value>,
        former: String,
        present: String?,
        sourceLocation: SourceLocation = #_sourceLocation
    ) throws {
        func text() throws -> String { String(decoding: try Files.read(makeFile().path), as: UTF8.self) }
        let data = self.layout.dataDirectory
        try Files.removeTree(data)
        try Files.makeDirectories(data)
        try Files.makeDirectories(Files.parent(makeFile().path))
        #expect(try makeFile().read() == nil, sourceLocation: sourceLocation)

        let sample = present.map { "# martlet-state 1 \(Self.hash("1\n\($0)\n"))\n\($0)\n" } ?? former
        let file = makeFile()
        for count in present == nil ? [sample.utf8.count - 2] : Array(0..<sample.utf8.count) {
            try Files.write(Array(sample.utf8.prefix(count)), to: file.path)
            #expect(throws: StateFileError.self, sourceLocation: sourceLocation) { try file.read() }
        }
        try Files.remove(file.path)
        try Files.makeDirectories(file.path)
        #expect(throws: SyscallError.self, sourceLocation: sourceLocation) { try file.read() }
        try Files.removeDirectory(file.path)

        try Files.write(Array(former.utf8), to: file.path)
        try file.write(#require(try file.read(), sourceLocation: sourceLocation))
        #expect(try text() == sample, sourceLocation: sourceLocation)
        let value = try #require(try file.read(), sourceLocation: sourceLocation)
        let inode = Files.identity(of: file.path)?.inode
        try file.write(value)
        #expect(Files.identity(of: file.path)?.inode == inode, sourceLocation: sourceLocation)

        try Files.remove(file.path)
        try Files.write([], to: data + "/node-flags")
        StateWriting.knownFormats.withLock { $0[data] = nil }
        defer { StateWriting.knownFormats.withLock { $0[data] = nil } }
        try makeFile().write(value)
        #expect(try text().parts("\n") == former.parts("\n"), sourceLocation: sourceLocation)
        try Files.remove(makeFile().path)
    }

    private func check<Value>(_ file: NodeStateFile<Value>, json: String) throws {
        try self.check(file, former: json, present: json)
    }

    @Test func settings() throws {
        let saved = self.layout.settings
        let flags = "--kubeadm-cluster=true\n--kubelet-arg=max-pods=77\n--node-name=w\n--role=worker\n"
        try self.check(saved.file, former: Self.checked(flags), present: Self.record)
        try self.check(saved.spare, former: Self.checked(flags), present: Self.record)
        try self.check(
            saved.applied,
            former: "--config=/c.yaml\n--kubelet-arg=max-pods=77\n",
            present: #"{"path":"/c.yaml","settings":{"kubelet.maxPods":77}}"#
        )
        let marker = DirectoryMarker.file(in: self.options.stateDirectory, of: self.options.dataDirectory)
        try self.check(
            marker,
            former: "made\n--kubeadm-cluster true\n--kubelet-arg=max-pods 77\n--node-name w\n--role worker\n",
            present: #"{"wasMade":true,"hasOnlyVolumes":false,"record":\#(Self.record)}"#
        )
        try self.check(
            marker,
            former: "found\nonly volumes\n",
            present: #"{"wasMade":false,"hasOnlyVolumes":true,"record":null}"#
        )
    }

    @Test func lists() throws {
        let layout = self.layout
        let samples = [
            (layout.apiServers, "192.0.2.2:6443"), (layout.podRanges, "10.244.1.0/24"), (layout.hostNames, "host"),
            (layout.proxyVariables, "NO_PROXY=a"), (layout.journalUnit, "martlet.service"),
            (layout.pendingKeys, "kubelet.maxPods"), (layout.userEncryption, "/e.yaml"), (layout.balancerPorts, "80"),
            (BackupSeries(self.options, directory: self.fixture.root).mark, "7"),
        ]
        for (file, line) in samples { try self.check(file, former: line + "\n", present: #"["\#(line)"]"#) }
        try self.check(layout.otherMembers, former: "b https://b\n", present: #"[{"name":"b","url":"https://b"}]"#)
        try self.check(layout.userKubeconfigs, former: "1 2 /a b\n", present: #"[{"group":2,"path":"/a b","user":1}]"#)
        try self.check(layout.kernelSettings, former: "/a 0\n", present: #"[{"path":"/a","value":"0"}]"#)
        try self.check(HostPathRecord(layout).file, former: "directory /opt/cni\n", present: "directory /opt/cni")
    }

    @Test func storeAndKeys() throws {
        let store = StoreRecord(self.layout)
        try self.check(self.layout.storeOpening, former: Self.checked("7\n-\n"), present: #"{"clusterID":7}"#)
        try self.check(store.finalFile, json: #"{"superseded":{"by":"b"}}"#)
        try self.check(store.failureFile, json: #"{"missing":{}}"#)
        try self.check(self.layout.spareKubeconfig, former: Self.checked("kind: Config\n"), present: "kind: Config")
        try self.check(ClusterLayout.spareKeys(of: self.layout.pki), former: Self.checked("{}\n"), present: "{}")
    }

    @Test func backups() throws {
        try self.check(
            self.layout.lastBackup,
            former: "9\n/b.age\n/key\n",
            present: #"{"keyFile":"/key","path":"/b.age","time":9}"#
        )
        try self.check(
            self.layout.backupDisk,
            former: Self.checked("/mnt/b\n/mnt\n"),
            present: #"{"directory":"/mnt/b","isWithoutDisk":false,"mountPoint":"/mnt"}"#
        )
        try self.check(
            BackupSeries(self.options, directory: self.fixture.root).list(7),
            former: "b.tar 1 2 3 4\n",
            present: #"[{"name":"b.tar","revision":3,"seconds":1,"sizeBytes":2,"volumesFingerprint":4}]"#
        )
    }

    @Test func health() throws {
        for topic in FindingRecord.Topic.allCases {
            try self.check(FindingRecord(self.layout, topic).file, json: "[\(Self.finding)]")
        }
        try self.check(
            self.layout.components(of: .node).file,
            former: "dns\t5\tno port\n",
            present: #"[{"lastFailure":"no port","name":"dns","startNanoseconds":5}]"#
        )
        try self.check(
            self.layout.stuckPods,
            former: "a/b\t9\tmount volumes\n",
            present: #"[{"activity":"mount volumes","name":"a/b","seconds":9}]"#
        )
        try self.check(self.layout.loops, json: "[]")
        try self.check(
            self.layout.publishedPorts,
            json: #"{"entries":[{"mapping":{"nodePort":80,"port":8080}}],"flags":{"--nodes":"2"}}"#
        )
        try self.check(
            self.layout.manifestFile,
            json: #"{"directoryInode":7,"findings":[\#(Self.finding)],"objects":[]}"#
        )
        try self.check(ImageArchives(directory: self.layout.images).record, json: #"{"a.tar":{"images":["sha256:1"]}}"#)
    }

    @Test func filesOfAllVersionsKeepTheirFormat() throws {
        let root = self.fixture.root
        let cluster = #"{"mounts":[],"name":"dev","ports":[{"nodePort":6443,"port":16443}]}"# + "\n"
        try self.check(NamedClusterRecord.file(below: root), former: cluster, present: nil)
        let disk = NodeStateFile<DiskRecord>(shared: root + "/data-disk", .fields)
        try self.check(disk, former: "/var/lib/martlet\n/var\nwithout-disk\n", present: nil)
        let paths = NodeStateFile<[String]>(shared: root + "/installed-files", .list())
        try self.check(paths, former: "/usr/local/bin/martlet\n", present: nil)
    }

    @Test func aDamagedDiskRecordRefusesOnlyADirectoryWithoutANode() throws {
        let path = self.fixture.root + "/data-disk"
        var record = DataDiskRecord(dataDirectory: self.fixture.root + "/new")
        record.source = NodeStateFile(shared: path, .fields)
        #expect(record.finding == nil)
        try Files.write(Array("/var/li".utf8), to: path)
        let finding = try #require(record.finding)
        #expect(finding.cause?.contains(path) == true)
        #expect(finding.remedy?.contains("mount its disk") == true)
        #expect(finding.remedy?.contains("remove \(path)") == true)
        try Files.makeDirectories(ClusterLayout.pki(in: record.dataDirectory))
        #expect(record.finding == nil)
    }

    @Test func savingSettingsNeverChangesADirectorysFormat() throws {
        let data = self.layout.dataDirectory
        try self.layout.settings.write(self.options.record)
        #expect(!ClusterLayout.hasFormerFormat(data))
        let fence = NodeRecord(text: Files.line(data + "/node-flags") ?? "")
        #expect(fence.settings.problems.message?.contains("--data-format is unknown") == true)

        for name in try Files.names(in: data) { try Files.remove("\(data)/\(name)") }
        try Files.write(Array(Self.checked("--role=worker\n").utf8), to: data + "/node-flags")
        try self.layout.settings.write(self.options.record)
        #expect(try Files.names(in: data) == ["node-flags", "node-flags.spare"])
        #expect(self.layout.settings.record == self.options.record)
        #expect(ClusterLayout.hasFormerFormat(data + "/nodes/node-2"), "a local node that is added follows its host")
    }

    @Test func aDirectoryWithOnlyTheFenceHasTheNewFormat() throws {
        let data = self.layout.dataDirectory
        try self.layout.settings.write(self.options.record)
        for name in ["node-settings", "node-settings.spare"] { try Files.remove("\(data)/\(name)") }
        #expect(!ClusterLayout.hasFormerFormat(data))
        #expect(!self.layout.settings.isBlank)
    }
}
