internal import KubernetesAPI
internal import Wire

/// `kubectl describe endpoints` and `endpointslice`.
extension Description {
    private static let portHeader = ["Name", "Port", "Protocol"]

    mutating func write(_ endpoints: CoreV1.Endpoints) {
        self.head(endpoints.metadata)
        self.line(0, "Subsets:")
        for subset in endpoints.subsets {
            self.line(1, "Addresses:", Describing.list(subset.addresses.map(\.ip)))
            self.line(1, "NotReadyAddresses:", Describing.list(subset.notReadyAddresses.map(\.ip)))
            let rows = subset.ports.map { [Describing.orUnset($0.name), "\($0.port)", $0.protocol.rawValue] }
            if !rows.isEmpty { self.table("Ports:", header: Self.portHeader, rows: rows, level: 1) }
            self.line()
        }
    }

    mutating func write(_ slice: DiscoveryV1.EndpointSlice) {
        self.head(slice.metadata)
        self.line(0, "AddressType:", slice.addressType.rawValue)
        let rows = slice.ports.map {
            [Describing.orUnset($0.name), Describing.orUnset($0.port), $0.protocol?.rawValue ?? ""]
        }
        if rows.isEmpty {
            self.line(0, "Ports: <unset>")
        } else {
            self.table("Ports:", header: Self.portHeader, rows: rows)
        }
        self.line(0, slice.endpoints.isEmpty ? "Endpoints: <none>" : "Endpoints:")
        for endpoint in slice.endpoints {
            self.line(1, "- Addresses:", endpoint.addresses.joined(separator: ", "))
            self.line(2, "Conditions:")
            self.line(3, "Ready:", Describing.orUnset(endpoint.conditions.ready))
            self.line(2, "Hostname:", Describing.orUnset(endpoint.hostname))
            if let target = endpoint.targetRef { self.line(2, "TargetRef:", "\(target.kind)/\(target.name)") }
            self.line(2, "NodeName:", Describing.orUnset(endpoint.nodeName))
            self.line(2, "Zone:", Describing.orUnset(endpoint.zone))
        }
    }
}
