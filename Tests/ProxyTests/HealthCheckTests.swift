import Core
import Foundation
import Logging
import TestSupport
import Testing
import Transport

@testable import Proxy

/// What load balancers learn of the node's endpoints.
struct HealthCheckTests {
    private func port(_ endpoints: [ServicePort.Endpoint]) -> ServicePort {
        var port = ServicePort("web", at: .of("10.96.0.7"), to: [])
        port.endpoints = endpoints
        port.healthCheckPort = 32000
        return port
    }

    @Test func onlyReadyEndpointsOfTheNodeCount() {
        var ending = ServicePort.Endpoint(address: .of("10.244.0.4"), port: 80)
        ending.isEnding = true
        let far = ServicePort.Endpoint(address: .of("10.244.1.2"), port: 80, isLocal: false)
        let near = ServicePort.Endpoint(address: .of("10.244.0.2"), port: 80)
        var second = self.port([near])
        second.port = 443
        var other = self.port([near])
        other.healthCheckPort = nil
        let check = HealthCheck.all(for: [self.port([near, far, ending]), second, other])
        #expect(check == [32000: HealthCheck(namespace: "default", service: "web", localEndpoints: 1)])
        #expect(check[32000]?.answer(isProxyHealthy: true).status == 200)
        #expect(check[32000]?.answer(isProxyHealthy: false).status == 503)
        #expect(HealthCheck.all(for: [self.port([far, ending])])[32000]?.answer(isProxyHealthy: true).status == 503)
        let twin = self.port([.init(address: .of("fd00:244::2"), port: 80)])
        #expect(HealthCheck.all(for: [self.port([near]), twin])[32000]?.localEndpoints == 1)
    }

    @Test func theProxyIsUnhealthyOnceAChangeHasWaitedAMinute() {
        var status = ProxyStatus()
        let start = Instant(nanosecondsSinceEpoch: 1_700_000_000_000_000_000)
        func codes(after seconds: Int) -> [Int] {
            let now = start + .seconds(seconds)
            return ["/healthz", "/livez"].map { status.answer($0, now: now, steady: now).status }
        }
        status.didQueue(now: start, steady: start)
        status.didQueue(now: start + .seconds(30), steady: start + .seconds(30))
        #expect(codes(after: 59) == [200, 200])
        #expect(codes(after: 60) == [503, 503])
        status.didSync(in: .milliseconds(3), isFull: true, now: start + .seconds(61))
        #expect(codes(after: 1000) == [200, 200])
        status.isNodeEligible = false
        #expect(codes(after: 1000) == [503, 200])
        #expect(
            status.answer("/healthz", now: start + .seconds(62), steady: start).text == """
                {"lastUpdated":"2023-11-14T22:14:21Z","currentTime":"2023-11-14T22:14:22Z","nodeEligible":false,\
                "healthy":true,"status":{"IPv4":{"lastUpdated":"2023-11-14T22:14:21Z","healthy":true}}}
                """
        )
        status.didProgram(changesAt: [start], now: start + .seconds(61))
        var page = MetricsWriter()
        status.writeMetrics(to: &page)
        let metrics = page.text.split(separator: "\n")
        #expect(
            metrics.contains("kubeproxy_network_programming_duration_seconds_bucket{ip_family=\"IPv4\",le=\"60\"} 0")
        )
        #expect(
            metrics.contains("kubeproxy_network_programming_duration_seconds_bucket{ip_family=\"IPv4\",le=\"65\"} 1")
        )
        #expect(metrics.contains("kubeproxy_proxy_healthz_total{code=\"503\"} 3"))
        #expect(metrics.contains("kubeproxy_sync_full_proxy_rules_duration_seconds_count{ip_family=\"IPv4\"} 1"))
    }

    /// Asks until the output is `expected` for as long as the test may take.
    private func ask(_ port: UInt16, until expected: String) async throws {
        let question = "curl -s -o /dev/null -w '%{http_code}' http://127.0.0.1:\(port)/healthz"
        let arguments = ["30", "sh", "-c", "until [ \"$(\(question))\" = \(expected) ]; do sleep 0.05; done"]
        let status = try await TestProgram("/usr/bin/timeout", arguments, errors: .inherited).run().status
        #expect(status == 0, "the answer is never \(expected)")
    }

    @Test func portsAreOpenAsLongAsTheirServicesWantThem() async throws {
        let servers = HealthCheckServers(host: "127.0.0.1", clock: SystemWallClock(), logger: .init(label: "t")) {
            true
        }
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
