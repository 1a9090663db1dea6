internal import Documents
internal import KubernetesAPI
internal import Wire

extension TableRows {
    static func addAccess(_ rows: inout Registration) {
        let bindingColumns: [TableColumn] = [
            .objectName(), "Role", "Age", .wide("Users"), .wide("Groups"), .wide("ServiceAccounts"),
        ]
        rows.add(RBACV1.RoleBinding.self, columns: bindingColumns) { binding, name, age in
            Self.binding(name, age: age, role: binding.roleRef, subjects: binding.subjects)
        }
        rows.add(RBACV1.ClusterRoleBinding.self, columns: bindingColumns) { binding, name, age in
            Self.binding(name, age: age, role: binding.roleRef, subjects: binding.subjects)
        }
        rows.add(
            CertificatesV1.CertificateSigningRequest.self,
            columns: [.objectName(), "Age", "SignerName", "Requestor", "RequestedDuration", "Condition"]
        ) { request, name, age in
            let duration = request.spec.expirationSeconds.map { HumanDuration.text(.seconds(Int64($0))) }
            return [
                name, age, .string(CellText.orNone(request.spec.signerName)), .string(request.spec.username),
                .string(CellText.orNone(duration)), .string(request.conditionText),
            ]
        }
        rows.add(CertificatesV1.ClusterTrustBundle.self, columns: [.objectName(), "SignerName"]) {
            bundle,
            name,
            _ in [name, .string(CellText.orNone(bundle.spec.signerName))]
        }
        rows.share(CertificatesV1.ClusterTrustBundle.schema, with: CertificatesV1beta1.ClusterTrustBundle.schema)
        let certificateColumns: [TableColumn] = [
            .objectName(), "PodName", "ServiceAccountName", "NodeName", "SignerName", "State",
            "UnverifiedUserAnnotations",
        ]
        rows.add(CertificatesV1.PodCertificateRequest.self, columns: certificateColumns) { request, name, _ in
            let spec = request.spec
            return [
                name, .string(spec.podName), .string(spec.serviceAccountName), .string(spec.nodeName),
                .string(spec.signerName), .string(request.answer?.rawValue ?? "Pending"),
                .string(CellText.labels(spec.unverifiedUserAnnotations)),
            ]
        }
        rows.addNameAndCreation(RBACV1.ClusterRole.self)
        rows.addNameAndCreation(RBACV1.Role.self)
    }

    private static func binding(
        _ name: JSONValue,
        age: JSONValue,
        role: RBACV1.RoleRef,
        subjects: [RBACV1.Subject]
    ) -> [JSONValue] {
        func names(_ kind: String) -> JSONValue {
            let texts = subjects.filter { $0.kind == kind }
                .map { kind == "ServiceAccount" ? "\($0.namespace)/\($0.name)" : $0.name }
            return .string(texts.joined(separator: ", "))
        }
        return [
            name, .string("\(role.kind)/\(role.name)"), age, names("User"), names("Group"), names("ServiceAccount"),
        ]
    }
}

extension CertificatesV1.CertificateSigningRequest {
    /// The state as tables and descriptions show it: "Pending", "Approved,Issued".
    package var conditionText: String {
        let types = Set(self.status.conditions.map(\.type))
        var text = types.contains(.denied) ? "Denied" : types.contains(.approved) ? "Approved" : "Pending"
        if types.contains(.failed) { text += ",Failed" }
        if !self.status.certificate.isEmpty { text += ",Issued" }
        return text
    }
}
