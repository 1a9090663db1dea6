internal import KubernetesAPI
internal import Wire

/// Validation of VolumeAttachments.
enum VolumeAttachmentRules {
    static func register(_ table: inout ValidationRules.Registration) {
        table.always(StorageV1.VolumeAttachment.self) { attachment in
            let spec = attachment.spec
            let path = FieldPath("spec")
            let errors =
                StorageDriverRules.nameErrors(spec.attacher, path.child("attacher")).declarative
                + Self.errors(spec.source, path.child("source"))
                + Check.name(spec.nodeName, at: path.child("nodeName"), rule: NameRules.dnsSubdomain)
            guard let name = spec.source.persistentVolumeName else { return errors }
            return errors + Check.name(name, at: "spec.source.persistentVolumeName", rule: NameRules.dnsSubdomain)
        }
        table.onStatus(StorageV1.VolumeAttachment.self) { attachment, _ in
            Self.errors(attachment.status.attachError, "status.attachError")
                + Self.errors(attachment.status.detachError, "status.detachError")
        }
    }

    private static func errors(_ failure: StorageV1.VolumeError?, _ path: FieldPath) -> [FieldError] {
        guard let code = failure?.errorCode, code < 0 else { return [] }
        let detail = "must be between 0 and \(Int32.max), inclusive"
        return [.invalid(path.child("errorCode"), .integer(Int64(code)), detail)]
    }

    private static func errors(_ source: StorageV1.VolumeAttachmentSource, _ path: FieldPath) -> [FieldError] {
        let detail = "must specify exactly one of inlineVolumeSpec and persistentVolumeName"
        switch (source.persistentVolumeName, source.inlineVolumeSpec) {
        case (nil, nil): return [.required(path, detail)]
        case (_?, _?): return [.forbidden(path, detail)]
        case ("", nil):
            return [.required(path.child("persistentVolumeName"), "must specify non empty persistentVolumeName")]
        default: return []
        }
    }
}
