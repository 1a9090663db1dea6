import Core
import NIOCore
import Synchronization
import TestSupport
import Testing
import Transport

@testable import APIServer

/// An API server whose connections or threads are used up.
@Suite(.timeLimit(.minutes(2))) struct OverloadTests {
    private final class Flag: Sendable {
        let isSet = Atomic(false)
    }

    @Test func anonymousClientsDoNotDisplaceAnAuthenticatedWatch() async throws {
        // With 32 descriptors, one source may hold 4 anonymous connections.
        try await TestServer.run {
            $0.limits.connectionGate = ConnectionGate { 32 }
        } _: { server in
            let path = "/api/v1/namespaces/default/secrets"
            let watch = try await server.admin.execute(HTTPRequestHead(method: "GET", path: path + "?watch=true"))
            let strangers = try (0..<8).map { _ in try TestServer.client(server.port, server.authority, user: nil) }
            for stranger in strangers { #expect(try await TestServer.send(stranger, "GET", "/livez").status == 200) }
            #expect(try await server.send("POST", path, #"{"metadata":{"name":"a"}}"#).status == 201)
            #expect(try await watch.body.next() != nil)
            for stranger in strangers { await stranger.shutdown() }
        }
    }

    /// The threads of the background priority stand in for those of ordinary requests, which other tests need.
    @Test func livenessFailsWhileNoThreadIsFree() async throws {
        let started = StartGate()
        started.open()
        let health = HealthEndpoint(
            store: MemoryStore(),
            gate: started,
            shutdown: StartGate(),
            encryption: nil,
            components: { [] },
            starvation: StarvationProbe(priority: .background, timeout: .milliseconds(200))
        )
        let request = ServerRequest(method: "GET", target: "/livez", time: HandClock().now())
        let release = Flag()
        // More than any machine has cores: the probe's task waits behind those that have no thread.
        for _ in 0..<1024 {
            Task.detached(priority: .background) { while !release.isSet.load(ordering: .relaxed) {} }
        }
        let starved = try? await health.respond(request)
        release.isSet.store(true, ordering: .relaxed)
        #expect(starved?.status == 500)
        try await eventually { try await health.respond(request)?.status == 200 }
    }
}
