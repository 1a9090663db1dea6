import Core
import Linux
import Logging
import StateFiles
import TestSupport
import Testing

@testable import Backup
@testable import Lifecycle
@testable import Node
@testable import NodeConfiguration
@testable import NodeState
@testable import Reporting
@testable import Supervision

/// The backups that a schedule makes, counts and deletes, and the failures that it reports.
struct BackupScheduleTests {
    private let fixture: BackupFixture
    private let clock = SettableClock()

    private var directory: String { "\(self.fixture.root)/backups" }

    init() async throws {
        self.fixture = try BackupFixture()
        try await self.fixture.shell("volume a; mkdir backups data/store")
    }

    private func series(role: NodeRole = .worker) throws -> BackupSeries {
        BackupSeries(try self.fixture.options(role: role), directory: self.directory)
    }

    /// Makes one of the worker's scheduled backups, of which two are kept, and returns its name.
    @discardableResult
    private func backUp() async throws -> String {
        var backup = ManualBackup(path: self.directory, volumes: true, keyFile: nil, logger: Logger(label: ""))
        backup.retention = 2
        try await backup.run(self.fixture.options())
        return try #require(self.series().entries.last?.name)
    }

    /// Adds an empty file to the series of a control plane that keeps one backup.
    private func add(seconds: Int64, revision: Int64) throws {
        let series = try self.series(role: .controlPlane)
        let name = "martlet-w-\(seconds).tar"
        try series.add(.init(name: name, seconds: seconds, sizeBytes: 0, revision: revision, volumesFingerprint: 0))
        try Files.write([], to: "\(self.directory)/\(name)")
        try series.prune(keeping: 1)
    }

    /// Returns the shell command with which a stand-in for `martlet backup` reports an event.
    private static func echo(_ event: ConsoleEvent) -> String {
        "echo '\(String(decoding: event.encoded.dropLast(), as: UTF8.self))'"
    }

    private func files() throws -> [(seconds: Int64, name: String)] {
        BackupSchedule.backups(among: try Files.names(in: self.directory), node: "w")
    }

    /// Makes a pass of a new scheduler, as after a restart, and returns the findings.
    /// - Parameter martlet: the script that stands for `martlet backup`.
    @discardableResult
    private func pass(martlet: String = "echo called >> calls", command: String? = nil) async throws -> [Finding] {
        let options = try self.fixture.options()
        let root = self.fixture.root
        // A child of another test could inherit a descriptor of this process, and so keep the script from running.
        try await self.fixture.shell("cat > martlet << 'END'\n#!/bin/sh\ncd \(root)\n\(martlet)\nEND\nchmod +x martlet")
        var schedule = BackupSchedule(directory: self.directory, intervalSeconds: 3600, retention: 2)
        schedule.command = command.map { "cd \(root); \($0)" }
        var scheduler = BackupScheduler(
            schedule: schedule,
            options: options,
            clock: self.clock,
            logger: .init(label: "")
        )
        scheduler.program = Program(path: "\(root)/martlet")
        try await scheduler.pass()
        return FindingRecord(ClusterLayout(options), .backup).findings
    }

    @Test func anotherStoresBackupsAreKeptAndReported() async throws {
        for seconds in Int64(1)...2 { try self.add(seconds: seconds, revision: seconds) }
        #expect(try self.series(role: .controlPlane).noteOnOthers == nil)
        try await self.fixture.shell("mv data/store former; mkdir data/store")
        for seconds in Int64(3)...5 { try self.add(seconds: seconds, revision: seconds) }
        #expect(try self.files().map(\.seconds) == [2, 5])
        #expect(try self.series(role: .controlPlane).noteOnOthers?.contains("has 1 other backup (0 MiB)") == true)
    }

    @Test func aStoreWhoseRevisionHasGoneBackIsAnother() throws {
        for (seconds, revision) in [(Int64(1), Int64(500)), (2, 7), (3, 900)] {
            try self.add(seconds: seconds, revision: revision)
        }
        #expect(try self.files().map(\.seconds) == [1, 3])
    }

    @Test func theOldestBackupGoesWhateverTheClockSaid() throws {
        for (revision, seconds) in [Int64(9000), 100, 5].enumerated() {
            try self.add(seconds: seconds, revision: Int64(revision))
        }
        #expect(try self.files().map(\.seconds) == [5])
    }

    @Test func truncatedAndForeignFilesNeitherCountNorGo() async throws {
        let foreign = ["martlet-w-1.tar", "martlet-w-9999999999.tar"]
        try await self.fixture.shell("cd backups; touch \(foreign.joined(separator: " "))")
        let good = try await self.backUp()
        let cut = try await self.backUp()
        try await self.fixture.shell("truncate -s 1000 backups/\(cut)")
        let newer = try await self.backUp()
        #expect(Set(try self.files().map(\.name)) == Set(foreign + [good, cut, newer]))
        let newest = try await self.backUp()
        #expect(Set(try self.files().map(\.name)) == Set(foreign + [cut, newer, newest]))
    }

    @Test(arguments: ["", "volume b"]) func volumesWhoseDiskIsGoneKeepTheirLastBackup(script: String) async throws {
        try await self.backUp()
        let last = try await self.backUp()
        try await self.fixture.shell("mv data/volumes disk; mkdir data/volumes; \(script)")
        for _ in 1...3 { try await self.backUp() }
        #expect(try self.files().count == 3)
        #expect(try self.series().entries.first?.name == last)
    }

    @Test func onlyARecentBackupOfTheSeriesDelaysTheNext() async throws {
        func isDue() async throws -> Bool {
            try Files.remove("\(self.fixture.root)/calls")
            try await self.pass()
            return Files.exists("\(self.fixture.root)/calls")
        }
        try await self.fixture.shell("touch backups/martlet-w-$(date +%s).tar")
        #expect(try await isDue())
        try await self.backUp()
        #expect(try await !isDue())
        self.clock.set(forward: .seconds(3600))
        #expect(try await isDue())
        self.clock.set(forward: .seconds(-7200))
        #expect(try await isDue())
    }

    @Test func aFailingBackupNeedsAttentionUntilOneSucceeds() async throws {
        let full = "write: No space left on device (errno 28)"
        let event = ConsoleEvent(.failure, full, about: .fullDisk)
        let findings = try await self.pass(martlet: "seq 9 >&2; \(Self.echo(event)); exit 1")
        #expect(findings.map(\.kind) == [.backupFailed] && findings.first?.cause == full)
        #expect(findings.first?.steps == [RemedyStep(action: .freeSpace, path: self.directory)])
        #expect(try await self.pass() == [])
    }

    @Test func aBackupThatLacksAVolumeNeedsAttentionUntilOneHasIt() async throws {
        let warning = ConsoleEvent(.warning, "the volume a is not in it", about: .missingVolume)
        #expect(try await self.pass(martlet: Self.echo(warning)).map(\.kind) == [.backupIncomplete])
        #expect(try await self.pass() == [])
    }

    @Test func noBackupGoesToTheDiskBelowOneThatIsNotMounted() async throws {
        let record = DiskRecord(directory: self.directory, mountPoint: self.fixture.root)
        try ClusterLayout(self.fixture.options()).backupDisk.write(record)
        #expect(try await self.pass().first?.cause?.contains("is not mounted") == true)
        try await self.fixture.shell("rm data/last-backup.disk")
        #expect(try await self.pass() == [])
    }

    @Test func aDamagedRecordOfTheDiskStopsNoBackup() async throws {
        #expect(try await self.pass() == [])
        try await self.fixture.shell("sed -i '$s/^./o/' data/last-backup.disk")
        #expect(try await self.pass() == [])
    }

    @Test func aFailingCommandNeedsAttentionUntilItSucceeds() async throws {
        let name = try await self.backUp()
        let command = "basename $1 >> handed; seq 9 >&2; test -e online || { echo denied >&2; exit 3; }"
        let findings = try await self.pass(command: command)
        #expect(findings.map(\.kind) == [.backupCommandFailed])
        #expect(findings.first?.cause == "exit status 3: 6; 7; 8; 9; denied")
        try await self.fixture.shell("touch online")
        for _ in 1...2 { #expect(try await self.pass(command: command) == []) }
        #expect(Files.line("\(self.fixture.root)/handed") == "\(name)\n\(name)")
    }

    @Test func failuresOutlastARebootButNotTheirSchedule() async throws {
        try await self.pass(martlet: "exit 1")
        try await self.fixture.shell("rm -rf state")
        let scheduled = try self.fixture.options(["--backup-dir": self.directory, "--backup-volumes": "true"])
        let record = FindingRecord(ClusterLayout(scheduled), .backup)
        BackupSchedule.reviewAtStart(for: scheduled, console: Console())
        #expect(record.findings.map(\.cause) == ["exit status 1"])
        BackupSchedule.reviewAtStart(for: try self.fixture.options(), console: Console())
        #expect(record.findings == [])
    }
}
