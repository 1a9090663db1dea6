internal import KubernetesAPI
internal import Wire

/// The data source of a PVC: the old field `dataSource` and its replacement `dataSourceRef`.
enum VolumeDataSource {
    /// Copies the field that is set to the other, if only one is set.
    static func align(_ spec: inout CoreV1.PersistentVolumeClaimSpec) {
        if let source = spec.dataSource, spec.dataSourceRef == nil {
            // The old field has always dropped what is neither a claim nor a snapshot (KEP-1495).
            let kind = GroupKind(group: source.apiGroup ?? "", kind: source.kind).description
            guard kind == "PersistentVolumeClaim" || kind == "VolumeSnapshot.snapshot.storage.k8s.io" else {
                spec.dataSource = nil
                return
            }
            spec.dataSourceRef = CoreV1.TypedObjectReference {
                $0.apiGroup = source.apiGroup
                $0.kind = source.kind
                $0.name = source.name
            }
        } else if let reference = spec.dataSourceRef, spec.dataSource == nil, reference.namespace == nil {
            spec.dataSource = Self.local(reference)
        }
    }

    /// A `dataSourceRef` as a `dataSource`.
    static func local(_ reference: CoreV1.TypedObjectReference) -> CoreV1.TypedLocalObjectReference {
        CoreV1.TypedLocalObjectReference {
            $0.apiGroup = reference.apiGroup
            $0.kind = reference.kind
            $0.name = reference.name
        }
    }
}
