import KubernetesAPI
import KubernetesClient
import Testing

@testable import Scheduler

struct SchedulerOutageTests {
    private let pod = ScheduledPod(CoreV1.Pod { $0.metadata.name = "a" })
    private var outage = SchedulerOutage()

    @Test(arguments: [true, false]) mutating func onlyAFailedCallOfAnExtenderIsAnOutage(hasFailed: Bool) {
        let error = ExtenderError(description: "no", isOutage: hasFailed)
        self.outage.extenders.failed(to: "ask", self.pod.key, error: error)
        #expect((self.outage.cause != nil) == hasFailed)
    }

    @Test mutating func aFailedBindingCountsUntilItsPodWaitsForSomethingElse() {
        self.outage.bindings.failed(to: "bind", self.pod.key, error: StatusError(.internalError, "on fire"))
        self.outage.begin(.reportError(self.pod, message: "on fire"))
        self.outage.extenders.wrote()
        self.outage.begin(.bind(self.pod, node: "n"))
        #expect(self.outage.cause?.contains("on fire") == true)
        self.outage.begin(.report(self.pod, message: "no room", withdrawsNomination: false))
        #expect(self.outage.cause == nil)
    }
}
