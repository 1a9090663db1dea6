import KubernetesAPI
import Testing

@testable import KubernetesClient

struct WriteOutageTests {
    private let failure = StatusError(.internalError, "the disk is on fire")

    @Test(arguments: [StatusError(.forbidden, "exceeded quota"), StatusError(.unset, "a webhook denies it", code: 500)])
    func aRejectionIsNoOutage(error: StatusError) {
        var outage = WriteOutage<String>()
        outage.failed(to: "reconcile", "a", error: error)
        #expect(outage.cause == nil)
    }

    @Test func anOutageLastsUntilAWriteSucceeds() {
        var outage = WriteOutage<String>()
        outage.failed(to: "reconcile", "a", error: self.failure)
        outage.failed(to: "reconcile", "b", error: self.failure)
        outage.succeeded("c")
        #expect(outage.key == "a" && outage.cause?.contains("on fire") == true)
        outage.wrote()
        #expect(outage.cause == nil)
    }

    @Test func anOutageEndsWhenItsKeyHasNothingLeftToDo() {
        var outage = WriteOutage<String>()
        outage.failed(to: "reconcile", "a", error: self.failure)
        outage.succeeded("a")
        #expect(outage.cause == nil)
    }
}
