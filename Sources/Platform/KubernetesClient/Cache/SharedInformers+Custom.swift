internal import Synchronization

extension SharedInformers {
    /// The informer state for custom resources.
    struct Custom {
        var indexes: [ObjectIndex] = []
        var handlers: [CustomHandler] = []
        /// The watched scopes, each with a unique number, so that a recreated one is recognized as new.
        var scopes: [InformerScope: UInt64] = [:]
        var lastNumber: UInt64 = 0
    }

    /// Watches all custom resources, following CRDs as they are added and removed, and calls `handler` for changes to
    /// their objects. Call it before `run`.
    package func onCustomChange(indexes: [ObjectIndex] = [], _ handler: @escaping CustomHandler) {
        let isFirst = self.state.withLock { state in
            defer {
                state.custom.indexes += indexes
                state.custom.handlers.append(handler)
            }
            return state.custom.handlers.isEmpty
        }
        guard isFirst else { return }
        self.onChange(InformerScope(APIExtensionsV1.CustomResourceDefinition.resource)) { [unowned self] _ in
            self.followDefinitions()
        }
    }

    private func followDefinitions() {
        self.state.withLock { state in
            state.world.readDefinitions()
            let wanted = Set(state.world.customResources.map { InformerScope($0.resource) })
            for scope in state.custom.scopes.keys where !wanted.contains(scope) {
                state.custom.scopes[scope] = nil
                state.scopes.remove(scope)
                state.handlers[scope] = nil
                state.world.forget(scope)
            }
            for scope in wanted where state.custom.scopes[scope] == nil {
                state.custom.lastNumber += 1
                state.custom.scopes[scope] = state.custom.lastNumber
                state.scopes.insert(scope)
                state.world.unlisted.insert(scope.resource)
                for index in state.custom.indexes { state.world[scope].add(index) }
                state.handlers[scope] = state.custom.handlers.map { handler in { handler(scope.resource, $0) } }
            }
        }
        self.definitionsChanged.yield()
    }

    /// Watches custom resources until cancelled.
    func runCustom() async {
        await withDiscardingTaskGroup { group in
            var running: [InformerScope: (number: UInt64, stop: AsyncStream<Never>.Continuation)] = [:]
            for await _ in self.definitionChanges {
                let wanted = self.state.withLock { $0.custom.scopes }
                for (scope, one) in running where wanted[scope] != one.number {
                    one.stop.finish()
                    running[scope] = nil
                }
                for (scope, number) in wanted where running[scope] == nil {
                    let (stopped, stop) = AsyncStream<Never>.makeStream()
                    running[scope] = (number, stop)
                    group.addTask { await self.reflect(scope, number, until: stopped) }
                }
            }
            group.cancelAll()
        }
    }

    private func reflect(_ scope: InformerScope, _ number: UInt64, until stopped: AsyncStream<Never>) async {
        await race {
            _ = try? await self.reflect(scope, seed: self.seed ^ number &* 7919)
        } against: {
            for await _ in stopped {}
        }
    }
}
