import ControllerTesting
import Testing

@testable import WebsiteOperator

struct InMemoryClusterTests {
    private struct Scripted: Controller {
        static let name = "scripted"
        var watches: [Watch<ObjectKey>] = [.objects(Bucket.self)]
        let decide: @Sendable (Bucket, World) -> Reconciliation

        func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
            guard let bucket = world.get(Bucket.self, key) else { return Reconciliation() }
            return self.decide(bucket, copy world)
        }
    }

    private let bucket = Bucket(metadata: .init(name: "a", namespace: "default"), spec: .init(copies: 1))

    @Test func aWebsiteIsAvailableOnceAPodIsReady() async throws {
        var cluster = InMemoryCluster(running: WebsiteController())
        let site = Website(metadata: .init(name: "shop", namespace: "default"), spec: .init(text: "Hello"))
        try await cluster.perform(.create(site))

        var deployment = try #require(try cluster.list(AppsV1.Deployment.self).first)
        deployment.status.readyReplicas = 1
        try await cluster.perform(.updateStatus(deployment))

        let status = try cluster.get(Website.self, ObjectKey(site.metadata))?.status
        #expect(status?.conditions[type: "Available"]?.status == .true)
        #expect(cluster.failures.isEmpty)
    }

    @Test func dependentsFollowTheirOwner() async throws {
        var cluster = InMemoryCluster(running: WebsiteController())
        let site = Website(metadata: .init(name: "shop", namespace: "default"), spec: .init(text: "", replicas: 2))
        try await cluster.perform(.create(site))
        let first = try #require(try cluster.list(Website.self).first)
        try await cluster.advance(by: .seconds(60))
        try await cluster.perform(.patch(site, merging: ["spec": ["replicas": .null]]))
        let deployment = try #require(try cluster.list(AppsV1.Deployment.self).first)
        #expect(deployment.spec.replicas == nil && deployment.metadata.generation == 2)
        #expect(try cluster.list(Website.self).first?.status?.conditions == first.status?.conditions)
        await #expect(throws: StatusError.self) { try await cluster.perform(.update(first)) }
        try await cluster.perform(.delete(deployment))
        #expect(try cluster.list(AppsV1.Deployment.self).map(\.metadata.generation) == [1])
        try await cluster.perform(.delete(site))
        #expect(try cluster.list(AppsV1.Deployment.self).isEmpty)
    }

    @Test func anObjectOfSomebodyElseIsNotTakenOver() async throws {
        var cluster = InMemoryCluster(running: WebsiteController())
        let service = CoreV1.Service(metadata: .init(name: "website-a", namespace: "default"))
        try await cluster.perform(
            .create(service),
            .create(Website(metadata: self.bucket.metadata, spec: .init(text: "")))
        )
        #expect(try cluster.list(CoreV1.Service.self).map(\.metadata.ownerReferences.count) == [0])
        #expect(cluster.events.last?.message == #"services "website-a" exists, and does not belong to this owner"#)
        #expect(cluster.failures.last?.code == .writeFailed && cluster.failures.last?.cause is StatusError)
    }

    @Test func writesWithoutANameOrANamespaceAreRefused() async {
        var cluster = InMemoryCluster(running: WebsiteController())
        let writes: [String: Write] = [
            "a Secret needs a metadata.name": .delete(CoreV1.Secret(metadata: .init(namespace: "default"))),
            #"Secret "a" needs a metadata.namespace"#: .apply(CoreV1.Secret(metadata: .init(name: "a"))),
        ]
        for (message, write) in writes {
            let error = await #expect(throws: StatusError.self) { try await cluster.perform(write) }
            #expect(error?.message == message)
        }
    }

    @Test func aFinalizerStaysUntilTheCleanupSucceeds() async throws {
        let cloud = Cloud()
        var cluster = InMemoryCluster(running: BucketController(cloud: cloud))
        try await cluster.perform(.create(self.bucket))
        #expect(cluster.events.map(\.reason) == ["Created"])
        for name in await cloud.buckets { try await cloud.deleteBucket(name) }
        try await cluster.advance(by: .seconds(600))
        #expect(await cloud.buckets.count == 1)
        await cloud.setDown(true)
        try await cluster.perform(.delete(self.bucket))
        #expect(try cluster.list(Bucket.self).map(\.status?.problem) == ["Outage()"])
        #expect(cluster.failures.last?.code == .workFailed && cluster.failures.last?.cause is Cloud.Outage)
        await cloud.setDown(false)
        try await cluster.advance(by: .seconds(1))
        #expect(try cluster.list(Bucket.self).isEmpty)
        #expect(await cloud.buckets.isEmpty)
    }

    @Test(arguments: [false, true]) func laterWritesDependOnTheWork(hangs: Bool) async throws {
        let controller = Scripted { bucket, _ in
            var result = Reconciliation.performing(timeout: hangs ? .milliseconds(1) : .seconds(3600)) { _ in
                if hangs { await WakeupSignal().wait() }
                return Reconciliation()
            }
            result.writes = [.delete(bucket)]
            return result
        }
        var cluster = InMemoryCluster(running: controller)
        try await cluster.perform(.create(self.bucket))
        #expect(try cluster.list(Bucket.self).isEmpty != hangs)
        #expect(cluster.failures.isEmpty != hangs)
    }

    @Test func aChangeToADependencyCausesWork() async throws {
        let secrets = Watch(CoreV1.Secret.self) { secret, world in
            world.list(Bucket.self, namespace: secret.metadata.namespace).map { ObjectKey($0.metadata) }
        }
        let controller = Scripted(watches: [.objects(Bucket.self), secrets]) { bucket, world in
            Reconciliation(world.list(CoreV1.Secret.self).isEmpty ? [] : [.delete(bucket)])
        }
        var cluster = InMemoryCluster(running: controller)
        try await cluster.perform(.create(self.bucket))
        try await cluster.perform(.create(CoreV1.Secret(metadata: self.bucket.metadata)))
        #expect(try cluster.list(Bucket.self).isEmpty)
    }

    @Test func aControllerThatNeverRestsIsReported() async {
        let controller = Scripted { bucket, _ in
            var bucket = bucket
            bucket.status = Bucket.Status(address: bucket.metadata.resourceVersion)
            return Reconciliation([.updateStatus(bucket)])
        }
        var cluster = InMemoryCluster(running: controller)
        await #expect(throws: TestClusterError.self) { try await cluster.perform(.create(self.bucket)) }
    }
}
