import Core
import KubernetesAPI
import Testing
import Wire

@testable import APIServer

/// When kubelets are asked, and when there is an answer.
struct UsageRoundsTests {
    private let start = Instant(nanosecondsSinceEpoch: 0)

    private static func nodes(_ names: String...) -> [CoreV1.Node] {
        names.map { name in CoreV1.Node { $0.metadata.name = name } }
    }

    private static func reading(_ second: Int64) -> KubeletReading {
        let text = "node_cpu_usage_seconds_total \(second)\nnode_memory_working_set_bytes 1\n"
        return KubeletReading(text, at: Instant(nanosecondsSinceEpoch: second * 1_000_000_000))
    }

    @Test func roundsGrowRarerAndEnd() {
        var rounds = UsageRounds()
        #expect(rounds.isIdle(now: self.start))
        rounds.ask(now: self.start)
        let pauses = (0..<6).map { _ in rounds.begin([], now: self.start).pause }
        #expect(pauses == [1, 2, 4, 8, 15, 15].map { .seconds($0) })
        #expect(!rounds.isIdle(now: self.start + .seconds(299)))
        #expect(rounds.isIdle(now: self.start + .seconds(300)))
    }

    @Test func twoReadingsAreAnAnswer() {
        var rounds = UsageRounds()
        #expect(!rounds.isSettled(now: self.start))
        for second: Int64 in 1...2 {
            #expect(rounds.begin(Self.nodes("a", "b"), now: self.start).workers == 2)
            for _ in 0..<2 {
                #expect(!rounds.isSettled(now: self.start))
                let name = rounds.take()?.metadata.name ?? ""
                rounds.note(name == "b" ? nil : Self.reading(second), of: name)
            }
            #expect(rounds.take() == nil)
            #expect(rounds.take() == nil)
        }
        #expect(rounds.isSettled(now: self.start))
        #expect(rounds["a"]?.node?.processorNanos == 1_000_000_000)
        #expect(rounds["b"] == nil)
    }

    /// A kubelet that says nothing holds up neither the rounds of others nor the answer.
    @Test func silentKubeletsAreNotWaitedFor() {
        var rounds = UsageRounds()
        for second: Int64 in 1...2 {
            // The silent one is still being asked in the second round.
            #expect(rounds.begin(Self.nodes("a", "silent"), now: self.start).workers == (second == 1 ? 2 : 1))
            while let node = rounds.take()?.metadata.name {
                if node == "a" { rounds.note(Self.reading(second), of: node) }
            }
        }
        #expect(!rounds.isSettled(now: self.start + .seconds(2)))
        #expect(rounds.isSettled(now: self.start + .seconds(3)))
        // One whose numbers stand still gets more time.
        rounds.note(Self.reading(1), of: "silent")
        #expect(!rounds.isSettled(now: self.start + .seconds(14)))
        #expect(rounds.isSettled(now: self.start + .seconds(15)))
    }

    @Test func whatFailsIsUnknownUntilItHasAnsweredTwice() {
        var rounds = UsageRounds()
        _ = rounds.begin(Self.nodes("a"), now: self.start)
        rounds.note(Self.reading(1), of: "a")
        rounds.note(Self.reading(2), of: "a")
        #expect(rounds["a"]?.node != nil)
        rounds.note(nil, of: "a")
        #expect(rounds["a"] == nil)
        rounds.note(Self.reading(3), of: "a")
        #expect(rounds["a"]?.node == nil)
        rounds.note(Self.reading(4), of: "a")
        #expect(rounds["a"]?.node != nil)
        _ = rounds.begin([], now: self.start)
        #expect(rounds["a"] == nil)
    }

    @Test func manyNodesShareFewWorkers() {
        var rounds = UsageRounds()
        let nodes = (0..<100).map { number in CoreV1.Node { $0.metadata.name = "n\(number)" } }
        #expect(rounds.begin(nodes, now: self.start).workers == 64)
        #expect(rounds.begin(nodes, now: self.start).workers == 0)
        var taken = 0
        while rounds.take() != nil { taken += 1 }
        #expect(taken == 100)
        #expect(rounds.begin(nodes, now: self.start).workers == 0)
    }
}
