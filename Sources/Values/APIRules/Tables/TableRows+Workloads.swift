internal import Documents
internal import KubernetesAPI
internal import Wire

extension TableRows {
    static func addWorkloads(_ rows: inout Registration) {
        rows.add(
            AppsV1.Deployment.self,
            columns: [
                .objectName(), "Ready", "Up-to-date", "Available", "Age", .wide("Containers"), .wide("Images"),
                .wide("Selector"),
            ]
        ) { deployment, name, age in
            let status = deployment.status
            let containers = deployment.spec.template.spec.containers
            return [
                name, .string("\(status.readyReplicas)/\(deployment.spec.replicas ?? 0)"),
                .count(status.updatedReplicas),
                .count(status.availableReplicas), age, CellText.names(containers), CellText.images(containers),
                .string(CellText.selector(deployment.spec.selector)),
            ]
        }
        let replicaColumns: [TableColumn] = [
            .objectName(), .integer("Desired"), .integer("Current"), .integer("Ready"), "Age", .wide("Containers"),
            .wide("Images"), .wide("Selector"),
        ]
        rows.add(AppsV1.ReplicaSet.self, columns: replicaColumns) { set, name, age in
            let containers = set.spec.template.spec.containers
            return [
                name, .count(set.spec.replicas), .count(set.status.replicas), .count(set.status.readyReplicas), age,
                CellText.names(containers), CellText.images(containers),
                .string(CellText.selector(set.spec.selector)),
            ]
        }
        rows.add(
            AppsV1.DaemonSet.self,
            columns: [
                .objectName(), .integer("Desired"), .integer("Current"), .integer("Ready"), .integer("Up-to-date"),
                .integer("Available"), "Node Selector", "Age", .wide("Containers"), .wide("Images"), .wide("Selector"),
            ]
        ) { set, name, age in
            let status = set.status
            let containers = set.spec.template.spec.containers
            return [
                name, .count(status.desiredNumberScheduled), .count(status.currentNumberScheduled),
                .count(status.numberReady), .count(status.updatedNumberScheduled), .count(status.numberAvailable),
                .string(CellText.labels(set.spec.template.spec.nodeSelector)), age, CellText.names(containers),
                CellText.images(containers), .string(CellText.selector(set.spec.selector)),
            ]
        }
        rows.add(
            AppsV1.StatefulSet.self,
            columns: [.objectName(), "Ready", "Age", .wide("Containers"), .wide("Images")]
        ) { set, name, age in
            let containers = set.spec.template.spec.containers
            return [
                name, .string("\(set.status.readyReplicas)/\(set.spec.replicas ?? 0)"), age,
                CellText.names(containers), CellText.images(containers),
            ]
        }
        rows.add(CoreV1.ReplicationController.self, columns: replicaColumns) { controller, name, age in
            let containers = controller.spec.template?.spec.containers ?? []
            return [
                name, .count(controller.spec.replicas), .count(controller.status.replicas),
                .count(controller.status.readyReplicas), age, CellText.names(containers), CellText.images(containers),
                .string(CellText.labels(controller.spec.selector)),
            ]
        }
        rows.add(
            AppsV1.ControllerRevision.self,
            columns: [.objectName(), "Controller", "Revision", "Age"]
        ) { revision, name, age in
            let owner = revision.metadata.controllerReference
            let controller = owner.map { owner in
                let kind = GroupVersionKind(apiVersion: owner.apiVersion, kind: owner.kind).groupKind
                return "\(kind.description.lowercased())/\(owner.name)"
            }
            return [name, .string(CellText.orNone(controller)), .integer(revision.revision), age]
        }
        rows.add(
            AutoscalingV1.Scale.self,
            columns: ["Name", .integer("Desired"), .integer("Available"), "Age"]
        ) { scale, name, age in
            [name, .count(scale.spec.replicas), .count(scale.status.replicas), age]
        }
    }
}
