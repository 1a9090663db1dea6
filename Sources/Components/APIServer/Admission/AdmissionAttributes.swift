internal import APIRules
internal import KubernetesAPI
internal import Wire

/// The admission attributes of a write: the input of an admission step.
struct AdmissionAttributes: Sendable {
    enum Operation: String, Sendable {
        case create = "CREATE"
        case update = "UPDATE"
        case delete = "DELETE"
        /// A connection to the object is asked for; what is seen are the options of that.
        case connect = "CONNECT"
    }

    var operation: Operation
    var call: ResourceCall
    /// The object as it shall be, in the stored version; of a deletion as it is. Or what is asked of the object: the
    /// options of a connection, a scale, a binding, an eviction, a request of a token.
    var object: Message
    /// The object as it was; nil when it is created.
    var old: Message?
    var isDryRun: Bool
    /// The request's `DeleteOptions`.
    var deletion = MetaV1.DeleteOptions()
    /// The usage charged to the namespace's ResourceQuotas for this write.
    var quotaCharges: [QuotaCharge] = []
    /// The numbers that a service took by this write.
    var serviceNumbers = ServiceNumbers()
    /// The mutating webhooks' reinvocation state for this write.
    var reinvocation = Reinvocation()

    init(operation: Operation, call: ResourceCall, object: Message, old: Message? = nil, isDryRun: Bool) {
        self.operation = operation
        self.call = call
        self.object = object
        self.old = old
        self.isDryRun = isDryRun
    }

    var definition: ResourceDefinition { self.call.codec.definition }
    var subresource: String { self.call.subresource }

    /// True if the write carries a subresource's own kind rather than the object itself.
    var isOnPart: Bool { self.object.schema != self.definition.schema }

    /// The name of the object that is written, or of which something is asked.
    var name: String { self.isOnPart ? self.call.name : self.object.objectMeta.name }
    /// Its namespace.
    var namespace: String { self.isOnPart ? self.call.namespace : self.object.objectMeta.namespace }

    /// An object as it is shown to who wants to see a version of the resource.
    func shown(_ object: Message, as definition: ResourceDefinition) -> Message {
        self.isOnPart ? object : VersionConversion.convert(object, to: definition.schema)
    }

    /// True if the write is on an object of this kind, not on a subresource.
    func isOn<T: TypedMessage>(_ type: T.Type) -> Bool {
        self.object.schema == type.schema && self.subresource.isEmpty
    }

    /// True if the write is on a pod's `resize` subresource.
    var isResize: Bool { self.object.schema == CoreV1.Pod.schema && self.subresource == "resize" }

    /// Changes the object as a value of its type.
    mutating func edit<T: TypedMessage>(_ type: T.Type, _ body: (inout T) throws -> Void) rethrows {
        var object = T(underlying: self.object)
        try body(&object)
        self.object = object.underlying
    }

    /// The object as a value of its type, where the write is on the object itself of that kind.
    func object<T: TypedMessage>(as type: T.Type) -> T? {
        self.isOn(type) ? T(underlying: self.object) : nil
    }

    /// The object as it was, likewise.
    func old<T: TypedMessage>(as type: T.Type) -> T? {
        self.isOn(type) ? self.old.map { T(underlying: $0) } : nil
    }

    var user: User { self.call.user }
    var notes: RequestNotes { self.call.request.notes }

    /// Tells the client what is no good about an object that is valid.
    func warnOfObject() {
        guard self.subresource.isEmpty else { return }
        for text in ObjectWarnings.texts(of: self.object, from: self.old) { self.notes.warn(text) }
    }

    func forbidden(_ cause: String) -> StatusError {
        let isUnnamed = self.name.isEmpty && !self.isOnPart
        return .forbidden(self.call.groupResource, isUnnamed ? self.object.objectMeta.generateName : self.name, cause)
    }
}
