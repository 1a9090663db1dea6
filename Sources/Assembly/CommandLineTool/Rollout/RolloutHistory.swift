internal import ClientSession
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// The revisions of a workload that are kept, the oldest first: of a deployment its replica sets, of others their
/// controller revisions.
struct RolloutHistory {
    struct Entry: Hashable, Sendable {
        var revision: Int64
        var annotations: [String: String]
        var template: CoreV1.PodTemplateSpec

        var changeCause: String { self.annotations["kubernetes.io/change-cause"] ?? "" }
    }

    static let hashLabel = "pod-template-hash"
    private static let revision = "deployment.kubernetes.io/revision"

    let entries: [Entry]

    init(_ entries: [Entry]) {
        self.entries = entries.sorted { $0.revision < $1.revision }
    }

    /// The history that replica sets make up; those without a revision are left out.
    init(_ sets: [AppsV1.ReplicaSet]) {
        self.init(
            sets.compactMap { set -> Entry? in
                guard let revision = Int64(set.metadata.annotations[Self.revision] ?? "") else { return nil }
                return Entry(revision: revision, annotations: set.metadata.annotations, template: set.spec.template)
            }
        )
    }

    init(_ revisions: [AppsV1.ControllerRevision]) {
        self.init(
            revisions.compactMap { revision -> Entry? in
                // The data are a patch for the workload, which has its template where a Deployment has.
                guard let patch = try? JSONParser.parse(revision.data.raw) else { return nil }
                let spec = AppsV1.Deployment(viewing: patch).spec.template
                guard !spec.underlying.isEmpty else { return nil }
                return Entry(revision: revision.revision, annotations: revision.metadata.annotations, template: spec)
            }
        )
    }

    /// Reads what a workload owns.
    init(of workload: RolloutWorkload, _ session: Session) async throws {
        let options = ListOptions(labelSelector: Workload(workload.object)?.podSelector ?? "")
        let uid = workload.uid
        func isOwned(_ metadata: MetaV1.ObjectMeta) -> Bool { metadata.ownerReferences.contains { $0.uid == uid } }
        if workload.object.schema == AppsV1.Deployment.schema {
            let sets: ObjectList<AppsV1.ReplicaSet> =
                try await session.client.list(namespace: session.namespace, options)
            self.init(sets.items.filter { isOwned($0.metadata) })
        } else {
            let revisions: ObjectList<AppsV1.ControllerRevision> =
                try await session.client.list(namespace: session.namespace, options)
            self.init(revisions.items.filter { isOwned($0.metadata) })
        }
    }
}
