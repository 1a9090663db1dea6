/// Watches that ask for a pass. Register them before the informers run.
extension ReconcileLoop {
    /// Asks for a pass after every change in a scope.
    package func watch(_ scope: InformerScope, in informers: SharedInformers) {
        informers.onChange(scope) { _ in self.noteChange() }
    }

    /// Watches a resource, caching only its objects' names and the fields that `keep` copies. Asks for a pass when an
    /// object is added or deleted, or when those fields change.
    package func watch<T: BuiltInObject>(
        _ type: T.Type,
        in informers: SharedInformers,
        keep: @escaping @Sendable (_ whole: T, _ kept: inout T) -> Void
    ) {
        let scope = InformerScope(T.resource)
        informers.transform(scope) { message in
            let whole = T(underlying: message)
            var kept = T()
            kept.objectMeta = MetaV1.ObjectMeta {
                $0.namespace = whole.objectMeta.namespace
                $0.name = whole.objectMeta.name
                $0.uid = whole.objectMeta.uid
                $0.resourceVersion = whole.objectMeta.resourceVersion
            }
            keep(whole, &kept)
            return kept.underlying
        }
        informers.onChange(scope) { change in
            var old = change.old.map(T.init(underlying:))
            old?.objectMeta.resourceVersion = change.metadata.resourceVersion
            if change.new == nil || old?.underlying != change.new { self.noteChange() }
        }
    }
}
