package import ControllerRuntime
package import Core
internal import Documents
internal import KubernetesAPI
package import KubernetesClient

/// Makes pods' ResourceClaims from their templates and names them in `status.resourceClaimStatuses`; reserves allocated
/// claims for pods that got their nodes without the scheduler.
package struct ResourceClaimController: Controller {
    package static let name = "resource_claim"
    /// The annotation that tells which entry of its pod a claim was made for.
    static let entryAnnotation = "resource.kubernetes.io/pod-claim-name"
    /// The maximum length of a name's prefix, which leaves room for the server's five characters within 63.
    private static let prefixLengthMax = 57

    /// Pods by the claims and the templates that they name, as `namespace/name`.
    private static let byClaim = ObjectIndex("resourceClaim") { message in
        let pod = CoreV1.Pod(underlying: message)
        let names = ResourceClaims.names(of: pod) + pod.spec.resourceClaims.compactMap(\.resourceClaimTemplateName)
        return Set(names).sorted().map { "\(pod.metadata.namespace)/\($0)" }
    }

    /// Makes the controller.
    package init() {}

    package var watches: [Watch<ObjectKey>] {
        [
            Watch(CoreV1.Pod.resource, indexes: [Self.byClaim]) { change, _ in
                guard let pod = change.new.map(CoreV1.Pod.init), !pod.spec.resourceClaims.isEmpty else { return [] }
                return [ObjectKey(pod.metadata)]
            },
            Watch(ResourceV1.ResourceClaim.resource, indexes: [.owner], keys: Self.pods),
            Watch(ResourceV1.ResourceClaimTemplate.resource, keys: Self.pods),
        ]
    }

    /// The pods that name an object, and the one that owns it.
    private static func pods(_ change: ObjectChange, _ world: borrowing World) -> [ObjectKey] {
        let namespace = change.metadata.namespace
        let name = change.metadata.name
        let owners = change.metadata.ownerReferences.filter { $0.kind == "Pod" }
        return world.list(CoreV1.Pod.self, by: Self.byClaim, "\(namespace)/\(name)").map { ObjectKey($0.metadata) }
            + owners.map { ObjectKey(namespace: namespace, name: $0.name) }
    }

    package func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        guard let pod = world.get(CoreV1.Pod.self, key), !pod.metadata.isDeleting, !pod.isDoneWithClaims else {
            return Reconciliation()
        }
        let owned = world.list(ResourceV1.ResourceClaim.self, by: .owner, pod.metadata.uid)
            .filter { $0.metadata.namespace == key.namespace && ResourceClaims.ownerMismatch(of: $0, for: pod) == nil }
        var result = Reconciliation()
        var statuses: [JSONValue] = []
        for entry in pod.spec.resourceClaims {
            let reference = ResourceClaims.reference(entry, of: pod)
            guard let template = entry.resourceClaimTemplateName, reference != .unneeded,
                !owned.contains(where: { $0.metadata.name == reference.name })
            else { continue }
            if let claim = owned.first(where: { $0.metadata.annotations[Self.entryAnnotation] == entry.name }) {
                statuses.append(["name": .string(entry.name), "resourceClaimName": .string(claim.metadata.name)])
            } else {
                let found = world.get(
                    ResourceV1.ResourceClaimTemplate.self,
                    ObjectKey(namespace: key.namespace, name: template)
                )
                Self.create(entry, of: pod, from: found, into: &result)
            }
        }
        if !statuses.isEmpty { result.writes.insert(Self.record(statuses, in: pod), at: 0) }
        result.writes += Self.reservations(for: pod, world)
        return result
    }

    private static func create(
        _ entry: CoreV1.PodResourceClaim,
        of pod: CoreV1.Pod,
        from template: ResourceV1.ResourceClaimTemplate?,
        into result: inout Reconciliation
    ) {
        func note(_ text: String, suffix: EventNote.Suffix = .nothing) -> EventNote {
            let reason = "FailedResourceClaimCreation"
            let message = "PodResourceClaim \(entry.name): \(text)"
            return EventNote(object: pod, type: .warning, reason: reason, message: message, suffix: suffix)
        }
        guard let template else {
            let name = "\"\(entry.resourceClaimTemplateName ?? "")\""
            let text = "resource claim template \(name): resourceclaimtemplate.resource.k8s.io \(name) not found"
            return result.events.append(note(text))
        }
        if let former = ResourceClaims.reference(entry, of: pod).name {
            // The claim that the status names may just not be in the cache yet.
            let key = ObjectKey(namespace: pod.metadata.namespace, name: former)
            result.writes.append(Write(.requireGone(ResourceV1.ResourceClaim.resource, key, uid: "")))
        }
        let claim = ResourceV1.ResourceClaim {
            $0.metadata.namespace = pod.metadata.namespace
            $0.metadata.generateName = Self.prefix(pod: pod.metadata.name, entry: entry.name)
            $0.metadata.labels = template.spec.metadata.labels
            $0.metadata.annotations = template.spec.metadata.annotations
            $0.metadata.annotations[Self.entryAnnotation] = entry.name
            $0.metadata.ownerReferences = [MetaV1.OwnerReference(controller: pod)]
            $0.metadata.ownerReferences[0].blockOwnerDeletion = nil
            $0.spec = template.spec.spec
        }
        result.writes.append(.create(claim, onFailure: note("create ResourceClaim: ", suffix: .error)))
    }

    /// The start of a claim's name; where that is too long, both of its parts are cut in proportion.
    private static func prefix(pod: String, entry: String) -> String {
        let length = max(pod.count + entry.count + 2, Self.prefixLengthMax)
        return [pod, entry].map { name in
            let part = name.prefix(max(1, name.count * Self.prefixLengthMax / length))
            return (part.hasSuffix(".") ? part.dropLast() : part) + "-"
        }.joined()
    }

    /// Adds entries to the pod's claim statuses. The others are applied again, or they would be removed.
    private static func record(_ statuses: [JSONValue], in pod: CoreV1.Pod) -> Write {
        let kept = pod.status.resourceClaimStatuses.map(\.underlying.jsonValue)
            .filter { old in !statuses.contains { $0["name"] == old["name"] } }
        let status: JSONValue = ["resourceClaimStatuses": .array(kept + statuses)]
        return .apply(["status": status], to: pod, subresource: "status", manager: "ResourceClaimController")
    }

    private static func reservations(for pod: CoreV1.Pod, _ world: borrowing World) -> [Write] {
        guard !pod.spec.nodeName.isEmpty else { return [] }
        var writes: [Write] = []
        for name in ResourceClaims.names(of: pod) {
            let key = ObjectKey(namespace: pod.metadata.namespace, name: name)
            guard var claim = world.get(ResourceV1.ResourceClaim.self, key), claim.status.allocation != nil,
                !claim.isReserved(for: pod), !claim.metadata.isDeleting,
                claim.status.reservedFor.count < ResourceClaims.consumersMax
            else { continue }
            claim.status.reservedFor.append(ResourceClaims.consumer(pod))
            writes.append(.updateStatus(claim).tolerating(.notFound))
        }
        return writes
    }
}

extension CoreV1.Pod {
    /// True if none of the pod's containers runs or ever will.
    var isDoneWithClaims: Bool {
        self.status.hasTerminalPhase || (self.metadata.isDeleting && self.spec.nodeName.isEmpty)
    }
}
