import KubernetesAPI
import Testing

@testable import ControllerRuntime

struct WriteOutageTests {
    private let failure = StatusError(.internalError, "the disk is on fire")

    @Test func aRefusalIsNoOutage() {
        var outage = WriteOutage<String>()
        outage.failed("a", error: StatusError(.forbidden, "exceeded quota"))
        #expect(outage.cause == nil)
    }

    @Test func anOutageLastsUntilAWriteSucceeds() {
        var outage = WriteOutage<String>()
        outage.failed("a", error: self.failure)
        outage.failed("b", error: self.failure)
        outage.succeeded("c", hasWritten: false)
        #expect(outage.key == "a" && outage.cause?.contains("on fire") == true)
        outage.succeeded("c", hasWritten: true)
        #expect(outage.cause == nil)
    }

    @Test func anOutageEndsWhenItsKeyHasNothingLeftToDo() {
        var outage = WriteOutage<String>()
        outage.failed("a", error: self.failure)
        outage.succeeded("a", hasWritten: false)
        #expect(outage.cause == nil)
    }
}
