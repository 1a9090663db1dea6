internal import Synchronization

/// Hashes passwords on threads of their own: it takes its time by intent.
final class Passwords: Sendable {
    /// The maximum number of concurrent hash operations; more are refused.
    private static let workMax = 64

    private let cost: Int
    private let work = Mutex(0)

    init(cost: Int) {
        self.cost = cost
    }

    /// Returns the bcrypt hash to store for a password.
    func hash(_ password: String) async throws -> [UInt8] {
        let cost = self.cost
        guard let hash = try await self.run({ Bcrypt.hash(password, cost: cost) }) else {
            throw StoreError(.inputOutput, "the password can not be hashed")
        }
        return hash
    }

    /// True if the password matches the hash.
    func matches(_ password: String, _ hash: [UInt8]) async throws -> Bool {
        try await self.run { Bcrypt.matches(password, hash: hash) }
    }

    private func run<Value: Sendable>(_ body: @escaping @Sendable () -> Value) async throws -> Value {
        let isFree = self.work.withLock { work in
            guard work < Self.workMax else { return false }
            work += 1
            return true
        }
        guard isFree else { throw StoreError(.tooManyRequests, EtcdText.tooManyRequests) }
        defer { self.work.withLock { $0 -= 1 } }
        return try await StoreThread.value("store-password", body)
    }
}
