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
        ) { configuration, name, age, _ in
            [name, .count(configuration.webhooks.count), age]
        }
        rows.add(
            Registration.ValidatingWebhookConfiguration.self,
            columns: webhookColumns
        ) { configuration, name, age, _ in
            [name, .count(configuration.webhooks.count), age]
        }
        rows.add(
            Registration.ValidatingAdmissionPolicy.self,
            columns: [.objectName(), .integer("Validations"), "ParamKind", "Age"]
        ) { policy, name, age, _ in
            let kind = policy.spec.paramKind.map { "\($0.apiVersion)/\($0.kind)" }
            return [name, .count(policy.spec.validations.count), .string(kind ?? CellText.unset), age]
        }
        rows.add(
            Registration.ValidatingAdmissionPolicyBinding.self,
            columns: [.objectName(), "PolicyName", "ParamRef", "Age"]
        ) { binding, name, age, _ in
            let reference = binding.spec.paramRef.map { parameters in
                let place = parameters.name.orDefault("*")
                return parameters.namespace.isEmpty ? place : "\(parameters.namespace)/\(place)"
            }
            return [name, .string(binding.spec.policyName), .string(reference ?? CellText.unset), age]
        }
        rows.add(
            APIRegistrationV1.APIService.self,
            columns: [.objectName(), "Service", "Available", "Age"]
        ) { service, name, age, _ in
            let backend = service.spec.service.map { "\($0.namespace)/\($0.name)" } ?? "Local"
            let available = service.status.conditions.first { $0.type == .available }
            let isAvailable = available?.status == .true
            let state = isAvailable ? "True" : "\(available?.status ?? .unknown) (\(available?.reason ?? ""))"
            return [name, .string(backend), .string(available == nil ? "Unknown" : state), age]
        }
        rows.add(
            CoreV1.ComponentStatus.self,
            columns: [.objectName(), "Status", "Message", "Error"]
        ) { component, name, _, _ in
            let health = component.conditions.first { $0.type == .healthy }
            let status = health.map { $0.status == .true ? "Healthy" : "Unhealthy" } ?? "Unknown"
            return [name, .string(status), .string(health?.message ?? ""), .string(health?.error ?? "")]
        }
        rows.addNameAndCreation(APIExtensionsV1.CustomResourceDefinition.self)
    }
}
