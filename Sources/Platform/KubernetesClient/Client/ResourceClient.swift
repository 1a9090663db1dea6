/// The calls for one resource. With `DynamicObject`, it is the client for kinds that have no Swift type.
///
/// Get one from ``KubernetesClient/KubernetesClient/resource(named:)``. Its calls work as those of
/// ``KubernetesClient/KubernetesClient`` with the same names do.
///
/// ```swift
/// let certificates = try await client.resource(named: "certificates.cert-manager.io")
/// print(try await certificates.get(name: "shop")["status", "notAfter"]?.string ?? "not issued")
/// ```
public struct ResourceClient<Object: APIObject>: Sendable {
    let client: KubernetesClient
    /// The group, version and plural name of the resource.
    public let resource: GroupVersionResource
    /// True if the objects live in namespaces.
    public let isNamespaced: Bool

    /// Reads an object, in the client's namespace if `namespace` is nil.
    /// - Throws: `StatusError` if the server rejects the request (`isNotFound` if there is no such object),
    ///   `ObjectCodingError` if the object does not fit its type, and ``ClientError`` if there is no usable response.
    public func get(namespace: String? = nil, name: String) async throws -> Object {
        try UnreadableObject.decode(
            await self.client.get(self.resource, namespace: self.place(namespace), name: Self.checked(name))
        )
    }

    /// Lists objects, of all namespaces if `namespace` is nil.
    /// - Throws: `StatusError` if the server rejects the request (`isExpired` for an old continue token), and
    ///   ``ClientError`` if there is no usable response.
    public func list(namespace: String? = nil, _ options: ListOptions = ListOptions()) async throws -> ObjectList<
        Object
    > {
        let list = try await self.client.list(self.resource, namespace: self.selection(namespace), options)
            .map { (message) throws(ObjectCodingError) in try UnreadableObject.decode(message, as: Object.self) }
        for error in list.undecodable { self.client.logger.skipped(error) }
        return list
    }

    /// Lists objects page by page, of all namespaces if `namespace` is nil.
    public func pages(namespace: String? = nil, _ options: ListOptions = ListOptions()) -> ObjectPages<Object> {
        ObjectPages(client: self, namespace: namespace, options: options)
    }

    /// Reports the existing objects and then every change, of all namespaces if `namespace` is nil.
    public func watch(
        namespace: String? = nil,
        labelSelector: String = "",
        fieldSelector: String = "",
        after list: ObjectList<Object>? = nil
    ) -> ObjectWatch<Object> {
        let scope = InformerScope(
            self.resource,
            namespace: self.selection(namespace),
            labelSelector: labelSelector,
            fieldSelector: fieldSelector
        )
        return ObjectWatch(client: self.client, scope: scope, start: list)
    }

    /// Creates an object, and returns it as the server has stored it.
    /// - Throws: `StatusError` if the server rejects the request (`isAlreadyExists` if the name is taken),
    ///   `ObjectCodingError` if the object does not fit its type, and ``ClientError`` if there is no usable response.
    @discardableResult
    public func create(_ object: Object, _ options: WriteOptions = WriteOptions()) async throws -> Object {
        let namespace = self.place(object.metadata.namespace)
        return try UnreadableObject.decode(
            await self.client.create(object.encoded(), in: self.resource, namespace: namespace, options)
        )
    }

    /// Replaces an object, or a subresource of the same kind such as `status`.
    /// - Throws: `StatusError` if the server rejects the request (`isConflict` if the object has changed since it was
    ///   read), `ObjectCodingError` if the object does not fit its type, and ``ClientError`` if there is no usable
    ///   response.
    @discardableResult
    public func update(_ object: Object, subresource: String? = nil, _ options: WriteOptions = WriteOptions())
        async throws -> Object
    {
        let answer = try await self.client.update(
            object.encoded(),
            in: self.resource,
            namespace: self.place(object.metadata.namespace),
            name: Self.checked(object.metadata.name),
            subresource: subresource.map(Self.checked(subresource:)),
            options
        )
        return try UnreadableObject.decode(answer)
    }

    /// Changes some fields of an object, or of a subresource of the same kind such as `status`.
    /// - Throws: `StatusError` if the server rejects the request (`isNotFound` if there is no such object),
    ///   `ObjectCodingError` if the object does not fit its type, and ``ClientError`` if there is no usable response.
    @discardableResult
    public func patch(
        namespace: String? = nil,
        name: String,
        _ patch: ObjectPatch,
        subresource: String? = nil,
        options: WriteOptions = WriteOptions()
    ) async throws -> Object {
        let key = ObjectKey(namespace: namespace ?? "", name: name)
        return try await self.patch(
            key,
            type: patch.body.type,
            bytes: patch.body.value.encoded,
            subresource: subresource,
            options
        )
    }

    /// Creates or changes an object by server-side apply.
    /// - Throws: `StatusError` if the server rejects the request (`isConflict` if another manager owns a field),
    ///   `ObjectCodingError` if the object does not fit its type, and ``ClientError`` if there is no usable response.
    @discardableResult
    public func apply(
        _ object: Object,
        fieldManager: String,
        force: Bool = false,
        subresource: String? = nil,
        isDryRun: Bool = false
    ) async throws -> Object {
        var options = WriteOptions(isDryRun: isDryRun, fieldManager: fieldManager)
        options.force = force
        let bytes = try object.encoded().applyConfiguration.encoded
        return try await self.patch(
            ObjectKey(object.metadata),
            type: .apply,
            bytes: bytes,
            subresource: subresource,
            options
        )
    }

    /// Deletes an object, in the client's namespace if `namespace` is nil.
    /// - Throws: `StatusError` if the server rejects the request (`isNotFound` if there is no such object), and
    ///   ``ClientError`` if there is no usable response.
    public func delete(namespace: String? = nil, name: String, _ options: DeleteOptions = DeleteOptions()) async throws
    {
        try await self.client.delete(self.resource, namespace: self.place(namespace), name: Self.checked(name), options)
    }

    func patch(_ key: ObjectKey, type: PatchType, bytes: [UInt8], subresource: String?, _ options: WriteOptions)
        async throws -> Object
    {
        let answer = try await self.client.patch(
            self.resource,
            namespace: self.place(key.namespace),
            name: Self.checked(key.name),
            type: type,
            bytes: bytes,
            subresource: subresource.map(Self.checked(subresource:)),
            options: options
        )
        return try UnreadableObject.decode(answer)
    }

    /// Returns a request for a subresource of an object.
    func request(_ verb: APIVerb, _ subresource: String, namespace: String?, name: String) throws -> APIRequest {
        APIRequest(
            verb,
            self.resource,
            namespace: self.place(namespace),
            name: try Self.checked(name),
            subresource: try Self.checked(subresource: subresource)
        )
    }

    /// The namespace of a request for one object.
    private func place(_ namespace: String?) -> String? {
        self.selection(namespace?.nonEmpty ?? self.client.defaultNamespace)
    }

    /// The namespace of a request for many objects.
    private func selection(_ namespace: String?) -> String? { self.isNamespaced ? namespace?.nonEmpty : nil }

    private static func checked(subresource: String) throws -> String {
        guard !subresource.isEmpty, subresource.allSatisfy({ $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "-") })
        else {
            throw StatusError.badRequest("invalid subresource \(GoSyntax.quoted(subresource))")
        }
        return subresource
    }

    /// The path of an object without a name is that of all objects.
    private static func checked(_ name: String) throws -> String {
        guard !name.isEmpty else { throw StatusError.badRequest("resource name may not be empty") }
        return name
    }
}

extension Logger {
    /// Reports a custom object that does not fit its type.
    func skipped(_ error: ObjectCodingError) {
        self.warning(
            "skipping an object that does not decode",
            metadata: ["object": "\(error.kind) \(ObjectKey(error.metadata))", LogKey.error: "\(error.reason)"]
        )
    }
}
