internal import Core
internal import Logging
internal import MVCC
internal import Raft
internal import Storage

/// The parts of a member, made from what is on disk, before its threads run.
struct OpenedMember {
    let identity: MemberIdentity
    let state: StateFile
    let hub: WatchHub
    let clocks: LeaseClocks
    let auth: AuthState
    let memberTable = MemberTable()
    let snapshots: SnapshotFiles
    /// The connections to the other members; nil without a cluster configuration.
    let network: PeerNetwork?
    let numbers: ProposalNumbers
    let spaceAlarm: SpaceAlarm
    let status = MemberStatus()
    let applyInbox = Mailbox<ApplyThread.Item>()
    let logInbox = Mailbox<LogThread.Item>()
    let end = EndSignal()
    let logThread: LogThread
    let applyThread: ApplyThread
    private let directory: PosixDisk

    init(
        _ configuration: StoreMemberConfiguration,
        _ findings: ClusterDirectory.Findings?,
        dependencies: MemberDependencies = MemberDependencies(),
        logger: Logger
    ) throws {
        self.directory = try PosixDisk(path: configuration.dataDirectory)
        try self.directory.lock()
        let recovered = try Self.recover(
            self.directory,
            configuration,
            findings: findings,
            dependencies: dependencies,
            logger: logger
        )
        let opened = recovered.opened
        self.identity = recovered.identity
        self.state = recovered.state
        for (id, record) in opened.memberRecords { try self.memberTable.set(record, of: id) }
        self.hub = WatchHub(
            currentRevision: opened.numbers.currentRevision,
            weightMax: configuration.watchWindowBytes,
            countMax: configuration.watchWindowRevisions,
            keepsDeliveredChanges: configuration.keepsDeliveredChanges
        )
        self.clocks = LeaseClocks(
            clock: configuration.clock,
            checkpointInterval: configuration.leaseCheckpointInterval
        )
        self.auth = AuthState(try self.state.view().auth(), configuration.auth, clock: configuration.clock)
        self.numbers = ProposalNumbers(startingAt: dependencies.firstNumber)
        self.spaceAlarm = SpaceAlarm(
            member: self.identity.member,
            numbers: self.numbers,
            status: self.status,
            log: self.logInbox
        )
        self.state.damage.handle { logger.critical("database is damaged", metadata: ["error": "\($0)"]) }
        self.snapshots = try SnapshotFiles(directory: "\(configuration.dataDirectory)/snapshots", state: self.state)
        self.network = configuration.cluster.map { [identity, memberTable, snapshots, logInbox] cluster in
            let context = Peer.Context(
                cluster: identity.cluster,
                inbox: logInbox,
                snapshots: snapshots,
                clock: SystemWallClock(),
                logger: logger
            )
            return PeerNetwork(NodeID(identity.member), tls: cluster.tls, memberTable: memberTable, context: context)
        }
        let peers = dependencies.peers ?? self.network ?? NoPeers()
        self.applyThread = try ApplyThread(
            ApplyThread.Context(
                id: NodeID(self.identity.member),
                state: self.state,
                inbox: self.applyInbox,
                log: self.logInbox,
                hub: self.hub,
                clocks: self.clocks,
                auth: self.auth,
                memberTable: self.memberTable,
                peers: peers,
                numbers: self.numbers,
                spaceAlarm: self.spaceAlarm,
                status: self.status,
                threads: dependencies.threads,
                quotaBytes: configuration.quotaBytes,
                checkpointBytes: configuration.checkpointBytes,
                stateWrittenBytes: configuration.stateWrittenBytes,
                checkRoom: dependencies.checkRoom,
                logger: logger
            )
        )
        let heartbeat = configuration.cluster?.heartbeatInterval ?? .milliseconds(100)
        let election = configuration.cluster?.electionTimeout ?? .milliseconds(1000)
        let electionTicks = max(2, Int(election / heartbeat))
        // As in etcd, a request outlasts two elections.
        let requestTimeout = Duration.seconds(5) + max(election, .seconds(1)) * 2
        self.logThread = LogThread(
            node: try opened.makeNode(self.identity, electionTicks: electionTicks),
            log: recovered.log,
            appliedIndex: opened.numbers.applied.index,
            membershipChanges: MembershipChanges(memberTable: self.memberTable, requestTimeout: requestTimeout),
            context: LogThread.Context(
                inbox: self.logInbox,
                outbox: self.applyInbox,
                peers: peers,
                snapshots: self.snapshots,
                status: self.status,
                memberTable: self.memberTable,
                threads: dependencies.threads,
                clock: configuration.clock,
                tick: heartbeat,
                entriesKeptForPeers: dependencies.entriesKeptForPeers,
                electionTicks: electionTicks,
                requestTimeout: requestTimeout,
                logger: logger
            )
        )
    }

    /// Opens the state and the log, repairs what a crash has left, and checks that they belong together.
    private static func recover(
        _ directory: PosixDisk,
        _ configuration: StoreMemberConfiguration,
        findings: ClusterDirectory.Findings?,
        dependencies: MemberDependencies,
        logger: Logger
    ) throws -> (identity: MemberIdentity, state: StateFile, log: WriteAheadLog, opened: LogAndState) {
        let settings = WriteAheadLog.Settings(segmentSize: configuration.segmentBytes)
        let logDisk = try dependencies.logDisk ?? PosixDisk(path: "\(configuration.dataDirectory)/log")
        let state = try StateOpening(
            configuration: configuration,
            directory: directory,
            logDisk: logDisk,
            logSettings: settings,
            logger: logger
        ).open(trustsMemory: dependencies.trustsMemory)
        if configuration.forcesNewCluster {
            try ForcedCluster(
                directory: directory,
                logDisk: logDisk,
                state: state,
                settings: settings,
                isSuccessor: !configuration.forcesAsEtcd
            ).make()
        }
        let advice = RecoveryAdvice(configuration: configuration, state: state)
        let isNew = try !MemberIdentity.isThere(in: directory) && state.view().numbers.applied.index == .zero
        let (log, contents) = try advice.adding { try WriteAheadLog.open(logDisk, settings: settings, mayBegin: isNew) }
        if contents.tornBytes > 0 {
            logger.info("repaired a torn write in the WAL", metadata: ["store.log.bytes": "\(contents.tornBytes)"])
        }
        try advice.adding { try ForcedCluster.adoptClusterID(from: contents, in: directory) }
        let identity = try advice.adding { try Self.identify(in: directory, state, log: contents, findings) }
        try directory.sync()
        let opened = try advice.adding { try LogAndState(log: log, contents: contents, state: state) }
        return (identity, state, log, opened)
    }

    /// Reads the member's identity, or creates it. A new member is recorded in the state's membership before its
    /// identity file is written, so a member with that file never mistakes itself for a sole member.
    private static func identify(
        in directory: PosixDisk,
        _ state: StateFile,
        log: LogContents,
        _ findings: ClusterDirectory.Findings?
    ) throws -> MemberIdentity {
        let known = try MemberIdentity(in: directory)
        let identity = known ?? findings?.identity ?? .drawn()
        let view = try state.view()
        if known != nil, try view.membership() != nil { return identity }
        // After a power cut, only the log may show that a young member has run.
        let hasRun = view.numbers.applied.index > .zero || log.lastIndex > .zero || log.hardState != HardState()
        guard known != nil || !hasRun else {
            throw StoreError(.corrupt, "\(directory.path)/identity is missing")
        }
        let change = try state.change()
        try (findings ?? .sole(identity)).note(in: change)
        try change.commit()
        try state.makeCheckpoint().persist()
        if known == nil { try identity.store(in: directory) }
        return identity
    }

    /// Starts the threads. They own everything from here on.
    func start() throws(StoreError) {
        let parts = ThreadParts(log: self.logThread, apply: self.applyThread)
        // Capturing `parts`, which holds the log thread, would make a reference cycle.
        parts.log.applyInPlace = { [apply = self.applyThread] in apply.applyInPlace($0) }
        let end = self.end
        let directory = self.directory
        try StoreThread.start("store-apply") {
            parts.apply.run {
                // Stopping this thread was the log thread's last act, so nobody uses the directory any more.
                directory.unlock()
                end.signal()
            }
        }
        try StoreThread.start("store-log") { parts.log.run() }
    }

    // SAFETY: each part is handed to one thread when that starts. The log's thread touches what applies entries only in
    // the place of its thread, which waits meanwhile; see `Mailbox.borrow`.
    private struct ThreadParts: @unchecked Sendable {
        let log: LogThread
        let apply: ApplyThread
    }
}
