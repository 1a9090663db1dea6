import Core
import KubernetesClient
import Testing

struct WorkQueueTests {
    private let start = Instant(nanosecondsSinceEpoch: 1_000_000_000)

    @Test func metricsTellHowLongKeysWaitAndWork() {
        var queue = WorkQueue<String>()
        for key in ["a", "b", "a", "c"] { queue.add(key, now: self.start) }
        #expect(queue.next(now: self.start + .seconds(2)) == .key("a"))
        #expect(queue.next(now: self.start + .seconds(3)) == .key("b"))
        queue.addRateLimited("a", now: self.start + .seconds(6))
        queue.finish("a", now: self.start + .seconds(6))
        var page = MetricsWriter()
        WorkQueueStatistics.write([("q", queue.statistics(now: self.start + .seconds(10)))], to: &page)
        for line in [
            #"adds_total{name="q"} 3"#, #"depth{name="q"} 1"#, #"retries_total{name="q"} 1"#,
            #"queue_duration_seconds_sum{name="q"} 5.0"#, #"work_duration_seconds_sum{name="q"} 4.0"#,
            #"unfinished_work_seconds{name="q"} 7.0"#,
            #"queue_duration_seconds_bucket{name="q",le="9.999999999999999e-06"} 0"#,
        ] {
            #expect(page.text.contains("\nworkqueue_\(line)\n"), "\(line)")
        }
    }

    @Test func handsKeysOutOnceInOrder() {
        var queue = WorkQueue<String>()
        for key in ["b", "a", "b"] { queue.add(key, now: self.start) }
        #expect(queue.depth == 2)
        #expect(queue.next(now: self.start) == .key("b"))
        #expect(queue.next(now: self.start) == .key("a"))
        #expect(queue.next(now: self.start) == .idle)
    }

    @Test func keyAddedDuringItsWorkComesAgainAfterIt() {
        var queue = WorkQueue<String>()
        queue.add("a", now: self.start)
        #expect(queue.next(now: self.start) == .key("a"))
        queue.add("a", now: self.start)
        queue.add("a", now: self.start)
        #expect(queue.next(now: self.start) == .idle)
        queue.finish("a", now: self.start)
        #expect(queue.next(now: self.start) == .key("a"))
        queue.finish("a", now: self.start)
        #expect(queue.isEmpty)
    }

    @Test func failuresWaitLongerAndLonger() {
        var queue = WorkQueue<String>()
        var now = self.start
        for milliseconds in [5, 10, 20, 40, 80] {
            queue.addRateLimited("a", now: now)
            let due = now + .milliseconds(milliseconds)
            #expect(queue.next(now: now) == .wait(until: due))
            now = due
            #expect(queue.next(now: now) == .key("a"))
            queue.finish("a", now: self.start)
        }
        #expect(queue.failureCount("a") == 5)
        queue.forget("a")
        queue.addRateLimited("a", now: now)
        #expect(queue.next(now: now) == .wait(until: now + .milliseconds(5)))
    }

    @Test func waitIsBounded() {
        var queue = WorkQueue<String>()
        for _ in 0..<40 { queue.addRateLimited("a", now: self.start) }
        #expect(queue.next(now: self.start) == .wait(until: self.start + .milliseconds(5)))
        #expect(queue.next(now: self.start + .milliseconds(5)) == .key("a"))
        queue.finish("a", now: self.start)
        queue.addRateLimited("a", now: self.start)
        #expect(queue.next(now: self.start) == .wait(until: self.start + .seconds(1000)))
    }

    @Test func aClockThatIsSetBackDelaysNothing() {
        var queue = WorkQueue<String>()
        queue.add("a", at: self.start + .seconds(3600))
        queue.add("b", at: self.start + .seconds(60))
        #expect(queue.next(now: self.start) == .wait(until: self.start + .seconds(60)))
        let earlier = self.start - .seconds(86_400)
        #expect(queue.next(now: earlier) == .key("b"))
        #expect(queue.next(now: earlier) == .key("a"))
        #expect(queue.next(now: earlier) == .idle)
    }

    @Test(arguments: 0..<20) func delaysAgreeWithNaiveQueue(seed: UInt64) {
        var random = SeededGenerator(seed: seed)
        var queue = WorkQueue<Int>()
        var moments: [Int: Instant] = [:]
        var now = self.start
        for _ in 0..<500 {
            let key = Int.random(in: 0..<20, using: &random)
            switch Int.random(in: 0..<3, using: &random) {
            case 0:
                let moment = now + .milliseconds(Int.random(in: 1...100, using: &random))
                queue.add(key, at: moment)
                moments[key] = min(moments[key] ?? moment, moment)
            case 1:
                now = now + .milliseconds(Int.random(in: 1...30, using: &random))
            default:
                var got: Set<Int> = []
                while case .key(let due) = queue.next(now: now) {
                    got.insert(due)
                    queue.finish(due, now: self.start)
                }
                let expected = Set(moments.filter { $0.value <= now }.keys)
                #expect(got == expected)
                for due in expected { moments[due] = nil }
            }
        }
    }
}
