internal import Core
internal import KubernetesAPI
internal import Transport

/// The server's own writes, which follow the same rules as those of clients.
extension ResourceService {
    /// The server's own identity.
    static let user = User(name: "system:apiserver", groups: [User.mastersGroup, User.authenticatedGroup])

    /// Returns a call as if a client had made it.
    /// - Parameter request: the client request on whose behalf the call is made; nil for the server's own calls.
    func internalCall<T: TypedMessage>(
        _ type: T.Type,
        namespace: String,
        name: String,
        subresource: String = "",
        for request: ServerRequest? = nil
    ) throws -> ResourceCall {
        guard let definition = self.resources.resource(of: T.groupVersionKind),
            let codec = self.stored.codec(of: definition)
        else { throw StatusError.unknownPath }
        return ResourceCall(
            definition: definition,
            codec: codec,
            request: request ?? self.ownRequest,
            namespace: namespace,
            name: name,
            subresource: subresource
        )
    }

    private var ownRequest: ServerRequest {
        var request = ServerRequest(method: "POST", target: "/?fieldManager=kube-apiserver", time: self.clock.now())
        request.user = Self.user
        return request
    }

    /// Creates an object unless there is one of its name.
    func ensure<T: TypedMessage>(_ object: T) async throws {
        let meta = object.underlying.objectMeta
        guard try await self.stored.find(T.self, namespace: meta.namespace, name: meta.name) == nil else { return }
        do {
            _ = try await self.create(
                object.underlying,
                try self.internalCall(T.self, namespace: meta.namespace, name: "")
            )
        } catch let error as StatusError where error.reason == .alreadyExists {
            // Another server was faster.
        }
    }

    /// Creates an object, or replaces the existing one of the same name.
    func put<T: TypedMessage>(_ object: T) async throws {
        let meta = object.underlying.objectMeta
        let call = try self.internalCall(T.self, namespace: meta.namespace, name: meta.name)
        do {
            _ = try await self.change(call) { old in
                var new = object.underlying
                new.objectMeta.resourceVersion = old.objectMeta.resourceVersion
                return new
            }
        } catch let error as StatusError where error.reason == .notFound {
            try await self.ensure(object)
        }
    }
}
