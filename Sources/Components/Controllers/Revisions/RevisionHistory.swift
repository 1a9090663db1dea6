internal import ControllerRuntime
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// The templates that a daemon set or stateful set has had, each kept as a ControllerRevision.
struct RevisionHistory {
    /// The revision hash label on a DaemonSet's ControllerRevisions, and on the pods of DaemonSets and StatefulSets.
    static let hashLabel = "controller-revision-hash"
    /// The hash label on a StatefulSet's ControllerRevisions.
    static let statefulHashLabel = "controller.kubernetes.io/hash"

    /// All revisions, the oldest first.
    let revisions: [AppsV1.ControllerRevision]
    /// The hash of the current template, which ends its revision's name and labels its pods.
    let hash: String
    /// The number of times a new revision's name collided with another template's; kept in the set's status.
    let collisionCount: Int32?
    /// The writes required before pods of the current template are created.
    let writes: [Write]

    private let owner: String

    /// - Parameter label: the label that holds a revision's hash.
    init(
        of owner: some BuiltInObject,
        template: CoreV1.PodTemplateSpec,
        selector: LabelSelector,
        collisionCount: Int32?,
        label: String,
        _ world: borrowing World
    ) {
        let metadata = owner.objectMeta
        self.owner = metadata.name
        let claim = Claim<AppsV1.ControllerRevision>(by: owner, selector: selector, world)
        self.revisions = claim.owned.sorted { ($0.revision, $0.metadata.name) < ($1.revision, $1.metadata.name) }
        let latest = self.revisions.last?.revision ?? 0
        let data = Self.patch(template).encoded
        if let present = Self.find(template, data: data, in: self.revisions) {
            self.hash = String(present.metadata.name.dropFirst(metadata.name.count + 1))
            self.collisionCount = collisionCount
            // A template that is used again becomes the latest revision.
            var renewed = present
            renewed.revision = latest &+ 1
            let renewal = present.revision < latest ? [Write.update(renewed)] : []
            self.writes = claim.writes.isEmpty ? renewal : claim.writes
            return
        }
        var collisions = collisionCount ?? 0
        func name() -> String { TemplateHash.name(of: template, collisionCount: collisions > 0 ? collisions : nil) }
        func key(_ hash: String) -> ObjectKey {
            ObjectKey(namespace: metadata.namespace, name: "\(metadata.name)-\(hash)")
        }
        var hash = name()
        while world.get(AppsV1.ControllerRevision.self, key(hash)) != nil {
            collisions &+= 1
            hash = name()
        }
        self.hash = hash
        self.collisionCount = collisions > 0 ? collisions : collisionCount
        let revision = AppsV1.ControllerRevision {
            $0.metadata.namespace = metadata.namespace
            $0.metadata.name = key(hash).name
            $0.metadata.labels = template.metadata.labels
            $0.metadata.labels[label] = hash
            $0.metadata.annotations = metadata.annotations
            $0.metadata.ownerReferences = [MetaV1.OwnerReference(controller: owner)]
            $0.data.raw = data
            $0.revision = latest &+ 1
        }
        self.writes = claim.writes + [.create(revision).tolerating(.alreadyExists)]
    }

    /// The template of a revision by its pods' label; nil where it is not kept any more.
    func template(hash: String) -> CoreV1.PodTemplateSpec? {
        self.revisions.first { $0.metadata.name == "\(self.owner)-\(hash)" }.flatMap(Self.template(of:))
    }

    private static func template(of revision: AppsV1.ControllerRevision) -> CoreV1.PodTemplateSpec? {
        guard let template = (try? JSONParser.parse(revision.data.raw))?["spec"]?["template"] else { return nil }
        var decoder = MessageJSONDecoder()
        return (try? decoder.decode(template, as: CoreV1.PodTemplateSpec.schema))
            .map(CoreV1.PodTemplateSpec.init(underlying:))
    }

    /// Returns the writes that delete unused revisions, except the `limit` newest of them. A negative limit keeps all.
    func cleanUp(limit: Int32?, inUse: Set<String>) -> [Write] {
        guard limit ?? 0 >= 0 else { return [] }
        let idle = self.revisions.filter { revision in
            let hash = String(revision.metadata.name.dropFirst(self.owner.count + 1))
            return hash != self.hash && !inUse.contains(hash)
        }
        return idle.prefix(max(0, idle.count - Int(limit ?? 10))).map { .delete($0) }
    }

    /// Returns the latest revision of this template, even if another release wrote its JSON differently.
    private static func find(
        _ template: CoreV1.PodTemplateSpec,
        data: [UInt8],
        in revisions: [AppsV1.ControllerRevision]
    ) -> AppsV1.ControllerRevision? {
        revisions.last { $0.data.raw == data || Self.template(of: $0)?.json() == template.json() }
    }

    /// A patch that brings the template back: what `kubectl rollout undo` sends. Clients compare it byte by byte with
    /// the one that they make of a set, so its members are in the order in which Go writes them.
    private static func patch(_ template: CoreV1.PodTemplateSpec) -> JSONValue {
        var members = template.underlying.jsonValue.object ?? [:]
        members["$patch"] = "replace"
        let patch: JSONValue = ["spec": ["template": .object(members)]]
        return patch.sorted
    }
}
