import Core
import Testing

@testable import Kubelet

/// Probes of a kubelet that was itself stopped, or hardly got to run.
struct ProbeTimerTests {
    @Test(arguments: [
        // Answered badly in time, timed out on time, and noticed 19 s late after a suspension.
        (Duration.milliseconds(300), true), (.milliseconds(1040), true), (.seconds(20), false),
    ]) func onlyFailuresThatAreNoticedInTimeCount(elapsed: Duration, counts: Bool) {
        let start = Instant(nanosecondsSinceEpoch: 0)
        let timer = ProbeTimer(timeout: .seconds(1), slack: .milliseconds(100), startedAt: start)
        let excused = ProbeOutcome.error("the kubelet itself was stalled: no answer")
        #expect(timer.judge(.failure("no answer"), now: start + elapsed) == (counts ? .failure("no answer") : excused))
        #expect(timer.judge(.success, now: start + elapsed) == .success)
    }
}
