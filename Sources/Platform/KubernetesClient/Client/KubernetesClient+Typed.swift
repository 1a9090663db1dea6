/// The calls for kinds that have a type of their own.
extension KubernetesClient {
    /// Reads an object, in the client's ``namespace`` if none is given.
    /// - Throws: A `StatusError` with `isNotFound` if there is no such object.
    public func get<T: KubernetesObject>(_ type: T.Type = T.self, namespace: String? = nil, name: String) async throws
        -> T
    {
        try await self.calls(for: type).get(namespace: namespace, name: name)
    }

    /// Lists objects, of all namespaces if `namespace` is nil. With a ``ListOptions/limit``, it returns one page.
    ///
    /// Custom objects that do not fit the type are logged, and are named in ``ObjectList/undecodable``.
    /// - Throws: `StatusError` if the server rejects the request (`isExpired` for an old continue token), and
    ///   ``ClientError`` if there is no usable response.
    public func list<T: KubernetesObject>(
        _ type: T.Type = T.self,
        namespace: String? = nil,
        _ options: ListOptions = ListOptions()
    ) async throws -> ObjectList<T> {
        try await self.calls(for: type).list(namespace: namespace, options)
    }

    /// Lists objects page by page, of all namespaces if `namespace` is nil. Without a ``ListOptions/limit``, a page has
    /// up to 500 objects.
    public func pages<T: KubernetesObject>(
        of type: T.Type,
        namespace: String? = nil,
        _ options: ListOptions = ListOptions()
    ) -> ObjectPages<T> {
        self.calls(for: type).pages(namespace: namespace, options)
    }

    /// Reports the existing objects and then every change, across lost connections and restarts of the server.
    ///
    /// ```swift
    /// for try await event in client.watch(CoreV1.Pod.self, labelSelector: "app=web") {
    ///     print(event.type, event.object.metadata.name)
    /// }
    /// ```
    /// - Parameters:
    ///   - type: The type of the objects.
    ///   - namespace: The namespace to watch; nil for all namespaces.
    ///   - labelSelector: A selector such as `app=web`; empty for all objects.
    ///   - fieldSelector: A selector such as `metadata.name=web`; empty for all objects.
    ///   - list: A list with the same namespace and selectors, to get only the changes since then.
    public func watch<T: KubernetesObject>(
        _ type: T.Type,
        namespace: String? = nil,
        labelSelector: String = "",
        fieldSelector: String = "",
        after list: ObjectList<T>? = nil
    ) -> ObjectWatch<T> {
        self.calls(for: type).watch(
            namespace: namespace,
            labelSelector: labelSelector,
            fieldSelector: fieldSelector,
            after: list
        )
    }

    /// Opens a single watch request, which is not resumed: of all namespaces when `namespace` is nil.
    package func watch<T: BuiltInObject>(
        _ type: T.Type = T.self,
        namespace: String? = nil,
        _ options: WatchOptions
    ) async throws -> WatchStream<T> {
        let body = try await self.openWatch(T.resource, namespace: namespace, options)
        return WatchStream(body, client: self) { try T(decoding: $0) }
    }

    /// Creates an object in the namespace that its metadata names, or else in the client's ``namespace``.
    /// - Returns: The object as the server has stored it.
    /// - Throws: `StatusError` if the server rejects the request (`isAlreadyExists` if the name is taken),
    ///   `ObjectCodingError` if the object does not fit its type, and ``ClientError`` if there is no usable response.
    @discardableResult
    public func create<T: KubernetesObject>(_ object: T, _ options: WriteOptions = WriteOptions()) async throws -> T {
        try await self.calls(for: T.self).create(object, options)
    }

    /// Replaces an object, or a subresource of the same kind such as a pod's `resize`.
    ///
    /// Fields that the type does not know are written back as they were read.
    /// - Returns: The object as the server has stored it.
    /// - Throws: A `StatusError` with `isConflict` if the object has changed since it was read.
    @discardableResult
    public func update<T: KubernetesObject>(
        _ object: T,
        subresource: String? = nil,
        _ options: WriteOptions = WriteOptions()
    ) async throws -> T {
        try await self.calls(for: T.self).update(object, subresource: subresource, options)
    }

    /// Replaces an object's status, which a plain update leaves alone.
    /// - Returns: The object as the server has stored it.
    /// - Throws: A `StatusError` with `isConflict` if the object has changed since it was read.
    @discardableResult
    public func updateStatus<T: KubernetesObject>(_ object: T, _ options: WriteOptions = WriteOptions()) async throws
        -> T
    {
        try await self.update(object, subresource: "status", options)
    }

    /// Changes some fields of an object, or of a subresource of the same kind such as `status`. The object is in the
    /// client's ``namespace`` if none is given.
    ///
    /// ```swift
    /// try await client.patch(CoreV1.Node.self, name: "node-1", .merge(["spec": ["unschedulable": true]]))
    /// ```
    /// - Returns: The object as the server has stored it.
    /// - Throws: `StatusError` if the server rejects the request (`isNotFound` if there is no such object),
    ///   `ObjectCodingError` if the object does not fit its type, and ``ClientError`` if there is no usable response.
    @discardableResult
    public func patch<T: KubernetesObject>(
        _ type: T.Type = T.self,
        namespace: String? = nil,
        name: String,
        _ patch: ObjectPatch,
        subresource: String? = nil,
        options: WriteOptions = WriteOptions()
    ) async throws -> T {
        try await self.calls(for: type).patch(
            namespace: namespace,
            name: name,
            patch,
            subresource: subresource,
            options: options
        )
    }

    /// Sends a patch that is already encoded: as JSON, or YAML for server-side apply.
    @discardableResult
    package func patch<T: KubernetesObject>(
        _ type: T.Type = T.self,
        namespace: String? = nil,
        name: String,
        patchType: PatchType,
        bytes: [UInt8],
        subresource: String? = nil,
        options: WriteOptions = WriteOptions()
    ) async throws -> T {
        let key = ObjectKey(namespace: namespace ?? "", name: name)
        return try await self.calls(for: type).patch(
            key,
            type: patchType,
            bytes: bytes,
            subresource: subresource,
            options
        )
    }

    /// Creates an object, unless one has its name.
    package func createIfMissing(_ object: some BuiltInObject) async throws {
        do {
            try await self.create(object)
        } catch let error as StatusError where error.isAlreadyExists {}
    }

    /// Creates or changes an object by server-side apply.
    ///
    /// Only the fields that are set are sent. To set a field of a built-in kind that is not optional to false, zero or
    /// an empty string, use `setExplicitly(_:to:)`: a plain assignment of those values unsets it.
    ///
    /// ```swift
    /// var web = AppsV1.Deployment(metadata: .init(name: "web"))
    /// web.spec.replicas = 3
    /// web.setExplicitly(\.spec.paused, to: false)
    /// try await client.apply(web, fieldManager: "scaler", force: true)
    /// ```
    /// - Parameters:
    ///   - object: A new value with only the fields that the caller cares about. Fields that the same manager has
    ///     applied before and now leaves out are removed.
    ///   - fieldManager: The name under which the caller owns these fields.
    ///   - force: True to take fields over from other managers, instead of failing with a conflict.
    ///   - subresource: A subresource of the same kind, such as `status`.
    ///   - isDryRun: True to get the result without storing it.
    /// - Returns: The whole object as the server has stored it.
    /// - Throws: `StatusError` if the server rejects the request (`isConflict` if another manager owns a field),
    ///   `ObjectCodingError` if the object does not fit its type, and ``ClientError`` if there is no usable response.
    @discardableResult
    public func apply<T: KubernetesObject>(
        _ object: T,
        fieldManager: String,
        force: Bool = false,
        subresource: String? = nil,
        isDryRun: Bool = false
    ) async throws -> T {
        try await self.calls(for: T.self).apply(
            object,
            fieldManager: fieldManager,
            force: force,
            subresource: subresource,
            isDryRun: isDryRun
        )
    }

    /// Deletes an object, in the client's ``namespace`` if none is given. Its finalizers or its grace period may keep
    /// it for a while after the call has returned.
    /// - Throws: `StatusError` if the server rejects the request (`isNotFound` if there is no such object), and
    ///   ``ClientError`` if there is no usable response.
    public func delete<T: KubernetesObject>(
        _ type: T.Type,
        namespace: String? = nil,
        name: String,
        _ options: DeleteOptions = DeleteOptions()
    ) async throws {
        try await self.calls(for: type).delete(namespace: namespace, name: name, options)
    }

    /// Reads a subresource that has a kind of its own, such as the `scale` of a Deployment.
    /// - Throws: `StatusError` if the server rejects the request (`isNotFound` if there is no such object),
    ///   `ObjectCodingError` if the subresource does not fit its type, and ``ClientError`` if there is no usable
    ///   response.
    public func get<Part: APIObject, T: KubernetesObject>(_ type: Part.Type, subresource: String, of object: T)
        async throws -> Part
    {
        try Part(decoding: await self.send(.get, body: nil, subresource: subresource, of: object))
    }

    /// Replaces a subresource that has a kind of its own, such as the `scale` of a Deployment.
    /// - Throws: `StatusError` if the server rejects the request (`isConflict` if the object has changed since it was
    ///   read), `ObjectCodingError` if the subresource does not fit its type, and ``ClientError`` if there is no usable
    ///   response.
    @discardableResult
    public func update<Part: APIObject, T: KubernetesObject>(_ part: Part, subresource: String, of object: T)
        async throws -> Part
    {
        try Part(decoding: await self.send(.update, body: part.encoded(), subresource: subresource, of: object))
    }

    /// Posts to a subresource, such as the `token` of a ServiceAccount or the `eviction` of a pod.
    /// - Returns: The server's answer, or `part` itself if the server only reports success.
    /// - Throws: `StatusError` if the server rejects the request, `ObjectCodingError` if the subresource does not fit
    ///   its type, and ``ClientError`` if there is no usable response.
    @discardableResult
    public func create<Part: APIObject, T: KubernetesObject>(_ part: Part, subresource: String, of object: T)
        async throws -> Part
    {
        let answer = try await self.send(.create, body: part.encoded(), subresource: subresource, of: object)
        return answer.schema == MetaV1.Status.schema ? part : try Part(decoding: answer)
    }

    /// Uses JSON, which the subresources of all kinds accept.
    private func send<T: KubernetesObject>(_ verb: APIVerb, body: Message?, subresource: String, of object: T)
        async throws -> Message
    {
        let key = ObjectKey(object.metadata)
        var request = try self.calls(for: T.self).request(verb, subresource, namespace: key.namespace, name: key.name)
        if var json = body?.jsonValue {
            if json.text("metadata.name").isEmpty { json[at: "metadata.name"] = .string(key.name) }
            request.setBody(json: json)
        }
        return ResponseReader.object(json: try await self.json(request))
    }

    /// Creates a subresource of an object of type `T`, such as a pod's `Binding` or a service account's token. Returns
    /// the server's response: a `Status` for a binding, the filled-in request for a token.
    @discardableResult
    package func create<T: BuiltInObject>(
        subresource: String,
        of type: T.Type,
        namespace: String?,
        name: String,
        _ body: some TypedMessage,
        _ options: WriteOptions = WriteOptions()
    ) async throws -> Message {
        try await self.create(
            body.underlying,
            in: T.resource,
            namespace: namespace,
            name: name,
            subresource: subresource,
            options
        )
    }

    func calls<T: KubernetesObject>(for type: T.Type) -> ResourceClient<T> {
        let client = T.messageSchema == Unstructured.Object.schema ? self.inJSON : self
        return ResourceClient(client: client, resource: T.resource, isNamespaced: T.isNamespaced)
    }
}

extension TypedMessage {
    /// The metadata, for the kinds that are objects.
    package var objectMeta: MetaV1.ObjectMeta {
        get { self.underlying[ObjectMetadata.field] }
        set { self.underlying[ObjectMetadata.field] = newValue }
    }
}
