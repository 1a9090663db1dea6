internal import KubernetesAPI

/// `kubectl describe servicecidr` and `ipaddress`.
extension Description {
    mutating func write(_ range: NetworkingV1.ServiceCIDR) {
        self.head(range.metadata)
        self.line(0, "CIDRs:", range.spec.cidrs.joined(separator: ", "))
        let rows = range.status.conditions.map {
            [$0.type, $0.status.rawValue, Describing.date($0.lastTransitionTime), $0.reason, $0.message]
        }
        guard !rows.isEmpty else { return }
        self.line(0, "Status:")
        self.table("Conditions:", header: ["Type", "Status", "LastTransitionTime", "Reason", "Message"], rows: rows)
    }

    mutating func write(_ address: NetworkingV1.IPAddress) {
        self.head(address.metadata)
        guard let parent = address.spec.parentRef else { return }
        self.line(0, "Parent Reference:")
        self.line(1, "Group:", parent.group)
        self.line(1, "Resource:", parent.resource)
        self.line(1, "Namespace:", parent.namespace)
        self.line(1, "Name:", parent.name)
    }
}
