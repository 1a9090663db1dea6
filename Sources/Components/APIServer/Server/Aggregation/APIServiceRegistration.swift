internal import APIRules
internal import Core
internal import KubernetesAPI
internal import Logging

/// Registers the APIServices of the group versions that this server serves: built-in ones once at startup, and those of
/// custom resources for as long as their CRDs exist.
struct APIServiceRegistration: Sendable {
    typealias APIService = APIRegistrationV1.APIService

    static let label = "kube-aggregator.kubernetes.io/automanaged"
    private static let once = "onstart"
    private static let always = "true"
    /// The groups that get no APIService: that of APIServices themselves, and that of the metrics API, because Helm
    /// refuses to install metrics-server while its APIService exists.
    private static let unregisteredGroups = [APIService.schema.group, MetricsV1.NodeMetrics.schema.group]

    let service: ResourceService
    let services: APIServices

    private var builtIn: [APIService] {
        let groups = ResourceRegistry.builtIn(with: self.service.features).groups
        return groups.filter { !Self.unregisteredGroups.contains($0.group) }.map { group in
            Self.local(
                group,
                management: Self.once,
                groupPriority: group.groupPriorityMinimum,
                versionPriority: group.versionPriority
            )
        }
    }

    /// Creates the missing built-in APIServices, concurrently so that the store batches the disk writes, and deletes
    /// the obsolete ones.
    func announceBuiltIn() async throws {
        let wanted = self.builtIn
        let present = try await self.services.objects.list().map { APIService(underlying: $0) }
        let names = Set(wanted.map(\.metadata.name))
        let obsolete = present.filter { $0.management == Self.once && !names.contains($0.metadata.name) }
        try await withThrowingTaskGroup(of: Void.self) { group in
            for service in wanted {
                let found = present.first { $0.metadata.name == service.metadata.name }
                group.addTask { try await self.keep(service, found) }
            }
            for service in obsolete { group.addTask { try await self.delete(service) } }
            try await group.waitForAll()
        }
    }

    /// Reconciles the APIServices of custom resources until the task is cancelled.
    func run() async {
        let (changes, changed) = AsyncStream<Void>.makeStream(bufferingPolicy: .bufferingNewest(1))
        self.services.notify(changed)
        self.service.stored.catalog.notify(changed)
        changed.yield()
        for await _ in changes {
            do {
                try await self.keepCustom()
            } catch {
                if Task.isCancelled { return }
                self.service.logger.warning(
                    "failed to register APIServices for CRDs",
                    metadata: [LogKey.error: "\(error)"]
                )
                changed.yield()
                try? await self.service.clock.sleep(for: .milliseconds(100))
            }
        }
    }

    private func keepCustom() async throws {
        let versions = Set(self.service.resources.resources.filter { $0.custom != nil }.map(\.apiVersion))
        let wanted = self.service.resources.groups.filter { versions.contains($0.apiVersion) }
            // Among those of the same priority, versions are put in order by their names.
            .map { Self.local($0, management: Self.always, groupPriority: 1000, versionPriority: 100) }
        let present = self.services.all
        let names = Set(wanted.map(\.metadata.name))
        for service in wanted {
            try await self.keep(service, present.first { $0.metadata.name == service.metadata.name })
        }
        for service in present where service.management == Self.always && !names.contains(service.metadata.name) {
            try await self.delete(service)
        }
    }

    private static func local(
        _ group: APIGroupDefinition,
        management: String,
        groupPriority: Int32,
        versionPriority: Int32
    ) -> APIService {
        APIService {
            $0.metadata.name = "\(group.version).\(group.group)"
            $0.metadata.labels = [Self.label: management]
            $0.spec.group = group.group
            $0.spec.version = group.version
            $0.spec.groupPriorityMinimum = groupPriority
            $0.spec.versionPriority = versionPriority
        }
    }

    /// Creates an APIService, or corrects its spec if it is still managed automatically.
    private func keep(_ wanted: APIService, _ found: APIService?) async throws {
        guard let found else { return try await self.service.ensure(wanted) }
        guard found.management != nil, found.spec != wanted.spec else { return }
        let name = wanted.metadata.name
        let call = try self.service.internalCall(APIService.self, namespace: "", name: name)
        _ = try await self.service.change(call) { old in
            var object = APIService(underlying: old)
            object.spec = wanted.spec
            return object.underlying
        }
    }

    private func delete(_ service: APIService) async throws {
        do {
            _ = try await self.services.objects.update(namespace: "", name: service.metadata.name) { current in
                APIService(underlying: current).management == service.management ? .delete : .none
            }
        } catch let error as StatusError where error.reason == .notFound {
            // Another server was faster.
        }
    }
}

extension APIRegistrationV1.APIService {
    /// The value of the auto-management label; nil if the APIService is managed by its creator.
    fileprivate var management: String? { self.metadata.labels[APIServiceRegistration.label] }
}
