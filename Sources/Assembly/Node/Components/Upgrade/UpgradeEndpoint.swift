internal import Blocking
internal import Glibc
internal import Linux
internal import Logging
internal import NIOCore
internal import NodeConfiguration
internal import NodeState
internal import Reporting
internal import Runtime
internal import Supervision
internal import Synchronization
internal import Transport

/// Answers an administrator's requests about the node's program. The README of `Lifecycle` lists them. State: `Mutex`.
final class UpgradeEndpoint: Sendable {
    private static let programBytesMax = 1 << 30
    private static let reportLinesMax = 12
    /// The kernel appends this to the path of a running program whose file has been replaced.
    private static let replacedSuffix = " (deleted)"
    /// A thread waits for each step, however long its backup takes.
    private static let threads = BlockingWork.Pool("upgrade", threadsMax: 4)

    private let options: ClusterOptions
    private let directory: UpgradeDirectory
    private let logger: Logger
    private let knownDigest = Mutex<String?>(nil)

    init(_ options: ClusterOptions, logger: Logger) {
        self.options = options
        self.directory = UpgradeDirectory(ClusterLayout(options))
        self.logger = logger
    }

    private var running: String { Files.linkTarget(Program.ownPath) ?? "" }
    private var installed: String {
        self.directory.installedPath(of: self.running).replacing(Self.replacedSuffix, with: "")
    }

    /// Answers with the node's `ProgramState` after it has done what was asked, or with the reason why it has not.
    func answer(_ request: HTTPServerRequest, path: String, to response: HTTPResponseWriter) async {
        do {
            if request.head.method != "GET" { try await self.carryOut(request, path.parts("/")) }
            let state = try await Self.run { try JSONFile.encode(self.state()) }
            try await response.respond(status: 200, body: ByteBuffer(bytes: state))
        } catch {
            self.logger.warning("failed to take part in an upgrade", metadata: [LogKey.error: "\(error)"])
            try? await response.respond(status: 409, body: ByteBuffer(string: "\(error)"))
        }
    }

    /// Removes the programs that do not run, unless a step needs them.
    func tidy() async throws {
        guard self.directory.exists else { return }
        try await Self.run {
            guard let lock = try self.directory.lock() else { return }
            try withExtendedLifetime(lock) { try self.directory.removeAll(except: self.running) }
        }
    }

    private func carryOut(_ request: HTTPServerRequest, _ words: [String]) async throws {
        if let exclusion = self.exclusion ?? self.blocker { throw BootstrapError(.badOption, exclusion) }
        switch (request.head.method, words.first) {
        case ("PUT", "programs") where words.count == 2: try await self.receive(request.body, digest: words[1])
        case ("DELETE", "programs"): try await self.tidy()
        case ("POST", "confirmation"): try await Self.run { try Files.remove(self.directory.unconfirmedMarker) }
        case ("POST", "steps"): try await Self.run { try self.begin(Array(words.dropFirst())) }
        default: throw BootstrapError(.badOption, "this version does not know that request")
        }
    }

    /// The reason why no other machine may replace this node's program.
    private var exclusion: String? {
        guard self.options.upgrades.remote else { return "it has --remote-upgrades false" }
        let installed = self.installed
        guard !UpgradeDirectory.isPackaged(installed) else { return "the package manager is in charge of \(installed)" }
        switch NodeLaunch(of: getpid(), self.options) {
        case .detached: return nil
        case .foreground: return "it runs in the foreground, as in a container or a unit of your own"
        case .service:
            let isOurs = self.options.isMachinesOwn && ServiceUnit.isInstalled(for: installed)
            return isOurs ? nil : "a unit of your own runs it"
        }
    }

    /// The reason why the node cannot take part yet.
    private var blocker: String? {
        let wasReplaced = self.directory.installedPath(of: self.running).hasSuffix(Self.replacedSuffix)
        return wasReplaced ? "its program was replaced since it started, so it needs a restart" : nil
    }

    /// Returns the digest of the running program, which is hashed once at most.
    private func digest() throws -> String {
        if let known = self.knownDigest.withLock({ $0 }) { return known }
        let digest = try self.directory.digest(ofReceived: self.running) ?? ImageDigest(ofFile: Program.ownPath).hex
        self.knownDigest.withLock { $0 = digest }
        return digest
    }

    private func state() throws -> ProgramState {
        var state = ProgramState(digest: try self.digest(), version: ProgramVersion.text)
        state.exclusion = self.exclusion
        state.blocker =
            self.blocker ?? UpgradeDirectory.blocker(toInstallingAt: self.installed)
            ?? OperationJournal(dataDirectory: self.options.dataDirectory).upgradeBlocker?.message
        state.isProvisional = self.directory.isProvisional(self.running)
        state.availableBytes = UInt64(
            clamping: try LinuxSystemCalls().usage(ofFileSystemAt: self.options.dataDirectory).availableBytes
        )
        guard self.directory.exists else { return state }
        if try self.directory.lock() == nil {
            state.activity = Files.exists(self.directory.unconfirmedMarker) ? .awaitingConfirmation : .working
        }
        state.wasInterrupted = state.activity == .idle && Files.exists(self.directory.unfinishedMarker)
        let lines = String(decoding: (try? Files.read(self.directory.log)) ?? [], as: UTF8.self).parts("\n")
        state.report = lines.suffix(Self.reportLinesMax).map { String($0.prefix(1000)) }
        return state
    }

    private func lock() throws -> Descriptor {
        guard let lock = try self.directory.lock() else {
            throw BootstrapError(.notReady, "another upgrade is at work here")
        }
        return lock
    }

    /// Stores a program if it has its digest, runs on this machine, and accepts the node's settings.
    private func receive(_ body: HTTPBody, digest: String) async throws {
        guard ImageDigest(hex: digest) != nil, digest != self.directory.digest(ofReceived: self.running) else {
            throw BootstrapError(.badOption, "\(digest.prefix(64)) is not the digest of another program")
        }
        let lock = try await Self.run { try self.lock() }
        defer { withExtendedLifetime(lock) {} }
        do {
            let path = try await Self.run { try self.directory.prepare(digest, besides: self.running) }
            try await self.write(body, to: path + ".new")
            try await Self.run {
                guard try ImageDigest(ofFile: path + ".new").hex == digest else {
                    throw BootstrapError(.file, "the program has arrived with another SHA-256 than \(digest)")
                }
                try Files.setMode(path + ".new", 0o755)
                try Files.rename(path + ".new", to: path)
            }
            try await self.options.checkSuits(program: path)
        } catch {
            try? await Self.run { try self.directory.removeAll(except: self.running) }
            throw error
        }
        self.logger.notice("received a program", metadata: [LogKey.path: "\(self.directory.program(digest))"])
    }

    private func write(_ body: HTTPBody, to path: String) async throws {
        let file = try await Self.run { try Descriptor(path: path, [.writeOnly, .create, .exclusive], mode: 0o600) }
        var count = 0
        for try await bytes in body {
            count += bytes.readableBytes
            guard count <= Self.programBytesMax else { throw BootstrapError(.file, "the program exceeds 1 GiB") }
            try await Self.run { try bytes.withUnsafeReadableBytes { try file.writeAll($0) } }
        }
        try await Self.run { try file.sync() }
    }

    /// Starts `martlet upgrade step`, which holds the lock as its standard input.
    /// - Parameter words: the step, the program's digest, and the two time limits in seconds.
    private func begin(_ words: [String]) throws {
        guard words.count == 4, UpgradeStep(rawValue: words[0]) != nil, ImageDigest(hex: words[1]) != nil,
            words[2...].allSatisfy({ UInt32($0) != nil })
        else { throw BootstrapError(.badOption, "this version does not know that step") }
        let lock = try self.lock()
        try Files.remove(self.directory.unconfirmedMarker)
        try Files.replace(self.directory.unfinishedMarker, with: [])
        let log = try Descriptor(path: self.directory.log, [.writeOnly, .create, .truncate], mode: 0o600)
        let arguments = ["upgrade", "step"] + words + ["--data-dir", self.options.dataDirectory]
        var child = Program(path: Program.ownFile).child(arguments)
        // systemd must not take the step for the node.
        child.environment.removeAll { $0.hasPrefix("NOTIFY_SOCKET=") || $0.hasPrefix("WATCHDOG_") }
        child.standard = (lock, log, log)
        child.newSession = true
        let pid = try child.start()
        let path = self.directory.log
        self.logger.notice("began a step of an upgrade", metadata: ["step": "\(words[0])", LogKey.path: "\(path)"])
        // The task only reaps a step that ends before this process does.
        Task { try? await Self.run { try Child.wait(pid: pid) } }
    }

    private static func run<Value: Sendable>(_ body: @escaping @Sendable () throws -> Value) async throws -> Value {
        try await BlockingWork.run(Self.threads, body)
    }
}

extension ClusterOptions {
    /// Throws unless a program runs on this machine, and would start with the node's settings.
    package func checkSuits(program: String) async throws {
        let arguments = ["config", "validate", "--data-dir", self.dataDirectory]
        do {
            try await withStepTimeout(program) { try await Program(path: program).run(arguments) }
        } catch {
            let text = "nothing was changed, since \(program) cannot use the node's settings: \(error)"
            throw BootstrapError(.badOption, text)
        }
    }
}
