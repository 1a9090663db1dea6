import Core
import KubernetesAPI
import Testing
import Wire

@testable import KubernetesClient

/// The objects that crashes are blamed on, and those that are skipped afterwards.
final class QuarantineTests {
    private let memory = UnsafeMutableRawPointer.allocate(byteCount: WorkSlots.sizeBytes, alignment: 8)
    private let slots: WorkSlots
    private var history = CrashHistory()
    private let pod = CoreV1.Pod {
        $0.metadata.namespace = "default"
        $0.metadata.name = "web"
        $0.metadata.uid = "u1"
        $0.spec.nodeName = "one"
    }

    init() {
        self.memory.initializeMemory(as: UInt8.self, repeating: 0, count: WorkSlots.sizeBytes)
        self.slots = WorkSlots(memory: self.memory)
    }

    deinit { self.memory.deallocate() }

    private var quarantine: Quarantine { Quarantine(history: self.history, slots: self.slots) }

    private func work(_ edit: (inout CoreV1.Pod) -> Void = { _ in }) -> GuardedWork {
        var pod = self.pod
        edit(&pod)
        return GuardedWork("kubelet", on: pod.underlying)
    }

    /// Does what the supervisor does if the process ends during the work.
    private func crash(during work: GuardedWork, ago: Duration = .zero) {
        for suspect in self.quarantine.run(work, { self.slots.suspects(ofThread: nil) }) {
            self.history.record(suspect, now: SystemWallClock().now() - ago)
        }
    }

    @Test func workIsMarkedOnlyWhileItRuns() {
        let (all, others) = self.quarantine.run(self.work()) {
            (self.slots.suspects(ofThread: nil), self.slots.suspects(ofThread: 1))
        }
        #expect(all.map(\.description) == ["Pod default/web (UID u1) in kubelet"])
        #expect(others == [])
        #expect(self.slots.suspects(ofThread: nil) == [])
    }

    @Test func aKeyOfAnyLengthStaysInItsSlot() {
        let long = GuardedWork("a", key: String(repeating: "x", count: 5000))
        let short = GuardedWork("b", key: "y")
        let suspects = self.quarantine.run(long) { self.quarantine.run(short) { self.slots.suspects(ofThread: nil) } }
        #expect(suspects.map(\.component) == ["a", "b"])
    }

    @Test func theSecondCrashMakesOneComponentSkipOneObject() {
        self.crash(during: self.work())
        #expect(!self.quarantine.skips(self.work()))
        self.crash(during: self.work())
        #expect(self.quarantine.skips(self.work()))
        #expect(!self.quarantine.skips(GuardedWork("scheduler", on: self.pod.underlying)))
        #expect(!self.quarantine.skips(self.work { $0.metadata.uid = "u2" }))
    }

    @Test func aWriteOfTheStatusIsNoChange() {
        for _ in 1...2 { self.crash(during: self.work()) }
        let written = self.work {
            $0.status.phase = "Running"
            $0.metadata.resourceVersion = "7"
            $0.metadata.managedFields = [MetaV1.ManagedFieldsEntry { $0.manager = "kubelet" }]
        }
        #expect(self.quarantine.skips(written))
    }

    @Test func aChangedObjectIsTriedOnceMore() {
        for _ in 1...2 { self.crash(during: self.work()) }
        let changes = [
            self.work { $0.spec.nodeName = "two" }, self.work { $0.metadata.annotations = ["a": "b"] },
            self.work { $0.metadata.deletionGracePeriodSeconds = 30 },
        ]
        for changed in changes {
            #expect(!self.quarantine.skips(changed))
            self.crash(during: changed)
            #expect(self.quarantine.skips(changed))
        }
    }

    @Test(arguments: [(Duration.seconds(1), true), (.seconds(601), false), (.seconds(-100), false)])
    func aKeyWithoutAnObjectIsSkippedForAWhile(ago: Duration, isSkipped: Bool) {
        let work = GuardedWork("node-controller", key: "zones")
        for _ in 1...2 { self.crash(during: work, ago: ago) }
        #expect(self.quarantine.skips(work) == isSkipped)
    }

    @Test func theHistoryForgetsTheOldest() {
        let now = Instant(nanosecondsSinceEpoch: 0)
        let suspects = (0..<CrashHistory.entriesMax).map { GuardedWork("a", key: "\($0)").suspect }
        self.history = CrashHistory(entries: suspects.map { .init(suspect: $0, count: 1, time: now) })
        self.history.record(self.work().suspect, now: now)
        #expect(self.history.entries.count == CrashHistory.entriesMax)
        #expect(self.history.entries.first?.suspect.key.name == "1")
    }
}
