import APIRules
import ControllerRuntime
import Controllers
import Core
import Documents
import KubernetesAPI
import KubernetesClient
import NIOCore
import Testing
import Wire

/// A cluster of controllers in one value: no tasks, no server, no clock but its own. Writes take effect at once, in the
/// order in which they were decided, so that every run is the same.
struct Simulation {
    var world = World()
    /// What the server says of who may do what.
    var allows: @Sendable (AuthorizationV1.SubjectAccessReviewSpec) -> Bool = { _ in true }
    /// The sizes of custom resources, by their names.
    var scales: [ObjectKey: AutoscalingV1.Scale] = [:]
    /// The answers of metrics APIs, by the request's path and query.
    var metrics: [String: JSONValue] = [:]
    /// The cloud provider's answer to a request.
    var provider: (Message) -> ProviderCall.Answer = { _ in .failure(ProviderCall.Failure("no provider")) }
    /// Whether the server lets an object be made, as admission decides it.
    var admits: @Sendable (Message, World) -> Bool = { _, _ in true }
    private(set) var now = Instant(nanosecondsSinceEpoch: 1_700_000_000_000_000_000)
    /// "Reason: message" of every event, in order.
    private(set) var events: [String] = []
    /// What `deleteAll` and `updateSubresource` were asked for.
    private(set) var actions: [String] = []
    private var loops: [any Loop]
    private var customIndexes: [ObjectIndex] = []
    private var version = 0
    private var names = 0

    init(_ controllers: [any Controller]) {
        self.loops = controllers.map { Self.loop($0) }
        for loop in self.loops {
            for (resource, indexes) in loop.stores {
                guard let resource else {
                    self.customIndexes += indexes
                    continue
                }
                for index in indexes { self.world[resource].add(index) }
            }
        }
    }

    private static func loop<C: Controller>(_ controller: C) -> any Loop { ControllerLoop(controller: controller) }

    // MARK: What a user or a kubelet does

    mutating func create(_ object: some TypedMessage) { self.create(object.underlying) }

    /// Makes an object of a custom resource, of which only the metadata is known.
    mutating func create(_ object: MetaV1.PartialObjectMetadata, in resource: GroupVersionResource) {
        for index in self.customIndexes { self.world[resource].add(index) }
        self.create(object.underlying, in: resource)
    }

    /// Changes an object as it is now.
    mutating func change<T: BuiltInObject>(_ type: T.Type, _ key: ObjectKey, _ body: (inout T) -> Void) {
        guard var object = self.world.get(T.self, key) else { return }
        let before = object
        body(&object)
        if Self.spec(of: object.underlying) != Self.spec(of: before.underlying) { object.objectMeta.generation += 1 }
        self.store(object.underlying)
    }

    /// Asks for an object's deletion, as the server does it.
    mutating func delete(_ resource: GroupVersionResource, _ key: ObjectKey, finalizer: String? = nil) {
        guard var object = self.world[resource][key] else { return }
        var metadata: MetaV1.ObjectMeta = object[1]
        if let finalizer { metadata.finalizers.append(finalizer) }
        guard !metadata.finalizers.isEmpty else { return self.remove(resource, key) }
        if metadata.deletionTimestamp == nil { metadata.deletionTimestamp = MetaV1.Time(self.now) }
        metadata.deletionGracePeriodSeconds = 0
        object[1] = .message(metadata.underlying)
        self.store(object, in: resource)
    }

    /// All pods that wait run, and are ready.
    mutating func startPods() {
        for pod in self.world.list(CoreV1.Pod.self) where pod.status.phase.isEmpty || pod.status.phase == "Pending" {
            let time = MetaV1.Time(self.now)
            self.names += 1
            let address = "10.0.\(self.names >> 8).\(self.names & 0xFF)"
            self.change(CoreV1.Pod.self, ObjectKey(pod.metadata)) {
                $0.status.phase = "Running"
                $0.status.podIP = address
                $0.status.conditions = [
                    CoreV1.PodCondition {
                        $0.type = "Ready"
                        $0.status = "True"
                        $0.lastTransitionTime = time
                    }
                ]
            }
        }
    }

    mutating func advance(by duration: Duration) { self.now = self.now + duration }

    /// Lets the controllers work until there is nothing left to do now; an issue is recorded if that takes forever.
    mutating func settle(sourceLocation: SourceLocation = #_sourceLocation) {
        for _ in 0..<10_000 {
            let didWork = self.step { result, controller in
                for denial in ControllerRights.denials(of: result, by: controller) {
                    Issue.record("\(denial)", sourceLocation: sourceLocation)
                }
            }
            if !didWork { return }
        }
        Issue.record("the controllers must come to rest", sourceLocation: sourceLocation)
    }

    /// Lets each controller work on one key, and returns false if none had work.
    /// - Parameter inspect: sees each decision, and the name of its controller, before it is carried out.
    mutating func step(inspect: (Reconciliation, String) -> Void = { _, _ in }) -> Bool {
        var didWork = false
        for place in self.loops.indices {
            let answer = self.answerer
            guard let result = self.loops[place].step(self.world, now: self.now, answer: answer) else { continue }
            didWork = true
            inspect(result, self.loops[place].name)
            self.carryOut(result)
        }
        return didWork
    }

    /// Settles, starts the pods that wait, and so on until nothing changes.
    mutating func run(sourceLocation: SourceLocation = #_sourceLocation) {
        for _ in 0..<200 {
            self.settle(sourceLocation: sourceLocation)
            let before = self.version
            self.startPods()
            if self.version == before { return }
        }
        Issue.record("the cluster must come to rest", sourceLocation: sourceLocation)
    }

    // MARK: What a server does

    private var answerer: (Inquiry) -> Reconciliation {
        { [server = self.server, provider] inquiry in
            switch inquiry {
            case .api(let requests, let decide): return decide(requests.map(server))
            case .effect(let effect):
                guard let batch = effect as? ProviderCall.Batch else { preconditionFailure("\(effect) must be known") }
                return batch.decide(batch.calls.map { provider($0.request) })
            }
        }
    }

    private var server: (APIRequest) -> Inquiry.Answer {
        { [scales, metrics, allows] request in
            if request.resource == AuthorizationV1.SubjectAccessReview.resource, let body = request.body {
                return Inquiry.Answer {
                    let review = try AuthorizationV1.SubjectAccessReview(json: Array(buffer: body))
                    return ["status": ["allowed": .bool(allows(review.spec))]]
                }
            }
            let key = ObjectKey(namespace: request.namespace ?? "", name: request.name ?? "")
            let answer = request.subresource == "scale" ? scales[key]?.underlying.jsonValue : metrics[request.path]
            let missing = StatusError.notFound(request.resource.groupResource, key.name)
            return answer.map { .success($0) } ?? .failure(missing)
        }
    }

    private mutating func carryOut(_ result: Reconciliation) {
        self.events += result.events.map { "\($0.reason): \($0.message)" }
        for write in result.writes {
            guard let name = self.carryOut(write.action) else {
                if let write = result.conclusion?(ReconcileError("refused")) { _ = self.carryOut(write.action) }
                return
            }
            if let event = write.onSuccess {
                self.events.append("\(event.reason): \(event.message)\(event.suffix == .name ? name : "")")
            }
        }
        if let write = result.conclusion?(nil) { _ = self.carryOut(write.action) }
    }

    /// The name of what was written; nil when the write is refused.
    private mutating func carryOut(_ action: Write.Action) -> String? {
        switch action {
        case .create(let object): return self.admits(object, self.world) ? self.create(object) : nil
        case .update(let object), .updateStatus(let object), .updateSubresource(let object, _):
            if case .updateSubresource(_, let name) = action { self.actions.append(name) }
            return self.update(object, in: Self.resource(of: object))
        case .updateScale(_, let scale):
            self.scales[ObjectKey(scale.metadata)] = scale
            return scale.metadata.name
        case .patch(let resource, let key, let patch):
            guard let object = self.world[resource][key] else { return nil }
            let patched = Patch.merge(patch, into: object.jsonValue)
            guard let updated = try? Message(object.schema, json: patched.encoded) else { return nil }
            return self.update(updated, in: resource)
        case .patchStatus(let resource, let key, let patch), .apply(let resource, let key, let patch, _, _):
            guard let object = self.world[resource][key],
                let patched = try? Patch.strategic(patch, into: object.jsonValue, schema: object.schema),
                let updated = try? Message(object.schema, json: patched.encoded)
            else { return nil }
            return self.update(updated, in: resource)
        case .patchSubresource, .fail: return nil
        case .delete(let resource, let key, let options):
            let finalizers: [MetaV1.DeletionPropagation: String] = [
                .foreground: "foregroundDeletion", .orphan: "orphan",
            ]
            self.delete(resource, key, finalizer: options.propagation.flatMap { finalizers[$0] })
            return key.name
        case .deleteAll(let resource, let namespace):
            self.actions.append("deleteAll \(resource.resource)")
            for key in self.world[resource].keys(by: ObjectIndex.namespace.name, namespace) {
                self.delete(resource, key)
            }
            return ""
        case .purge(let resource, let namespace):
            if self.world[resource].keys(by: ObjectIndex.namespace.name, namespace).isEmpty { return "" }
            _ = self.carryOut(.deleteAll(resource, namespace: namespace))
            return self.world[resource].keys(by: ObjectIndex.namespace.name, namespace).isEmpty ? "" : nil
        case .requireGone(let resource, let key, let uid):
            let metadata: MetaV1.ObjectMeta? = self.world[resource][key].map { $0[1] }
            return metadata.map { uid.isEmpty || $0.uid == uid } ?? false ? nil : ""
        case .requireVersion(let resource, let key, let version):
            let metadata: MetaV1.ObjectMeta? = self.world[resource][key].map { $0[1] }
            return metadata?.resourceVersion ?? "" == version ? "" : nil
        }
    }

    private mutating func update(_ object: Message, in resource: GroupVersionResource) -> String {
        let metadata: MetaV1.ObjectMeta = object[1]
        if metadata.deletionTimestamp != nil, metadata.finalizers.isEmpty, Self.specFinalizers(object).isEmpty {
            self.remove(resource, ObjectKey(metadata))
        } else {
            self.store(self.counted(object, in: resource), in: resource)
        }
        return metadata.name
    }

    @discardableResult
    mutating func create(_ object: Message, in resource: GroupVersionResource? = nil) -> String {
        var object = object
        var metadata: MetaV1.ObjectMeta = object[1]
        self.names += 1
        if metadata.name.isEmpty { metadata.name = "\(metadata.generateName)\(self.names)" }
        metadata.uid = "uid-\(self.names)"
        metadata.creationTimestamp = MetaV1.Time(self.now)
        metadata.generation = 1
        object[1] = .message(metadata.underlying)
        self.store(object, in: resource)
        return metadata.name
    }

    /// A change of an object's spec counts.
    private func counted(_ object: Message, in resource: GroupVersionResource) -> Message {
        var metadata: MetaV1.ObjectMeta = object[1]
        guard let before = self.world[resource][ObjectKey(metadata)],
            Self.spec(of: before) != Self.spec(of: object)
        else { return object }
        metadata.generation += 1
        var counted = object
        counted[1] = .message(metadata.underlying)
        return counted
    }

    /// Replaces an object as it is given.
    mutating func store(_ object: Message, in resource: GroupVersionResource? = nil) {
        self.version += 1
        var object = object
        var metadata: MetaV1.ObjectMeta = object[1]
        metadata.resourceVersion = String(self.version)
        object[1] = .message(metadata.underlying)
        let resource = resource ?? Self.resource(of: object)
        self.tell(resource, self.world[resource].upsert(object))
    }

    /// An object goes, whoever may have held it.
    mutating func remove(_ resource: GroupVersionResource, _ key: ObjectKey) {
        self.tell(resource, self.world[resource].remove(key))
    }

    private mutating func tell(_ resource: GroupVersionResource, _ change: ObjectChange?) {
        guard let change else { return }
        if resource == APIExtensionsV1.CustomResourceDefinition.resource { self.world.readDefinitions() }
        for place in self.loops.indices { self.loops[place].changed(resource, change, self.world) }
    }

    static func resource(of object: Message) -> GroupVersionResource {
        let kind = GroupVersionKind(
            group: object.schema.group ?? "",
            version: object.schema.version ?? "",
            kind: object.schema.shortName
        )
        guard let definition = ResourceRegistry.known(kind) else {
            preconditionFailure("\(kind) must be served")
        }
        return definition.groupVersionResource
    }

    private static func spec(of object: Message) -> Value? {
        object.schema == MetaV1.PartialObjectMetadata.schema ? nil : object[2]
    }

    private static func specFinalizers(_ object: Message) -> [String] {
        object.schema == CoreV1.Namespace.schema
            ? CoreV1.Namespace(underlying: object).spec.finalizers.map(\.rawValue) : []
    }
}
