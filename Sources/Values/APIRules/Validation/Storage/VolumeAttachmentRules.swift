internal import KubernetesAPI
internal import Wire

/// Validation of VolumeAttachments.
enum VolumeAttachmentRules {
    static func register(_ table: inout ValidationRules.Registration) {
        table.always(StorageV1.VolumeAttachment.self) { attachment in
            let (spec, path) = (attachment.spec, FieldPath("spec"))
            return Check.required(spec.attacher, path.child("attacher"))
                + Self.errors(spec.source, path.child("source"))
                + Check.name(spec.nodeName, at: path.child("nodeName"), rule: NameRules.dnsSubdomain)
        }
        table.onCreate(StorageV1.VolumeAttachment.self) { attachment in
            let errors = StorageDriverRules.nameErrors(attachment.spec.attacher, "spec.attacher")
            guard let name = attachment.spec.source.persistentVolumeName else { return errors }
            return errors + Check.name(name, at: "spec.source.persistentVolumeName", rule: NameRules.dnsSubdomain)
        }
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
