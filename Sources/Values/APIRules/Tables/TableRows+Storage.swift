internal import Documents
internal import KubernetesAPI
internal import Wire

extension TableRows {
    static func addStorage(_ rows: inout Registration) {
        rows.add(
            CoreV1.PersistentVolume.self,
            columns: [
                .objectName(), "Capacity", "Access Modes", "Reclaim Policy", "Status", "Claim", "StorageClass",
                "VolumeAttributesClass", "Reason", "Age", .wide("VolumeMode"),
            ]
        ) { volume, name, age in
            let spec = volume.spec
            let claim = spec.claimRef.map { "\($0.namespace)/\($0.name)" } ?? ""
            let isEnding = volume.metadata.deletionTimestamp != nil
            return [
                name, .string(spec.capacity["storage"]?.string ?? "0"), .string(Self.modes(spec.accessModes)),
                .string(spec.persistentVolumeReclaimPolicy.rawValue),
                .string(isEnding ? "Terminating" : volume.status.phase.rawValue),
                .string(claim),
                .string(volume.className),
                .string(spec.volumeAttributesClassName ?? CellText.unset), .string(volume.status.reason), age,
                .string(spec.volumeMode?.rawValue ?? CellText.unset),
            ]
        }
        rows.add(
            CoreV1.PersistentVolumeClaim.self,
            columns: [
                .objectName(), "Status", "Volume", "Capacity", "Access Modes", "StorageClass", "VolumeAttributesClass",
                "Age", .wide("VolumeMode"),
            ]
        ) { claim, name, age in
            let spec = claim.spec
            let isBound = !spec.volumeName.isEmpty
            let isEnding = claim.metadata.deletionTimestamp != nil
            return [
                name, .string(isEnding ? "Terminating" : claim.status.phase.rawValue), .string(spec.volumeName),
                .string(isBound ? claim.status.capacity["storage"]?.string ?? "0" : ""),
                .string(isBound ? Self.modes(claim.status.accessModes) : ""),
                .string(claim.className),
                .string(spec.volumeAttributesClassName ?? CellText.unset), age,
                .string(spec.volumeMode?.rawValue ?? CellText.unset),
            ]
        }
        rows.add(
            StorageV1.StorageClass.self,
            columns: [
                .objectName(), "Provisioner", "ReclaimPolicy", "VolumeBindingMode", "AllowVolumeExpansion", "Age",
            ]
        ) { storage, name, age in
            let isDefault = storage.isDefault
            return [
                isDefault ? .string("\(storage.metadata.name) (default)") : name, .string(storage.provisioner),
                .string((storage.reclaimPolicy ?? .delete).rawValue),
                .string(storage.volumeBindingMode?.rawValue ?? CellText.unset),
                .bool(storage.allowVolumeExpansion ?? false), age,
            ]
        }
        rows.add(StorageV1.VolumeAttributesClass.self, columns: [.objectName(), "DriverName", "Age"]) {
            attributes,
            name,
            age in [name, .string(attributes.driverName), age]
        }
    }

    /// `RWO,ROX`, each once.
    private static func modes(_ modes: [CoreV1.PersistentVolumeAccessMode]) -> String {
        let short: [(mode: CoreV1.PersistentVolumeAccessMode, name: String)] = [
            (.readWriteOnce, "RWO"), (.readOnlyMany, "ROX"), (.readWriteMany, "RWX"), (.readWriteOncePod, "RWOP"),
        ]
        return short.filter { modes.contains($0.mode) }.map(\.name).joined(separator: ",")
    }
}
