internal import KubernetesAPI

/// Creates and maintains the default roles and bindings.
struct DefaultRoles: Sendable {
    let service: ResourceService

    /// Creates or completes the default objects, concurrently so that the store batches the disk writes.
    func keep() async throws {
        try await withThrowingTaskGroup(of: Void.self) { group in
            let table = RoleTable.builtIn(with: self.service.features)
            for role in table.clusterRoles {
                group.addTask { try await self.keep(role) { RoleReconciliation.corrected($0, by: role) } }
            }
            for role in table.roles {
                group.addTask { try await self.keep(role) { RoleReconciliation.corrected($0, by: role) } }
            }
            for binding in table.clusterRoleBindings {
                group.addTask { try await self.keep(binding) { RoleReconciliation.corrected($0, by: binding) } }
            }
            for binding in table.roleBindings {
                group.addTask { try await self.keep(binding) { RoleReconciliation.corrected($0, by: binding) } }
            }
            try await group.waitForAll()
        }
    }

    /// - Parameter correct: returns the corrected object, or nil if it has to be deleted and created again.
    private func keep<T: TypedMessage>(_ wanted: T, correct: @Sendable (T) -> T?) async throws {
        let meta = wanted.underlying.objectMeta
        guard let found = try await self.service.stored.find(T.self, namespace: meta.namespace, name: meta.name) else {
            return try await self.service.ensure(wanted)
        }
        guard RoleReconciliation.follows(found.underlying.objectMeta) else { return }
        guard let corrected = correct(found) else {
            let call = try self.service.internalCall(T.self, namespace: meta.namespace, name: meta.name)
            try await self.service.delete(call, DeletionRequest())
            return try await self.service.ensure(wanted)
        }
        guard corrected.underlying != found.underlying else { return }
        let call = try self.service.internalCall(T.self, namespace: meta.namespace, name: meta.name)
        // The object may have changed since it was looked at.
        _ = try await self.service.change(call) { (correct(T(underlying: $0)) ?? found).underlying }
    }
}
