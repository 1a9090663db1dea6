import Core
import RPCMessages
import TestSupport
import Testing
import Wire

@testable import Runtime

/// Numbers that come from outside may be any: arithmetic on them must not end the process.
@Suite struct ClientNumberTests {
    @Test func anyGracePeriodCanBeWaitedFor() async {
        for seconds in [Int64.max, .max / 2, 1 << 40, 0, -1, .min] {
            #expect(await ExitWaiters().wait("c", for: .wished(seconds: seconds), unless: { true }))
        }
    }

    @Test func timesThatWereNeverSetAreZero() {
        // How Go writes its zero time.
        let never = Google.Timestamp { $0.seconds = -62_135_596_800 }
        #expect(never.nanoseconds == 0)
        let some = Google.Timestamp {
            $0.seconds = 2
            $0.nanos = 5
        }
        #expect(some.nanoseconds == 2_000_000_005)
    }

    @Test func layersHaveBounds() throws {
        var bounds = LayerBounds(DiskRoom(directory: "/x", system: RecordingSystemCalls()))
        try bounds.add(bytes: 5)
        try bounds.add(bytes: -5)
        let large = #expect(throws: RuntimeError.self) { try bounds.add(bytes: .max) }
        #expect(large?.code == .corrupt)
        // The recorded disk has half a gigabyte free.
        let full = #expect(throws: RuntimeError.self) { try bounds.add(bytes: 1 << 29) }
        #expect(full?.code == .exhausted)
        #expect(throws: Never.self) { for _ in 0..<100_000 { try bounds.add(bytes: 1) } }
    }
}
