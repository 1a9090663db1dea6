import ControllerRuntime

struct Bucket: CustomResource {
    static let group = "example.com"

    struct Spec: Codable { var copies: UInt8 }
    struct Status: Codable {
        var address: String?
        var problem: String?
    }
    var metadata: MetaV1.ObjectMeta
    var spec: Spec
    var status: Status?
}

/// Stands for a service outside the cluster.
actor Cloud {
    struct Outage: Error {}

    private(set) var buckets: Set<String> = []
    private var isDown = false

    func setDown(_ isDown: Bool) { self.isDown = isDown }

    func ensureBucket(_ name: String) throws -> String {
        if self.isDown { throw Outage() }
        self.buckets.insert(name)
        return "https://\(name).example.com"
    }

    func deleteBucket(_ name: String) throws {
        if self.isDown { throw Outage() }
        self.buckets.remove(name)
    }
}

struct BucketController: Controller {
    static let name = "bucket-controller"
    static let finalizer = "example.com/bucket"
    let watches: [Watch<ObjectKey>] = [.objects(Bucket.self)]
    let cloud: Cloud

    func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        guard let bucket = world.get(Bucket.self, key) else { return Reconciliation() }
        guard bucket.metadata.finalizers.contains(Self.finalizer) else {
            return Reconciliation(bucket.metadata.isDeleting ? [] : [.addFinalizer(Self.finalizer, to: bucket)])
        }
        var result = Reconciliation.performing { _ in
            if bucket.metadata.isDeleting {
                try await self.cloud.deleteBucket(bucket.metadata.uid)
                return Reconciliation([.removeFinalizer(Self.finalizer, from: bucket)])
            }
            var updated = bucket
            updated.status = Bucket.Status(address: try await self.cloud.ensureBucket(bucket.metadata.uid))
            var write = Write.updateStatus(updated)
            if bucket.status?.address == nil {
                write.onSuccess = EventNote(object: bucket, reason: "Created", message: "Created the bucket")
            }
            return Reconciliation([write])
        }
        result.conclusion = { failure in
            failure.map { .patch(bucket, merging: ["status": ["problem": .string("\($0)")]], subresource: "status") }
        }
        // No watch reports a change in the cloud.
        result.requeue(at: now + .seconds(600))
        return result
    }
}
