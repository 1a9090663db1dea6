internal import Core
internal import KubernetesAPI

/// The content and finalizers that block a terminating namespace, as reported in its conditions.
struct NamespaceConditions {
    private let contents: [String]
    private let finalizers: [String]
    private let silentAPIs: [String]
    /// The error with which the server has answered a deletion of content.
    var failure: StatusError?

    /// - Parameter silentAPIs: the group versions whose objects cannot be listed.
    init(_ remaining: [(GroupVersionResource, [MetaV1.ObjectMeta])], silentAPIs: [String]) {
        self.silentAPIs = silentAPIs.sorted()
        self.contents = remaining.map { "\(Self.name($0.0)) has \($0.1.count) resource instances" }.sorted()
        var counts: [String: Int] = [:]
        for object in remaining.flatMap(\.1) {
            for finalizer in object.finalizers { counts[finalizer, default: 0] += 1 }
        }
        self.finalizers = counts.sorted { $0.key < $1.key }.map { "\($0.key) in \($0.value) resource instances" }
    }

    /// Resources are named with a dot at the end in the core group, as Kubernetes does.
    private static func name(_ resource: GroupVersionResource) -> String { "\(resource.resource).\(resource.group)" }

    /// The conditions, with the times of those that have not changed.
    func merged(into present: [CoreV1.NamespaceCondition], now: Instant) -> [CoreV1.NamespaceCondition] {
        let content: (MetaV1.ConditionStatus, String, String) =
            self.contents.isEmpty
            ? (.false, "ContentRemoved", "All content successfully removed")
            : (
                .true, "SomeResourcesRemain",
                "Some resources are remaining: \(self.contents.joined(separator: ", "))"
            )
        let held: (MetaV1.ConditionStatus, String, String) =
            self.finalizers.isEmpty
            ? (.false, "ContentHasNoFinalizers", "All content-preserving finalizers finished")
            : (
                .true, "SomeFinalizersRemain",
                "Some content in the namespace has finalizers remaining: \(self.finalizers.joined(separator: ", "))"
            )
        let stale = self.silentAPIs.map { "\($0): stale GroupVersion discovery: \($0)" }.joined(separator: ", ")
        let discovery: (MetaV1.ConditionStatus, String, String) =
            self.silentAPIs.isEmpty
            ? (.false, "ResourcesDiscovered", "All resources successfully discovered")
            : (
                .true, "DiscoveryFailed",
                "Discovery failed for some groups, \(self.silentAPIs.count) failing: "
                    + "unable to retrieve the complete list of server APIs: \(stale)"
            )
        let deletion: (MetaV1.ConditionStatus, String, String) =
            self.failure.map {
                (
                    .true, "ContentDeletionFailed",
                    "Failed to delete all resource types, 1 remaining: \($0.status.message)"
                )
            }
            ?? (.false, "ContentDeleted", "All content successfully deleted, may be waiting on finalization")
        let conditions: [(CoreV1.NamespaceConditionType, (MetaV1.ConditionStatus, String, String))] = [
            (.namespaceDeletionDiscoveryFailure, discovery),
            (
                .namespaceDeletionGroupVersionParsingFailure,
                (.false, "ParsedGroupVersions", "All legacy kube types successfully parsed")
            ),
            (.namespaceDeletionContentFailure, deletion),
            (.namespaceContentRemaining, content), (.namespaceFinalizersRemaining, held),
        ]
        return conditions.map { type, value in
            let known = present.first { $0.type == type }
            return CoreV1.NamespaceCondition {
                $0.type = type
                $0.status = value.0
                $0.reason = value.1
                $0.message = value.2
                let isSame = known?.status == value.0
                $0.lastTransitionTime = isSame ? known?.lastTransitionTime ?? MetaV1.Time(now) : MetaV1.Time(now)
            }
        }
    }
}
