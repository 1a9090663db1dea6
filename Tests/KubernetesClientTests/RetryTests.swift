import Dispatch
import Synchronization
import Testing
import Transport

@testable import KubernetesClient

struct RetryTests {
    /// Notes pauses instead of making them.
    private final class Clock: WallClock {
        let pauses = Mutex<[Duration]>([])

        func now() -> Instant { .now }
        func sleep(for duration: Duration) async throws { self.pauses.withLock { $0.append(duration) } }
    }

    private let clock = Clock()
    private let log = CapturedLog()
    private let away = Result<APIResponse, any Error>.failure(TransportError(.connectFailed, "away"))

    private func status(of verb: APIVerb, subresource: String? = nil, _ answers: [Result<APIResponse, any Error>])
        async throws -> Int
    {
        try await RetryingTransport(
            ScriptedServer(answers),
            server: "there",
            retriesMax: 3,
            clock: self.clock,
            logger: self.log.logger
        )
        .send(APIRequest(verb, CoreV1.Pod.resource, subresource: subresource)).status
    }

    @Test func aServerThatIsAwayOrBusyIsTriedAgain() async throws {
        #expect(
            try await self.status(
                of: .create,
                [self.away, .status(429), .status(429, retryAfter: .seconds(7)), .status(201)]
            ) == 201
        )
        let pauses = self.clock.pauses.withLock { $0 }
        #expect(pauses.count == 3 && pauses[0] < pauses[1] && pauses[2] == .seconds(7))
        #expect(
            ["failed to reach the API server", "429", "no longer failing"].allSatisfy { self.log.text.contains($0) }
        )
    }

    @Test func theLastFailureIsThrown() async {
        let error = await #expect(throws: ClientError.self) {
            try await self.status(of: .get, Array(repeating: self.away, count: 4))
        }
        #expect(error?.code == .unreachable)
    }

    @Test func aWriteThatMayHaveArrivedIsNotRepeated() async throws {
        let lost: [Result<APIResponse, any Error>] = [.failure(TransportError(.connectionLost, "lost")), .status(200)]
        let error = await #expect(throws: ClientError.self) { try await self.status(of: .create, lost) }
        #expect(error?.code == .interrupted)
        #expect(try await self.status(of: .get, lost) == 200)
        #expect(try await self.status(of: .create, [.status(504), .status(201)]) == 504)
        #expect(try await self.status(of: .create, subresource: "eviction", [.status(429), .status(201)]) == 429)
    }

    /// A leader could not step down otherwise.
    @Test func theWaitForCredentialsCanBeCancelled() async {
        let gate = DispatchSemaphore(value: 0)
        defer { gate.signal() }
        let transport = RenewingTransport(logger: self.log.logger) {
            gate.wait()
            throw ClientError(.credentialPlugin, "too late")
        }
        let request = Task { try await transport.send(APIRequest(path: "/")) }
        request.cancel()
        await #expect(throws: CancellationError.self) { try await request.value }
    }

    @Test func aConfigurationDoesNotShowItsCredentials() throws {
        var text = ""
        dump(try ClientConfiguration(server: "https://127.0.0.1", token: "secret"), to: &text)
        #expect(text.contains("127.0.0.1") && !text.contains("secret"))
    }

    @Test func anAnonymousConfigurationKeepsNoCredentials() throws {
        var configuration = try ClientConfiguration(server: "https://127.0.0.1", token: "secret")
        configuration.tokenPath = "/token"
        configuration.tls?.privateKeyPEM = "key"
        let anonymous = configuration.anonymous
        #expect(anonymous.token == nil && anonymous.tokenPath == nil)
        #expect(anonymous.tls?.privateKeyPEM == nil)
    }
}
