import Core
import KubernetesAPI
import KubernetesClient
import TestSupport
import Testing
import Transport

struct EventRecorderTests {
    @Test func anEventWaitsForAServerThatIsAwayButNotForOneThatRefusesIt() async throws {
        let server = ScriptedServer([.failure(TransportError(.connectFailed, "away")), .status(403), .status(403)])
        let clock = ManualWallClock()
        let client = KubernetesClient(transport: server)
        let recorder = EventRecorder(client: client, component: "test", clock: clock, logger: CapturedLog().logger)
        for name in ["first", "second"] {
            recorder.record(CoreV1.ObjectReference { $0.name = name }, .normal, reason: "Tested", message: "")
        }
        async let _ = recorder.run()
        try await clock.waitForSleeper()
        #expect(server.versions.count == 1)
        clock.advance(by: .seconds(10))
        try await eventually("both events must be sent") { server.versions.count == 3 }
    }
}
