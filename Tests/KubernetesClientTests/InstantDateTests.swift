import Foundation
import KubernetesClient
import Testing

struct InstantDateTests {
    @Test(arguments: [-1.5, 0, 1_767_225_600]) func aDateComesBack(seconds: Double) {
        let date = Date(timeIntervalSince1970: seconds)
        #expect(Instant(date).secondsSinceEpoch == Int64(seconds.rounded(.down)))
        #expect(Instant(date).date == date)
    }

    @Test func extremeDatesAreClamped() {
        #expect(Instant(Date.distantFuture).nanosecondsSinceEpoch == .max)
        #expect(Instant(Date.distantPast).nanosecondsSinceEpoch == .min)
        #expect(Instant(Date(timeIntervalSince1970: .nan)).nanosecondsSinceEpoch == 0)
    }
}
