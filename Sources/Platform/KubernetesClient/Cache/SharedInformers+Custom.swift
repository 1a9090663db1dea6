internal import Logs
internal import Synchronization

extension SharedInformers {
    /// The informer state for custom resources.
    struct Custom {
        var indexes: [ObjectIndex] = []
        var handlers: [CustomHandler] = []
        /// The watched scopes, each with a unique number, so that a recreated one is recognized as new.
        var scopes: [InformerScope: UInt64] = [:]
        var lastNumber: UInt64 = 0
        /// Signals a change of the APIServices.
        let servicesChanged = WakeupSignal()
    }

    /// The interval at which the kinds of aggregated servers are discovered, as in kube-controller-manager.
    private static let discoveryInterval = Duration.seconds(30)
    /// The same while the discovery lacks a server that is available, as that of another control plane does at first.
    private static let discoveryRetryInterval = Duration.seconds(5)

    /// Watches all custom resources, following CRDs and APIServices as they are added and removed, and calls `handler`
    /// for changes to their objects. Call it before `run`.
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
        self.onChange(InformerScope(APIRegistrationV1.APIService.resource)) { [unowned self] _ in
            self.followDefinitions()
            self.state.withLock { $0.custom.servicesChanged }.signal()
        }
    }

    /// Discovers the kinds of aggregated servers until cancelled. Without such servers, no timer runs.
    private func followDiscovery() async {
        let wakeup = self.state.withLock { $0.custom.servicesChanged }
        while !Task.isCancelled {
            let services = self.world.aggregatedServices
            guard !services.isEmpty else {
                self.logger.ceased(to: "discover aggregated APIs")
                self.state.withLock { $0.world.aggregatedVersions = [] }
                await wakeup.wait()
                continue
            }
            let isComplete = await self.discover(services)
            await wakeup.wait(atMost: isComplete ? Self.discoveryInterval : Self.discoveryRetryInterval, on: self.clock)
        }
    }

    /// Returns true if all servers that are available have been discovered.
    private func discover(_ services: [APIRegistrationV1.APIService]) async -> Bool {
        let versions: [AggregatedVersion]
        do {
            let groups = try await self.client.discovery(at: "/apis")
            versions = AggregatedVersion.all(named: Set(services.map(\.metadata.name)), in: groups)
            self.logger.succeeded(to: "discover aggregated APIs")
        } catch {
            self.logger.failed(to: "discover aggregated APIs", cause: error, holdsUpLoop: true)
            return false
        }
        self.state.withLock { $0.world.aggregatedVersions = versions }
        self.followDefinitions()
        let answering = self.world.answeringServices
        return services.allSatisfy { !$0.isAvailable || answering.contains($0.metadata.name) }
    }

    private func followDefinitions() {
        self.state.withLock { state in
            state.world.readDefinitions()
            let wanted = Set(state.world.customResources.filter(\.isWatchable).map { InformerScope($0.resource) })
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
            if self.state.withLock({ !$0.custom.handlers.isEmpty }) {
                group.addTask { await Loop.run("discovery") { await self.followDiscovery() } }
            }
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
