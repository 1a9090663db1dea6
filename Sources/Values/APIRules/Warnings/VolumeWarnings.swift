internal import KubernetesAPI
internal import Wire

/// Warnings for PersistentVolumes and their claims.
enum VolumeWarnings {
    /// The deprecated volume sources: their names in JSON and in messages, and the deprecation notice.
    private static let retired = [
        ("photonPersistentDisk", "photonPersistentDisk", "deprecated in v1.11, non-functional in v1.16+"),
        ("gitRepo", "gitRepo", "deprecated in v1.11, and disabled by default in v1.33+"),
        ("scaleIO", "scaleIO", "deprecated in v1.16, non-functional in v1.22+"),
        ("flocker", "flocker", "deprecated in v1.22, non-functional in v1.25+"),
        ("storageos", "storageOS", "deprecated in v1.22, non-functional in v1.25+"),
        ("quobyte", "quobyte", "deprecated in v1.22, non-functional in v1.25+"),
        ("glusterfs", "glusterfs", "deprecated in v1.25, non-functional in v1.26+"),
        ("cephfs", "cephfs", "deprecated in v1.28, non-functional in v1.31+"),
        ("rbd", "rbd", "deprecated in v1.28, non-functional in v1.31+"),
    ]
    /// The deprecated sources that cause no warning in a PV.
    private static let silent: TextSet = ["flocker", "quobyte"]

    /// Returns the warnings for a pod's volumes.
    static func texts(_ volumes: [CoreV1.Volume], _ path: FieldPath) -> [String] {
        volumes.enumerated().flatMap { index, volume -> [String] in
            let place = path.index(index)
            let source = volume.volumeSource
            let claim = source.ephemeral?.volumeClaimTemplate?.spec
            return Self.source(source.underlying, place)
                + (claim.map { Self.texts($0, place.child("ephemeral.volumeClaimTemplate.spec")) } ?? [])
        }
    }

    static func texts(_ volume: CoreV1.PersistentVolume) -> [String] {
        var warnings = Self.classAnnotation(volume.metadata)
        let options = "volume.beta.kubernetes.io/mount-options"
        if volume.metadata.annotations[options] != nil {
            let place = FieldPath("metadata.annotations").key(options)
            warnings.append(#"\#(place): deprecated since v1.31; use "mountOptions" attribute instead"#)
        }
        if volume.spec.persistentVolumeReclaimPolicy == .recycle {
            warnings.append(
                "spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated. Instead, the "
                    + "recommended approach is to use dynamic provisioning."
            )
        }
        let terms = volume.spec.nodeAffinity?.required?.nodeSelectorTerms ?? []
        warnings += NodeLabelWarnings.texts(terms, "spec.nodeAffinity.required.nodeSelectorTerms")
        return warnings + Self.source(volume.spec.persistentVolumeSource.underlying, "spec", except: Self.silent)
    }

    static func texts(_ claim: CoreV1.PersistentVolumeClaimSpec, _ path: FieldPath) -> [String] {
        let place = path.child("resources")
        return Self.fraction(claim.resources.requests, name: "storage", at: place.child("requests"))
            + Self.fraction(claim.resources.limits, name: "storage", at: place.child("limits"))
    }

    static func classAnnotation(_ metadata: MetaV1.ObjectMeta) -> [String] {
        let annotation = VolumeAnnotation.betaStorageClass
        guard metadata.annotations[annotation] != nil else { return [] }
        let place = FieldPath("metadata.annotations").key(annotation)
        return [#"\#(place): deprecated since v1.8; use "storageClassName" attribute instead"#]
    }

    /// Warns about a fractional number of bytes, such as `memory: 100m` written for 100 megabytes.
    static func fraction(_ amounts: [String: Resource.Quantity], name: String, at path: FieldPath) -> [String] {
        guard let amount = amounts[name]?.amount, amount.rounded(to: 0) != amount else { return [] }
        return ["\(path.key(name)): fractional byte value \"\(amount)\" is invalid, must be an integer"]
    }

    private static func source(_ source: Message, _ path: FieldPath, except silent: TextSet = []) -> [String] {
        Self.retired.compactMap { name, shown, text in
            guard !silent.contains(name), let field = source.schema.field(json: name), source.has(field.number) else {
                return nil
            }
            return "\(path.child(shown)): \(text)"
        }
    }

    /// Warns about new token requests of a driver that has not said where it wants the tokens (KEP-5538).
    static func texts(_ spec: StorageV1.CSIDriverSpec, from old: StorageV1.CSIDriverSpec?) -> [String] {
        guard spec.serviceAccountTokenInSecrets == nil, !spec.tokenRequests.isEmpty,
            spec.tokenRequests != old?.tokenRequests
        else { return [] }
        return [
            "spec.serviceAccountTokenInSecrets is unset; if supported by this CSI driver, set to true to prevent "
                + "possible logging of tokens in volume attributes"
        ]
    }
}
