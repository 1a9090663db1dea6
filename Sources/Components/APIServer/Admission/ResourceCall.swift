internal import KubernetesAPI

/// A request for a resource, resolved from its path and query.
///
/// It is a class because nearly everything that serves a request holds it: as a 900-byte value it filled their task
/// frames.
final class ResourceCall: Sendable {
    /// The resource in the version that was asked for.
    let definition: ResourceDefinition
    /// The storage codec: the resource's encoding and location in the store.
    let codec: StorageCodec
    let request: ServerRequest
    /// The namespace; "" for cluster-scoped resources, and for collections over all namespaces.
    let namespace: String
    /// The object's name; "" for collections.
    let name: String
    /// The subresource; "" for the object itself.
    let subresource: String
    /// The earlier state of the store that the call reads; nil for the present.
    let past: PastStore?

    init(
        definition: ResourceDefinition,
        codec: StorageCodec,
        request: ServerRequest,
        namespace: String,
        name: String,
        subresource: String,
        past: PastStore? = nil
    ) {
        self.definition = definition
        self.codec = codec
        self.request = request
        self.namespace = namespace
        self.name = name
        self.subresource = subresource
        self.past = past
    }

    /// This call, addressed to the parent object instead of its subresource.
    var withoutSubresource: ResourceCall { self.addressed(toNamespace: self.namespace, name: self.name) }

    /// Returns this call, addressed to another object of the resource.
    func addressed(toNamespace namespace: String, name: String) -> ResourceCall {
        ResourceCall(
            definition: self.definition,
            codec: self.codec,
            request: self.request,
            namespace: namespace,
            name: name,
            subresource: ""
        )
    }

    var groupResource: GroupResource { self.definition.groupResource }
    var query: QueryParameters { self.request.query }
    var user: User { self.request.user }

    /// The schema of the storage version, which all rules work on.
    var storedSchema: MessageSchema { self.codec.definition.schema }

    /// True for a dry run, which writes nothing.
    func isDryRun() -> Bool {
        WriteQuery.isDryRun(self.query.dryRun)
    }

    /// Converts an object to the version that the client asked for.
    func served(_ object: Message) -> Message {
        VersionConversion.convert(object, to: self.definition.schema)
    }

    /// Gives an object the namespace of the path. A namespaced one may not name another; a cluster-scoped one loses
    /// the namespace that charts and generators like to give it.
    func placeInNamespace(_ object: inout Message) throws(StatusError) {
        let named = object.objectMeta.namespace
        let namespace = self.definition.isNamespaced ? self.namespace : ""
        if self.definition.isNamespaced {
            guard !namespace.isEmpty else {
                throw .badRequest("an empty namespace may not be set when a resource name is provided")
            }
            guard named.isEmpty || named == namespace else {
                throw .badRequest(
                    "the namespace of the provided object does not match the namespace sent on the request"
                )
            }
        }
        if named != namespace { object.objectMeta.namespace = namespace }
    }

    /// Calls `placeInNamespace`, and also requires the object's name to match the path.
    func placeAtPath(_ object: inout Message) throws(StatusError) {
        try self.placeInNamespace(&object)
        let name = object.objectMeta.name
        guard !name.isEmpty else {
            throw .badRequest(
                "the name of the object (\(self.name) based on URL) was undeterminable: name must be provided"
            )
        }
        guard name == self.name else {
            throw .badRequest("the name of the object (\(name)) does not match the name on the URL (\(self.name))")
        }
    }

    /// Checks the UID precondition of a write, if it has one.
    /// - Parameter stored: the UID of the object at the path; "" where there is none.
    func requireUID(_ uid: String, stored: String) throws(StatusError) {
        try self.require("UID", uid, stored: stored)
    }

    /// Checks a precondition on a field of the metadata, unless `wanted` is empty.
    func require(_ field: String, _ wanted: String, stored: String) throws(StatusError) {
        guard !wanted.isEmpty, wanted != stored else { return }
        throw self.storageConflict(
            "Precondition failed: \(field) in precondition: \(wanted), \(field) in object meta: \(stored)"
        )
    }

    /// Returns the error for a stored object that is not as the request expects.
    func storageConflict(_ cause: String) -> StatusError {
        let key = String(decoding: self.codec.keys.key(namespace: self.namespace, name: self.name), as: UTF8.self)
        return .conflict(
            self.groupResource,
            self.name,
            "StorageError: invalid object, Code: 4, Key: \(key), ResourceVersion: 0, AdditionalErrorMsg: \(cause)"
        )
    }
}
