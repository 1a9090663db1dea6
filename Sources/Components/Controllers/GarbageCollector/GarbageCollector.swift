package import ControllerRuntime
package import Core
internal import Documents
package import KubernetesAPI
package import KubernetesClient

/// Deletes objects whose owners are all gone, and carries out foreground and orphan deletion for their finalizers.
package struct GarbageCollector: Controller {
    package typealias Key = GarbageKey

    package static let name = "garbage-collector-controller"
    static let foreground = "foregroundDeletion"
    static let orphan = "orphan"
    /// Retry interval for an owner whose kind is not served.
    private static let unknownPeriod = Duration.seconds(30)
    /// Retry interval for an owner whose dependents cannot all be listed.
    private static let silencePeriod = Duration.seconds(5)
    /// The most objects of one kind that are read from the server in the place of an informer that fails.
    private static let listLimit = 500

    private let graph: OwnerGraph

    /// Creates the collector for all served resources, including custom ones, except events, which have no owners.
    package init(resources served: ResourceRegistry = .builtIn) {
        let resources = served.resources.filter { definition in
            definition.verbs.contains(.delete) && definition.verbs.contains(.watch) && definition.isPrimary
                && definition.kind != "Event"
        }
        self.graph = OwnerGraph(served: served, builtIn: resources.map(\.groupVersionResource))
    }

    package var watches: [Watch<GarbageKey>] {
        self.graph.builtIn.map { resource in
            Watch(resource, indexes: [.owner]) { self.work(resource, change: $0, in: $1) }.outlines().evenIfUnlisted()
        } + [.custom(indexes: [.owner]) { self.work($0, change: $1, in: $2) }]
    }

    private func work(
        _ resource: GroupVersionResource,
        change: ObjectChange,
        in world: borrowing World
    ) -> [GarbageKey] {
        let metadata = change.metadata
        if change.new != nil {
            let isOfInterest = !metadata.ownerReferences.isEmpty || metadata.isDeleting
            let own = isOfInterest ? [GarbageKey(resource, ObjectKey(metadata))] : []
            // Foreground deletion takes all dependents, and not only those that the owner waits for.
            let doomed = Self.isInForegroundDeletion(metadata) ? self.graph.dependents(of: metadata.uid, world) : []
            return own + doomed.map(\.key) + self.released(by: change, world)
        }
        // The object's dependents have lost an owner, and its owners may have been waiting for its deletion.
        var keys = self.graph.dependents(of: metadata.uid, world).map(\.key)
        for reference in metadata.ownerReferences {
            if let owner = self.graph.key(of: reference, namespace: metadata.namespace, world) { keys.append(owner) }
        }
        return keys
    }

    private static func isInForegroundDeletion(_ metadata: MetaV1.ObjectMeta) -> Bool {
        metadata.isDeleting && metadata.finalizers.contains(Self.foreground)
    }

    /// Returns the propagation that an object's finalizers ask for.
    private static func propagation(of metadata: MetaV1.ObjectMeta) -> MetaV1.DeletionPropagation {
        if metadata.finalizers.contains(Self.orphan) { return .orphan }
        return metadata.finalizers.contains(Self.foreground) ? .foreground : .background
    }

    /// Returns the owners whose foreground deletion an object no longer blocks, although it still exists.
    private func released(by change: ObjectChange, _ world: borrowing World) -> [GarbageKey] {
        guard let old = change.old else { return [] }
        let before = ObjectMetadata.of(old)
        let waiting = Set(change.metadata.ownerReferences.filter { $0.blockOwnerDeletion ?? false }.map(\.uid))
        var keys: [GarbageKey] = []
        for reference in before.ownerReferences where reference.blockOwnerDeletion ?? false {
            guard !waiting.contains(reference.uid),
                case .waiting = self.graph.state(of: reference, namespace: before.namespace, world),
                let owner = self.graph.key(of: reference, namespace: before.namespace, world)
            else { continue }
            keys.append(owner)
        }
        return keys
    }

    package func reconcile(_ key: GarbageKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        guard let object = world[key.resource][key.object] else { return Reconciliation() }
        let node = OwnerGraph.Node(key: key, object: object)
        if node.metadata.isDeleting {
            let finalizers = node.metadata.finalizers
            let isOrphaning = finalizers.contains(Self.orphan)
            guard isOrphaning || finalizers.contains(Self.foreground) else { return Reconciliation() }
            var result = Reconciliation()
            guard world.unlisted.isEmpty else {
                result.requeue(at: now + world.listingPause)
                return result
            }
            guard isOrphaning else { return Reconciliation(self.deleteDependents(of: node, world)) }
            return self.orphaning(by: node, world, now: now)
        }
        var result = Reconciliation(self.collect(node, world))
        let namespace = node.metadata.namespace
        for reference in node.metadata.ownerReferences {
            if self.graph.resource(of: reference, world) == nil { result.requeue(at: now + Self.unknownPeriod) }
            if !world.unlisted.isEmpty, case .waiting = self.graph.state(of: reference, namespace: namespace, world) {
                result.requeue(at: now + world.listingPause)
            }
            guard self.graph.isMisplaced(reference, namespace: namespace, world) else { continue }
            result.events.append(Self.misplacedOwner(reference, of: node, world))
        }
        return result
    }

    /// Orphans an owner's dependents once all of them are known. One that kept its reference would be collected as soon
    /// as its kind can be listed again.
    private func orphaning(by node: OwnerGraph.Node, _ world: borrowing World, now: Instant) -> Reconciliation {
        var waiting = Reconciliation()
        waiting.requeue(at: now + Self.silencePeriod)
        guard world.silentAPIs(having: \.isWatchable).isEmpty else { return waiting }
        let owner = node.metadata.uid
        let dependents = self.graph.dependents(of: owner, world)
        let releases = dependents.map { dependent in Self.withoutOwners(dependent) { $0.uid == owner } }
        let orphaning = Reconciliation(releases + [Self.withoutFinalizer(node, Self.orphan)])
        let namespace = node.metadata.namespace.nonEmpty
        let failing = world.failing
        let doubtful = world.customResources.filter {
            failing.contains($0.resource) && ($0.isNamespaced || namespace == nil)
        }
        guard !doubtful.isEmpty else { return orphaning }
        // A kind usually fails because of some of its objects, so the server may well list the owner's namespace.
        let lists = doubtful.map { kind in
            var request = APIRequest(.list, kind.resource, namespace: namespace)
            request.query = [("limit", "\(Self.listLimit)")]
            return request
        }
        let names = doubtful.map { "\($0.resource.groupResource)" }.joined(separator: ", ")
        waiting.warning = "its dependents cannot be orphaned until these can be listed: \(names)"
        let known = Set(dependents.map(\.metadata.uid))
        return Reconciliation(asking: lists) { [waiting] answers in
            let areKnown = answers.allSatisfy { Self.dependents(of: owner, in: $0)?.isSubset(of: known) == true }
            return areKnown ? orphaning : waiting
        }
    }

    /// Returns the UIDs of an owner's dependents in a list; nil if the list has failed, or is incomplete.
    private static func dependents(of owner: String, in answer: Inquiry.Answer) -> Set<String>? {
        guard let list = try? answer.get(), list["metadata"]?["continue"]?.string?.nonEmpty == nil else { return nil }
        let owned = (list["items"]?.array ?? []).compactMap { $0["metadata"] }.filter { metadata in
            (metadata["ownerReferences"]?.array ?? []).contains { $0["uid"]?.string == owner }
        }
        return Set(owned.map { $0["uid"]?.string ?? "" })
    }

    /// Returns the event about an owner in another namespace. Nothing else would explain why the object is or is not
    /// deleted.
    private static func misplacedOwner(
        _ reference: MetaV1.OwnerReference,
        of node: OwnerGraph.Node,
        _ world: borrowing World
    ) -> EventNote {
        let resource = node.key.resource
        let metadata = node.metadata
        let custom = world.customResources.first { $0.resource == resource }?.groupKind.kind
        let kind = GroupVersionKind(
            group: resource.group,
            version: resource.version,
            kind: ResourceRegistry.withAllFeatures.resource(resource)?.kind ?? custom ?? ""
        )
        let object = CoreV1.ObjectReference {
            $0.apiVersion = kind.apiVersion
            $0.kind = kind.kind
            $0.namespace = metadata.namespace
            $0.name = metadata.name
            $0.uid = metadata.uid
        }
        let owner =
            "[\(reference.apiVersion)/\(reference.kind), namespace: \(metadata.namespace), name: \(reference.name), "
            + "uid: \(reference.uid)]"
        let message = "ownerRef \(owner) does not exist in namespace \"\(metadata.namespace)\""
        return EventNote(object: object, type: .warning, reason: "OwnerRefInvalidNamespace", message: message)
    }

    /// Deletes an object whose owners are all gone. While an owner remains, it removes the references to owners that
    /// are gone or in foreground deletion.
    private func collect(_ node: OwnerGraph.Node, _ world: borrowing World) -> [Write] {
        let metadata = node.metadata
        var absent: [(MetaV1.OwnerReference, GarbageKey)] = []
        var waiting: Set<String> = []
        var isOwned = false
        var isKept = false
        for reference in metadata.ownerReferences {
            switch self.graph.state(of: reference, namespace: metadata.namespace, world) {
            case .solid:
                isOwned = true
                isKept = true
            case .unknown: isKept = true
            case .waiting: waiting.insert(reference.uid)
            case .absent(let key): absent.append((reference, key))
            }
        }
        let isWaitedFor = !waiting.isEmpty
        guard isWaitedFor || !absent.isEmpty else { return [] }
        // The informers may not have seen an owner yet that was made just before its dependent.
        let checks = absent.map { Write(.requireGone($0.1.resource, $0.1.object, uid: $0.0.uid)) }
        if isKept {
            let gone = Set(absent.map(\.0.uid)).union(isOwned ? waiting : [])
            guard !gone.isEmpty else { return [] }
            return checks + [Self.withoutOwners(node) { gone.contains($0.uid) }]
        }
        // Its own dependents may not be known yet. `reconcile` comes back to it then.
        guard !isWaitedFor || world.unlisted.isEmpty else { return [] }
        let dependents = self.graph.dependents(of: metadata.uid, world)
        guard isWaitedFor, !dependents.isEmpty else {
            return checks + [Self.delete(node, Self.propagation(of: metadata))]
        }
        // Owners that wait for each other would wait forever, so an object that may close a cycle blocks no owner.
        let mayCloseCircle = dependents.contains { Self.isInForegroundDeletion($0.metadata) }
        guard mayCloseCircle else { return checks + [Self.delete(node, .foreground)] }
        return checks + [Self.unblocked(node), Self.delete(node, .foreground, isPatched: true)]
    }

    /// Carries out foreground deletion: deletes the blocking dependents, and then removes the owner's finalizer.
    private func deleteDependents(of node: OwnerGraph.Node, _ world: borrowing World) -> [Write] {
        let blocking = self.graph.dependents(of: node.metadata.uid, world).filter { dependent in
            // Nothing waits for itself.
            dependent.key != node.key
                && dependent.metadata.ownerReferences.contains {
                    $0.uid == node.metadata.uid && $0.blockOwnerDeletion ?? false
                }
        }
        guard !blocking.isEmpty else {
            return [Self.withoutFinalizer(node, Self.foreground)]
        }
        return blocking.filter { !$0.metadata.isDeleting }.flatMap { self.collect($0, world) }
    }

    private static func withoutOwners(
        _ node: OwnerGraph.Node,
        _ isOver: (MetaV1.OwnerReference) -> Bool
    ) -> Write {
        let rest = node.metadata.ownerReferences.filter { !isOver($0) }
        return .patchOwners(rest, of: node.metadata, in: node.key.resource)
    }

    /// Returns the write that clears `blockOwnerDeletion` on all of an object's owner references.
    private static func unblocked(_ node: OwnerGraph.Node) -> Write {
        let references = node.metadata.ownerReferences.map { reference in
            var reference = reference
            reference.blockOwnerDeletion = false
            return reference
        }
        return .patchOwners(references, of: node.metadata, in: node.key.resource)
    }

    private static func withoutFinalizer(_ node: OwnerGraph.Node, _ finalizer: String) -> Write {
        let rest = node.metadata.finalizers.filter { $0 != finalizer }
        return .patchFinalizers(rest, of: node.metadata, in: node.key.resource)
    }

    /// Deletes an object only in the version that was seen, since a later one may have been orphaned or adopted.
    /// - Parameter isPatched: true if the write before this one has checked the version, and changed it.
    private static func delete(
        _ node: OwnerGraph.Node,
        _ propagation: MetaV1.DeletionPropagation,
        isPatched: Bool = false
    ) -> Write {
        var options = DeleteOptions(propagation: propagation, uid: node.metadata.uid)
        if !isPatched { options.resourceVersion = node.metadata.resourceVersion }
        return Write(.delete(node.key.resource, node.key.object, options)).tolerating(.notFound)
    }
}
