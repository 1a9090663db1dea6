internal import Documents
internal import KubernetesAPI
internal import Wire

extension TableRows {
    static func addNodes(_ rows: inout Registration) {
        rows.add(
            CoreV1.Node.self,
            columns: [
                .objectName(), "Status", "Roles", "Age", "Version", .wide("Internal-IP"), .wide("External-IP"),
                .wide("OS-Image"), .wide("Kernel-Version"), .wide("Container-Runtime"),
            ]
        ) { node, name, age in
            let info = node.status.nodeInfo
            let architecture = info.architecture.isEmpty ? "" : " (\(info.architecture))"
            return [
                name,
                .string(Self.status(of: node)),
                .string(CellText.orNone(Self.roles(of: node).joined(separator: ","))),
                age,
                .string(info.kubeletVersion),
                .string(Self.address(.internalIP, of: node)),
                .string(Self.address(.externalIP, of: node)),
                .string(info.osImage.orDefault(CellText.unknown)),
                .string(info.kernelVersion.orDefault(CellText.unknown) + architecture),
                .string(info.containerRuntimeVersion.orDefault(CellText.unknown)),
            ]
        }
        rows.add(CoreV1.Namespace.self, columns: [.objectName(), "Status", "Age"]) { namespace, name, age in
            [name, .string(namespace.status.phase.rawValue), age]
        }
        rows.add(CoordinationV1.Lease.self, columns: [.objectName(), "Holder", "Age"]) { lease, name, age in
            [name, .string(lease.spec.holderIdentity ?? ""), age]
        }
        rows.add(NodeV1.RuntimeClass.self, columns: [.objectName(), "Handler", "Age"]) { runtime, name, age in
            [name, .string(runtime.handler), age]
        }
    }

    private static func status(of node: CoreV1.Node) -> String {
        let ready = node.status.conditions.first { $0.type == .ready }
        let status = ready.map { $0.status == .true ? "Ready" : "NotReady" } ?? "Unknown"
        return node.spec.unschedulable ? "\(status),SchedulingDisabled" : status
    }

    private static func roles(of node: CoreV1.Node) -> [String] {
        var roles: Set<String> = []
        let prefix = "node-role.kubernetes.io/"
        for (label, value) in node.metadata.labels {
            if label.hasPrefix(prefix), label.count > prefix.count {
                roles.insert(String(label.dropFirst(prefix.count)))
            }
            if label == "kubernetes.io/role", !value.isEmpty { roles.insert(value) }
        }
        return roles.sorted()
    }

    private static func address(_ type: CoreV1.NodeAddressType, of node: CoreV1.Node) -> String {
        CellText.orNone(node.status.addresses.first { $0.type == type }?.address)
    }
}
