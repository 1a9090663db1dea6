import Core
import Testing

struct FNV1aTests {
    /// The hashes are in the names of ReplicaSets and of kernel objects, so they must never change.
    @Test func hashesAreThePublishedOnes() {
        #expect(FNV1a.hash32([]) == 0x811C_9DC5)
        #expect(FNV1a.hash32("foobar".utf8) == 0xBF9C_F968)
        #expect(FNV1a.hash64([]) == 0xCBF2_9CE4_8422_2325)
        #expect(FNV1a.hash64("foobar".utf8) == 0x8594_4171_F739_67E8)
    }

    @Test func aHashCanBeContinued() {
        #expect(FNV1a.hash64("bar".utf8, basis: FNV1a.hash64("foo".utf8)) == FNV1a.hash64("foobar".utf8))
    }
}
