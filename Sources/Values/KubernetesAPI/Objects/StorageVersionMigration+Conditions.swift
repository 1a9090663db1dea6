extension StorageMigrationV1.StorageVersionMigration {
    /// The types of a migration's conditions.
    package enum Stage: String, Sendable {
        case running = "Running"
        case succeeded = "Succeeded"
        case failed = "Failed"
    }

    /// The resource to migrate.
    package var target: GroupResource {
        GroupResource(group: self.spec.resource.group, resource: self.spec.resource.resource)
    }

    /// True if the migration has this condition with the status `True`.
    package func isTrue(_ stage: Stage) -> Bool {
        self.status.conditions.contains { $0.type == stage.rawValue && $0.status == .true }
    }
}
