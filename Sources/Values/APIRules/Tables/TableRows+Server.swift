internal import Documents
internal import KubernetesAPI
internal import Wire

extension TableRows {
    /// The kinds that configure the server itself.
    static func addServer(_ rows: inout Registration) {
        typealias Registration = AdmissionRegistrationV1
        let webhookColumns: [TableColumn] = [.objectName(), .integer("Webhooks"), "Age"]
        rows.add(
            Registration.MutatingWebhookConfiguration.self,
            columns: webhookColumns
        ) { configuration, name, age in
            [name, .count(configuration.webhooks.count), age]
        }
        rows.add(
            Registration.ValidatingWebhookConfiguration.self,
            columns: webhookColumns
        ) { configuration, name, age in
            [name, .count(configuration.webhooks.count), age]
        }
        rows.add(
            Registration.ValidatingAdmissionPolicy.self,
            columns: [.objectName(), .integer("Validations"), "ParamKind", "Age"]
        ) { policy, name, age in
            [name, .count(policy.spec.validations.count), .string(policy.spec.paramKindText), age]
        }
        rows.add(
            Registration.MutatingAdmissionPolicy.self,
            columns: [.objectName(), .integer("Mutations"), "ParamKind", "Age"]
        ) { policy, name, age in
            [name, .count(policy.spec.mutations.count), .string(policy.spec.paramKindText), age]
        }
        let bindingColumns: [TableColumn] = [.objectName(), "PolicyName", "ParamRef", "Age"]
        rows.add(Registration.ValidatingAdmissionPolicyBinding.self, columns: bindingColumns) { binding, name, age in
            [name, .string(binding.spec.policyName), .string(binding.spec.paramRefText), age]
        }
        rows.add(Registration.MutatingAdmissionPolicyBinding.self, columns: bindingColumns) { binding, name, age in
            [name, .string(binding.spec.policyName), .string(binding.spec.paramRefText), age]
        }
        rows.add(
            APIRegistrationV1.APIService.self,
            columns: [.objectName(), "Service", "Available", "Age"]
        ) { service, name, age in
            let backend = service.spec.service.map { "\($0.namespace)/\($0.name)" } ?? "Local"
            let available = service.availability
            let state = service.isAvailable ? "True" : "\(available?.status ?? .unknown) (\(available?.reason ?? ""))"
            return [name, .string(backend), .string(available == nil ? "Unknown" : state), age]
        }
        rows.add(
            CoreV1.ComponentStatus.self,
            columns: [.objectName(), "Status", "Message", "Error"]
        ) { component, name, _ in
            let health = component.conditions.first { $0.type == .healthy }
            let status = health.map { $0.status == .true ? "Healthy" : "Unhealthy" } ?? "Unknown"
            return [name, .string(status), .string(health?.message ?? ""), .string(health?.error ?? "")]
        }
        Self.addDefinitions(&rows)
    }

    private static func addDefinitions(_ rows: inout Registration) {
        let columns: [TableColumn] = [
            .objectName(), "Scope", "Versions", .date("Created At"), .wide("Group"), .wide("Kind"), .wide("ShortNames"),
            TableColumn(name: "Established", type: "boolean", priority: 1),
        ]
        rows.add(APIExtensionsV1.CustomResourceDefinition.self, columns: columns) { definition, name, _ in
            let spec = definition.spec
            let versions = spec.versions.filter(\.served).map { $0.storage ? "\($0.name)(storage)" : $0.name }
            return [
                name, .string(spec.scope.rawValue), .string(versions.sorted().joined(separator: ",")),
                TableRow.date(definition.metadata.creationTimestamp), .string(spec.group), .string(spec.names.kind),
                .string(spec.names.shortNames.joined(separator: ",")), .bool(definition.isTrue(.established)),
            ]
        }
    }

    static func addMigrations(_ rows: inout Registration) {
        typealias Migration = StorageMigrationV1.StorageVersionMigration
        rows.add(Migration.self, columns: ["Name", "Resource", "Status"]) { migration, name, _ in
            let stage = [Migration.Stage.failed, .succeeded, .running].first(where: migration.isTrue)
            return [name, .string(migration.target.description), .string(stage?.rawValue ?? "Unknown")]
        }
        rows.share(Migration.schema, with: StorageMigrationV1beta1.StorageVersionMigration.schema)
    }
}

extension AdmissionPolicySpec {
    fileprivate var paramKindText: String { self.paramKind.map { "\($0.apiVersion)/\($0.kind)" } ?? CellText.unset }
}

extension AdmissionBindingSpec {
    fileprivate var paramRefText: String {
        self.paramRef.map { "\($0.namespace.orDefault("*"))/\($0.name.orDefault("*"))" } ?? CellText.unset
    }
}
