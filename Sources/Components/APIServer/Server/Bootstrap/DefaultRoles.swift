internal import KubernetesAPI
internal import Wire

/// Makes the roles and bindings that every cluster has, and keeps them.
struct DefaultRoles: Sendable {
    let service: ResourceService

    /// Makes what is missing and completes what is there, all at once so that the store writes it to disk together.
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

    /// - Parameter correct: nil: the object has to be made anew.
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
