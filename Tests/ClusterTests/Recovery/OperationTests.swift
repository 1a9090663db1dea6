import Core
import Foundation
import Linux
import Testing

@testable import Node
@testable import Reporting
@testable import Supervision

/// The lock and the journal of a node's operations.
final class OperationTests {
    private struct Failure: Error {}

    private let root = FileManager.default.temporaryDirectory.path + "/operations-\(UUID().uuidString)"

    private var journal: OperationJournal { OperationJournal(dataDirectory: self.root) }
    private var file: String { "\(self.root)/\(OperationJournal.fileName)" }
    private var unfinished: [OperationEntry.Kind] { self.journal.unfinished.map(\.kind) }

    init() throws { try Files.makeDirectories(self.root) }

    deinit { try? Files.removeTree(self.root) }

    /// Runs an operation that fails after one step.
    private func fail(_ kind: OperationEntry.Kind, leaving outcome: OperationEntry.Outcome = .unfinished) async {
        await #expect(throws: Failure.self) {
            try await NodeOperation.run(kind, in: self.root) { operation in
                try await operation.begin("first", leaving: outcome)
                throw Failure()
            }
        }
    }

    private func succeed(_ kind: OperationEntry.Kind) async throws {
        try await NodeOperation.run(kind, in: self.root) { try await $0.begin("first") }
    }

    @Test func aSecondOperationIsRefusedWithTheNameAndStepOfTheFirst() async throws {
        try await NodeOperation.run(.storeMove, in: self.root) { operation in
            try await operation.begin("copy")
            let error = await #expect(throws: BootstrapError.self) { try await self.succeed(.stop) }
            #expect(error?.message.contains("a move of the store is running") == true)
            #expect(error?.message.contains("step \"copy\"") == true)
        }
        #expect(try Files.names(in: self.root).isEmpty)
    }

    @Test func theHostOfLocalNodesIsRefusedWhileOneOfThemHasAnOperation() async throws {
        try Files.makeDirectories(self.root + "/nodes/node-2")
        try await NodeOperation.run(.recovery, in: self.root + "/nodes/node-2") { _ in
            let error = await #expect(throws: BootstrapError.self) { try await self.succeed(.reset) }
            #expect(error?.message.contains("node-2: a recovery is running") == true)
        }
    }

    @Test func onlyAStepOfItsOwnSharesTheLockOfAnUpgradeOfAllNodes() async throws {
        try await NodeOperation.run(.clusterUpgrade, in: self.root) { _ in
            try await self.succeed(.upgradeStep)
            #expect(self.journal.owner?.kind == .clusterUpgrade)
            #expect(self.journal.upgradeBlocker == nil)
        }
        try await NodeOperation.run(.upgrade, in: self.root) { _ in
            await #expect(throws: BootstrapError.self) { try await self.succeed(.upgradeStep) }
            #expect(self.journal.upgradeBlocker?.kind == .operationRunning)
        }
    }

    @Test(arguments: OperationEntry.Kind.allCases.filter(\.isResumable))
    func anUnfinishedOperationOutlastsAStopAndEndsWithItsResumptionARestoreOrAReset(kind: OperationEntry.Kind)
        async throws
    {
        for last in [kind, .restore, .reset] {
            await self.fail(kind)
            try await self.succeed(.stop)
            #expect(self.journal.findings.map(\.what) == ["\(kind.name) is unfinished"])
            try await self.succeed(last)
            #expect(!Files.exists(self.file))
        }
    }

    @Test(arguments: [OperationEntry.Kind.join, .migration])
    func aNewNodeStillHasToFinishARestoreOfVolumes(kind: OperationEntry.Kind) async throws {
        await self.fail(.upgrade)
        await self.fail(.volumeRestore)
        try await self.succeed(kind)
        #expect(self.unfinished == [.volumeRestore])
    }

    @Test func onlyAStepOfAnotherUpgradeSupersedesAnUnfinishedOne() async throws {
        func install() async throws {
            try await NodeOperation.run(.upgradeStep, in: self.root) { $0.supersede(.clusterUpgrade) }
        }
        await #expect(throws: Failure.self) {
            try await NodeOperation.run(.clusterUpgrade, in: self.root) { operation in
                try await operation.begin("install")
                try await install()
                throw Failure()
            }
        }
        #expect(self.unfinished == [.clusterUpgrade])
        try await install()
        #expect(self.unfinished.isEmpty)
    }

    @Test func theMarkOfAnEarlierVersionKeepsLocalNodesUnstartableUntilARestoreHasSucceeded() async throws {
        let mark = self.root + "/nodes.restoring"
        try Files.write(Array("/a b.tar\n".utf8), to: mark)
        let error = #expect(throws: BootstrapError.self) { try self.journal.checkMayStartLocalNodes() }
        #expect(error?.message.contains("martlet restore '/a b.tar'") == true)
        try await self.succeed(.stop)
        await self.fail(.restore)
        await #expect(throws: BootstrapError.self) { try await self.journal.abandon() }
        #expect(Files.exists(mark))
        try await self.succeed(.restore)
        try self.journal.checkMayStartLocalNodes()
    }

    @Test func plannedWorkWaitsUntilAnUnfinishedOperationIsAbandoned() async throws {
        await self.fail(.restore)
        for kind in [OperationEntry.Kind.upgrade, .clusterUpgrade, .upgradeStep, .storeMove, .caRotation, .recovery] {
            await #expect(throws: BootstrapError.self) { try await self.succeed(kind) }
        }
        #expect(try await self.journal.abandon() == [.restore])
        try await self.succeed(.upgrade)
    }

    @Test func aFailureThatHasChangedNothingLeavesTheJournalAsItWas() async {
        await self.fail(.upgrade)
        await self.fail(.restore, leaving: .settled)
        #expect(self.unfinished == [.upgrade])
    }

    @Test func repeatedFailuresDoNotGrowTheJournal() async {
        for kind in [OperationEntry.Kind.caRotation, .caRotation, .restore, .stop, .restore] { await self.fail(kind) }
        #expect(self.unfinished == [.caRotation, .restore])
    }

    @Test func localNodesStayUnstartableUntilARestoreHasSucceeded() async throws {
        await self.fail(.restore, leaving: .unstartable)
        await self.fail(.restore)
        #expect(throws: BootstrapError.self) { try self.journal.checkMayStartLocalNodes() }
        await #expect(throws: BootstrapError.self) { try await self.journal.abandon() }
        try await self.succeed(.restore)
        try self.journal.checkMayStartLocalNodes()
    }

    @Test(arguments: ["", "{\"entries\":[]}\n"])
    func aDamagedJournalIsReportedUntilItIsAbandoned(content: String) async throws {
        try Files.write(Array(content.utf8), to: self.file)
        try await self.succeed(.stop)
        #expect(self.journal.findings.map(\.cause) == ["\(self.file) is damaged"])
        await #expect(throws: BootstrapError.self) { try await self.succeed(.upgrade) }
        #expect(throws: BootstrapError.self) { try self.journal.checkMayStartLocalNodes() }
        #expect(try await self.journal.abandon() == [.unknown])
        #expect(self.journal.findings.isEmpty)
    }

    @Test func onlyAStopAndAResetGoOnWithoutAJournalThatCanBeWritten() async throws {
        try Files.makeDirectories(self.file + ".new")
        await #expect(throws: SyscallError.self) { try await self.succeed(.restore) }
        try await self.succeed(.stop)
        try await self.succeed(.reset)
    }

    @Test func theCommandThatResumesIsQuotedAndAsksAgain() {
        let command = NodeOperation.command(resuming: ["/bin/martlet", "restore", "-y", "/a b.tar", "--volumes"])
        #expect(command == "/bin/martlet restore '/a b.tar' --volumes")
    }

    @Test func aCommandThatKeepsTheNodeFromStartingIsNotTakenForTheNode() async throws {
        let path = self.root + "/martlet.pid"
        try await ProcessLock(path: path).holding { #expect(ProcessLock.holder(path: path) == CurrentProcess.id) }
        try await ProcessLock(reserving: path).holding {
            #expect(ProcessLock.holder(path: path) == nil)
            #expect(throws: BootstrapError.self) { try ProcessLock(path: path) }
        }
    }
}
