import Core
import Testing

struct BackoffTests {
    @Test func delaysDoubleUpToTheMaximumAndStartAgainAfterAReset() {
        var backoff = Backoff(first: .seconds(1), max: .seconds(5))
        let delays = (0..<5).map { _ in backoff.next() }
        #expect(delays == [1, 2, 4, 5, 5].map { Duration.seconds($0) })
        backoff.reset()
        #expect(backoff.upcoming == .seconds(1))
    }

    @Test func noFailureHasNoDelay() {
        #expect(Backoff(first: .seconds(1), max: .seconds(5)).delay(afterFailures: 0) == .zero)
    }

    @Test func theMaximumAlsoLimitsTheFirstDelay() {
        #expect(Backoff(first: .seconds(10), max: .seconds(3)).upcoming == .seconds(3))
    }

    @Test func largeNumbersDoNotOverflow() {
        let longest = Duration.seconds(Int32.max)
        #expect(Backoff(first: longest, max: longest).delay(afterFailures: .max) == longest)
        #expect(Backoff(first: .milliseconds(5), max: .seconds(1000)).delay(afterFailures: .max) == .seconds(1000))
    }
}
