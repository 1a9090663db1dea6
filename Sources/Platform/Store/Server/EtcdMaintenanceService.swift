internal import MVCC
internal import RPC
internal import Raft
internal import Storage

/// etcdserverpb.Maintenance on a member, as far as it is not about the whole store: status, alarms, leadership.
struct EtcdMaintenanceService: Sendable {
    /// The version of etcd whose behaviour is served; clients decide by it what they may ask for.
    static let version = "3.5.21"
    /// The cluster version that the members agree on, with a patch number of 0.
    static let clusterVersion = "3.5.0"
    /// The maximum number of damaged keys that a status names.
    private static let damagedKeysMax = 20

    let member: StoreMember

    func register(on router: GRPCRouter) {
        router.register(Etcd.MaintenanceService.status) { _, _ in try self.status() }
        router.register(Etcd.MaintenanceService.alarm) { request, context in
            // Anyone may list alarms, as in etcd, whose clients do so to check a member's health.
            if request.action != .get { try await self.member.requireRoot(context) }
            return try await self.alarm(request)
        }
        // Defragmenting does nothing, because the pages of deleted keys are reused without it.
        router.register(Etcd.MaintenanceService.defragment) { _, _ in
            Etcd.DefragmentResponse { $0.header = self.member.header() }
        }
        let downgrade = EtcdDowngrade(member: self.member)
        router.register(Etcd.MaintenanceService.downgrade) { request, _ in try await downgrade.answer(request) }
        router.register(Etcd.MaintenanceService.moveLeader) { request, _ in try await self.moveLeader(request) }
    }

    private func status() throws -> Etcd.StatusResponse {
        let values = self.member.status.now
        let size = try self.member.state.size()
        let sizeInUse = try self.member.state.sizeInUse()
        return Etcd.StatusResponse { response in
            response.header = self.member.header()
            response.version = Self.version
            response.dbSize = Int64(size)
            response.dbSizeInUse = Int64(sizeInUse)
            response.leader = values.leader?.rawValue ?? 0
            response.isLearner = values.isLearner
            response.raftIndex = values.commitIndex.rawValue
            response.raftTerm = values.term.rawValue
            response.raftAppliedIndex = values.appliedIndex.rawValue
            if let failure = values.failure { response.errors.append(failure.message) }
            if values.leader == nil { response.errors.append(EtcdText.noLeader) }
            response.errors += self.member.alarms.map(\.description)
            // Anybody may ask for the status, also users who may not list keys.
            guard !self.member.auth.isEnabled else { return }
            let damaged = self.member.damagedKeys.prefix(Self.damagedKeysMax)
            response.errors += damaged.map { "damaged key: \($0.debugDescription)" }
        }
    }

    private func alarm(_ request: Etcd.AlarmRequest) async throws -> Etcd.AlarmResponse {
        let kind = Alarm.Kind(rawValue: UInt8(clamping: request.alarm.rawValue))
        var alarms: [Alarm] = []
        // No member can have an alarm of an unknown type.
        let isKnown = kind != nil || request.alarm == .none
        switch request.action {
        case _ where !isKnown:
            break
        case .get:
            try await self.member.linearize()
            alarms = self.member.alarms.filter { (kind ?? $0.kind) == $0.kind }
        case .activate:
            // etcd ignores the activation of an alarm of type NONE.
            if let kind { alarms = try await self.change(.activate(Alarm(kind, of: request.memberID))) }
        case .deactivate:
            alarms = try await self.change(.deactivate(member: request.memberID, kind: kind))
        default:
            break
        }
        return Etcd.AlarmResponse { response in
            response.header = self.member.header()
            response.alarms = alarms.map { alarm in
                Etcd.AlarmMember {
                    $0.memberID = alarm.member
                    $0.alarm = Etcd.AlarmType(rawValue: Int32(alarm.kind.rawValue))
                }
            }
        }
    }

    private func change(_ change: AlarmChange) async throws -> [Alarm] {
        guard case .alarmsChanged(let alarms) = try await self.member.propose(.alarm(change)) else {
            throw StoreError(.corrupt, "unexpected apply result type")
        }
        return alarms
    }

    private func moveLeader(_ request: Etcd.MoveLeaderRequest) async throws -> Etcd.MoveLeaderResponse {
        let target = NodeID(request.targetID)
        guard self.member.status.now.isLeader else { throw StoreError(.notLeader, EtcdText.notLeader) }
        guard let known = self.member.memberTable.member(target), !known.isLearner else {
            throw StoreError(.badTransferee, EtcdText.badTransferee)
        }
        try await self.member.transferLeadership(to: target)
        return Etcd.MoveLeaderResponse { $0.header = self.member.headerWithoutRevision() }
    }
}
