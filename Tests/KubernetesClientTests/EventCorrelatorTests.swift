import Core
import KubernetesAPI
import KubernetesClient
import Testing
import Wire

struct EventCorrelatorTests {
    private let start = Instant(nanosecondsSinceEpoch: 1_700_000_000_000_000_000)
    private let pod = CoreV1.ObjectReference {
        $0.kind = "Pod"
        $0.namespace = "ns"
        $0.name = "web"
        $0.uid = "u"
    }

    @Test func sameAgainRaisesTheCount() {
        var correlator = EventCorrelator(component: "kubelet", host: "n1")
        let first = correlator.observe(self.pod, .normal, reason: "Pulled", message: "m", now: self.start)
        #expect(first.count == 1)
        #expect(first.metadata.namespace == "ns")
        #expect(first.metadata.name.hasPrefix("web."))
        #expect(first.source.component == "kubelet" && first.source.host == "n1")
        let later = self.start + .seconds(30)
        let second = correlator.observe(self.pod, .normal, reason: "Pulled", message: "m", now: later)
        #expect(second.count == 2)
        #expect(second.metadata.name == first.metadata.name)
        #expect(second.firstTimestamp == first.firstTimestamp)
        #expect(second.lastTimestamp.instant == later)
        let other = correlator.observe(self.pod, .normal, reason: "Pulled", message: "other", now: later)
        #expect(other.count == 1 && other.metadata.name != first.metadata.name)
    }

    @Test func anEventWithAnActionHasTheNewerFields() {
        var correlator = EventCorrelator(component: "scheduler", host: "n1")
        let events = [0, 30].map { seconds in
            correlator.observe(
                self.pod,
                .warning,
                reason: "FailedScheduling",
                message: "x" + String(repeating: "é", count: 600),
                action: EventAction("Scheduling"),
                now: self.start + .seconds(seconds)
            )
        }
        #expect(events.allSatisfy { $0.action == "Scheduling" && $0.reportingInstance == "scheduler-n1" })
        #expect(
            events.allSatisfy { $0.eventTime.seconds == 1_700_000_000 && $0.count == 0 && $0.source.component.isEmpty }
        )
        #expect(events.map { $0.series?.count } == [nil, 2])
        #expect(events.map(\.lastSeenSeconds) == [1_700_000_000, 1_700_000_030])
        #expect(events[0].message.utf8.count == 1023 && events[0].message.hasSuffix("é ..."))
    }

    @Test(arguments: ["2001:db8::1", String(repeating: "a", count: 253)])
    func anEventHasAValidNameWhateverItsObjectIsCalled(name: String) {
        var correlator = EventCorrelator(component: "c")
        let object = CoreV1.ObjectReference { $0.name = name }
        let event = correlator.observe(object, .normal, reason: "r", message: "m", now: self.start)
        #expect(NameRules.dnsSubdomain(event.metadata.name).isEmpty)
    }

    @Test func objectsOutsideOfNamespacesHaveTheirEventsInDefault() {
        var correlator = EventCorrelator(component: "c")
        let node = CoreV1.ObjectReference { $0.name = "n1" }
        let event = correlator.observe(node, .warning, reason: "r", message: "m", now: self.start)
        #expect(event.metadata.namespace == "default")
        #expect(event.type == "Warning")
    }

    @Test func eventsThatTheServerHasDroppedAreForgotten() {
        var correlator = EventCorrelator(component: "c")
        func count(_ message: String, after minutes: Int) -> Int32 {
            let now = self.start + .seconds(60 * minutes)
            return correlator.observe(self.pod, .normal, reason: "r", message: message, now: now).count
        }
        #expect([count("once", after: 0), count("often", after: 0), count("often", after: 50)] == [1, 1, 2])
        for number in 0..<100 { _ = count("\(number)", after: 70) }
        #expect([count("once", after: 70), count("often", after: 70)] == [1, 3])
    }

    @Test func memoryIsBounded() {
        var correlator = EventCorrelator(component: "c")
        let count = EventCorrelator.entriesMax + 100
        for number in 0..<count {
            _ = correlator.observe(self.pod, .normal, reason: "r", message: "\(number)", now: self.start)
        }
        let old = correlator.observe(self.pod, .normal, reason: "r", message: "0", now: self.start)
        #expect(old.count == 1)
        let recent = correlator.observe(self.pod, .normal, reason: "r", message: "\(count - 1)", now: self.start)
        #expect(recent.count == 2)
    }
}
