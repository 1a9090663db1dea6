internal import KubernetesAPI
internal import Store

/// Deletes an object that cannot be read, for a client that asks for just that (KEP-3926). Neither admission nor
/// finalizers apply, so it takes a permission of its own.
struct UnsafeDeletion: Sendable {
    /// The name of the field of `DeleteOptions`.
    static let option = "ignoreStoreReadErrorWithClusterBreakingPotential"
    private static let verb = "unsafe-delete-ignore-read-errors"

    let store: any KeyValueStore
    let authorizer: any Authorizer

    /// Returns the error for a request that must not have the option.
    static func error(_ detail: String, at path: FieldPath = FieldPath(Self.option)) -> FieldError {
        .invalid(path, .bool(true), detail)
    }

    /// Throws `Forbidden` without the permission, and `Conflict` if the object can be read.
    func delete(_ call: ResourceCall, isDryRun: Bool) async throws -> MetaV1.Status {
        call.request.notes.annotate("apiserver.k8s.io/unsafe-delete-ignore-read-error", "")
        var question = AuthorizationRequest(call.request)
        question.verb = Self.verb
        let decision = try await self.authorizer.decide(question)
        guard decision.isAllowed else {
            let cause = "not permitted to do \"\(Self.verb)\", reason: \(decision.reason)"
            throw StatusError.forbidden(call.groupResource, call.name, cause)
        }
        let key = call.codec.keys.key(namespace: call.namespace, name: call.name)
        guard try await !self.isReadable(key, call) else {
            throw call.storageConflict("unsafe deletion is not allowed because the object is decodable from storage")
        }
        if !isDryRun { _ = try await self.store.delete(key, expectedModRevision: nil) }
        return MetaV1.Status {
            $0.status = "Success"
            $0.code = 200
            $0.details = MetaV1.StatusDetails {
                $0.name = call.name
                $0.kind = call.definition.kind
            }
        }
    }

    private func isReadable(_ key: [UInt8], _ call: ResourceCall) async throws -> Bool {
        do {
            guard let value = try await self.store.get(key).value else {
                throw StatusError.notFound(call.groupResource, call.name)
            }
            return (try? call.codec.decode(value)) != nil
        } catch let error as StoreError where error.code == .damaged || error.cause is EncryptionError {
            return false
        }
    }
}
