import ControllerTesting
import Foundation
import Linux
import ServiceLifecycle
import TestSupport
import Testing

@testable import WebsiteOperator

struct OperatorTests {
    /// Shows that the order of the watches does not matter.
    private struct SecretsFirst: Controller {
        static let name = "secrets-first"
        let base: BucketController
        var watches: [Watch<ObjectKey>] { [.reading(CoreV1.Secret.self)] + self.base.watches }

        func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
            self.base.reconcile(key, world, now: now)
        }
    }

    private let martlet =
        ProcessInfo.processInfo.environment["MARTLET_PROGRAM"] ?? Bundle.main.bundleURL.appending(path: "martlet").path

    @Test func aDeletedServiceComesBack() async throws {
        try await TestAPIServer.run(program: self.martlet) { server in
            try await server.run(Main.websites) {
                let site = Website(metadata: .init(name: "shop", namespace: "default"), spec: .init(text: "Hello"))
                try await server.client.create(site)
                let key = ObjectKey(namespace: "default", name: "website-shop")
                let first = try await server.wait(for: CoreV1.Service.self, key)
                try await server.client.delete(CoreV1.Service.self, namespace: key.namespace, name: key.name)
                try await server.wait(for: CoreV1.Service.self, key) { $0.metadata.uid != first.metadata.uid }
            }
        }
    }

    @Test func anObjectThatDoesNotDecodeHoldsUpNoOther() async throws {
        let cloud = Cloud()
        var buckets = Operator(name: "buckets", controllers: [SecretsFirst(base: BucketController(cloud: cloud))])
        buckets.watchedNamespace = "default"
        #expect(try !buckets.manifests(image: "a", namespace: "b").contains { $0 is RBACV1.ClusterRole })
        try await TestAPIServer.run(program: self.martlet) { [buckets] server in
            // The schema of a later version allows what this one cannot read.
            var definition = try Bucket.definition()
            definition.spec.versions[0].schema?.openAPIV3Schema?.properties["spec"]?.properties["copies"]?.maximum = nil
            try await server.client.create(definition)
            try await eventually("the CRD must be served") { (try? await server.client.list(Bucket.self)) != nil }
            for (namespace, name) in [("default", "bad"), ("kube-system", "foreign"), ("default", "good")] {
                try await server.client.create(
                    Bucket(metadata: .init(name: name, namespace: namespace), spec: .init(copies: 1))
                )
            }
            await #expect(throws: (any Error).self) {
                try await server.client.patch(
                    Bucket.self,
                    namespace: "default",
                    name: "bad",
                    .merge(["spec": ["copies": 256]])
                )
            }
            try await server.run(buckets) {
                let good = ObjectKey(namespace: "default", name: "good")
                let bucket = try await server.wait(for: Bucket.self, good) { $0.status?.address != nil }
                #expect(await cloud.buckets == [bucket.metadata.uid])
                try await eventually("both objects must get an event") {
                    let events = try await server.client.list(CoreV1.Event.self, namespace: "default").items
                    let lines = events.map { "\($0.involvedObject.kind) \($0.involvedObject.name) \($0.reason)" }
                    return Set(lines) == ["Bucket bad DecodingFailed", "Bucket good Created"]
                }
                try await server.client.delete(Bucket.self, namespace: good.namespace, name: good.name)
                try await server.waitForDeletion(of: Bucket.self, good)
                #expect(await cloud.buckets.isEmpty)
            }
        }
    }

    @Test func aCandidateIsReadyAndALeaderReleasesItsLease() async throws {
        try await TestAPIServer.run(program: self.martlet) { server in
            let port = try #require(
                (10_500..<11_500).shuffled().first { PortCheck.problem(.tcp, host: "127.0.0.1", port: $0) == nil }
            )
            @Sendable func expect(_ text: String, at path: String) async throws {
                try await eventually("\(path) must show \(text)") {
                    let page = try? await Program("curl")?.output(["-s", "--noproxy", "*", "127.0.0.1:\(port)\(path)"])
                    return page?.contains(text) == true
                }
            }
            var lease = CoordinationV1.Lease(metadata: .init(name: "websites", namespace: "default"))
            lease.spec.holderIdentity = "another"
            lease.spec.leaseDurationSeconds = 3600
            try await server.client.create(lease)
            var websites = Main.websites
            websites.client = server.client
            websites.monitoringPort = UInt16(port)
            websites.additionalMetrics = { "visitors_total 3\n" }
            let group = ServiceGroup(services: [websites], logger: websites.logger)
            async let running: Void = group.run()
            try await expect("ok", at: "/readyz")
            try await expect(#"leader_election_master_status{name="websites"} 0"#, at: "/metrics")
            try await server.client.delete(CoordinationV1.Lease.self, namespace: "default", name: "websites")
            try await expect(#"workqueue_depth{name="website-controller"} 0"#, at: "/metrics")
            try await expect("\nvisitors_total 3\n", at: "/metrics")
            try await expect("the CRD websites.example.com is not installed", at: "/readyz")
            await group.triggerGracefulShutdown()
            try await running
            lease = try await server.client.get(namespace: "default", name: "websites")
            #expect(lease.spec.holderIdentity == "")
        }
    }

    @Test func mistakesAreExplained() async {
        let twins = Operator(name: "twins", controllers: [WebsiteController(), WebsiteController()])
        let error = await #expect(throws: ClientError.self) { try await twins.run() }
        #expect(error?.message == #"two controllers are named "website-controller"; rename one"#)
        let failure = await #expect(throws: TestClusterError.self) {
            try await TestAPIServer.run(program: "/missing") { _ in }
        }
        #expect(failure?.description.contains("/missing") == true)
    }
}
