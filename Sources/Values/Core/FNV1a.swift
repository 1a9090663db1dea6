/// The FNV-1a hash functions. Unlike Swift's own hashes, they are the same in every process and version, so their
/// results can be stored or be part of a name. They do not resist an attacker who looks for collisions.
@usableFromInline package enum FNV1a {
    /// Returns the 32-bit hash of the bytes.
    @inlinable package static func hash32(_ bytes: some Sequence<UInt8>) -> UInt32 {
        bytes.reduce(0x811C_9DC5) { ($0 ^ UInt32($1)) &* 0x0100_0193 }
    }

    /// Returns the 64-bit hash of the bytes. `basis` is the state to start from: a seed, or the hash of earlier bytes.
    @inlinable package static func hash64(_ bytes: some Sequence<UInt8>, basis: UInt64 = 0xCBF2_9CE4_8422_2325)
        -> UInt64
    {
        bytes.reduce(basis) { ($0 ^ UInt64($1)) &* 0x100_0000_01B3 }
    }
}
