import Core
import KubernetesClient

@testable import Proxy

extension IPAddress {
    /// The address of a well-formed text.
    static func of(_ text: String) -> IPAddress { IPAddress(text) ?? IPAddress(ipv4Number: 0) }
}

extension ServicePort {
    /// Port 80 of a Service in `default`, whose endpoints are local and listen at 8080.
    init(_ name: String, at address: IPAddress, to endpoints: [IPAddress]) {
        self.init(
            owner: ObjectKey(namespace: "default", name: name),
            port: 80,
            clusterAddress: address,
            endpoints: endpoints.map { Endpoint(address: $0, port: 8080) }
        )
    }
}

extension ServiceRules {
    static func dualStack(_ name: String = "martlet") -> ServiceRules {
        ServiceRules(
            tableName: name,
            podRanges: ["10.244.0.0/16", "fd00:244::/56"].compactMap { CIDR($0) },
            nodePodRanges: ["10.244.0.0/24", "fd00:244::/64"].compactMap { CIDR($0) }
        )
    }
}

extension ServiceMaps {
    /// Sets Services of one port each.
    mutating func set(_ ports: ServicePort...) {
        for port in ports { self.update(port.owner, ports: [port]) }
    }
}
