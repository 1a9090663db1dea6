internal import KubernetesAPI
internal import Wire

/// Validation of StorageVersionMigrations.
enum StorageMigrationRules {
    private typealias Migration = StorageMigrationV1.StorageVersionMigration

    static func register(_ table: inout ValidationRules.Registration) {
        table.always(Migration.self) { Self.errors($0.target) }
        table.onStatus(Migration.self) { Self.versionErrors($0, from: $1) + Self.conditionErrors($0, from: $1) }
    }

    private static func errors(_ target: GroupResource) -> [FieldError] {
        let path: FieldPath = "spec.resource.resource"
        let errors: [FieldError] =
            target.resource.isEmpty
            ? [.required(path, "resource is required to be set")]
            : Check.name(target.resource, at: path, rule: NameRules.dns1035Label)
        return errors + Check.name(unlessEmpty: target.group, "spec.resource.group", NameRules.dnsSubdomain)
    }

    private static func versionErrors(_ migration: Migration, from old: Migration) -> [FieldError] {
        let version = migration.status.resourceVersion
        let former = old.status.resourceVersion
        var details: [String] = []
        if version.hasPrefix("0") || !version.utf8.allSatisfy(NameRules.isDigit) {
            details.append("resource version is not well formed: \(version)")
        }
        if !former.isEmpty, version != former { details.append(Check.immutable) }
        return details.map { .invalid("status.resourceVersion", version, $0) }
    }

    private static func conditionErrors(_ migration: Migration, from old: Migration) -> [FieldError] {
        var details: [String] = []
        if migration.isTrue(.succeeded), migration.isTrue(.failed) {
            details.append("Both success and failed conditions cannot be true at the same time")
        }
        for (stage, name) in [(Migration.Stage.succeeded, "Success"), (.failed, "Failed")]
        where old.isTrue(stage) && !migration.isTrue(stage) {
            details.append("\(name) condition cannot be set to false once it is true")
        }
        let conditions = migration.status.conditions
        let path = FieldPath("status.conditions")
        return Check.conditions(conditions, path) + details.map { .invalid(path, .structures(conditions), $0) }
    }
}
