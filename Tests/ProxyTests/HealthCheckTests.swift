import Core
import Foundation
import Logging
import Testing

@testable import Proxy

/// What load balancers learn of the node's endpoints.
struct HealthCheckTests {
    private func port(_ endpoints: [ServicePort.Endpoint]) -> ServicePort {
        var port = ServicePort(
            namespace: "default",
            service: "web",
            port: 80,
            clusterAddresses: ["10.96.0.7"],
            endpoints: endpoints
        )
        port.healthCheckPort = 32000
        return port
    }

    @Test func onlyReadyEndpointsOfTheNodeCount() {
        var ending = ServicePort.Endpoint(address: "10.244.0.4", port: 80)
        ending.isEnding = true
        let far = ServicePort.Endpoint(address: "10.244.1.2", port: 80, isLocal: false)
        let near = ServicePort.Endpoint(address: "10.244.0.2", port: 80)
        var second = self.port([near])
        second.port = 443
        var other = self.port([near])
        other.healthCheckPort = nil
        let check = HealthCheck.all(for: [self.port([near, far, ending]), second, other])
        #expect(check == [32000: HealthCheck(namespace: "default", service: "web", localEndpoints: 1)])
        #expect(check[32000]?.status == 200)
        #expect(HealthCheck.all(for: [self.port([far, ending])])[32000]?.status == 503)
    }

    /// Asks until the output is `expected` for as long as the test may take.
    private func ask(_ port: UInt16, until expected: String) async throws {
        let process = Process()
        process.executableURL = URL(filePath: "/usr/bin/timeout")
        let question = "curl -s -o /dev/null -w '%{http_code}' http://127.0.0.1:\(port)/healthz"
        process.arguments = ["30", "sh", "-c", "until [ \"$(\(question))\" = \(expected) ]; do sleep 0.05; done"]
        // The servers need the thread that `waitUntilExit` would hold.
        let status = try await withCheckedThrowingContinuation { continuation in
            process.terminationHandler = { continuation.resume(returning: $0.terminationStatus) }
            do { try process.run() } catch { continuation.resume(throwing: error) }
        }
        #expect(status == 0, "the answer is never \(expected)")
    }

    @Test func portsAreOpenAsLongAsTheirServicesWantThem() async throws {
        let servers = HealthCheckServers(clock: SystemWallClock(), logger: Logger(label: "test"))
        let port = UInt16.random(in: 20000..<30000)
        var check = HealthCheck(namespace: "default", service: "web", localEndpoints: 2)
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { await servers.run() }
            servers.update([port: check])
            try await self.ask(port, until: "200")
            check.localEndpoints = 0
            servers.update([port: check])
            try await self.ask(port, until: "503")
            servers.update([:])
            try await self.ask(port, until: "000")
            servers.update([port: check])
            try await self.ask(port, until: "503")
            group.cancelAll()
        }
    }
}
