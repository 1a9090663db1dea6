internal import Core
internal import KubernetesAPI

/// Creates and maintains the default FlowSchemas and priority levels.
struct FlowObjects: Sendable {
    private static let dangling = "Dangling"

    let service: ResourceService

    /// Creates the missing objects, concurrently so that the store batches the disk writes.
    func make() async throws {
        try await withThrowingTaskGroup(of: Void.self) { group in
            for level in FlowTable.levels { group.addTask { try await self.service.ensure(level) } }
            for schema in FlowTable.schemas { group.addTask { try await self.service.ensure(schema) } }
            try await group.waitForAll()
        }
    }

    /// Reverts changes to the default objects, and updates the `Dangling` condition of all FlowSchemas.
    func keep() async throws {
        for level in FlowTable.levels {
            try await self.keep(level) {
                $0.spec == level.spec
            } edit: {
                $0.spec = level.spec
            }
        }
        for schema in FlowTable.schemas {
            try await self.keep(schema) {
                $0.spec == schema.spec
            } edit: {
                $0.spec = schema.spec
            }
        }
        try await self.sayWhatDangles()
    }

    /// Corrects an object: a mandatory one always, a suggested one as long as it is marked to follow the table.
    private func keep<T: TypedMessage>(
        _ wanted: T,
        isSame: (T) -> Bool,
        edit: @Sendable (inout T) -> Void
    ) async throws {
        let name = wanted.underlying.objectMeta.name
        guard let found = try await self.service.stored.find(T.self, name: name), !isSame(found) else { return }
        let follows = found.underlying.objectMeta.annotations[FlowTable.autoupdate] == "true"
        guard follows || FlowTable.mandatory.contains(name) else { return }
        _ = try await self.service.change(try self.service.internalCall(T.self, namespace: "", name: name)) { old in
            var object = T(underlying: old)
            edit(&object)
            return object.underlying
        }
    }

    /// Sets each FlowSchema's `Dangling` condition, which is true if its priority level does not exist.
    private func sayWhatDangles() async throws {
        let stored = self.service.stored
        let levels = Set(try await stored.list(FlowControlV1.PriorityLevelConfiguration.self).map(\.metadata.name))
        for schema in try await stored.list(FlowControlV1.FlowSchema.self) {
            let level = schema.spec.priorityLevelConfiguration.name
            let isThere = levels.contains(level)
            let known = schema.status.conditions.first { $0.type == Self.dangling }
            guard known?.status != (isThere ? .false : .true) else { continue }
            let name = schema.metadata.name
            let call = try self.service.internalCall(
                FlowControlV1.FlowSchema.self,
                namespace: "",
                name: name,
                subresource: "status"
            )
            let now = MetaV1.Time(self.service.clock.now())
            _ = try await self.service.change(call) { old in
                var object = FlowControlV1.FlowSchema(underlying: old)
                object.status.conditions.removeAll { $0.type == Self.dangling }
                object.status.conditions.append(Self.condition(level, isThere: isThere, now))
                return object.underlying
            }
        }
    }

    private static func condition(
        _ level: String,
        isThere: Bool,
        _ now: MetaV1.Time
    ) -> FlowControlV1.FlowSchemaCondition {
        FlowControlV1.FlowSchemaCondition {
            $0.type = Self.dangling
            $0.status = isThere ? .false : .true
            $0.lastTransitionTime = now
            $0.reason = isThere ? "Found" : "NotFound"
            $0.message =
                "This FlowSchema references the PriorityLevelConfiguration object named \"\(level)\" "
                + (isThere ? "and it exists" : "but there is no such object")
        }
    }
}
