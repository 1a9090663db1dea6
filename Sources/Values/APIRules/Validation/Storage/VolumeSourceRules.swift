internal import KubernetesAPI
internal import Wire

/// Validation of the volume sources that pods and persistent volumes share. Of the in-tree plugins that no kubelet of
/// ours mounts, `SchemaRules` checks the required fields, and nothing else is checked.
enum VolumeSourceRules {
    private static let hostPathTypes: [CoreV1.HostPathType] = [
        .unset, .blockDevice, .charDevice, .directory, .directoryOrCreate, .file, .fileOrCreate, .socket,
    ]

    static func errors(_ source: CoreV1.PersistentVolumeSource, _ path: FieldPath) -> [FieldError] {
        var errors: [FieldError] = []
        if let host = source.hostPath { errors += Self.errors(host, path.child("hostPath")) }
        if let nfs = source.nfs { errors += Self.errors(nfs, path.child("nfs")) }
        if let local = source.local { errors += Check.noBacksteps(local.path, path.child("local.path")) }
        if let csi = source.csi { errors += Self.errors(csi, path.child("csi")) }
        return errors
    }

    static func errors(_ host: CoreV1.HostPathVolumeSource, _ path: FieldPath) -> [FieldError] {
        if host.path.isEmpty { return [.required(path.child("path"))] }
        return Check.noBacksteps(host.path, path.child("path"))
            + Check.oneOf(ifSet: host.type, Self.hostPathTypes, path.child("type"))
    }

    static func errors(_ nfs: CoreV1.NFSVolumeSource, _ path: FieldPath) -> [FieldError] {
        let errors = Check.required(nfs.server, path.child("server")) + Check.required(nfs.path, path.child("path"))
        guard !nfs.path.hasPrefix("/") else { return errors }
        return errors + [.invalid(path.child("path"), nfs.path, "must be an absolute path")]
    }

    static func errors(_ csi: CoreV1.CSIVolumeSource, _ path: FieldPath) -> [FieldError] {
        let errors = StorageDriverRules.nameErrors(csi.driver, path.child("driver"))
        guard let secret = csi.nodePublishSecretRef?.name else { return errors }
        return errors + Check.required(secret, path.child("nodePublishSecretRef.name"))
            + Check.name(unlessEmpty: secret, path.child("name"), NameRules.dnsSubdomain)
    }

    private static func errors(_ csi: CoreV1.CSIPersistentVolumeSource, _ path: FieldPath) -> [FieldError] {
        var errors = StorageDriverRules.nameErrors(csi.driver, path.child("driver"))
        let secrets = [
            ("controllerPublishSecretRef", csi.controllerPublishSecretRef),
            ("controllerExpandSecretRef", csi.controllerExpandSecretRef),
            ("nodePublishSecretRef", csi.nodePublishSecretRef), ("nodeExpandSecretRef", csi.nodeExpandSecretRef),
        ]
        for case (let field, let secret?) in secrets {
            errors += Check.name(required: secret.name, path.child(field).child("name"), NameRules.dnsSubdomain)
            errors += Check.name(required: secret.namespace, path.child(field).child("namespace"), NameRules.dnsLabel)
        }
        return errors
    }
}
