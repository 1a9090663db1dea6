internal import MVCC
internal import RPC

/// etcd's Downgrade call, which announces a downgrade by one minor version. Only one can be in progress.
///
/// The target is only recorded, so that all members answer alike. Other versions get a store's data through snapshots.
struct EtcdDowngrade: Sendable {
    let member: StoreMember

    func answer(_ request: Etcd.DowngradeRequest) async throws -> Etcd.DowngradeResponse {
        switch request.action {
        case .validate:
            _ = try await self.validate(request.version)
        case .enable:
            let target = try await self.validate(request.version)
            _ = try await self.member.propose(.setDowngrade(target))
        case .cancel:
            try await self.member.linearize()
            guard self.member.status.downgrade != nil else {
                throw GRPCStatus(.failedPrecondition, EtcdText.noDowngrade)
            }
            _ = try await self.member.propose(.setDowngrade(nil))
        default:
            throw GRPCStatus(.invalidArgument, "etcdserver: unknown method")
        }
        return Etcd.DowngradeResponse { response in
            response.header = self.member.header()
            response.version = EtcdMaintenanceService.clusterVersion
        }
    }

    /// Returns the target as `major.minor.0`. Throws if the cluster may not be downgraded to it.
    private func validate(_ version: String) async throws -> String {
        guard let target = Self.majorAndMinor(version) ?? Self.majorAndMinor(version + ".0") else {
            throw GRPCStatus(.invalidArgument, EtcdText.wrongDowngradeFormat)
        }
        guard let current = Self.majorAndMinor(EtcdMaintenanceService.clusterVersion),
            target == (current.major, current.minor - 1)
        else { throw GRPCStatus(.invalidArgument, EtcdText.invalidDowngradeTarget) }
        try await self.member.linearize()
        guard self.member.status.downgrade == nil else {
            throw GRPCStatus(.failedPrecondition, EtcdText.downgradeInProgress)
        }
        return "\(target.major).\(target.minor).0"
    }

    /// The first two of three numbers, with what may follow the third (semver 2.0.0, items 9 and 10) left out.
    private static func majorAndMinor(_ version: String) -> (major: Int, minor: Int)? {
        let core = version.prefix { $0 != "-" && $0 != "+" }
        let numbers = core.split(separator: ".", omittingEmptySubsequences: false).map { Int($0) }
        guard numbers.count == 3, let major = numbers[0], let minor = numbers[1], let patch = numbers[2],
            min(major, minor, patch) >= 0
        else { return nil }
        return (major, minor)
    }
}
