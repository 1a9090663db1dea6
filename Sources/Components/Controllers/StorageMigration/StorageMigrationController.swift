internal import APIRules
internal import ControllerRuntime
internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// Carries out StorageVersionMigrations (KEP-4192). The work key is the resource, so that its migrations run one after
/// the other.
struct StorageMigrationController: Controller {
    typealias Migration = StorageMigrationV1.StorageVersionMigration
    private typealias Definition = APIExtensionsV1.CustomResourceDefinition

    static let name = "storage-version-migrator-controller"
    /// The time that a migration waits for its resource, whose CRD may have been created together with it.
    private static let timeout = Duration.seconds(60)

    let resources: ResourceRegistry

    var watches: [Watch<String>] {
        [
            Watch(Migration.resource) { change, _ in
                [(change.new ?? change.old)?.as(Migration.self)?.target.description].compactMap(\.self)
            },
            Watch(Definition.resource) { change, _ in [change.metadata.name] }.outlines(),
        ]
    }

    func reconcile(_ key: String, _ world: borrowing World, now: Instant) -> Reconciliation {
        let migrations = world.list(Migration.self).filter { $0.target.description == key }
        let definition = world.get(Definition.self, ObjectKey(name: key))
        let running = migrations.first { $0.isTrue(.running) }
        if let running, running.hasEnded { return Self.conclude(running, definition, now: now) }
        guard let migration = running ?? migrations.filter({ !$0.hasEnded }).min(by: { $0.creation < $1.creation })
        else { return Reconciliation() }
        let builtIn = self.resources.resources.filter { $0.storagePrefix != nil }.map(\.groupVersionResource)
        let served = builtIn + world.customResources.filter { !$0.isAggregated }.map(\.resource)
        guard let resource = served.first(where: { $0.groupResource == migration.target }) else {
            let deadline = migration.creation + Self.timeout
            guard now < deadline else { return migration.failing("resource does not exist in discovery", now: now) }
            var result = Reconciliation()
            result.requeue(at: deadline)
            return result
        }
        guard running == nil else { return MigrationPass(migration: migration, resource: resource, now: now).start() }
        let reason = "MigrationRunning"
        let message = "Migration \(migration.metadata.name) is running"
        let mark = definition.map { Self.mark($0, .true, reason: reason, message: message, now: now) }
        let start = migration.setting(.running, reason: reason, message: "The migration is running", now: now)
        return Reconciliation([mark, start].compactMap(\.self))
    }

    private static func conclude(_ migration: Migration, _ definition: Definition?, now: Instant) -> Reconciliation {
        let end = migration.setting(
            .running,
            .false,
            reason: "MigrationCompleted",
            message: "Migration completed",
            now: now
        )
        guard var definition, definition.isTrue(.storageMigrating) else { return Reconciliation([end]) }
        var reason = "MigrationFailed"
        var message = "The migration has failed"
        if migration.isTrue(.succeeded) {
            reason = "MigrationSucceeded"
            message = "The migration has succeeded"
            // If the CRD has changed meanwhile, objects may have been written in another storage version.
            let mark = definition.status.conditions.first { $0.type == .storageMigrating }
            if mark?.observedGeneration == definition.metadata.generation {
                definition.status.storedVersions = definition.spec.versions.filter(\.storage).map(\.name)
                message += " and the stored versions have been updated"
            } else {
                message += " but the stored versions have not been updated due to a generation mismatch"
            }
        }
        return Reconciliation([Self.mark(definition, .false, reason: reason, message: message, now: now), end])
    }

    /// Writes a CRD's status with the condition `StorageMigrating`, unless the CRD has changed since it was read.
    private static func mark(
        _ definition: Definition,
        _ status: MetaV1.ConditionStatus,
        reason: String,
        message: String,
        now: Instant
    ) -> Write {
        var marked = definition
        marked.set(.storageMigrating, status: status, reason: reason, message: message, now: now)
        if let place = marked.status.conditions.firstIndex(where: { $0.type == .storageMigrating }) {
            marked.status.conditions[place].observedGeneration = definition.metadata.generation
        }
        let patch: JSONValue = [
            "metadata": ["resourceVersion": .string(definition.metadata.resourceVersion)],
            "status": marked.status.underlying.jsonValue,
        ]
        return Write(.patchStatus(Definition.resource, ObjectKey(definition.metadata), patch))
    }
}

extension StorageMigrationV1.StorageVersionMigration {
    fileprivate var hasEnded: Bool { self.isTrue(.succeeded) || self.isTrue(.failed) }
    fileprivate var creation: Instant { self.metadata.creationTimestamp.instant }

    /// Returns the write that sets a condition.
    func setting(
        _ stage: Stage,
        _ status: MetaV1.ConditionStatus = .true,
        reason: String,
        message: String,
        now: Instant
    ) -> Write {
        var migration = self
        let condition = MetaV1.Condition {
            $0.type = stage.rawValue
            $0.status = status
            $0.reason = reason
            $0.message = message
            $0.lastTransitionTime = MetaV1.Time(now)
        }
        let others = self.status.conditions.filter { $0.type != stage.rawValue }
        migration.status.conditions = stage == .running ? [condition] + others : others + [condition]
        return .updateStatus(migration)
    }

    /// Ends the migration as failed.
    func failing(_ message: String, now: Instant) -> Reconciliation {
        Reconciliation([self.setting(.failed, reason: "StorageVersionMigrationFailed", message: message, now: now)])
    }
}
