/// The objects of an `InMemoryCluster`, with the rules of the API server that hold for every kind.
struct MemoryStore: Sendable {
    struct Place: Hashable, Sendable {
        let resource: GroupVersionResource
        let key: ObjectKey
    }

    private(set) var objects: [Place: DynamicObject] = [:]
    /// The changes that no controller has seen yet. A deletion has no object.
    var changes: [(place: Place, object: DynamicObject?)] = []
    var now: Instant
    /// The fields that each manager last applied to an object.
    private var applied: [Place: [String: JSONValue]] = [:]
    private var version = 0

    init(now: Instant) { self.now = now }

    /// Makes a write, and returns the name of its object.
    mutating func perform(_ write: Write, as manager: String) throws -> String {
        switch write.action {
        case .create(let message):
            let (place, object) = try Self.locate(message, of: write)
            return try self.create(object, in: place.resource)
        case .update(let message), .updateStatus(let message):
            let (place, object) = try Self.locate(message, of: write)
            return try self.update(place, isStatus: write.action != .update(message)) { _ in object.json }
        case .patch(let resource, let key, let patch):
            return try self.update(Place(resource: resource, key: key)) { Self.merge(patch, into: $0) }
        case .patchSubresource(let resource, let key, let patch, "status"):
            return try self.update(Place(resource: resource, key: key), isStatus: true) { Self.merge(patch, into: $0) }
        case .apply(let resource, let key, let fields, nil, _):
            let place = Place(resource: resource, key: key)
            let former = self.applied[place, default: [:]].updateValue(fields, forKey: manager)
            guard self.objects[place] != nil else { return try self.create(DynamicObject(json: fields), in: resource) }
            return try self.update(place) { Self.merge(fields, into: Self.remove(former, from: $0)) }
        case .delete(let resource, let key, let options) where options.propagation ?? .background == .background:
            let place = Place(resource: resource, key: key)
            guard let uid = self.objects[place]?.metadata.uid, ["", uid].contains(options.uid ?? "") else {
                throw StatusError.notFound(resource.groupResource, key.name)
            }
            self.delete(place)
            return key.name
        case .fail(let error):
            throw error
        default:
            throw TestClusterError("a cluster in memory cannot make the write \(write.action); use a TestAPIServer")
        }
    }

    private mutating func create(_ object: DynamicObject, in resource: GroupVersionResource) throws -> String {
        var object = object
        if object.metadata.name.isEmpty { object.metadata.name = "\(object.metadata.generateName)\(self.version)" }
        let place = Place(resource: resource, key: ObjectKey(object.metadata))
        guard self.objects[place] == nil else {
            throw StatusError.alreadyExists(resource.groupResource, place.key.name)
        }
        object.metadata.uid = "uid-\(self.version)"
        object.metadata.generation = 1
        object.metadata.creationTimestamp = MetaV1.Time(self.now)
        self.store(object, at: place)
        return place.key.name
    }

    private mutating func update(_ place: Place, isStatus: Bool = false, _ change: (JSONValue) -> JSONValue) throws
        -> String
    {
        let resource = place.resource.groupResource
        let name = place.key.name
        guard let old = self.objects[place] else { throw StatusError.notFound(resource, name) }
        let given = try DynamicObject(json: change(old.json))
        let known = old.metadata
        guard ["", known.resourceVersion].contains(given.metadata.resourceVersion) else {
            throw StatusError.conflict(resource, name, StatusError.modified)
        }
        var new = isStatus ? old : given
        new["status"] = (isStatus ? given : old)["status"]
        new.metadata.uid = known.uid
        new.metadata.resourceVersion = known.resourceVersion
        new.metadata.creationTimestamp = known.creationTimestamp
        new.metadata.deletionTimestamp = known.deletionTimestamp
        new.metadata.generation = known.generation + (new["spec"] == old["spec"] ? 0 : 1)
        if new.json != old.json { self.store(new, at: place) }
        if known.isDeleting { self.delete(place) }
        return name
    }

    /// Removes an object and the dependents that have no other owner, or marks it while it has finalizers.
    private mutating func delete(_ place: Place) {
        guard var object = self.objects[place] else { return }
        guard object.metadata.finalizers.isEmpty else {
            guard !object.metadata.isDeleting else { return }
            object.metadata.deletionTimestamp = MetaV1.Time(self.now)
            return self.store(object, at: place)
        }
        self.objects[place] = nil
        self.applied[place] = nil
        self.changes.append((place, nil))
        let living = Set(self.objects.values.map(\.metadata.uid))
        let orphans = self.objects.filter { _, dependent in
            let owners = dependent.metadata.ownerReferences.map(\.uid)
            return owners.contains(object.metadata.uid) && living.isDisjoint(with: owners)
        }
        for orphan in orphans.sorted(by: { $0.value.metadata.uid < $1.value.metadata.uid }) { self.delete(orphan.key) }
    }

    private mutating func store(_ object: DynamicObject, at place: Place) {
        var object = object
        self.version += 1
        object.metadata.resourceVersion = String(self.version)
        self.objects[place] = object
        self.changes.append((place, object))
    }

    private static func locate(_ message: Message, of write: Write) throws -> (Place, DynamicObject) {
        let object = try DynamicObject(json: message.jsonValue)
        guard
            let resource = write.customResource ?? ResourceRegistry.known(object.groupVersionKind)?.groupVersionResource
        else { throw TestClusterError("no resource serves \(object.groupVersionKind)") }
        return (Place(resource: resource, key: ObjectKey(object.metadata)), object)
    }

    /// Applies a JSON merge patch (RFC 7386).
    private static func merge(_ patch: JSONValue, into value: JSONValue?) -> JSONValue {
        guard let changes = patch.object else { return patch }
        var object = value?.object ?? JSONObject()
        for change in changes.members {
            object[change.key] = change.value.isNull ? .none : Self.merge(change.value, into: object[change.key])
        }
        return .object(object)
    }

    /// Returns a value without some fields; nil if nothing remains.
    private static func remove(_ fields: JSONValue?, from value: JSONValue?) -> JSONValue? {
        guard let fields else { return value }
        guard var object = value?.object, let members = fields.object?.members else { return .none }
        for member in members { object[member.key] = Self.remove(member.value, from: object[member.key]) }
        return object.isEmpty ? .none : .object(object)
    }
}
