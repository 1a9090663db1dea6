internal import MVCC
internal import RPC
internal import Storage
internal import Synchronization

/// One stream of watches. Each watch has a task that reads from the store as fast as the client takes its events. While
/// the task is idle, changes go to the client directly; see `EtcdWatchReceiver`.
///
/// A mutex guards the state, because requests and watches run concurrently. Each watch sends its own "cancelled" and
/// "progress" responses, so they never overtake its events.
final class EtcdWatchStream: Sendable {
    typealias Response = Etcd.WatchResponse

    /// The maximum number of watches per stream.
    private static let watchesMax = 10_000
    private static let invalidID: Int64 = -1

    private struct State {
        var watches: [Int64: HubWatch] = [:]
        var nextID: Int64 = 0
        /// Watches that have not yet reported, while a progress request is being answered.
        var unreported: Set<Int64> = []
        var reportedRevision = Int64.max
        /// The watches that requested periodic progress notifications.
        var subscribed: Set<Int64> = []
        /// The subscribed watches that have not yet been notified in this round.
        var unnotified: Set<Int64> = []
    }

    private let state = Mutex(State())
    private let member: StoreMember
    private let context: RPCContext
    private let responses: RPCWriter<Etcd.WatchResponse>

    init(member: StoreMember, context: RPCContext, responses: RPCWriter<Etcd.WatchResponse>) {
        self.member = member
        self.context = context
        self.responses = responses
    }

    /// Creates a watch and confirms it to the client. Returns the closure that delivers its events; nil if refused.
    func create(_ request: Etcd.WatchCreateRequest) async throws -> (@Sendable () async throws -> Void)? {
        let range = KeyRange(key: request.key.isEmpty ? [0] : request.key, rangeEnd: request.rangeEnd)
        if let denial = await self.denial(of: range) {
            try await self.refuse(denial)
            return nil
        }
        guard !range.isEmpty else {
            try await self.refuse("mvcc: watcher range is empty")
            return nil
        }
        let revision = self.member.hub.currentRevision
        let from = request.startRevision > 0 ? request.startRevision : revision + 1
        let watch = self.member.makeUncheckedWatch(range, from: from)
        guard let id = self.add(watch, wanted: request.watchId) else {
            try await self.refuse("mvcc: duplicate watch ID provided on the WatchStream")
            return nil
        }
        let header = self.member.header(revision: revision)
        try await self.write(id, header: header) { $0.created = true }
        // As in etcd, a compacted start revision is reported after the creation.
        let compactRevision = try self.member.view().compactRevision
        guard from >= compactRevision else {
            try await self.end(id, StoreError(.compacted, EtcdText.compacted, compactRevision: compactRevision))
            return nil
        }
        let options = EtcdWatchOptions(request)
        if options.wantsProgress { self.state.withLock { _ = $0.subscribed.insert(id) } }
        return { try await self.run(id, watch: watch, options: options) }
    }

    /// Ends a watch. An unknown ID is ignored.
    func cancel(_ id: Int64) {
        let watch = self.state.withLock { $0.watches[id] }
        watch?.cancel()
    }

    /// Tells the client the revision that all its watches have reached, once they all have.
    func requestProgress() {
        let watches = self.state.withLock { state in
            state.unreported = Set(state.watches.keys)
            state.reportedRevision = .max
            return Array(state.watches.values)
        }
        for watch in watches { watch.requestProgress() }
    }

    /// Tells the watches that asked for it what revision they have reached.
    func notifyProgress() {
        let watches = self.state.withLock { state in
            state.unnotified = state.subscribed
            return state.subscribed.compactMap { state.watches[$0] }
        }
        for watch in watches { watch.requestProgress() }
    }

    // MARK: Parts

    private func add(_ watch: HubWatch, wanted: Int64) -> Int64? {
        self.state.withLock { state in
            guard state.watches.count < Self.watchesMax else { return nil }
            var id = wanted
            if wanted == 0 {
                while state.watches[state.nextID] != nil { state.nextID += 1 }
                id = state.nextID
                state.nextID += 1
            }
            guard state.watches[id] == nil else { return nil }
            state.watches[id] = watch
            return id
        }
    }

    /// The authorization error for watching a range, in etcd's wording; nil if permitted. Checked once: an established
    /// watch continues.
    private func denial(of range: KeyRange) async -> String? {
        guard self.member.auth.isEnabled else { return nil }
        do {
            _ = try await self.member.identify(self.context)
            try self.member.reading(self.context) { table, stamp throws(AuthError) in
                try table.requireReading(range, stamp)
            } _: {
            }
            return nil
        } catch {
            let status = (error as? StoreError ?? StoreError(AuthError.permissionDenied)).grpcStatus
            // Go's names of the codes begin with a capital letter.
            let code = String(describing: status.code)
            return "rpc error: code = \(code.prefix(1).uppercased())\(code.dropFirst()) desc = \(status.message)"
        }
    }

    private func refuse(_ reason: String) async throws {
        try await self.write(Self.invalidID, header: self.member.header()) { response in
            response.created = true
            response.canceled = true
            response.cancelReason = reason
        }
    }

    private func run(_ id: Int64, watch: HubWatch, options: EtcdWatchOptions) async throws {
        let receiver = EtcdWatchReceiver(id: id, options: options, member: self.member, responses: self.responses)
        do {
            while let (changes, revision) = try await watch.next(receiver: receiver) {
                let events = changes.filter(options.admits)
                if !events.isEmpty { try await self.deliver(events, id: id, revision: revision, options: options) }
                if changes.isEmpty { try await self.report(id, revision) }
            }
            self.remove(id)
            try await self.write(id, header: self.member.header()) { $0.canceled = true }
        } catch let error as StoreError {
            try await self.end(id, error)
        }
        // A watch that is gone does not hold up the others' progress.
        try await self.report(id, .max)
    }

    private func end(_ id: Int64, _ error: StoreError) async throws {
        self.remove(id)
        try await self.write(id, header: self.member.header()) { response in
            response.canceled = true
            response.compactRevision = error.compactRevision
            response.cancelReason = error.code == .compacted ? "" : error.message
        }
    }

    private func remove(_ id: Int64) {
        self.state.withLock { state in
            state.watches[id] = nil
            state.subscribed.remove(id)
            state.unnotified.remove(id)
        }
    }

    private func deliver(
        _ events: [ChangeEvent],
        id: Int64,
        revision: Int64,
        options: EtcdWatchOptions
    ) async throws {
        guard options.mayFragment else {
            let header = self.member.encodedHeader(revision: revision)
            let response = Self.encoded(events, id, header: header, withPrevious: options.wantsPrevious)
            return try await self.responses.write(encoded: response)
        }
        let events = events.map(StoreEvent.init)
        let messages = events.map { EtcdMVCC.Event($0, withPrevious: options.wantsPrevious) }
        let header = self.member.header(revision: revision)
        for (part, isLast) in EtcdWatchOptions.fragments(events, messages) {
            try await self.write(id, header: header) { response in
                response.events = part
                response.fragment = !isLast
            }
        }
    }

    private func report(_ id: Int64, _ revision: Int64) async throws {
        if self.state.withLock({ $0.unnotified.remove(id) != nil }) {
            try await self.write(id, header: self.member.header(revision: revision)) { _ in }
        }
        let reached = self.state.withLock { state -> Int64? in
            guard state.unreported.remove(id) != nil else { return nil }
            state.reportedRevision = min(state.reportedRevision, revision)
            return state.unreported.isEmpty && state.reportedRevision != .max ? state.reportedRevision : nil
        }
        guard let reached else { return }
        try await self.write(Self.invalidID, header: self.member.header(revision: reached)) { _ in }
    }

    private func write(
        _ id: Int64,
        header: Etcd.ResponseHeader,
        _ fill: (inout Etcd.WatchResponse) -> Void
    ) async throws {
        var response = Etcd.WatchResponse()
        response.header = header
        response.watchId = id
        fill(&response)
        try await self.responses.write(response)
    }
}
