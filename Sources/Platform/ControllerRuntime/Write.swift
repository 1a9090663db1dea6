/// One API write, with the events to record for it.
///
/// The server's response enters the operator's cache at once, so the next reconcile sees the write.
public struct Write: Hashable, Sendable {
    /// The change.
    package enum Action: Hashable, Sendable {
        case create(Message)
        case update(Message)
        case updateStatus(Message)
        /// Replaces another subresource of an object, such as `finalize`.
        case updateSubresource(Message, String)
        /// Replaces the `scale` subresource of an object of any kind, as it was read.
        case updateScale(GroupVersionResource, AutoscalingV1.Scale)
        /// Changes an object of any kind by a JSON merge patch.
        case patch(GroupVersionResource, ObjectKey, JSONValue)
        /// Changes an object's status by a strategic merge patch.
        case patchStatus(GroupVersionResource, ObjectKey, JSONValue)
        /// Changes a subresource of an object of any kind by a JSON merge patch.
        case patchSubresource(GroupVersionResource, ObjectKey, JSONValue, String)
        /// Sets fields by a forced server-side apply, as the given field manager or else as the controller.
        case apply(GroupVersionResource, ObjectKey, JSONValue, subresource: String?, manager: String?)
        /// Fails, because the object to write could not be encoded.
        case fail(ObjectCodingError)
        case delete(GroupVersionResource, ObjectKey, DeleteOptions)
        /// Deletes all objects of a resource in a namespace.
        case deleteAll(GroupVersionResource, namespace: String)
        /// Like `deleteAll`, but fails if an object stays. It takes a single request if the server has none.
        case purge(GroupVersionResource, namespace: String)
        /// Fails unless the object with this UID is gone from the server. With an empty UID, the name must be unused.
        case requireGone(GroupVersionResource, ObjectKey, uid: String)
        /// Fails unless the object on the server has this resource version. With an empty one, it must not exist.
        case requireVersion(GroupVersionResource, ObjectKey, String)
    }

    /// The action to perform.
    package var action: Action
    /// The resource of an object of a `CustomResource` type, which travels as JSON.
    package var customResource: GroupVersionResource?
    /// The event to record on success.
    public var onSuccess: EventNote?
    /// The event to record if the write is rejected.
    public var onFailure: EventNote?
    /// The error reasons that count as success, because nothing is left to do.
    package var tolerated: Set<MetaV1.StatusReason> = []

    /// The reason why the write can never succeed.
    private var flaw: String?
    /// The UID of the owner that must control the object if it exists, and the scopes that may have it cached.
    private var requiredOwner: String?
    private var scopes: [InformerScope] = []

    /// Describes a change.
    package init(_ action: Action, onSuccess: EventNote? = nil, onFailure: EventNote? = nil) {
        self.action = action
        self.onSuccess = onSuccess
        self.onFailure = onFailure
    }

    private init<T: KubernetesObject>(encoding object: T, _ action: (Message) -> Action) {
        do {
            self = Write(action(try object.encoded())).aimed(at: object)
        } catch {
            self.init(.fail(error))
        }
    }

    /// Returns this write with what follows from the type and the name of its object.
    func aimed<T: KubernetesObject>(at object: T) -> Write {
        var write = self
        if T.messageSchema == Unstructured.Object.schema { write.customResource = T.resource }
        let metadata = object.metadata
        let generatesName = if case .create = self.action { !metadata.generateName.isEmpty } else { false }
        if metadata.name.isEmpty, !generatesName {
            write.flaw = "a \(T.groupVersionKind.kind) needs a metadata.name"
        } else if T.isNamespaced, metadata.namespace.isEmpty {
            write.flaw = "\(T.groupVersionKind.kind) \"\(metadata.name)\" needs a metadata.namespace"
        }
        return write
    }

    /// Throws if the write must not be sent.
    package func check(in world: @autoclosure () -> World) throws(StatusError) {
        if let flaw { throw .badRequest(flaw) }
        guard let requiredOwner, case .apply(let resource, let key, _, _, _) = self.action else { return }
        let world = world()
        for object in self.scopes.compactMap({ world[$0][key] }) {
            let metadata = ObjectMetadata.of(object)
            guard metadata.controllerReference?.uid != requiredOwner else { continue }
            throw .badRequest("\(resource.groupResource) \"\(key.name)\" exists, and does not belong to this owner")
        }
    }

    /// Creates an object. The write fails if the name is taken.
    ///
    /// - Parameters:
    ///   - object: The object, with its namespace.
    ///   - onSuccess: The event to record on success.
    ///   - onFailure: The event to record if the write is rejected.
    public static func create(
        _ object: some KubernetesObject,
        onSuccess: EventNote? = nil,
        onFailure: EventNote? = nil
    ) -> Write {
        var write = Write(encoding: object, Action.create)
        write.onSuccess = onSuccess
        write.onFailure = onFailure
        return write
    }

    /// Replaces an object, except for its status. The write fails if the object has changed since it was read.
    public static func update(_ object: some KubernetesObject) -> Write { Write(encoding: object, Action.update) }

    /// Replaces an object's status. The write fails if the object has changed since it was read.
    ///
    /// Writing an unchanged status costs a request, but causes no further reconcile.
    public static func updateStatus(_ object: some KubernetesObject) -> Write {
        Write(encoding: object, Action.updateStatus)
    }

    /// Creates an object, or sets its fields, by a server-side apply with the controller as the field manager.
    ///
    /// Fields that the controller applied before and now leaves out are removed, and those that only others set stay.
    /// The controller wins all conflicts. If the object has a controlling owner, the write fails rather than take over
    /// a watched object of that name which has none or another.
    ///
    /// To set a field of a built-in kind that is not optional to false, zero or an empty string, use
    /// `setExplicitly(_:to:)`: a plain assignment of those values leaves it out.
    ///
    /// - Parameters:
    ///   - object: A new value with just the fields that the controller cares about, not one that was read.
    ///   - onFailure: The event to record if the write is rejected.
    public static func apply<T: KubernetesObject>(_ object: T, onFailure: EventNote? = nil) -> Write {
        var write = Write(encoding: object) {
            .apply(T.resource, ObjectKey(object.metadata), $0.applyConfiguration, subresource: nil, manager: nil)
        }
        write.onFailure = onFailure
        write.requiredOwner = object.metadata.controllerReference?.uid
        write.scopes = [InformerScope(T.self), InformerScope(T.self, namespace: object.metadata.namespace)]
        return write
    }

    /// Changes an object by a JSON merge patch, even if it has changed since it was read.
    ///
    /// - Parameters:
    ///   - object: The object, of which only the kind, namespace and name count.
    ///   - changes: The members to set. A null removes a member, and an array replaces the whole array.
    ///   - subresource: The subresource to patch, such as `status`.
    public static func patch<T: KubernetesObject>(
        _ object: T,
        merging changes: JSONValue,
        subresource: String? = nil
    ) -> Write {
        let key = ObjectKey(object.metadata)
        guard let subresource else { return Write(.patch(T.resource, key, changes)).aimed(at: object) }
        return Write(.patchSubresource(T.resource, key, changes, subresource)).aimed(at: object)
    }

    /// Applies fields to an object, if it is still the one that was read. Those that the manager applied before and
    /// now leaves out are removed.
    package static func apply<T: BuiltInObject>(
        _ fields: JSONObject,
        to object: T,
        subresource: String? = nil,
        manager: String
    ) -> Write {
        let metadata = object.metadata
        let schema = object.underlying.schema
        var body = fields
        let version = [schema.group?.nonEmpty, schema.version].compactMap { $0 }.joined(separator: "/")
        body["apiVersion"] = .string(version)
        body["kind"] = .string(schema.shortName)
        body["metadata"] = ["name": .string(metadata.name), "uid": .string(metadata.uid)]
        return Write(.apply(T.resource, ObjectKey(metadata), .object(body), subresource: subresource, manager: manager))
            .tolerating(.notFound)
    }

    /// Deletes an object, if it is still the one that was read. An object that is gone counts as deleted.
    ///
    /// - Parameters:
    ///   - object: The object. Without a UID it stands for any object of its name.
    ///   - propagation: The fate of the object's dependents, or nil for the default of its kind.
    ///   - gracePeriodSeconds: The time that a pod may take to stop, or nil for its own grace period.
    ///   - onSuccess: The event to record on success.
    ///   - onFailure: The event to record if the write is rejected.
    public static func delete<T: KubernetesObject>(
        _ object: T,
        propagation: MetaV1.DeletionPropagation? = nil,
        gracePeriodSeconds: Int64? = nil,
        onSuccess: EventNote? = nil,
        onFailure: EventNote? = nil
    ) -> Write {
        let metadata = object.metadata
        let options = DeleteOptions(
            propagation: propagation,
            uid: metadata.uid.nonEmpty,
            gracePeriodSeconds: gracePeriodSeconds
        )
        var write = Write(
            .delete(T.resource, ObjectKey(metadata), options),
            onSuccess: onSuccess,
            onFailure: onFailure
        )
        write.tolerated = [.notFound]
        return write.aimed(at: object)
    }

    /// True if the error means that there is nothing left to do. An object rejected by a terminating namespace would be
    /// deleted with it.
    package func tolerates(_ error: StatusError) -> Bool {
        self.tolerated.contains(error.reason) || (self.tolerated.contains(.notFound) && error.isOfFormerObject)
            || error.isNamespaceTerminating
    }

    /// Returns this write with rejections that count as success, such as `.alreadyExists` or `.notFound`.
    public func tolerating(_ reasons: MetaV1.StatusReason...) -> Write {
        var write = self
        write.tolerated.formUnion(reasons)
        return write
    }
}
