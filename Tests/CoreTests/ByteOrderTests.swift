import Core
import Testing

struct ByteOrderTests {
    @Test func arraysAreOrderedAsByTheStandardLibrary() {
        let samples: [[UInt8]] = [[], [0], [0, 0], [0, 1], [1], [127, 255], [128], [255]]
        for left in samples {
            for right in samples {
                #expect(left.lexicographicallyPrecedes(right) == left.lexicographicallyPrecedes(right, by: <))
            }
        }
    }
}
