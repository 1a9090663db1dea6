internal import CCrypt
internal import Synchronization

/// Hashes passwords on dedicated threads, because bcrypt is deliberately slow.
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

extension Passwords {
    /// bcrypt password hashes, as etcd stores them. They are deliberately slow: never call this on an event loop.
    private enum Bcrypt {
        /// bcrypt's own prefix for hashes without the bugs of early versions; etcd's `$2a$` is understood as well.
        private static let prefix = "$2b$"

        /// Hashes a password with a new salt; nil if the system's library can not.
        static func hash(_ password: String, cost: Int) -> [UInt8]? {
            var salt = [CChar](repeating: 0, count: 192)
            // Without random bytes given the library asks the kernel for some.
            guard crypt_gensalt_rn(Self.prefix, UInt(cost), nil, 0, &salt, Int32(salt.count)) != nil else { return nil }
            return salt.withUnsafeBufferPointer { salt in
                salt.baseAddress.flatMap { Self.crypt(password, setting: $0) }
            }
        }

        /// True if the password matches the hash.
        static func matches(_ password: String, hash: [UInt8]) -> Bool {
            guard !hash.isEmpty, !hash.contains(0) else { return false }
            let setting = hash.map { CChar(truncatingIfNeeded: $0) } + [0]
            let found = setting.withUnsafeBufferPointer { setting in
                setting.baseAddress.flatMap { Self.crypt(password, setting: $0) }
            }
            guard let found, found.count == hash.count else { return false }
            // All bytes are looked at, so that the time says nothing of where they differ.
            return zip(found, hash).reduce(0) { $0 | ($1.0 ^ $1.1) } == 0
        }

        private static func crypt(_ password: String, setting: UnsafePointer<CChar>) -> [UInt8]? {
            // The structure has 32 kB, which is too much to put on a thread's stack safely.
            let data = UnsafeMutablePointer<crypt_data>.allocate(capacity: 1)
            let size = MemoryLayout<crypt_data>.size
            UnsafeMutableRawPointer(data).initializeMemory(as: UInt8.self, repeating: 0, count: size)
            defer { data.deallocate() }
            guard let result = crypt_rn(password, setting, data, Int32(size)) else { return nil }
            return Array(String(cString: result).utf8)
        }
    }
}
