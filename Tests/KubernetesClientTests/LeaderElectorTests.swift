import Core
import KubernetesAPI
import KubernetesClient
import Logging
import NIOCore
import Synchronization
import TestSupport
import Testing

struct LeaderElectorTests {
    /// Has no lease, takes the first one, and answers nothing from then on.
    private final class FreezingServer: APITransport {
        let isFrozen = Atomic(false)

        func send(_ request: APIRequest) async throws -> APIResponse {
            if self.isFrozen.load(ordering: .relaxed) { try await untilCancelled() }
            guard let lease = request.body else {
                let status = #"{"kind":"Status","apiVersion":"v1","status":"Failure","reason":"NotFound","code":404}"#
                return APIResponse(status: 404, contentType: "application/json", body: APIBody(.init(string: status)))
            }
            self.isFrozen.store(true, ordering: .relaxed)
            return APIResponse(status: 201, contentType: "application/vnd.kubernetes.protobuf", body: APIBody(lease))
        }
    }

    @Test(.timeLimit(.minutes(1))) func aLeaderStepsDownWhileItsRenewalHangs() async throws {
        let clock = ManualWallClock()
        let client = KubernetesClient(transport: FreezingServer())
        let elector = LeaderElector(client: client, name: "a", identity: "b", clock: clock, logger: Logger(label: ""))
        await #expect(throws: LeaderElector.LeadershipLost.self) {
            try await withThrowingTaskGroup(of: Void.self) { group in
                group.addTask { try await elector.run { try await untilCancelled() } }
                for time in [LeaderElection.retryPeriod, LeaderElection.renewDeadline] {
                    try await clock.waitForSleeper()
                    clock.advance(by: time)
                }
                try await group.next()
            }
        }
    }
}
