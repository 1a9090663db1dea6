/// The fields that field selectors may use, by kind. All kinds have `metadata.name`, and namespaced ones
/// `metadata.namespace`.
enum SelectableFields {
    /// A field label and the path of its value, which by default is the label itself.
    struct Field: ExpressibleByStringLiteral {
        var label: String
        var path: String

        init(stringLiteral label: String) { self.init(label, path: label) }

        init(_ label: String, path: String) {
            self.label = label
            self.path = path
        }
    }

    /// The selectable fields by message type; `DeclaredPathTests` checks the paths against the schema.
    static let fields: [MessageSchema: [Field]] = [
        CoreV1.Event.schema: [
            "involvedObject.apiVersion", "involvedObject.fieldPath", "involvedObject.kind", "involvedObject.name",
            "involvedObject.namespace", "involvedObject.resourceVersion", "involvedObject.uid", "reason",
            "reportingComponent", Field("source", path: "source.component"), "type",
        ],
        EventsV1.Event.schema: [
            "regarding.apiVersion", "regarding.fieldPath", "regarding.kind", "regarding.name", "regarding.namespace",
            "regarding.resourceVersion", "regarding.uid", "reason", "reportingController", "type",
        ],
        CoreV1.Namespace.schema: ["status.phase"],
        CoreV1.Node.schema: ["spec.unschedulable"],
        CoreV1.Pod.schema: [
            Field("spec.host", path: "spec.nodeName"), "spec.hostNetwork", "spec.nodeName", "spec.restartPolicy",
            "spec.schedulerName", "spec.serviceAccountName", "status.nominatedNodeName", "status.phase",
            "status.podIP", "status.podIPs",
        ],
        CoreV1.ReplicationController.schema: ["status.replicas"],
        CoreV1.Secret.schema: ["type"],
        CoreV1.Service.schema: ["spec.clusterIP", "spec.type"],
        BatchV1.Job.schema: [Field("status.successful", path: "status.succeeded")],
        CertificatesV1.CertificateSigningRequest.schema: ["spec.signerName"],
        CertificatesV1.ClusterTrustBundle.schema: ["spec.signerName"],
        CertificatesV1beta1.ClusterTrustBundle.schema: ["spec.signerName"],
        CertificatesV1.PodCertificateRequest.schema: ["spec.nodeName", "spec.podName", "spec.signerName"],
        ResourceV1.ResourceSlice.schema: ["spec.driver", "spec.nodeName", "spec.pool.name"],
        ResourceV1beta1.ResourceSlice.schema: ["spec.driver", "spec.nodeName", "spec.pool.name"],
        ResourceV1beta2.ResourceSlice.schema: ["spec.driver", "spec.nodeName", "spec.pool.name"],
    ]

    /// The path in an object of a field selector's field.
    static func path(of field: String, in resource: ResourceDefinition) throws(SelectorError) -> String {
        if field == "metadata.name" || field == "metadata.namespace" { return field }
        if let custom = resource.customFields?.base {
            guard custom.selectableFields[field] != nil else {
                throw SelectorError(.unsupportedField, "field label not supported: \(field)")
            }
            return field
        }
        let own = Self.fields[resource.schema]
        if let found = own?.first(where: { $0.label == field }) { return found.path }
        guard own != nil else {
            let known = #"only "metadata.name", "metadata.namespace""#
            throw SelectorError(.unsupportedField, "\"\(field)\" is not a known field selector: \(known)")
        }
        if resource.kind == "ResourceSlice" {
            let kind = "\(resource.apiVersion), Kind=ResourceSlice"
            throw SelectorError(.unsupportedField, "field label not supported for \(kind): \(field)")
        }
        if resource.kind == "Job" {
            throw SelectorError(.unsupportedField, "field label \"\(field)\" not supported for Job")
        }
        throw SelectorError(.unsupportedField, "field label not supported: \(field)")
    }

    /// A field's value as queries compare it; absent ones are empty, or `false` and `0` by their type.
    static func text(of value: Value?, field: String, in object: Message) -> String {
        switch value {
        case .string(let text): return text
        case .bool(let bool): return bool ? "true" : "false"
        case .int(let number): return "\(number)"
        case nil where field == "spec.hostNetwork" || field == "spec.unschedulable": return "false"
        case nil where field == "status.replicas" || field == "status.successful": return "0"
        case nil where field == "source": return CoreV1.Event(.message(object))?.reportingComponent ?? ""
        default: return ""
        }
    }
}
