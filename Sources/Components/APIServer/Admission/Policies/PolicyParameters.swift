internal import KubernetesAPI

/// Resolves the parameter objects that bindings pass to policies.
struct PolicyParameters: Sendable {
    /// An error resolving the parameters, in Kubernetes' wording.
    struct ParameterError: Error {
        var text: String
    }

    let stored: StoredObjects

    /// The storage codec of a policy's `paramKind`; nil when the policy has none.
    /// - Throws: `ParameterError` when there is no such kind.
    func codec(_ kind: AdmissionRegistrationV1.ParamKind?) throws(ParameterError) -> StorageCodec? {
        guard let kind else { return nil }
        let name = GroupVersionKind(apiVersion: kind.apiVersion, kind: kind.kind)
        guard let definition = self.stored.resources.resource(of: name), let codec = self.stored.codec(of: definition)
        else {
            let text = "\(kind.apiVersion), Kind=\(kind.kind)"
            throw ParameterError(text: "failed to find resource referenced by paramKind: '\(text)'")
        }
        return codec
    }

    /// Returns the parameters to evaluate a policy with; a single nil if the policy or the binding has none.
    func values(
        _ codec: StorageCodec?,
        reference: AdmissionRegistrationV1.ParamRef?,
        kind: AdmissionRegistrationV1.ParamKind?,
        namespace: String
    ) async throws -> [Message?] {
        guard let codec, let kind, let reference else { return [nil] }
        let isNamespaced = codec.definition.isNamespaced
        if !isNamespaced, !reference.namespace.isEmpty {
            throw ParameterError(text: "paramRef.namespace must not be provided for a cluster-scoped `paramKind`")
        }
        let place = reference.namespace.isEmpty ? namespace : reference.namespace
        if isNamespaced, place.isEmpty {
            let text = "cannot use namespaced paramRef in policy binding that matches cluster-scoped resources"
            throw ParameterError(text: text)
        }
        let objects = self.stored.objects(codec)
        let found: [Message]
        if !reference.name.isEmpty {
            let object = try await objects.find(namespace: isNamespaced ? place : "", name: reference.name)
            found = object.map { [$0] } ?? []
        } else if let selector = reference.selector {
            let labels = try LabelSelector(selector)
            found = try await objects.list(namespace: isNamespaced ? place : nil)
                .filter { labels.matches($0.objectMeta.labels) }
        } else {
            throw ParameterError(text: "one of name or selector must be provided")
        }
        if found.isEmpty, reference.parameterNotFoundAction == .deny {
            throw ParameterError(text: "no params found for policy binding with `Deny` parameterNotFoundAction")
        }
        let wanted = GroupVersionKind(apiVersion: kind.apiVersion, kind: kind.kind)
        let schema = self.stored.resources.resource(of: wanted)?.schema ?? codec.definition.schema
        return found.map { VersionConversion.convert($0, to: schema) }
    }
}
