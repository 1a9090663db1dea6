internal import MVCC
internal import Synchronization

/// The applied users, roles and tokens of this member, shared by all threads. While authentication is disabled, only
/// one flag is ever read.
final class AuthState: Sendable {
    private struct Values {
        var table: AuthTable
        var tokens: TokenTable
    }

    let configuration: StoreAuthConfiguration
    private let clock: any MonotonicClock
    private let enabled: Atomic<Bool>
    private let values: Mutex<Values>

    init(_ table: AuthTable, _ configuration: StoreAuthConfiguration, clock: any MonotonicClock) {
        self.configuration = configuration
        self.clock = clock
        self.enabled = Atomic(table.isEnabled)
        self.values = Mutex(Values(table: table, tokens: TokenTable(timeToLive: configuration.tokenTimeToLive)))
    }

    /// True if authentication is enabled, so that requests need a user.
    var isEnabled: Bool { self.enabled.load(ordering: .acquiring) }

    /// Users and roles.
    var table: AuthTable { self.values.withLock { $0.table } }

    /// The user of a token; nil if this member does not know the token.
    func stamp(token: String) -> AuthStamp? {
        let now = self.clock.now()
        return self.values.withLock { $0.tokens.use(token, revision: $0.table.revision, now: now) }
    }

    /// Caches a verified signed token until it expires.
    func learn(_ token: String, _ stamp: AuthStamp, lasting time: Duration) {
        let now = self.clock.now()
        self.values.withLock { $0.tokens.add(token, stamp, until: now + time, now: now) }
    }

    // MARK: What is applied

    /// Replaces the users and roles with another store's, and forgets all tokens.
    func startOver(with table: AuthTable) {
        self.values.withLock { values in
            values.table = table
            values.tokens.removeAll()
        }
        self.enabled.store(table.isEnabled, ordering: .releasing)
    }

    /// Stores the users and roles after an applied change, and drops the tokens that it invalidates.
    func didApply(_ change: AuthChange, leadingTo table: AuthTable) {
        self.values.withLock { values in
            values.table = table
            switch change {
            case .disable: values.tokens.removeAll()
            case .deleteUser(let name), .changePassword(let name, _): values.tokens.remove(user: name)
            case .enable, .addUser, .grantRole, .revokeRole, .addRole, .deleteRole, .grantPermission,
                .revokePermission:
                break
            }
        }
        self.enabled.store(table.isEnabled, ordering: .releasing)
    }

    /// Records a token that was issued to a user.
    func didAuthenticate(_ user: String, token: String) {
        let now = self.clock.now()
        self.values.withLock { $0.tokens.add(token, for: user, now: now) }
    }
}
