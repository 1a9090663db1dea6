internal import APIRules
internal import Documents
internal import KubernetesAPI

/// The admission attributes of a write: the input of an admission step.
struct AdmissionAttributes: Sendable {
    enum Operation: String, Sendable {
        case create = "CREATE"
        case update = "UPDATE"
        case delete = "DELETE"
        /// A connection to the object is requested; admission sees the connection's options.
        case connect = "CONNECT"
    }

    var operation: Operation
    var call: ResourceCall
    /// The new object in the storage version; for a deletion, the existing object. For some subresources it is their
    /// own kind: connect options, a Scale, a Binding, an Eviction or a TokenRequest.
    var object: Message
    /// The object as it was; nil when it is created.
    var old: Message?
    var isDryRun: Bool
    /// The request's `DeleteOptions`.
    var deletion = MetaV1.DeleteOptions()
    /// The usage charged to the namespace's ResourceQuotas for this write.
    var quotaCharges: [QuotaCharge] = []
    /// The cluster IPs and node ports that this write allocated for a Service.
    var serviceNumbers = ServiceNumbers()
    /// The reinvocation state of mutating policies and webhooks for this write.
    var reinvocation = Reinvocation()

    var definition: ResourceDefinition { self.call.codec.definition }
    var subresource: String { self.call.subresource }

    /// True if the write carries a subresource's own kind rather than the object itself.
    var isOnPart: Bool { self.object.schema != self.call.codec.definition.schema }

    /// The name of the object that is written, or whose subresource is called.
    var name: String { self.isOnPart ? self.call.name : self.object.objectMeta.name }
    /// The namespace of the object that is written, or whose subresource is called.
    var namespace: String { self.isOnPart ? self.call.namespace : self.object.objectMeta.namespace }

    /// Takes the object that a policy or webhook has made.
    mutating func replaceObject(by changed: Message) {
        let managers = self.isOnPart ? nil : self.object.objectMeta.managedFields
        self.object = changed
        if let managers { self.restoreIfDamaged(managers) }
    }

    /// Undoes a mutation that made the managed fields unreadable, since every later apply would fail.
    private mutating func restoreIfDamaged(_ managers: [MetaV1.ManagedFieldsEntry]) {
        guard self.object.objectMeta.managedFields != managers else { return }
        do throws(JSONError) {
            _ = try FieldManagers(self.object.objectMeta.managedFields)
        } catch {
            self.object.objectMeta.managedFields = managers
            self.notes.warn(
                ".metadata.managedFields was in an invalid state after admission; this could be caused by an outdated "
                    + "mutating admission controller; please fix your requests: \(error.message)"
            )
        }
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

    /// Returns the object as `T`; nil unless the write is on an object of that kind, not on a subresource.
    func object<T: TypedMessage>(as type: T.Type) -> T? {
        self.isOn(type) ? T(underlying: self.object) : nil
    }

    /// Returns the old object as `T`; nil if there is none or the write is not on an object of that kind.
    func old<T: TypedMessage>(as type: T.Type) -> T? {
        self.isOn(type) ? self.old.map { T(underlying: $0) } : nil
    }

    var user: User { self.call.user }
    var notes: RequestNotes { self.call.request.notes }

    /// Adds warnings for the client about questionable parts of a valid object.
    func warnOfObject() {
        if self.subresource == "status" { ObjectWarnings.texts(ofStatus: self.object).forEach(self.notes.warn) }
        guard self.subresource.isEmpty else { return }
        for text in ObjectWarnings.texts(of: self.object, from: self.old) { self.notes.warn(text) }
    }

    func forbidden(_ cause: String) -> StatusError {
        let isUnnamed = self.name.isEmpty && !self.isOnPart
        return .forbidden(self.call.groupResource, isUnnamed ? self.object.objectMeta.generateName : self.name, cause)
    }
}
