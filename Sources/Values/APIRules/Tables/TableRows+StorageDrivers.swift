internal import Documents
internal import KubernetesAPI
internal import Wire

extension TableRows {
    static func addStorageDrivers(_ rows: inout Registration) {
        rows.add(
            StorageV1.CSIDriver.self,
            columns: [
                .objectName(), .boolean("AttachRequired"), .boolean("PodInfoOnMount"), .boolean("StorageCapacity"),
                "TokenRequests", .boolean("RequiresRepublish"), "Modes", "Age",
            ]
        ) { driver, name, age in
            let spec = driver.spec
            let audiences = spec.tokenRequests.map(\.audience).joined(separator: ",")
            return [
                name, .bool(spec.attachRequired ?? true), .bool(spec.podInfoOnMount ?? false),
                .bool(spec.storageCapacity ?? false), .string(spec.tokenRequests.isEmpty ? CellText.unset : audiences),
                .bool(spec.requiresRepublish ?? false),
                .string(spec.volumeLifecycleModes.map(\.rawValue).joined(separator: ",").orDefault(CellText.none)), age,
            ]
        }
        rows.add(StorageV1.CSINode.self, columns: [.objectName(), .integer("Drivers"), "Age"]) { node, name, age in
            [name, .count(node.spec.drivers.count), age]
        }
        rows.add(
            StorageV1.VolumeAttachment.self,
            columns: [.objectName(), .objectName("Attacher"), "PV", "Node", .boolean("Attached"), "Age"]
        ) { attachment, name, age in
            [
                name, .string(attachment.spec.attacher), .string(attachment.spec.source.persistentVolumeName ?? ""),
                .string(attachment.spec.nodeName), .bool(attachment.status.attached), age,
            ]
        }
        rows.addNameAndCreation(StorageV1.CSIStorageCapacity.self)
    }
}
