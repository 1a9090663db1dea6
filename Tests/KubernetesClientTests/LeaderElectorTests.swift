import Core
import KubernetesAPI
import KubernetesClient
import Logging
import NIOCore
import Synchronization
import TestSupport
import Testing
import Wire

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

    /// Keeps one lease; like a real connection, it takes no request from a task that is cancelled.
    private final class LeaseServer: APITransport {
        let lease = Mutex<ByteBuffer?>(nil)

        func send(_ request: APIRequest) async throws -> APIResponse {
            try Task.checkCancellation()
            if let written = request.body { self.lease.withLock { $0 = written } }
            guard let lease = self.lease.withLock({ $0 }) else { return try await FreezingServer().send(request) }
            return APIResponse(status: 200, contentType: "application/vnd.kubernetes.protobuf", body: APIBody(lease))
        }
    }

    @Test(.timeLimit(.minutes(1))) func aCancelledLeaderReleasesItsLease() async throws {
        let clock = ManualWallClock()
        let client = KubernetesClient(transport: LeaseServer())
        let elector = LeaderElector(client: client, name: "a", identity: "b", clock: clock, logger: Logger(label: ""))
        func holder() async throws -> String? {
            try await client.get(CoordinationV1.Lease.self, namespace: "kube-system", name: "a").spec.holderIdentity
        }
        let leading = Task { try await elector.run { try await untilCancelled() } }
        try await clock.waitForSleeper()
        #expect(try await holder() == "b")
        leading.cancel()
        _ = await leading.result
        #expect(try await holder() == "")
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

    @Test(.timeLimit(.minutes(1))) func aCancelledLeaderRenewsUntilItsWorkHasEnded() async throws {
        let clock = ManualWallClock()
        let server = LeaseServer()
        let elector = LeaderElector(client: KubernetesClient(transport: server), name: "a", clock: clock)
        let work = Task { try await untilCancelled() }
        let leading = Task { try await elector.run { try await work.value } }
        try await clock.waitForSleeper()
        let first = server.lease.withLock { $0 }
        leading.cancel()
        clock.advance(by: LeaderElection.retryPeriod)
        try await eventually { server.lease.withLock { $0 } != first }
        work.cancel()
        _ = await leading.result
    }
}
