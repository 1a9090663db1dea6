package import Documents
package import KubernetesAPI
package import KubernetesClient
package import Wire

/// One API write, with the events to record for it.
package struct Write: Hashable, Sendable {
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
        /// Sets fields by a forced server-side apply, as the given field manager.
        case apply(GroupVersionResource, ObjectKey, JSONValue, subresource: String?, manager: String)
        /// Makes a cluster-scoped object of a custom resource.
        case createCustom(GroupVersionResource, JSONValue)
        /// Changes the status of an object of a custom resource by a JSON merge patch.
        case patchCustomStatus(GroupVersionResource, ObjectKey, JSONValue)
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
    /// The event to record on success.
    package var onSuccess: EventNote?
    /// The event to record if the write is rejected.
    package var onFailure: EventNote?
    /// The error reasons that count as success, because nothing is left to do.
    package var tolerated: Set<MetaV1.StatusReason> = []

    /// Describes a change.
    package init(_ action: Action, onSuccess: EventNote? = nil, onFailure: EventNote? = nil) {
        self.action = action
        self.onSuccess = onSuccess
        self.onFailure = onFailure
    }

    /// Makes an object.
    package static func create(
        _ object: some TypedMessage,
        onSuccess: EventNote? = nil,
        onFailure: EventNote? = nil
    ) -> Write {
        Write(.create(object.underlying), onSuccess: onSuccess, onFailure: onFailure)
    }

    /// Replaces an object as it was read.
    package static func update(_ object: some TypedMessage) -> Write { Write(.update(object.underlying)) }

    /// Replaces the status of an object as it was read.
    package static func updateStatus(_ object: some TypedMessage) -> Write { Write(.updateStatus(object.underlying)) }

    /// Applies fields to an object, if it is still the one that was read. Those that the manager applied before and
    /// now leaves out are removed.
    package static func apply<T: TypedMessage>(
        _ fields: JSONObject,
        to object: T,
        subresource: String? = nil,
        manager: String
    ) -> Write {
        let (metadata, schema) = (object.objectMeta, object.underlying.schema)
        var body = fields
        let version = [schema.group?.nonEmpty, schema.version].compactMap { $0 }.joined(separator: "/")
        body["apiVersion"] = .string(version)
        body["kind"] = .string(schema.shortName)
        body["metadata"] = ["name": .string(metadata.name), "uid": .string(metadata.uid)]
        return Write(.apply(T.resource, ObjectKey(metadata), .object(body), subresource: subresource, manager: manager))
            .tolerating(.notFound)
    }

    /// Deletes an object, if it is still the one that was read.
    package static func delete<T: TypedMessage>(
        _ object: T,
        propagation: MetaV1.DeletionPropagation? = nil,
        gracePeriodSeconds: Int64? = nil,
        onSuccess: EventNote? = nil,
        onFailure: EventNote? = nil
    ) -> Write {
        let metadata = object.objectMeta
        let options = DeleteOptions(
            propagation: propagation,
            uid: metadata.uid,
            gracePeriodSeconds: gracePeriodSeconds
        )
        var write = Write(
            .delete(T.resource, ObjectKey(metadata), options),
            onSuccess: onSuccess,
            onFailure: onFailure
        )
        write.tolerated = [.notFound]
        return write
    }

    /// True if the error means that there is nothing left to do. An object rejected by a terminating namespace would be
    /// deleted with it.
    func tolerates(_ error: StatusError) -> Bool {
        self.tolerated.contains(error.reason) || (self.tolerated.contains(.notFound) && error.isOfFormerObject)
            || error.isNamespaceTerminating
    }

    /// Returns this write with additional tolerated error reasons.
    package func tolerating(_ reasons: MetaV1.StatusReason...) -> Write {
        var write = self
        write.tolerated.formUnion(reasons)
        return write
    }
}
