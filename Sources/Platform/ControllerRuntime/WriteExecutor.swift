/// Carries out writes and updates the informers' caches with the results.
struct WriteExecutor: Sendable {
    var client: KubernetesClient
    let informers: SharedInformers
    /// The field manager of server-side applies that name none.
    var fieldManager = ""
    /// The served version of the custom resource that is being written.
    var served: GroupVersionResource?

    /// A precondition of the writes after it does not hold yet.
    struct NotYet: Error, CustomStringConvertible {
        var description: String
    }

    /// Makes a write and returns the name of the object that was written.
    func perform(_ write: Write) async throws -> String {
        let world = self.informers.world
        try write.check(in: world)
        var executor = self
        if let resource = write.customResource {
            executor.client = self.client.inJSON
            executor.served = self.informers.servedResource(for: resource)
        } else if let resource = write.action.namedResource, world.isAggregated(resource) {
            executor.client = self.client.inJSON
        }
        return try await executor.execute(write.action)
    }

    /// Performs an action and returns the name of the object that was written.
    func execute(_ action: Write.Action) async throws -> String {
        switch action {
        case .create(let object):
            let (resource, key) = try self.place(of: object)
            let created = try await self.client.create(object, in: resource, namespace: key.namespace.nonEmpty)
            return self.observe(created, resource)
        case .update(let object):
            return try await self.update(object, subresource: nil)
        case .updateStatus(let object):
            return try await self.update(object, subresource: "status")
        case .updateSubresource(let object, let subresource):
            return try await self.update(object, subresource: subresource)
        case .updateScale(let resource, let scale):
            // JSON is used because the scale subresource of every kind accepts it.
            var request = APIRequest.scale(.update, of: ObjectKey(scale.metadata), in: resource)
            request.setBody(json: scale.underlying.jsonValue)
            _ = try await self.client.json(request)
            return scale.metadata.name
        case .patch(let resource, let key, let patch):
            return try await self.patch(resource, key, by: (.merge, patch), subresource: nil)
        case .patchStatus(let resource, let key, let patch):
            return try await self.patch(resource, key, by: (.strategicMerge, patch), subresource: "status")
        case .patchSubresource(let resource, let key, let patch, let subresource):
            return try await self.patch(resource, key, by: (.merge, patch), subresource: subresource)
        case .apply(let resource, let key, let fields, let subresource, let manager):
            var options = WriteOptions()
            options.fieldManager = manager ?? self.fieldManager
            options.force = true
            return try await self.patch(resource, key, by: (.apply, fields), subresource: subresource, options: options)
        case .fail(let error):
            throw error
        case .delete(let resource, let key, let options):
            try await self.delete(self.served ?? resource, key: key, options: options)
            return key.name
        case .deleteAll(let resource, let namespace):
            try await self.deleteAll(resource, namespace)
            return ""
        case .purge(let resource, let namespace):
            try await self.purge(resource, namespace)
            return ""
        case .requireGone(let resource, let key, let uid):
            try await self.requireGone(resource, key: key, uid: uid)
            return key.name
        case .requireVersion(let resource, let key, let version):
            try await self.requireVersion(version, resource: resource, key: key)
            return key.name
        }
    }

    private func patch(
        _ resource: GroupVersionResource,
        _ key: ObjectKey,
        by patch: (type: PatchType, body: JSONValue),
        subresource: String?,
        options: WriteOptions = WriteOptions()
    ) async throws -> String {
        let resource = self.served ?? resource
        let patched = try await self.client.patch(
            resource,
            namespace: key.namespace.nonEmpty,
            name: key.name,
            type: patch.type,
            bytes: patch.body.encoded,
            subresource: subresource,
            options: options
        )
        // The response for this subresource is a Scale, not the object.
        return subresource == "scale" ? key.name : self.observe(patched, resource)
    }

    private func update(_ object: Message, subresource: String?) async throws -> String {
        let (resource, key) = try self.place(of: object)
        let updated = try await self.client.update(
            object,
            in: resource,
            namespace: key.namespace.nonEmpty,
            name: key.name,
            subresource: subresource
        )
        // A finalized namespace is gone, although the response still shows it.
        guard subresource != "finalize" else { return key.name }
        return self.observe(updated, resource)
    }

    private func delete(_ resource: GroupVersionResource, key: ObjectKey, options: DeleteOptions) async throws {
        let namespace = key.namespace.nonEmpty
        let uid = options.uid ?? ""
        let answer: Message
        do {
            answer = try await self.client.delete(resource, namespace: namespace, name: key.name, options)
        } catch let error as StatusError where error.isNotFound {
            self.informers.observe(deleted: key, uid: uid, in: resource)
            throw error
        }
        guard answer.schema.metadata == "object" || answer.unstructured != nil else {
            return self.informers.observe(deleted: key, uid: uid, in: resource)
        }
        let metadata = ObjectMetadata.of(answer)
        let isKept = !metadata.finalizers.isEmpty || (metadata.deletionGracePeriodSeconds ?? 0) > 0
        if metadata.deletionTimestamp != nil, isKept {
            self.informers.observe(written: answer, in: resource)
        } else {
            self.informers.observe(deleted: key, uid: uid, in: resource)
        }
    }

    private func deleteAll(_ resource: GroupVersionResource, _ namespace: String) async throws {
        do {
            try await self.client.deleteCollection(resource, namespace: namespace)
        } catch let error as StatusError where error.reason == .methodNotAllowed || error.isNotFound {
            // An aggregated server may lack the verb.
            for object in try await self.client.list(resource, namespace: namespace).items {
                do {
                    try await self.client.delete(resource, namespace: namespace, name: ObjectMetadata.of(object).name)
                } catch let error as StatusError where error.isNotFound {
                    continue
                }
            }
        }
    }

    private func purge(_ resource: GroupVersionResource, _ namespace: String) async throws {
        var options = ListOptions()
        options.limit = 1
        if try await self.client.list(resource, namespace: namespace, options).items.isEmpty { return }
        try await self.deleteAll(resource, namespace)
        if try await self.client.list(resource, namespace: namespace, options).items.isEmpty { return }
        throw NotYet(description: "\(resource.groupResource) remain in \(namespace)")
    }

    private func requireGone(_ resource: GroupVersionResource, key: ObjectKey, uid: String) async throws {
        do {
            let found = try await self.client.get(resource, namespace: key.namespace.nonEmpty, name: key.name)
            let metadata = ObjectMetadata.of(found)
            if uid.isEmpty || metadata.uid == uid {
                throw NotYet(description: "\(resource.groupResource) \(key) exists")
            }
        } catch let error as StatusError where error.isNotFound {
            return
        }
    }

    /// Checks a resource version with the informers' client, because a controller's own service account may not be
    /// allowed to read all of the objects that it decides from.
    private func requireVersion(_ version: String, resource: GroupVersionResource, key: ObjectKey) async throws {
        let metadata = try await self.informers.refresh(key, in: resource).map(ObjectMetadata.of)
        guard metadata?.resourceVersion ?? "" == version else {
            throw NotYet(description: "\(resource.groupResource) \(key) has changed")
        }
    }

    private func observe(_ object: Message, _ resource: GroupVersionResource) -> String {
        let metadata = ObjectMetadata.of(object)
        // Removing the last finalizer deletes the object, so the response must not be cached. Pods and namespaces have
        // other reasons to stay.
        let staysWithoutFinalizer = resource == CoreV1.Pod.resource || resource == CoreV1.Namespace.resource
        if metadata.deletionTimestamp == nil || !metadata.finalizers.isEmpty || staysWithoutFinalizer {
            self.informers.observe(written: object, in: resource)
        } else if self.served != nil {
            self.informers.observe(deleted: ObjectKey(metadata), uid: metadata.uid, in: resource)
        }
        return metadata.name
    }

    private func place(of object: Message) throws -> (GroupVersionResource, ObjectKey) {
        let metadata = ObjectMetadata.of(object)
        if let served { return (served, ObjectKey(metadata)) }
        let kind = GroupVersionKind(
            group: object.schema.group ?? "",
            version: object.schema.version ?? "",
            kind: object.schema.shortName
        )
        guard let definition = ResourceRegistry.known(kind) else {
            throw ClientError(.unknownResource, "no resource serves \(kind)")
        }
        return (definition.groupVersionResource, ObjectKey(metadata))
    }
}

extension Write.Action {
    /// The resource of an action that may concern any kind.
    fileprivate var namedResource: GroupVersionResource? {
        switch self {
        case .create, .update, .updateStatus, .updateSubresource, .fail: nil
        case .updateScale(let resource, _), .patch(let resource, _, _), .patchStatus(let resource, _, _),
            .patchSubresource(let resource, _, _, _), .apply(let resource, _, _, _, _), .delete(let resource, _, _),
            .deleteAll(let resource, _), .purge(let resource, _), .requireGone(let resource, _, _),
            .requireVersion(let resource, _, _):
            resource
        }
    }
}
