internal import MVCC
internal import Raft

extension ApplyThread {
    /// Publishes an auth change to the other threads, before the waiting requests are answered.
    func noteAuth(_ result: CommandResult, _ table: AuthTable) {
        switch result {
        case .authChanged(let change): self.context.auth.didApply(change, leadingTo: table)
        case .authenticated(let user, let token): self.context.auth.didAuthenticate(user, token: token)
        default: break
        }
    }
}

extension CommandResult {
    /// Appends the index of the issuing log entry to a token, as etcd does. That makes it unique, and a member that
    /// does not know the token can tell whether it has yet to apply that entry.
    mutating func endToken(with index: LogIndex) {
        guard case .authenticated(let user, let token) = self else { return }
        self = .authenticated(user: user, token: "\(token).\(index.rawValue)")
    }
}
