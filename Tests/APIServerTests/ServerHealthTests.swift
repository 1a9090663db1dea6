import APIServer
import Documents
import Foundation
import KubernetesAPI
import NIOCore
import Synchronization
import TestSupport
import Testing
import Transport

/// Health, metrics, compression and deadlines.
struct ServerHealthTests {
    @Test func checksAreToldAsKubernetesTellsThem() async throws {
        try await TestServer.run { server in
            // Health is told before the server has started, so wait for a request that waits for that.
            _ = try await server.send("GET", "/version")
            #expect(try await server.send("GET", "/livez").text == "ok")
            let verbose = try await server.send("GET", "/readyz?verbose&exclude=log&exclude=nothing")
            #expect(
                verbose.text == """
                    [+]ping ok
                    [+]log excluded: ok
                    [+]etcd ok
                    [+]etcd-readiness ok
                    [+]informer-sync ok
                    [+]poststarthook/start-apiserver-admission-initializer ok
                    [+]poststarthook/generic-apiserver-start-informers ok
                    [+]poststarthook/priority-and-fairness-config-consumer ok
                    [+]poststarthook/priority-and-fairness-filter ok
                    [+]poststarthook/storage-object-count-tracker-hook ok
                    [+]poststarthook/start-apiextensions-informers ok
                    [+]poststarthook/start-apiextensions-controllers ok
                    [+]poststarthook/crd-informer-synced ok
                    [+]poststarthook/start-system-namespaces-controller ok
                    [+]poststarthook/peer-endpoint-reconciler-controller ok
                    [+]poststarthook/start-cluster-authentication-info-controller ok
                    [+]poststarthook/start-kube-apiserver-identity-lease-controller ok
                    [+]poststarthook/start-kube-apiserver-identity-lease-garbage-collector ok
                    [+]poststarthook/storage-readiness ok
                    [+]poststarthook/start-legacy-token-tracking-controller ok
                    [+]poststarthook/start-service-ip-repair-controllers ok
                    [+]poststarthook/rbac/bootstrap-roles ok
                    [+]poststarthook/scheduling/bootstrap-system-priority-classes ok
                    [+]poststarthook/priority-and-fairness-config-producer ok
                    [+]poststarthook/bootstrap-controller ok
                    [+]poststarthook/start-kubernetes-service-cidr-controller ok
                    [+]poststarthook/start-kube-aggregator-informers ok
                    [+]poststarthook/apiservice-status-local-available-controller ok
                    [+]poststarthook/apiservice-status-remote-available-controller ok
                    [+]poststarthook/apiservice-registration-controller ok
                    [+]poststarthook/apiservice-discovery-controller ok
                    [+]poststarthook/kube-apiserver-autoregistration ok
                    [+]autoregister-completion ok
                    [+]poststarthook/apiservice-openapi-controller ok
                    [+]poststarthook/apiservice-openapiv3-controller ok
                    [+]shutdown ok
                    warn: some health checks cannot be excluded: no matches for "nothing"
                    readyz check passed

                    """
            )
            #expect(verbose.headers.first("x-content-type-options") == "nosniff")
            #expect(try await server.send("GET", "/healthz/poststarthook/rbac/bootstrap-roles").text == "ok")
            #expect(try await server.send("GET", "/livez/nothing").status == 404)
            let indicators = try await server.send("GET", "/metrics/slis").text
            #expect(indicators.contains(#"kubernetes_healthcheck{name="etcd",type="readyz"} 1"#))
            #expect(indicators.contains(#"kubernetes_healthchecks_total{name="etcd",status="success",type="livez"} 2"#))
            // No client has asked for this check, so the scrape itself has run it.
            #expect(indicators.contains(#"kubernetes_healthchecks_total{name="log",status="success",type="readyz"} 1"#))
            #expect(!indicators.contains("nothing"))
            let status = try await server.send("GET", "/statusz").text
            #expect(status.contains("Paths: /flagz /healthz /livez /metrics /readyz /statusz /version\n"))
            #expect(try await server.send("GET", "/version")["minCompatibilityMinor"] == "36")
        }
    }

    /// As with etcd, whose probes of being alive are asked to pass over `NOSPACE`.
    @Test func aServerWhoseStoreOnlyReadsLivesAndIsNotReady() async throws {
        try await TestServer.run { server in
            try await eventually { try await server.send("GET", "/readyz").text == "ok" }
            server.store.blocker.withLock { $0 = "the disk is full" }
            let ready = try await server.send("GET", "/readyz")
            #expect(ready.status == 500)
            #expect(ready.text.contains("[+]etcd ok\n[-]etcd-readiness failed: reason withheld\n"))
            let reason = try await server.send("GET", "/readyz/etcd-readiness").text
            #expect(reason == "internal server error: etcd failed: the disk is full\n")
            #expect(try await server.send("GET", "/livez").text == "ok")
            server.store.blocker.withLock { $0 = nil }
            #expect(try await server.send("GET", "/readyz").text == "ok")
        }
    }

    @Test func aServerStartsOnAFullStoreSoThatObjectsCanBeDeleted() async throws {
        let path = "/api/v1/namespaces/default/configmaps"
        try await TestServer.run { first in
            _ = try await first.send("POST", path, #"{"metadata":{"name":"junk"}}"#)
            let store = first.store.copy()
            store.blocker.withLock { $0 = "database space exceeded" }
            // This server has another address, which it cannot write to the Service `kubernetes`.
            try await TestServer.run(store: store) {
                $0.advertiseAddress = "192.0.2.7"
                $0.ownObjectsInterval = .milliseconds(50)
            } _: { server in
                #expect(try await server.send("DELETE", "\(path)/junk").status == 200)
                store.blocker.withLock { $0 = nil }
                try await eventually {
                    let endpoints = try await server.send("GET", "/api/v1/namespaces/default/endpoints/kubernetes")
                    return endpoints.text.contains("192.0.2.7")
                }
            }
        }
    }

    @Test func aServerThatFailsToStartFreesItsPort() async throws {
        let store = MemoryStore()
        store.damaged.withLock { $0 = [Array("/registry/namespaces/kube-system".utf8)] }
        try await TestServer.runUntilStopped(store: store) { server, _ in
            try await eventually { Self.canBind(server.port) }
        }
    }

    private static func canBind(_ port: Int) -> Bool {
        let descriptor = socket(AF_INET, Int32(SOCK_STREAM.rawValue), 0)
        defer { close(descriptor) }
        return (try? SocketAddress(ipAddress: "127.0.0.1", port: port))?.withSockAddr {
            bind(descriptor, $0, socklen_t($1))
        } == 0
    }

    @Test func metricsHaveKubernetesNames() async throws {
        try await TestServer.run { server in
            _ = try await server.send("POST", "/api/v1/namespaces/default/configmaps", #"{"metadata":{"name":"a"}}"#)
            let answer = try await server.send("GET", "/metrics")
            #expect(answer.headers.first("content-type") == "text/plain; version=0.0.4; charset=utf-8")
            let created =
                #"apiserver_request_total{code="201",component="apiserver",dry_run="",group="","#
                + #"resource="configmaps",scope="resource",subresource="",verb="POST",version="v1"} 1"#
            #expect(answer.text.contains(created))
            for line in [
                "# TYPE apiserver_request_duration_seconds histogram",
                #"apiserver_current_inflight_requests{request_kind="readOnly"} 1"#,
                #"apiserver_resource_objects{group="",resource="namespaces"} "#,
                #"apiserver_flowcontrol_nominal_limit_seats{priority_level="workload-low"} 245"#,
                "# TYPE apiserver_request_sli_duration_seconds histogram",
                #"apiserver_client_certificate_expiration_seconds_bucket{le="2.592e+06"} "#,
                "process_resident_memory_bytes ", "process_cpu_seconds_total ", "kubernetes_build_info{",
            ] {
                #expect(answer.text.contains(line), "\(line)")
            }
            // What strangers make up is counted, and not remembered.
            let nobody = try TestServer.client(server.port, server.authority, user: nil)
            for path in [
                "/apis/madeup/v1/things", "/api/v1/madeup", "/api/v1/namespaces/a/pods/b/madeup", "/healthz/madeup",
                "/madeup",
            ] {
                _ = try await TestServer.send(nobody, "GET", path)
            }
            await nobody.shutdown()
            #expect(try await !server.send("GET", "/metrics").text.contains("madeup"))
            let joe = try TestServer.client(server.port, server.authority, user: "joe")
            let refused = try await TestServer.send(joe, "GET", "/metrics")
            #expect(refused.status == 403)
            #expect(refused["message"] == #"forbidden: User "joe" cannot get path "/metrics""#)
            await joe.shutdown()
        }
    }

    @Test func largeAnswersAreCompressed() async throws {
        try await TestServer.run { server in
            let all = "/api/v1/namespaces/default/configmaps"
            let value = String(repeating: "abcdefgh", count: 32_000)
            _ = try await server.send("POST", all, #"{"metadata":{"name":"a"},"data":{"k":"\#(value)"}}"#)
            // One object, as a list also names the store's revision, which the server's own writes move on.
            let path = all + "/a"
            let plain = try await server.send("GET", path)
            #expect(plain.headers.first("content-encoding") == nil)
            let packed = try await server.send("GET", path, headers: ["accept-encoding": "deflate, gzip;q=0.5"])
            #expect(packed.headers.first("content-encoding") == "gzip")
            #expect(packed.headers.all("vary").contains("Accept-Encoding"))
            #expect(packed.bytes.count < plain.bytes.count / 10)
            let unpacked = try packed.unpacked()
            #expect(unpacked == plain.bytes)
            let small = try await server.send("GET", all + "/none", headers: ["accept-encoding": "gzip"])
            #expect(small.headers.first("content-encoding") == nil)
        }
    }

    @Test func requestsHaveDeadlines() async throws {
        try await TestServer.run { server in
            server.store.heldPrefix.withLock { $0 = "/registry/configmaps/" }
            let late = try await server.send("GET", "/api/v1/configmaps?timeout=300ms")
            #expect(late.status == 504)
            let expected =
                #"{"kind":"Status","apiVersion":"v1","metadata":{},"status":"Failure","#
                + #""message":"Timeout: request did not complete within the allotted timeout","reason":"Timeout","#
                + #""details":{},"code":504}"# + "\n"
            #expect(late.text == expected)
            let odd = try await server.send("GET", "/api/v1/configmaps?timeout=soon")
            #expect(odd.status == 400)
            #expect(
                odd["message"] == #"invalid timeout specified in the request URL - time: invalid duration "soon""#
            )
        }
    }

    /// Told to stop, the server says so, ends watches and answers what is in flight.
    @Test func nothingIsLostWhenTheServerStops() async throws {
        try await TestServer.runUntilStopped { configuration in
            configuration.shutdownDelay = .seconds(5)
        } _: { server, stop in
            server.store.heldPrefix.withLock { $0 = "/registry/configmaps/" }
            try await withThrowingTaskGroup(of: Int.self) { group in
                for path in ["/api/v1/namespaces?watch=true&resourceVersion=1", "/api/v1/configmaps"] {
                    group.addTask { try await server.send("GET", path).status }
                }
                let busy = #"apiserver_longrunning_requests{component="apiserver""#
                try await eventually {
                    let text = try await server.send("GET", "/metrics").text
                    return text.contains(busy) && text.contains(#"requests{request_kind="readOnly"} 2"#)
                }
                stop()
                #expect(try await server.send("GET", "/readyz").status == 500)
                // What comes while it still listens is answered as ever.
                #expect(try await server.send("GET", "/api/v1/secrets").status == 200)
                #expect(try await server.send("GET", "/livez").status == 200)
                // The watch ends when the server stops listening; the list is still in flight then.
                let watched = try await group.next()
                server.store.heldPrefix.withLock { $0 = nil }
                let listed = try await group.next()
                #expect(watched == 200 && listed == 200)
            }
        }
    }
}
