internal import KubernetesAPI

extension ResourceService {
    /// Runs admission on a subresource's object: a Scale, Binding, Eviction or TokenRequest.
    /// - Parameter old: the previous object, for an update.
    func admitted<T: TypedMessage>(
        _ part: T,
        from old: T? = nil,
        _ call: ResourceCall,
        isDryRun: Bool
    ) async throws -> T {
        var attributes = AdmissionAttributes(
            operation: old == nil ? .create : .update,
            call: call,
            object: part.underlying,
            old: old?.underlying,
            isDryRun: isDryRun
        )
        // A policy may rely on the object's namespace.
        if old == nil { try call.placeInNamespace(&attributes.object) }
        try await self.admission.admit(&attributes)
        try await self.admission.validate(&attributes)
        return T(underlying: attributes.object)
    }
}
